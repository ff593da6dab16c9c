"""Lists a department's ended cases in batches. They are in the order of their numbers, so a case that changes during a
run cannot push another one out of it."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, date, datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.domain.case_record import EndedCase, EndedCases
from chassis.domain.department_filter import Competence, department_values, in_department
from chassis.domain.working_days import end_of, start_of
from chassis.util.pagination import decode, encode
from chassis.util.timestamps import time_view
from onehall.contracts import topology
from onehall.contracts.collection import OUTCOMES
from onehall.contracts.encounters import tells_opinion
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.archive.access import require_archivist
from services.cases.archive.history import ENDINGS
from services.cases.catalogue import handovers
from services.cases.core.authorization_sql import conflict_values, is_unrelated
from services.cases.core.case_columns import FIELDS, select_case
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.outcome import find_outcome
from services.cases.rules.workflow.states import ENDED

MAX_CASES: Final = 200
MAX_BYTES: Final = 1_000_000_000
OVERLAP: Final = timedelta(minutes=10)
"""A transaction commits later than the time that it saves, so the next run begins this much earlier."""

_PDF_BYTES: Final = 300_000
_YEARS: Final = range(1900, 3000)
_RATINGS: Final = [event.type for event in topology.history_of("cases") if tells_opinion(event.type)]
_IS_ENDED: Final = f"status IN {ENDED}"
_CHANGED: Final = f"""
    AND cases.number IN (
        SELECT number FROM cases AS updated WHERE {_IS_ENDED} AND updated_at >= :since AND number > :after
            AND {in_department()} AND EXISTS (
                SELECT FROM case_history WHERE number = updated.number AND at >= :since AND event <> ALL (:ratings)
            )
        UNION SELECT number FROM case_file_changes WHERE at >= :since AND number > :after
    )
"""  # noqa: S608
_ALL: Final = "cases, LATERAL (SELECT cases.number AS case_number) AS sorted"
# In the order of their numbers, all older cases of the department would be read before the first one of the period.
_OF_PERIOD: Final = f"""
    (
        SELECT number AS case_number FROM cases
        WHERE {_IS_ENDED} AND department = ANY (CAST(:department_codes AS text[])) AND updated_at >= :start
            AND number > :after AND (CAST(:end AS timestamptz) IS NULL OR submitted_at < :end)
        ORDER BY number OFFSET 0
    ) AS sorted, LATERAL (SELECT * FROM cases WHERE number = sorted.case_number OFFSET 0) AS cases
"""  # noqa: S608
# the conditions on `updated_at` and `submitted_at` only spare most cases the look at their history
_LIST: Final = f"""
    SELECT {select_case()}, ended.at, {is_unrelated()} AS is_unrelated, (
        SELECT coalesce(sum(length), 0) FROM attachments AS file
        WHERE (file.number = cases.number OR file.joint = cases.joint) AND file.status = 'clean'
    ) AS bytes
    FROM {{cases}}, LATERAL (
        SELECT max(at) AS at FROM case_history WHERE number = cases.number AND event = ANY (:endings)
    ) AS ended
    WHERE {_IS_ENDED} AND {in_department()} AND {in_area()}
        AND cases.number > :after AND (CAST(:last AS text) IS NULL OR cases.number <= :last)
        AND (CAST(:start AS timestamptz) IS NULL OR updated_at >= :start AND ended.at >= :start)
        AND (CAST(:end AS timestamptz) IS NULL OR submitted_at < :end AND ended.at < :end)
        {{changed}}
    ORDER BY sorted.case_number LIMIT :most
"""  # noqa: S608


def list_ended_cases(
    tx: Transaction,
    ended_from: str | None = None,
    ended_until: str | None = None,
    changed_since: str | None = None,
    cursor: str | None = None,
    last: str | None = None,
) -> EndedCases:
    """Return one batch. With `last`, return the range that was listed before, so that a download and the next batch
    meet. Raise `InvalidInput` if that range has outgrown a batch."""
    require_archivist(tx)
    first_day = _parse_day(ended_from, "/ended_from")
    last_day = _parse_day(ended_until, "/ended_until")
    if first_day and last_day and last_day < first_day:
        raise InvalidInput([Fault(pointer="/ended_until", rule="periodReversed", value=True)])
    since = _parse_time(changed_since)
    if since and _may_have_inherited(tx, since):
        since = None
    values = {
        **department_values(tx.actor),
        **conflict_values(tx.actor),
        "area": area_of(tx.actor),
        "start": first_day and start_of(first_day),
        "end": last_day and end_of(last_day),
        "since": since,
        "after": decode(cursor, is_case_number) or "",
        "last": decode(last, is_case_number),
        "endings": list(ENDINGS),
        "ratings": _RATINGS,
        "most": MAX_CASES + 1,
    }
    statement = _LIST.format(cases=_OF_PERIOD if first_day else _ALL, changed=_CHANGED if since else "")
    rows = tx.session.execute(text(statement), values).all()
    batch = _take_batch(rows)
    has_more = len(batch) < len(rows)
    if last and has_more:
        raise InvalidInput([Fault(pointer="/last", rule="batchChanged", value=True)])
    end = encode(batch[-1].number) if batch else None
    items = [_describe(tx, row) for row in batch if row.is_unrelated]
    return {
        "items": items,
        "withheld": len(batch) - len(items),
        "last": end,
        "next": end if has_more else None,
        "next_changed_since": time_view(tx.now - OVERLAP),
    }


def _may_have_inherited(tx: Transaction, since: datetime) -> bool:
    """Whether the department may have got cases in a reorganisation since then. A handover changes no case, so only a
    full list has them."""
    departments = Competence.of(tx.actor).codes
    for period in handovers.load_history(tx.session).periods:
        if period.handover.department not in departments:
            continue
        if period.since >= since and period.handover.department != tx.actor.department:
            return True
        # a handover that is undone brings the cases back
        if period.until and period.until >= since:
            return True
    return False


def _take_batch(rows: Sequence[Row[Any]]) -> Sequence[Row[Any]]:
    size = 0
    for index, row in enumerate(rows):
        size += row.bytes + _PDF_BYTES
        if index == MAX_CASES or (index and size > MAX_BYTES):
            return rows[:index]
    return rows


def _describe(tx: Transaction, row: Row[Any]) -> EndedCase:
    item = tx.catalogue.get(row.item)
    ended: EndedCase = {
        "number": row.number,
        "item": row.item,
        "item_name": item.name,
        "outcome": str(find_outcome(Case.of_row(row[: len(FIELDS)]), tx.now)),
        "ended_at": time_view(row.at),
        "retention": item.description.get("retention"),
        "bytes": int(row.bytes) + _PDF_BYTES,
    }
    if row.collection in OUTCOMES:
        ended["collection"] = row.collection
    return ended


def _parse_day(value: str | None, pointer: str) -> date | None:
    if value is None:
        return None
    error = InvalidInput([Fault(pointer=pointer, rule="format", value="date")])
    try:
        day = date.fromisoformat(value)
    except ValueError:
        raise error from None
    if day.year not in _YEARS:
        raise error
    return day


def _parse_time(value: str | None) -> datetime | None:
    if value is None:
        return None
    error = InvalidInput([Fault(pointer="/changed_since", rule="format", value="date-time")])
    try:
        moment = datetime.fromisoformat(value)
    except ValueError:
        raise error from None
    if moment.tzinfo is None or moment.year not in _YEARS:
        raise error
    return moment.astimezone(UTC)
