"""Statistics about sources of evidence: how many requests they answer, in time or late, and how fast.

Only the last request for each document is counted, so a repeated request does not count twice.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import UTC, date, datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.working_days import start_of
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.views import document_kind_name

MAX_ROWS: Final = 200

_COUNTS: Final = """
    count(*) AS asked,
    count(*) FILTER (WHERE answered_at IS NOT NULL AND NOT was_late) AS in_time,
    count(*) FILTER (WHERE was_late) AS late,
    count(*) FILTER (WHERE was_late AND answered_at IS NULL) AS unanswered,
    count(*) FILTER (WHERE status = 'asked') AS waiting,
    percentile_disc(0.5) WITHIN GROUP (ORDER BY answered_at - asked_at) AS median
"""
_OF: Final = {
    "department": " AND source = :department",
    "item": " AND item = :item",
    "area": " AND EXISTS (SELECT FROM cases WHERE cases.number = evidence.number AND starts_with(region, :area))",
}
# evidence with an `origin` came from a certificate or an earlier response, so no source was asked
_STATISTICS: Final = """
    SELECT source, paper, GROUPING(source) = 1 AS is_total, {counts}
    FROM evidence WHERE asked_at >= :since AND asked_at < :until AND origin IS NULL{of}
    GROUP BY GROUPING SETS ((), (source, paper))
    ORDER BY is_total DESC, late DESC, asked DESC, source, paper LIMIT :most
"""


def statistics_of(tx: Transaction, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the statistics of one source (`department`), or of all sources.

    `item` and `area` limit them to cases of a service item and of regions. `since` and `until` are the first days of
    the first and last month. The result has counts and `median_seconds` from request to response (None without
    responses). `papers` has the same for each source and document type, those with the most late responses first.
    """
    conditions = "".join(condition for name, condition in _OF.items() if values[name] is not None)
    period = {"since": start_of(values["since"]), "until": _end_of(values["until"]), "most": MAX_ROWS + 1}
    statement = text(_STATISTICS.format(counts=_COUNTS, of=conditions))
    total, *rows = tx.session.execute(statement, {**values, **period})
    by_document_type = [
        {
            "source": row.source,
            "paper": row.paper,
            "paper_name": document_kind_name(row.paper, tx.catalogue),
            **_counts(row),
        }
        for row in rows
    ]
    return {**_counts(total), "papers": by_document_type}


def _counts(row: Row[Any]) -> dict[str, Any]:
    counted = {name: getattr(row, name) for name in ("asked", "in_time", "late", "unanswered", "waiting")}
    median: timedelta | None = row.median
    return counted | {"median_seconds": None if median is None else round(median.total_seconds())}


def _end_of(month: date) -> datetime:
    """Return the first moment after the month."""
    if (month.year, month.month) == (date.max.year, date.max.month):
        return datetime.max.replace(tzinfo=UTC)
    return start_of((month.replace(day=28) + timedelta(days=4)).replace(day=1))
