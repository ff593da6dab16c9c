"""Finds implausible numbers: a telephone number that nobody can dial, the same number in two fields, and placeholders
such as a row of zeros."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any, Final

from onehall.contracts.doubts.doubt import Doubt
from onehall.contracts.invoice_codes import CODE_OF
from onehall.contracts.questions import Condition, cell_key, decimals, kind_of
from onehall.contracts.telephones import telephone
from onehall.contracts.typed import bank_card

_MIN_LENGTH: Final = 8
"""The minimum length at which two equal numbers count as a mistake. Shorter ones may be equal by chance."""
_ONE_SIGN: Final = re.compile(r"([0-9])\1{5,}")
_NO_SIGN: Final = re.compile("[^0-9A-Z]")


def find(properties: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    phones = [name for name, field in properties.items() if kind_of(field) == "phone"]
    for name in phones:
        yield from _telephone(name, answers.get(name))
    if not any(answers.get(name) for name in phones):
        # whoever has no telephone leaves the question out, and so does whoever has overlooked it
        own = (name for name in phones if properties[name].get("x-known") == "phone")
        yield from (Doubt(name, "no-phone") for name in own if not Condition.of_field(properties[name]))
    yield from _repeated(properties, answers)
    for name, field in properties.items():
        if kind_of(field) == "bank-card" and answers.get(name) and not bank_card(str(answers[name])):
            yield Doubt(name, "check-digit")
        for other in field.get("x-unlike", ()):
            if answers.get(name) and answers.get(name) == answers.get(other):
                yield Doubt(name, "same-answer", other)


def find_negative(properties: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    """Find computed money below zero. Where the item names a minimum, it has decided whether that may be."""
    for name, field in properties.items():
        if "x-computed" in field and kind_of(field) == "amount" and "x-minimum" not in field:
            amount = decimals.number_of(answers.get(name))
            if amount is not None and amount < 0:
                yield Doubt(name, "negative")


def find_counted_twice(item: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    """Find a row that repeats what counts only once, such as an invoice. Duplicate detection only compares cases."""
    for counted in item.get("counts_once", ()):
        columns = [name.split(".") for name in counted["answers"] if "." in name]
        seen: dict[tuple[str, ...], str] = {}
        for row in answers.get(columns[0][0], ()) if columns else ():
            keys = [cell_key(group, row, column) for group, column in columns]
            values = tuple(_compact(answers.get(key, "")) for key in keys)
            code = _compact(_find_code(item, answers, columns[-1], row))
            if any(values) and (first := seen.setdefault((*values, code), keys[-1])) != keys[-1]:
                yield Doubt(keys[-1], "same-answer", first)


def _compact(answer: object) -> str:
    return re.sub(r"[\s-]", "", str(answer)).upper()


def _find_code(item: Mapping[str, Any], answers: Mapping[str, Any], path: list[str], row: str) -> object:
    group, column = path
    prefix = cell_key(group, row, "")
    for key, cell in item["form"]["properties"].items():
        if key.startswith(prefix) and cell.get(CODE_OF) == column:
            return answers.get(key, "")
    return ""


def _telephone(name: str, answer: object) -> Iterator[Doubt]:
    if isinstance(answer, str) and answer:
        found = telephone(answer)
        if found is None:
            yield Doubt(name, "no-telephone")
        elif found.is_in_town:
            yield Doubt(name, "no-area-code")


def _repeated(properties: Mapping[str, Any], answers: Mapping[str, Any]) -> Iterator[Doubt]:
    """Yield a warning if the number of a thing, such as a bank account, equals an ID number or a telephone number in
    the same form, or is only one repeated digit."""
    seen: dict[str, str] = {}
    things = []
    for name, field in properties.items():
        answer = answers.get(name)
        if not isinstance(answer, str) or not ("pattern" in field or "format" in field):
            continue
        if kind_of(field) in ("id-number", "phone"):
            seen.setdefault(_NO_SIGN.sub("", answer), name)
        elif "pattern" in field or kind_of(field) == "bank-card":
            things.append((name, _NO_SIGN.sub("", answer)))
    for name, number in things:
        if len(number) >= _MIN_LENGTH and number in seen:
            yield Doubt(name, "same-digits", seen[number])
        elif _ONE_SIGN.fullmatch(number):
            yield Doubt(name, "no-number")
