"""Finds the approvals of an office. Each stays with the office that has issued it, wherever its case goes later. A
delegated case counts only for the competent department, so that two departments never pay it both."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.department_filter import department_values, in_department
from chassis.domain.region_filter import in_township_or_area
from chassis.domain.working_days import day_of, end_of, start_of
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store as results
from services.cases.lists.granted_cases.domain import DayRange, Grant

_OF_OFFICE: Final = f"{in_department()} AND {in_area()}"
_TOWNSHIP: Final = "(SELECT left(r.region, 9) FROM cases WHERE number = r.number AND is_for_township)"
_ISSUED_BY_OFFICE: Final = f"""
    r.decision = 'approved' AND {in_department("r.department", "r.region", "r.item")}
    AND {in_township_or_area("r.region", _TOWNSHIP)}
"""
# a result that was renewed first keeps that time as its end, so only the history says when it was revoked
_REVOKED_AT: Final = """
    CASE WHEN r.end_reason <> 'renewed' THEN coalesce((
        SELECT min(h.at) FROM case_history h WHERE r.replaced_by IS NOT NULL AND h.number = r.number
            AND h.at >= r.ended_at AND h.event IN ('case.reopened', 'case.result-revoked')
    ), r.ended_at) END
"""
# A loose index scan: each step jumps to the department's next item, where DISTINCT would read all of its results.
_APPROVED_ITEMS: Final = """
    WITH RECURSIVE approved AS (
        SELECT department, '' AS item FROM unnest(CAST(:department_codes AS text[])) AS department
        UNION ALL
        SELECT department, (
            SELECT min(r.item) FROM results r
            WHERE r.decision = 'approved' AND r.department = approved.department AND r.item > approved.item
        ) FROM approved WHERE item IS NOT NULL
    )
    SELECT item FROM approved
"""
# OFFSET 0 keeps the planner from turning EXISTS into a join, so each subquery stops at the first row of its item.
_ITEMS: Final = text(
    f"""
    SELECT code FROM (({_APPROVED_ITEMS}) UNION SELECT unnest(CAST(:own AS text[]))) AS candidates (code)
    WHERE EXISTS (SELECT FROM results r WHERE item = code AND {_ISSUED_BY_OFFICE} OFFSET 0)
        OR EXISTS (SELECT FROM cases WHERE item = code AND {_OF_OFFICE} ORDER BY item, number OFFSET 0)
    """
)
_HAS_CASES: Final = text(
    f"SELECT FROM cases WHERE item = :item AND {_OF_OFFICE}"
    f" UNION ALL SELECT FROM results r WHERE item = :item AND {_ISSUED_BY_OFFICE} LIMIT 1"
)
_NUMBERS: Final = text(
    f"""
    SELECT DISTINCT number FROM results r WHERE item = :item AND {_ISSUED_BY_OFFICE}
        AND (r.issued_on BETWEEN :first AND :last OR tstzrange(:start, :end) @> {_REVOKED_AT})
    ORDER BY number LIMIT :limit
    """
)
_REVOCATIONS: Final = text(
    f"SELECT CAST(r.id AS text) AS id, {_REVOKED_AT} AS at FROM results r"
    " WHERE r.number = ANY (CAST(:numbers AS text[])) AND r.end_reason <> 'renewed'"
)
_FROM_OFFERS: Final = text("SELECT number FROM offers WHERE number = ANY (CAST(:numbers AS text[]))")


def list_items(tx: Transaction) -> list[str]:
    """List the items with an approval of the office, and its own items that have cases."""
    own = [item.code for item in tx.catalogue.all() if tx.actor.works_for(item.department, item.region, item.code)]
    return list(tx.session.execute(_ITEMS, {**_office_values(tx), "own": own}).scalars())


def has_cases(tx: Transaction, item: str) -> bool:
    return bool(tx.session.execute(_HAS_CASES, {**_office_values(tx), "item": item}).rowcount)


def list_numbers(tx: Transaction, item: str, days: DayRange, limit: int) -> list[str]:
    """List the cases with an approval that was issued or revoked on these days."""
    period = {"first": days.first, "last": days.last, "start": start_of(days.first), "end": end_of(days.last)}
    return list(tx.session.execute(_NUMBERS, {**_office_values(tx), **period, "item": item, "limit": limit}).scalars())


def load_grants(tx: Transaction, numbers: Sequence[str]) -> dict[str, list[Grant]]:
    """Map each case to all its approvals, the first one first."""
    issued = results.list_of_cases(tx.session, tx.ciphers.results, numbers)
    # read second, so that a concurrent revocation is not missed
    revoked_on = {row.id: day_of(row.at) for row in tx.session.execute(_REVOCATIONS, {"numbers": list(numbers)})}
    grants = defaultdict(list)
    for result, content in issued:
        if result.decision == "approved":
            grants[result.number].append(Grant(result, content, revoked_on.get(result.id)))
    return grants


def select_from_offers(tx: Transaction, numbers: Sequence[str]) -> set[str]:
    return set(tx.session.execute(_FROM_OFFERS, {"numbers": list(numbers)}).scalars())


def _office_values(tx: Transaction) -> dict[str, Any]:
    return {**department_values(tx.actor), "area": area_of(tx.actor)}
