"""Reads the monthly sums of the statistics, of documents and of external cases: by department, by region and in
total."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import date
from typing import Final, NamedTuple

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared


class Scope(NamedTuple):
    """Has a `department`, a `region`, or neither if it is the total."""

    month: date
    department: str | None
    region: str | None


@dataclass(slots=True)
class EventSum:
    """The report reads each field often, which is slow with a `Row`."""

    count: int
    event: str
    channel: str


@dataclass(slots=True)
class DecisionSum:
    count: int
    days: int
    exceeded: int
    """A value of `Exceeded`."""


@dataclass(slots=True)
class DocumentSum:
    count: int
    outcome: str


@dataclass(slots=True)
class Sums:
    events: list[EventSum] = field(default_factory=list)
    decisions: list[DecisionSum] = field(default_factory=list)
    documents: list[DocumentSum] = field(default_factory=list)
    external: int = 0

    def add(self, other: Sums) -> None:
        self.events += other.events
        self.decisions += other.decisions
        self.documents += other.documents
        self.external += other.external


# Triggers keep these tables. Except for external cases, the empty department has the sum of all departments.
# Without `coalesce`, the plan of a prepared statement expects hardly any rows, and sorts them all.
_SUM: Final = """
    SELECT month, department, NULL, sum(count), {columns} FROM {table}
    WHERE department <> '' AND month IN (:previous, :month) AND coalesce(starts_with(region, :area), false)
    GROUP BY month, {columns}, department HAVING sum(count) <> 0
    UNION ALL
    SELECT month, NULL, region, sum(count), {columns} FROM {table}
    WHERE department = '' AND month BETWEEN :first AND :month AND coalesce(starts_with(region, :area), false)
    GROUP BY month, {columns}, ROLLUP (region) HAVING sum(count) <> 0 AND (month >= :previous OR region IS NULL)
"""
_EVENTS: Final = Prepared("sum_events", _SUM.format(table="event_totals", columns="event, channel"))
_DECISIONS: Final = Prepared("sum_decisions", _SUM.format(table="decision_totals", columns="days, kept"))
_DOCUMENTS: Final = Prepared("sum_documents", _SUM.format(table="document_totals", columns="outcome"))
_EXTERNAL: Final = Prepared(
    "sum_external_cases",
    """
    SELECT month, department, region, sum(count) FROM external_totals
    WHERE month BETWEEN :first AND :month AND starts_with(region, :area)
    GROUP BY month, GROUPING SETS (department, region, ())
    HAVING sum(count) <> 0 AND (month >= :previous OR GROUPING(department, region) = 3)
    """,
)


def load_sums(session: Session, first: date, previous: date, month: date, area: str) -> dict[Scope, Sums]:
    """Load the totals from the month `first` on, and departments and regions only for `previous` and `month`.

    `area` is the beginning of region codes, and empty for all regions.
    """
    values = {"first": first, "previous": previous, "month": month, "area": area}
    found: dict[tuple[date, str | None, str | None], Sums] = defaultdict(Sums)
    for day, department, region, count, event, channel in _EVENTS.execute(session, values):
        found[day, department, region].events.append(EventSum(count, event, channel))
    for day, department, region, count, days, exceeded in _DECISIONS.execute(session, values):
        found[day, department, region].decisions.append(DecisionSum(count, days, exceeded))
    for day, department, region, count, outcome in _DOCUMENTS.execute(session, values):
        found[day, department, region].documents.append(DocumentSum(count, outcome))
    for day, department, region, count in _EXTERNAL.execute(session, values):
        found[day, department, region].external = count
    return {Scope(*scope): sums for scope, sums in found.items()}
