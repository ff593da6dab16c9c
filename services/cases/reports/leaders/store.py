"""Reads the monthly sums of the statistics, of documents and of external cases: by department, by region and in
total."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.working_days import LOCAL, add_months, start_of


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


_SUM: Final = """
    SELECT month, department, region, sum(count), {columns} FROM {table}
    WHERE month BETWEEN :previous AND :month AND starts_with(region, :area)
    GROUP BY month, {columns}, GROUPING SETS (department, region, ()) HAVING sum(count) <> 0
    UNION ALL
    SELECT month, NULL, NULL, sum(count), {columns} FROM {table}
    WHERE month >= :first AND month < :previous AND starts_with(region, :area)
    GROUP BY month, {columns} HAVING sum(count) <> 0
"""
_EVENTS: Final = text(_SUM.format(table="event_counts", columns="event, channel"))
_DECISIONS: Final = text(_SUM.format(table="decision_counts", columns="days, kept"))
_DOCUMENTS: Final = text(_SUM.format(table="document_figures", columns="outcome"))
_EXTERNAL: Final = text(
    f"""
    SELECT month, department, region, count(*) FROM (
        SELECT CAST(date_trunc('month', submitted_at AT TIME ZONE '{LOCAL}') AS date) AS month, department, region
        FROM external_cases WHERE submitted_at >= :since AND submitted_at < :until AND starts_with(region, :area)
    ) AS reported
    GROUP BY month, GROUPING SETS (department, region, ()) HAVING month >= :previous OR GROUPING(department, region) = 3
    """  # noqa: S608 - the names are our own
)


def load_sums(session: Session, first: date, previous: date, month: date, area: str) -> Sums:
    """Load the totals from the month `first` on, and departments and regions only for `previous` and `month`.

    `area` is the beginning of region codes, and empty for all regions.
    """
    values = {"first": first, "previous": previous, "month": month, "area": area}
    period = {"since": start_of(first), "until": start_of(add_months(month, 1))}
    return Sums(
        [EventSum(*row) for row in session.execute(_EVENTS, values)],
        [DecisionSum(*row) for row in session.execute(_DECISIONS, values)],
        [DocumentSum(*row) for row in session.execute(_DOCUMENTS, values)],
        [Sum(*row) for row in session.execute(_EXTERNAL, values | period)],
    )
