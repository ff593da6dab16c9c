"""Finds out which on-screen keypad a question needs. The keypads have no letters: for free text, the kiosk has a
keyboard."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from gateway.pages.forms.fields import Field
from onehall.contracts.questions import flatten

_MAX_LENGTH: Final = 15
_ID_NUMBER: Final = "id_number"


@dataclass(frozen=True, slots=True)
class Keys:
    """The on-screen keys with which people answer a question. `kind` is one of the keyboards in `kiosk/parts.html`.

    The answer is shown in groups, such as those of a phone number. `groups` has their lengths, and `between` the
    character between them: one for all gaps, or one for each.
    """

    kind: str
    length: int
    groups: str = ""
    between: str = " "


def keys_of(item: Mapping[str, Any], answers: Mapping[str, Any], field: Field) -> Keys | None:
    """Return the on-screen keys for a question. Return `None` if its answer is chosen from a list or needs letters."""
    item, answers = flatten(item, answers)
    form = item["form"]
    if field.control != "text":
        return None
    match field.kind:
        case "date" | "month":
            return Keys("digits", 8, "4 2 2", "-") if field.kind == "date" else Keys("digits", 6, "4 2", "-")
        case "day-time":
            return Keys("digits", 12, "4 2 2 2 2", "-- :")
        case "bank-card":
            return Keys("digits", 19, "4 4 4 4")
        case "amount" | "decimal":
            return Keys("decimal", _MAX_LENGTH) if field.input_mode == "decimal" else None
        case "id-number":
            # the numbers of other identity documents have letters
            kind = field.schema.get("x-document")
            is_card = kind is None or answers.get(kind, form["properties"][kind].get("default")) == _ID_NUMBER
            return Keys("document", 18, "6 8 4") if is_card else None
    if field.input_mode in ("numeric", "tel"):
        return Keys("digits", min(field.max_length or _MAX_LENGTH, _MAX_LENGTH))
    return None
