"""Reads the monthly sums of the statistics and of documents, grouped once by department and once by region."""

from __future__ import annotations

from datetime import date
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session


class Sums(NamedTuple):
    """Each row has a `month`, a `count`, and either a `department` or a `region`."""

    events: list[Row[Any]]
    """With `event` and `channel`."""
    decisions: list[Row[Any]]
    """With `days` and `kept`."""
    documents: list[Row[Any]]
    """With `outcome`."""


_SUM: Final = """
    SELECT month, department, region, {columns}, sum(count) AS count FROM {table}
    WHERE month BETWEEN :since AND :until AND starts_with(region, :area)
    GROUP BY month, {columns}, GROUPING SETS (department, region) HAVING sum(count) <> 0
"""
_EVENTS: Final = text(_SUM.format(table="event_counts", columns="event, channel"))
_DECISIONS: Final = text(_SUM.format(table="decision_counts", columns="days, kept"))
_DOCUMENTS: Final = text(_SUM.format(table="document_figures", columns="outcome"))


def load_sums(session: Session, since: date, until: date, area: str) -> Sums:
    """`area` is the beginning of region codes, and empty for all regions."""
    values = {"since": since, "until": until, "area": area}
    return Sums(*(list(session.execute(statement, values)) for statement in (_EVENTS, _DECISIONS, _DOCUMENTS)))
