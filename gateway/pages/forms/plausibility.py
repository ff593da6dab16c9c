"""Plausibility warnings about answers that cannot be true (`contracts.doubts`). Whoever presses the button again
confirms them.

Each page that shows such an answer says so at its field, and posts in a hidden field that its reader has seen it.
"""

from __future__ import annotations

import zlib
from collections.abc import Mapping
from typing import Any, Final

from gateway.i18n import Catalogue
from onehall.contracts.doubts import Doubt, find_doubts

SEEN_WARNINGS: Final = "_told"
"""The name of the hidden fields with the checksums of all warnings that a page has shown."""


def warnings_in(
    item: Mapping[str, Any], answers: Mapping[str, Any], translate: Catalogue
) -> dict[str, tuple[str, str]]:
    """Map the name of each field with an implausible answer to a warning and a checksum (`checksum_of`)."""
    return {
        each.field: (
            describe_warning(each, item, translate),
            checksum_of(each.field, each.rule, answers.get(each.field), answers.get(each.other)),
        )
        for each in find_doubts(item, answers)
    }


def describe_warning(warning: Doubt, item: Mapping[str, Any], translate: Catalogue) -> str:
    """Return the text of the warning about an implausible answer."""
    other = translate.pick(item["form"]["properties"].get(warning.other, {}).get("x-title")) or warning.other
    value = translate.day(warning.value) if warning.rule == "birth-date" else warning.value
    return translate(f"doubt.{warning.rule}", other=other, value=value)


def checksum_of(field: str, rule: str, *answers: object) -> str:
    """Return a checksum of an implausible answer. It changes with the answer, so that people are asked again if they
    type a different implausible answer."""
    return f"{field}.{zlib.crc32(repr((rule, answers)).encode()):08x}"
