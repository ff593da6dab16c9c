"""Plausibility warnings about answers that cannot be true (`contracts.doubts`). Whoever presses the button again
confirms them.

Each page that shows such an answer says so at its field, and posts in a hidden field that its reader has seen it.
"""

from __future__ import annotations

import zlib
from collections.abc import Mapping
from typing import Any, Final

from contracts.doubts import Doubt, find_doubts
from gateway.i18n import Catalogue

TOLD: Final = "_told"
"""The name of the hidden fields with the checksums of all warnings that a page has shown."""


def doubts_in(item: Mapping[str, Any], answers: Mapping[str, Any], say: Catalogue) -> dict[str, tuple[str, str]]:
    """Map the name of each field with an implausible answer to a warning and a checksum (`mark_of`)."""
    return {
        each.field: (
            worded(each, item, say),
            mark_of(each.field, each.rule, answers.get(each.field), answers.get(each.other)),
        )
        for each in find_doubts(item, answers)
    }


def worded(doubt: Doubt, item: Mapping[str, Any], say: Catalogue) -> str:
    """Return the text of the warning about an implausible answer."""
    other = say.pick(item["form"]["properties"].get(doubt.other, {}).get("x-title")) or doubt.other
    value = say.day(doubt.value) if doubt.rule == "birth-date" else doubt.value
    return say(f"doubt.{doubt.rule}", other=other, value=value)


def mark_of(field: str, rule: str, *answers: object) -> str:
    """Return a checksum of an implausible answer. It changes with the answer, so that people are asked again if they
    type a different implausible answer."""
    return f"{field}.{zlib.crc32(repr((rule, answers)).encode()):08x}"
