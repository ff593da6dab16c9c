"""Normalizes and checks the lines of a hall."""

from __future__ import annotations

from typing import Any, Final

from onehall.contracts.city import most_bookable
from services.cases.city import field_validation
from services.cases.city.field_validation import Cleaner, InvalidField


def _between(least: int, most: int, rule: str) -> Cleaner:
    def clean(value: Any) -> int:
        if type(value) is not int or not least <= value <= most:
            raise InvalidField(rule)
        return value

    return clean


_REQUIRED: Final[dict[str, Cleaner]] = {
    "letter": field_validation.matching("[A-Z]", "line-letter"),
    "name": field_validation.text(30),
    "minutes": _between(5, 240, "line-minutes"),
    "places": _between(1, 99, "line-places"),
    "bookable": _between(0, 99, "line-bookable"),
}
_OPTIONAL: Final[dict[str, Cleaner]] = {
    "departments": field_validation.words(100, 64),
    "items": field_validation.words(200, 64),
    "opening": field_validation.opening,
}


def cleaned(value: Any) -> list[dict[str, Any]]:
    if not isinstance(value, list):
        raise InvalidField("invalid")
    lines = {}
    for sent in value:
        if not isinstance(sent, dict) or not set(sent) <= {*_REQUIRED, *_OPTIONAL}:
            raise InvalidField("invalid")
        line = {name: clean(sent.get(name)) for name, clean in _REQUIRED.items()}
        line |= {name: clean(sent[name]) for name, clean in _OPTIONAL.items() if sent.get(name)}
        if line["letter"] in lines:
            raise InvalidField("line-letter")
        if line["bookable"] > most_bookable(line["places"]):
            raise InvalidField("line-bookable")
        lines[line["letter"]] = line
    return [lines[letter] for letter in sorted(lines)]
