"""Data masking for names and identifiers of people. The owner recognises a masked value by the characters that are
shown, and somebody who looks over their shoulder cannot use it."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from chassis.domain.question_kinds import get_field_kind
from onehall.contracts.questions import kind_of

_SHOWN = ((12, 4, 4), (10, 3, 4), (8, 1, 3))
"""How many characters of a number are shown. Each row has the minimum length of the number, and then how many
characters are shown at its beginning and at its end. Numbers that are shorter than all of these are masked as a
whole."""
_ID_TITLE = re.compile("(证件|身份证|护照)号码?$")


def is_identifier(name: str, schema: Mapping[str, Any]) -> bool:
    """Return whether a field of a form identifies a person. This is known by `x-identifies` or its format, and in
    older items by the name of a phone number or the title of an ID number."""
    if schema.get("x-identifies"):
        return True
    if _ID_TITLE.search(schema.get("x-title", {}).get("zh-Hans", "")) and kind_of(schema) in ("text", "code"):
        return True
    is_named_phone = name.replace("-", "_").split("_")[-1] in ("telephone", "phone", "mobile")
    # without these keywords, the kind is only guessed from a title
    return is_named_phone or (("format" in schema or "x-kind" in schema) and get_field_kind(schema).is_personal)


def mask_name(name: str) -> str:
    """Mask a name, for example as `陈*明`, `林*` or `A***e`. `identity` masks names at a counter in the same way."""
    return name[:1] + "*" if len(name) <= 2 else name[0] + "*" * min(len(name) - 2, 3) + name[-1]


def mask_within_family(name: str) -> str:
    """Mask a name so that parents can still tell their children apart. Of a name with two characters, the second is
    shown, because the first is the family name."""
    return mask_name(name) if len(name) != len("陈安") else f"*{name[1]}"


def mask(value: str) -> str:
    """Mask an ID number, phone number or email address, for example as `1101**********1234`, `138****5678` or
    `c***@example.org`. `identity` masks them in the same way."""
    local, at, domain = value.rpartition("@")
    if at:
        return f"{local[:1]}***@{domain}"
    for length, first, last in _SHOWN:
        if len(value) >= length:
            return f"{value[:first]}{'*' * (len(value) - first - last)}{value[-last:]}"
    return "*" * len(value)
