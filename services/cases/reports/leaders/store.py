"""Reads the monthly sums of the statistics and of documents, grouped once by department and once by region."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session


@dataclass(slots=True)
class Sum:
    """Has either a `department` or a `region`. The report reads each field often, which is slow with a `Row`."""

    month: date
    department: str | None
    region: str | None
    count: int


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


_SUM: Final = """
    SELECT month, department, region, sum(count), {columns} FROM {table}
    WHERE month BETWEEN :since AND :until AND starts_with(region, :area)
    GROUP BY month, {columns}, GROUPING SETS (department, region) HAVING sum(count) <> 0
"""
_EVENTS: Final = text(_SUM.format(table="event_counts", columns="event, channel"))
_DECISIONS: Final = text(_SUM.format(table="decision_counts", columns="days, kept"))
_DOCUMENTS: Final = text(_SUM.format(table="document_figures", columns="outcome"))


def load_sums(session: Session, since: date, until: date, area: str) -> Sums:
    """`area` is the beginning of region codes, and empty for all regions."""
    values = {"since": since, "until": until, "area": area}
    return Sums(
        [EventSum(*row) for row in session.execute(_EVENTS, values)],
        [DecisionSum(*row) for row in session.execute(_DECISIONS, values)],
        [DocumentSum(*row) for row in session.execute(_DOCUMENTS, values)],
    )
