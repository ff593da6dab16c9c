"""Uniqueness checks that keep two results from having one number: a number of a series (`x-number`), or a value that is
`x-unique`."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping
from typing import Any, Final

from sqlalchemy import text

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import NUMBER, UNIQUE, granted_in
from services.cases.core.renewal_period import find_renewal_period
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, holder, number_blind_index
from services.cases.documents.results.domain import Content, Result
from services.cases.documents.results.granted_fields import restrictions
from services.cases.documents.results.number_blind_index import key_of

_PLACEHOLDER: Final = re.compile(r"\{[^{}]*\}")
_DIGITS: Final = re.compile("[0-9]+")
# without this advisory lock two decisions at the same time would not see each other's number
_LOCK: Final = text(
    "SELECT pg_advisory_xact_lock(hashtextextended('result number ' || key, 0))"
    " FROM unnest(CAST(:keys AS text[])) AS key"
)


def unique_in(tx: Transaction, item: ServiceItem, stated: Mapping[str, Any]) -> dict[str, Any]:
    """Return those values of a result that no other result may have."""
    marked = restrictions(tx, item, UNIQUE)
    names = [name for name, field in granted_in(item.description).items() if NUMBER in field or name in marked]
    return {name: stated[name] for name in names if key_of(stated.get(name, ""))}


def lock_and_list(tx: Transaction, result: Result, numbers: Collection[object]) -> list[tuple[Result, Content]]:
    """Lock these numbers of a result until the end of the transaction, and list the results that may have one."""
    # always in the same order, so that two decisions cannot deadlock
    tx.session.execute(_LOCK, {"keys": sorted(map(key_of, numbers))})
    return list_candidates(tx, [result], numbers)


def list_candidates(
    tx: Transaction, results: Collection[Result], numbers: Collection[object]
) -> list[tuple[Result, Content]]:
    """List what `find_duplicate` must compare with these results, which have these numbers."""

    def is_compared(paper: str, item: ServiceItem) -> bool:
        has_series = any(NUMBER in field for field in granted_in(item.description).values())
        return has_series or any(paper == result.paper or item.code == result.item for result in results)

    return number_blind_index.list_same(tx, numbers, is_compared)


def find_duplicate(
    tx: Transaction,
    result: Result,
    stated: Mapping[str, Any],
    name: str,
    others: Iterable[tuple[Result, Content]],
    *,
    is_new: bool = True,
) -> Result | None:
    """Return the result of another case that has the number which `result` states in the field `name`.

    A number is free again when its result was revoked or decided again, because it may have been a mistake. But that of
    a series stays with its case for good: only a case that had it before (not `is_new`) may use it again.
    """
    pattern = granted_in(tx.item(result.item, result.item_version).description)[name].get(NUMBER)
    is_of_series = pattern is not None and _fits(pattern, stated[name])
    for other, content in others:
        is_in_use = other.status == domain.VALID or other.end_reason == domain.RENEWED
        # a cancellation only quotes the number of its licence
        if content.line and other.paper == domain.DECISION:
            continue
        if other.number == result.number or not (is_in_use or (is_new and is_of_series)):
            continue
        if pattern is None:
            is_same_kind = other.paper == result.paper or other.item == result.item
            is_duplicate = is_same_kind and _is_same(stated[name], content.fields.get(name, ""))
        else:
            is_duplicate = _has_number(
                tx, other, content, stated[name], is_of_series or other.department == result.department
            )
        if is_duplicate and not _is_continued(tx, (result, stated), (other, content.fields)):
            return other
    return None


def _has_number(tx: Transaction, other: Result, content: Content, number: object, is_same_issuer: bool) -> bool:
    """Return whether a result has this number in a field of a series. The own systems of two departments count
    independently, so their numbers may be equal."""
    return any(
        _is_same(number, content.fields.get(name, "")) and (is_same_issuer or _fits(field[NUMBER], number))
        for name, field in granted_in(tx.item(other.item, other.item_version).description).items()
        if NUMBER in field
    )


def _is_continued(tx: Transaction, *both: tuple[Result, Mapping[str, Any]]) -> bool:
    """Return whether the newer result renews or replaces the older one, and so may keep its number."""
    (older, before), (newer, after) = sorted(both, key=lambda each: (each[0].issued_at, each[0].id))
    if (older.holder, older.paper) != (newer.holder, newer.paper):
        return False
    item = tx.item(newer.item, newer.item_version)
    if holder.is_replaced(item, newer.holder, before, after, older.company, newer.company):
        return True
    period = find_renewal_period(tx, older.term)
    return period is not None and period.is_open(newer.issued_on)


def _fits(pattern: str, number: object) -> bool:
    """Return whether a number has the form of a series."""
    fixed = (re.escape(key_of(part)) for part in _PLACEHOLDER.split(pattern))
    return re.fullmatch("[0-9]+".join(fixed), key_of(number)) is not None


def _is_same(one: object, other: object) -> bool:
    """Return whether two numbers differ only in case, width, spaces and punctuation. But 1-11 is not 11-1."""
    ours, theirs = (_DIGITS.findall(unicodedata.normalize("NFKC", str(each))) for each in (one, other))
    return key_of(one) == key_of(other) and (len(ours) != len(theirs) or ours == theirs)
