"""Reads the monthly sums of the statistics, of documents and of external cases: by department, by region and in
total."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final, NamedTuple

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared


@dataclass(slots=True)
class Sum:
    """Has a `department`, a `region`, or neither if it is a total. The report reads each field often, which is slow
    with a `Row`."""

    month: date
    department: str | None
    region: str | None
    count: int

    @property
    def is_total(self) -> bool:
        return self.department is None and self.region is None


@dataclass(slots=True)
class EventSum(Sum):
    event: str
    channel: str


@dataclass(slots=True)
class DecisionSum(Sum):
    days: int
    exceeded: int
    """A value of `Exceeded`."""


@dataclass(slots=True)
class DocumentSum(Sum):
    outcome: str


class Sums(NamedTuple):
    events: list[EventSum]
    decisions: list[DecisionSum]
    documents: list[DocumentSum]
    external: list[Sum]

    def select_totals(self) -> Sums:
        return Sums(
            [row for row in self.events if row.is_total],
            [row for row in self.decisions if row.is_total],
            [row for row in self.documents if row.is_total],
            [row for row in self.external if row.is_total],
        )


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


def load_sums(session: Session, first: date, previous: date, month: date, area: str) -> Sums:
    """Load the totals from the month `first` on, and departments and regions only for `previous` and `month`.

    `area` is the beginning of region codes, and empty for all regions.
    """
    values = {"first": first, "previous": previous, "month": month, "area": area}
    return Sums(
        [EventSum(*row) for row in _EVENTS.execute(session, values)],
        [DecisionSum(*row) for row in _DECISIONS.execute(session, values)],
        [DocumentSum(*row) for row in _DOCUMENTS.execute(session, values)],
        [Sum(*row) for row in _EXTERNAL.execute(session, values)],
    )
