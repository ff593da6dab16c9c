"""Statistics about sources of evidence: how many requests they answer, in time or late, and how fast.

Only the last request for each document is counted, so a repeated request does not count twice. An answered request
counts for the department that had the source's work then, and a waiting one for the one that has it today.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import UTC, date, datetime, timedelta
from itertools import product
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.working_days import start_of
from onehall.contracts.successors import ANY_REGION, OFFICE_DIGITS, HandoverHistory
from services.cases.catalogue import handovers
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.views import document_kind_name

MAX_ROWS: Final = 200

_OF: Final = {
    "department": " AND source = ANY (CAST(:stored AS text[])) AND responsible = :department",
    "item": " AND item = :item",
    "area": " AND EXISTS (SELECT FROM cases WHERE cases.number = evidence.number AND starts_with(region, :area))",
}
# see `_map_sources` for the keys
_RESPONSIBLE: Final = f"""
    CASE WHEN source_kind = 'department' AND source = ANY (CAST(:closed AS text[])) THEN (
        SELECT coalesce(
            CAST(:sources AS jsonb) ->> concat_ws('/', source, left(region, {OFFICE_DIGITS}), period),
            CAST(:sources AS jsonb) ->> concat_ws('/', source, '{ANY_REGION}', period),
            source
        )
        FROM width_bucket(
            coalesce(answered_at, CASE WHEN evidence.status IN ('asked', 'overdue') THEN 'infinity' ELSE asked_at END),
            CAST(:changes AS timestamptz[])
        ) AS period LEFT JOIN cases ON cases.number = evidence.number
    ) ELSE source END
"""  # noqa: S608
# Evidence with an `origin` came from a certificate or an earlier response, so no source was asked. A median in the
# first step would make PostgreSQL sort all rows by source and paper, which takes longer than all the rest.
_STATISTICS: Final = """
    WITH papers AS MATERIALIZED (
        SELECT responsible AS source, paper, count(*) AS asked,
            count(*) FILTER (WHERE answered_at IS NOT NULL AND NOT was_late) AS in_time,
            count(*) FILTER (WHERE was_late) AS late,
            count(*) FILTER (WHERE was_late AND answered_at IS NULL) AS unanswered,
            count(*) FILTER (WHERE status = 'asked') AS waiting,
            array_agg(CAST(date_part('epoch', answered_at - asked_at) AS bigint)) AS durations
        FROM evidence, LATERAL (SELECT {responsible} AS responsible) AS found
        WHERE asked_at >= :since AND asked_at < :until AND origin IS NULL{of}
        GROUP BY responsible, paper
    )
    SELECT true AS is_total, NULL AS source, NULL AS paper, sum(asked) AS asked, sum(in_time) AS in_time,
        sum(late) AS late, sum(unanswered) AS unanswered, sum(waiting) AS waiting,
        (SELECT {median} FROM (SELECT unnest(durations) AS seconds FROM papers) AS answers) AS median_seconds
    FROM papers
    UNION ALL
    SELECT false, source, paper, asked, in_time, late, unanswered, waiting,
        (SELECT {median} FROM (SELECT unnest(durations) AS seconds) AS answers)
    FROM papers
    ORDER BY is_total DESC, late DESC, asked DESC, source, paper LIMIT :most
"""
_MEDIAN: Final = "percentile_disc(0.5) WITHIN GROUP (ORDER BY seconds)"


def statistics_of(tx: Transaction, values: Mapping[str, Any]) -> dict[str, Any]:
    """Return the statistics of one source (`department`), or of all sources.

    `item` and `area` limit them to cases of a service item and of regions. `since` and `until` are the first days of
    the first and last month. The result has counts and `median_seconds` from request to response (None without
    responses). `papers` has the same for each source and document type, those with the most late responses first.
    """
    conditions = "".join(condition for name, condition in _OF.items() if values[name] is not None)
    months = {"since": start_of(values["since"]), "until": _end_of(values["until"]), "most": MAX_ROWS + 1}
    history = HandoverHistory(
        period for period in handovers.load_history(tx.session).periods if not period.handover.item
    )
    closed = sorted({period.handover.department for period in history.periods})
    # With the expression, PostgreSQL expects a group for each row, and sorts them.
    responsible = _RESPONSIBLE if closed else "source"
    statement = text(_STATISTICS.format(median=_MEDIAN, responsible=responsible, of=conditions))
    inherited = {
        "closed": closed,
        "stored": [values["department"], *closed],
        "changes": history.changes,
        "sources": json.dumps(_map_sources(history)),
    }
    total, *rows = tx.session.execute(statement, {**values, **months, **inherited})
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


def _map_sources(history: HandoverHistory) -> dict[str, str]:
    """Map `source/region/period` to the responsible department. Period 1 begins with the first change of handovers."""
    offices = {(period.handover.department, period.handover.region or ANY_REGION) for period in history.periods}
    sources = {department for department, _ in offices}
    regions = {ANY_REGION, *(region for _, region in offices)}
    return {
        f"{source}/{region}/{period}": history.responsible(source, region, None, since)
        for period, since in enumerate(history.changes, 1)
        for source, region in product(sources, regions)
    }


def _counts(row: Row[Any]) -> dict[str, Any]:
    # the sums of the total are null without any request
    counted = {name: int(getattr(row, name) or 0) for name in ("asked", "in_time", "late", "unanswered", "waiting")}
    return counted | {"median_seconds": row.median_seconds}


def _end_of(month: date) -> datetime:
    """Return the first moment after the month."""
    if (month.year, month.month) == (date.max.year, date.max.month):
        return datetime.max.replace(tzinfo=UTC)
    return start_of((month.replace(day=28) + timedelta(days=4)).replace(day=1))
