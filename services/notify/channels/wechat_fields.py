"""Fits values into the fields of a WeChat template. A field's name is its kind and a number, such as `thing1`.

WeChat refuses a value that does not fit with 47003, which is also its code for a wrong template. All notifications
share one template, so a few such values would hold back everybody's.
"""

from __future__ import annotations

import re
import string
from dataclasses import dataclass
from typing import Final

from services.notify.channels.base import Refused, TextRefused

NO_VALUE: Final = "-"
_HAN: Final = "\u3400-\u9fff"


@dataclass(frozen=True, slots=True)
class FieldKind:
    """`pattern` matches the values that the field takes. `ellipsis` ends a value that was shortened, and is None if a
    shortened value would be another one."""

    max_length: int
    pattern: str
    ellipsis: str | None


_THING: Final = FieldKind(20, ".+", "…")
_LATIN_NAME: Final = FieldKind(20, "[^0-9]+", "...")
_KINDS: Final = {
    "thing": _THING,
    "const": _THING,
    "character_string": FieldKind(32, "[!-~]+", "..."),
    "letter": FieldKind(32, "[A-Za-z]+", None),
    "number": FieldKind(32, "[0-9]+", None),
    "name": FieldKind(10, "[^0-9]+", "…"),
    "phrase": FieldKind(5, f"[{_HAN}]+", None),
}
_UNUSABLE_KINDS: Final = ("amount", "car_number", "date", "phone_number", "symbol", "time")
"""These hold neither a subject nor a case number."""


def fit_value(field: str, value: str) -> str:
    """Return the value as the field takes it. Raise `Refused` if this value cannot fit, and `TextRefused` if none of
    ours can."""
    kind_name = field.rstrip(string.digits)
    if kind_name in _UNUSABLE_KINDS:
        raise TextRefused(f"field {field}")
    # the fields of older templates, such as `keyword1`, have the limit of a `thing`
    kind = _KINDS.get(kind_name, _THING)
    text = " ".join(value.split()) or NO_VALUE
    if kind_name == "name" and text.isascii():
        kind = _LATIN_NAME
    if len(text) > kind.max_length and kind.ellipsis is not None:
        text = text[: kind.max_length - len(kind.ellipsis)] + kind.ellipsis
    if len(text) > kind.max_length or not re.fullmatch(kind.pattern, text):
        raise Refused(f"field {field}")
    return text
