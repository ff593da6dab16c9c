"""Gapless numbering of results, without duplicates.

The last number of a series is a row. The transaction of a decision keeps it locked until its end, so that a number of a
decision that fails is given to the next one. A sequence of the database would leave a gap. Only a restore does so on
purpose (`services.cases.rules.series_floor`).
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from types import MappingProxyType
from typing import Any, Final

from sqlalchemy import text

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import NUMBER, UNIQUE, granted_in
from services.cases.core.external_references import store as references
from services.cases.core.external_references.store import Reference
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, number_blind_index, store, uniqueness
from services.cases.documents.results.domain import Result
from services.cases.documents.results.granted_fields import POINTER
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.series_floor import floor_name

_COUNT: Final = re.compile(r"\{count(?::([1-9]))?\}")
_NEXT: Final = text(
    "INSERT INTO result_numbers AS known (series, last)"
    " VALUES (:series, coalesce((SELECT last FROM result_numbers WHERE series = :floor), 0) + 1)"
    " ON CONFLICT (series) DO UPDATE SET last = known.last + 1 RETURNING last"
)
_ADVANCE: Final = text(
    "INSERT INTO result_numbers AS known (series, last)"
    " VALUES (:series, greatest((SELECT last FROM result_numbers WHERE series = :floor), :last))"
    " ON CONFLICT (series) DO UPDATE SET last = greatest(known.last, excluded.last)"
)
_DIGITS: Final = re.compile("0*[1-9][0-9]{0,8}")


def complete(
    tx: Transaction,
    plan: ResultPlan,
    result: Result,
    answers: Mapping[str, Any],
    granted: Mapping[str, Any],
    line: str | None = None,
) -> dict[str, Any]:
    """Return all that the result of an approval states: the answers, what is granted, and its numbers.

    A case that was decided before keeps the numbers that it had, unless another result has them too. Numbers that are
    `granted` were given by the department's own system, and the platform gives none in their place. Raise
    `InvalidInput` if another result has a granted number, unless that is in the same `line` of licences.
    """
    fields = plan.granted
    patterns = {name: field[NUMBER] for name, field in fields.items() if NUMBER in field}
    previous = _previous_fields(tx, result.number) if result.serial > 1 and patterns else {}
    values = {name: previous[name] for name in patterns if name in previous} | dict(granted)
    while True:
        values |= numbers_of(tx, patterns, result.issued_on, values)
        stated = {**answers, **domain.in_order(fields, values)}
        duplicates = _find_duplicates(tx, plan.item, result, stated, previous, line)
        errors = [
            Fault(pointer=f"{POINTER}/{name}", rule=UNIQUE, value=other.number)
            for name, other in duplicates.items()
            if name in granted
        ]
        if errors:
            raise InvalidInput(errors)
        if not duplicates:
            return stated
        # a system may have sent a number of the series in another spelling, or before its year began
        values = {name: value for name, value in values.items() if name not in duplicates}


def numbers_of(
    tx: Transaction, patterns: Mapping[str, str], day: date, given: Mapping[str, Any] = MappingProxyType({})
) -> dict[str, str]:
    """Return the next number for each field that has none in `given`. `patterns` are by the names of the fields."""
    numbers = {}
    # always in the same order, so that two decisions cannot deadlock
    for name, pattern in sorted(patterns.items(), key=lambda each: (each[1], each[0])):
        if name in given:
            _advance_past(tx, pattern, day, str(given[name]))
        else:
            numbers[name] = _next(tx, pattern, day)
    return numbers


def _find_duplicates(
    tx: Transaction,
    item: ServiceItem,
    result: Result,
    stated: Mapping[str, Any],
    previous: Mapping[str, Any],
    line: str | None,
) -> dict[str, Result]:
    """Return, by the name of the field, the other result that has its number."""
    unique = uniqueness.unique_in(tx, item, stated)
    others = uniqueness.lock_and_list(tx, result, unique.values()) if unique else []
    others = [(other, content) for other, content in others if (content.line or other.id) != line]
    return {
        name: other
        for name, value in unique.items()
        if (other := uniqueness.find_duplicate(tx, result, stated, name, others, is_new=previous.get(name) != value))
    }


def index_numbers(tx: Transaction, item: ServiceItem, result: Result, stated: Mapping[str, Any]) -> None:
    """Let staff find a saved result by its numbers. Those of a series also become references of the case."""
    names = [name for name, field in granted_in(item.description).items() if NUMBER in field and stated.get(name)]
    added = [Reference(references.CERTIFICATE, str(stated[name]), result.number) for name in names]
    # a renewal may keep a number, which then stays the reference of the first case
    references.add(tx.session, added, tx.now)
    if hashes := number_blind_index.hashes_of(item, stated, tx.ciphers.answers):
        number_blind_index.save(tx.session, {result.id: hashes})


def _previous_fields(tx: Transaction, number: str) -> dict[str, Any]:
    found: dict[str, Any] = {}
    for _, content in store.list_of_case(tx.session, tx.ciphers.results, number):
        found |= content.fields
    return found


def _next(tx: Transaction, pattern: str, day: date) -> str:
    """Return the next number of a series. Fields and items with the same pattern share a series, and each year begins a
    new one if the pattern has the year."""
    _, series = _series(pattern, day)
    count = tx.session.execute(_NEXT, {"series": series, "floor": _floor(pattern, day)}).scalar_one()
    return spell(pattern, day, count)


def spell(pattern: str, day: date, count: int) -> str:
    return _COUNT.sub(lambda found: str(count).zfill(int(found[1] or 1)), _series(pattern, day)[0])


def _advance_past(tx: Transaction, pattern: str, day: date, given: str) -> None:
    """If a department's system has given a number of this series, make the platform continue after that number."""
    _, series = _series(pattern, day)
    before, _, after = series.partition("{count}")
    count = given.removeprefix(before).removesuffix(after)
    if f"{before}{count}{after}" == given and _DIGITS.fullmatch(count):
        tx.session.execute(_ADVANCE, {"series": series, "floor": _floor(pattern, day), "last": int(count)})


def _floor(pattern: str, day: date) -> str:
    return floor_name(day.year if "{year}" in pattern else None)


def _series(pattern: str, day: date) -> tuple[str, str]:
    """Return the pattern with its year, and the name of the series."""
    dated = pattern.replace("{year}", str(day.year))
    return dated, _COUNT.sub("{count}", dated)
