"""Enquiries and proofs in the reports of leaders and auditors."""

from __future__ import annotations

from datetime import date
from typing import Final

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain.responses.records import ClerkEnquiryReport, RecordComparison, RecordCounts
from chassis.domain.working_days import add_months, day_of, start_of
from onehall.contracts.errors import NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.documents.counter_lookups import CLERK_DAILY_LIMIT
from services.cases.documents.records import counts
from services.cases.reports.statistics.params import read_month

_CITY_DIGITS: Final = 4
_SUMS: Final = Prepared(
    "sum_record_enquiries",
    """
    SELECT hour >= :current AS is_current, sum(enquiries) AS enquiries, sum(provided) AS provided,
        sum(failed) AS failed, sum(proofs) AS proofs
    FROM record_counts JOIN registries ON name = registry
    WHERE hour >= :previous AND hour < :next AND coalesce(starts_with(region, :area), :is_whole_city) GROUP BY 1
    """,
)


def compare_months(session: Session, month: date, area: str) -> RecordComparison | None:
    """Nobody records where an enquirer lives, so a district's report has only the district's own registers."""
    values = {
        "previous": start_of(add_months(month, -1)),
        "current": start_of(month),
        "next": start_of(add_months(month, 1)),
        "area": area,
        "is_whole_city": len(area) <= _CITY_DIGITS,
    }
    rows = _SUMS.execute(session, values).all()
    if not rows:
        return None
    nothing = RecordCounts(enquiries=0, provided=0, failed=0, proofs=0)
    comparison = RecordComparison(current=nothing, previous=nothing)
    for row in rows:
        sums = RecordCounts(enquiries=row.enquiries, provided=row.provided, failed=row.failed, proofs=row.proofs)
        if row.is_current:
            comparison["current"] = sums
        else:
            comparison["previous"] = sums
    return comparison


def get_clerk_enquiries(tx: Transaction, month: str | None = None) -> ClerkEnquiryReport:
    """Return how many records and proofs each clerk has opened, by default in this month."""
    if not tx.actor.has_role("auditor") or tx.actor.is_for_another or tx.actor.subject == tx.actor.client:
        raise NotPermitted("get_clerk_enquiries")
    first = read_month(month, "/month") or day_of(tx.now).replace(day=1)
    clerks = counts.list_clerks(tx.session, first, add_months(first, 1))
    return ClerkEnquiryReport(month=f"{first:%Y-%m}", daily_limit=CLERK_DAILY_LIMIT, clerks=clerks)
