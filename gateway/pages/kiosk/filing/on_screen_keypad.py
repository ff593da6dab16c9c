"""Finds out which on-screen keypad a question needs. The keypads have no letters: for free text, the kiosk has a
keyboard."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from gateway.pages.forms.fields import Field
from gateway.questions.presentations import MAX_DIGITS, Keys
from onehall.contracts.questions import flatten

_ID_NUMBER: Final = "id_number"


def keys_of(item: Mapping[str, Any], answers: Mapping[str, Any], field: Field) -> Keys | None:
    """Return the on-screen keys for a question. Return `None` if its answer is chosen from a list or needs letters."""
    item, answers = flatten(item, answers)
    form = item["form"]
    if field.control != "text":
        return None
    if keys := field.presentation.keypad:
        # the keypad has no minus, and the numbers of other identity documents than the card have letters
        has_minus = keys.kind == "decimal" and field.input_mode != "decimal"
        kind = field.schema.get("x-document")
        is_card = kind is None or answers.get(kind, form["properties"][kind].get("default")) == _ID_NUMBER
        return keys if is_card and not has_minus else None
    if field.input_mode in ("numeric", "tel"):
        return Keys("digits", min(field.max_length or MAX_DIGITS, MAX_DIGITS))
    return None
