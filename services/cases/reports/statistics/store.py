"""Pre-aggregated monthly statistics (`event_counts` and `decision_counts`), counted from the history of published
events, and the numbers of open cases.

All statistics are stored as sums, so reading them takes the same time however many cases there are.

Events are counted after the relay has published them, in the order of their positions. So people who file or handle
cases never wait for a lock on these statistics. The position is saved in the same transaction as the counts, so a crash
cannot skip an event or count it twice. Cases that are older than the statistics are counted in the same way.

An event counts for the department that was responsible when it happened. Months that were carried over without their
events stay under the departments that the cases are stored with.

Durations in days are small whole numbers, so percentiles are computed exactly from counts. Small counts are not hidden,
because only the department, operators and leaders see them. A case that was passed to another department counts for the
legally competent department, except in the number of open cases.

The statistics lag by some seconds, and nothing is counted while the relay is down. If an event is deleted from the
history before it was counted, the statistics never include it.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Final, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.messaging.event_history import LAST_POSITION
from onehall.contracts.successors import HandoverHistory, Successors
from services.cases.catalogue import handovers
from services.cases.reports.statistics.calculations import Exceeded
from services.cases.rules.workflow.deadlines import DUE_SOON, OVERDUE
from services.cases.rules.workflow.states import OPEN

BATCH_SIZE: Final = 5_000
OPEN_COUNT_TTL: Final = timedelta(seconds=10)
"""How long a count of open cases is used before they are counted again.

Counting a million open cases takes some hundredths of a second.
"""

DECISIONS: Final = ("case.approved", "case.refused")
COUNTED: Final = (
    *("case.submitted", *DECISIONS, "case.not-accepted", "case.withdrawn", "case.lapsed"),
    *("case.correction-requested", "case.overdue", "case.reopened"),
)

LATE: Final = "late"
"""Stands for the first `case.overdue` of a case. So a late case counts once, and months add up."""

REVOCABLE: Final = (*DECISIONS, "case.not-accepted", "case.lapsed")
"""The ends of a case that a reopening revokes. From then on, they do not count in their month."""

_TURNS: Final = ("case.submitted", "case.accepted", "case.provisionally-accepted", "case.supplied", "case.reopened")
"""The events that say who is awaited from then on."""

# the process that counts locks the row, and the other replicas skip their turn
_LOCK = text("SELECT position FROM counting_position FOR UPDATE SKIP LOCKED")
_END = text(
    "SELECT max(position) FROM (SELECT position FROM outbox WHERE position > :begin ORDER BY position LIMIT :most) AS b"
)
# A stored history may call a case overdue while it waited for its applicant.
_WAS_OFFICES_TURN: Final = """(
    SELECT event FROM case_history turn WHERE turn.number = {number} AND turn.sequence < {sequence}
    AND turn.event = ANY (CAST(:turns AS text[])) ORDER BY turn.sequence DESC LIMIT 1
) IS DISTINCT FROM 'case.provisionally-accepted'"""
# It may also have a limit that began too early. Only the correction of this has moved a limit that had passed.
_WAS_LATE: Final = f"""{_WAS_OFFICES_TURN} AND (
    SELECT event FROM case_history later WHERE later.number = {{number}} AND later.sequence > {{sequence}} AND (
        later.event = ANY (CAST(:turns AS text[]))
        OR (later.event = 'case.limit-moved' AND later.details ->> 'due_on' IS NOT NULL)
    ) ORDER BY later.sequence LIMIT 1
) IS DISTINCT FROM 'case.limit-moved'"""  # noqa: S608
# A routing key is `<word>.<word>.<department>.<region>.<kind>.<item>`. A reopening subtracts the end before it, whose
# event may be gone. `is_carried` says that an event is already counted in a month that was carried over.
_HAPPENED = text(
    f"""
    WITH batch AS (
        SELECT * FROM (
            SELECT subject, sequence, created_at, position, routing_key,
                split_part(routing_key, '.', 1) || '.' || split_part(routing_key, '.', 2) AS event
            FROM outbox WHERE position > :begin AND position <= :end
        ) AS published WHERE event = ANY (CAST(:events AS text[]))
    ), happened AS (
        SELECT *, 1 AS change, position AS cause FROM batch
        UNION ALL
        SELECT subject, sequence, created_at, position, routing_key, :late, 1, position FROM batch
        WHERE event = 'case.overdue' AND {_WAS_LATE.format(number="batch.subject", sequence="batch.sequence")}
        AND NOT EXISTS (
            SELECT FROM case_history AS earlier WHERE earlier.number = batch.subject AND earlier.event = batch.event
            AND earlier.sequence BETWEEN 1 AND batch.sequence - 1
            AND {_WAS_LATE.format(number="earlier.number", sequence="earlier.sequence")}
        )
        UNION ALL
        SELECT batch.subject, ended.sequence, coalesce(told.created_at, ended.at), coalesce(told.position, 0),
            coalesce(told.routing_key, concat_ws('.', ended.event, department, region, kind, item)), ended.event, -1,
            batch.position
        FROM batch JOIN cases ON cases.number = batch.subject CROSS JOIN LATERAL (
            SELECT sequence, at, event FROM case_history WHERE number = batch.subject
            AND sequence BETWEEN 1 AND batch.sequence - 1 AND event = ANY (CAST(:revocable AS text[]))
            ORDER BY sequence DESC LIMIT 1
        ) AS ended
        LEFT JOIN outbox AS told ON told.subject = batch.subject AND told.sequence = ended.sequence
        WHERE batch.event = 'case.reopened'
    )
    SELECT subject, sequence, created_at, event, change, month, split_part(routing_key, '.', 3) AS department,
        split_part(routing_key, '.', 4) AS region, split_part(routing_key, '.', 6) AS item, is_carried,
        (SELECT responsible FROM case_history WHERE number = subject AND sequence = happened.sequence) AS responsible
    FROM happened CROSS JOIN counting_position,
        LATERAL (SELECT date_trunc('month', created_at AT TIME ZONE :zone)::date AS month) AS dated,
        LATERAL (SELECT month <= carried_month AND happened.position <= carried_position AS is_carried) AS carried
    WHERE NOT (is_carried AND cause <= carried_position)
    """  # noqa: S608
)
# The days of a decision are counted from the filing, or from the last reopening before it. `kept` has the time limits
# that were `Exceeded` in between.
_COUNT = text(
    f"""
    WITH counted AS (
        SELECT happened.*, c.channel, timed.days, timed.kept
        FROM jsonb_to_recordset(CAST(:happened AS jsonb)) AS happened (subject text, sequence integer,
            created_at timestamptz, event text, change integer, month date, department text, region text, item text)
        CROSS JOIN LATERAL (SELECT channel FROM cases WHERE number = happened.subject LIMIT 1) AS c
        LEFT JOIN LATERAL (
            SELECT (happened.created_at AT TIME ZONE :zone)::date - (h.at AT TIME ZONE :zone)::date AS days, (
                SELECT coalesce(sum(DISTINCT CASE details ->> 'limit'
                    WHEN 'statutory' THEN {Exceeded.STATUTORY.value} ELSE {Exceeded.PROMISED.value} END), 0)
                FROM case_history late WHERE late.number = h.number AND late.event = 'case.overdue'
                AND late.sequence > h.sequence AND late.sequence < happened.sequence
                AND {_WAS_LATE.format(number="late.number", sequence="late.sequence")}
                -- before the acceptance, the promised limit is that of the acceptance, also after a reopening
                AND (late.details ->> 'limit' = 'statutory' OR NOT EXISTS (
                    SELECT FROM case_history accepted WHERE accepted.number = h.number
                    AND accepted.event IN ('case.accepted', 'case.provisionally-accepted')
                    AND accepted.sequence > late.sequence AND accepted.sequence < happened.sequence
                ))
            ) AS kept
            FROM case_history h WHERE h.number = happened.subject AND h.sequence < happened.sequence
            AND h.event IN ('case.submitted', 'case.reopened')
            ORDER BY h.sequence DESC LIMIT 1
        ) AS timed ON happened.event = ANY (CAST(:decisions AS text[]))
    ), decisions AS (
        INSERT INTO decision_counts AS known (department, month, region, item, days, kept, count)
        SELECT department, month, region, item, least(days, 9999), kept, sum(change)
        FROM counted WHERE days IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6
        ON CONFLICT (department, month, region, item, days, kept) DO UPDATE SET count = known.count + excluded.count
    )
    INSERT INTO event_counts AS known (department, month, region, item, channel, event, count)
    SELECT department, month, region, item, channel, event, sum(change) FROM counted GROUP BY 1, 2, 3, 4, 5, 6
    ON CONFLICT (department, month, region, item, channel, event) DO UPDATE SET count = known.count + excluded.count
    """  # noqa: S608
)
# an end whose event was dropped before anybody counted it leaves nothing to subtract
_DELETE_NEGATIVE = text(
    """
    WITH decisions AS (DELETE FROM decision_counts WHERE month = ANY (:months) AND count < 0)
    DELETE FROM event_counts WHERE month = ANY (:months) AND count < 0
    """
)
_MOVE = text("UPDATE counting_position SET position = :end")
_BACKLOG = Prepared(
    "uncounted_events",
    f"SELECT ({LAST_POSITION}) - greatest(position, (SELECT dropped FROM history)) FROM counting_position",  # noqa: S608
)


def count_batch(session: Session) -> int:
    """Count the next events in the history, and subtract the ends of the cases that they reopen. Return how many
    positions of the history were passed.

    0 means that no events are left, or that another replica is counting.
    """
    begin = session.execute(_LOCK).scalar_one_or_none()
    end = None if begin is None else session.execute(_END, {"begin": begin, "most": BATCH_SIZE}).scalar_one()
    if begin is None or end is None:
        return 0
    values = {"begin": begin, "end": end, "zone": "Asia/Shanghai", "late": LATE, "turns": list(_TURNS)}
    rows = session.execute(_HAPPENED, values | {"events": list(COUNTED), "revocable": list(REVOCABLE)}).all()
    if rows:
        history = handovers.load_history(session)
        happened = [row._asdict() | {"department": _find_responsible(row, history)} for row in rows]
        listed = {"happened": json.dumps(happened, default=str), "decisions": list(DECISIONS)}
        session.execute(_COUNT, values | listed)
    if reduced := [row.month for row in rows if row.change < 0]:
        session.execute(_DELETE_NEGATIVE, {"months": reduced})
    session.execute(_MOVE, {"end": end})
    return int(end - begin)


def _find_responsible(row: Row[Any], history: HandoverHistory) -> str:
    if row.is_carried:
        return str(row.department)
    return row.responsible or history.responsible(row.department, row.region, row.item, row.created_at)


def is_counting(session: Session) -> bool:
    """Return whether more events wait to be counted than in everyday use, as after an upgrade."""
    return bool(_BACKLOG.execute(session, {}).scalar_one() > BATCH_SIZE)


_STATES: Final = ", ".join(f"'{status}'" for status in OPEN)
_TURN = text("SELECT FROM open_figures_counted WHERE at <= :before FOR UPDATE SKIP LOCKED")
_SAVE_TIME = text("UPDATE open_figures_counted SET at = :now")
# each kind of case has an index of its own, so there are two parts; rows that have not changed are not written
_COUNT_OPEN = text(
    f"""
    WITH open AS (
        SELECT department, region, item, status, due_on, due_stage, clock_from FROM cases
        WHERE status IN ({_STATES}) AND handler IS NULL
        UNION ALL
        SELECT handler, region, item, status, due_on, due_stage, clock_from FROM cases
        WHERE status IN ({_STATES}) AND handler IS NOT NULL
    ), counted AS (
        SELECT department, region, item, status, CASE
            WHEN due_on IS NULL THEN 'none' WHEN due_stage > {OVERDUE} THEN 'escalated'
            WHEN due_stage = {OVERDUE} THEN 'overdue' WHEN clock_from IS NULL THEN 'stopped'
            WHEN due_stage = {DUE_SOON} THEN 'due_soon' ELSE 'running' END AS due, count(*) AS count
        FROM open GROUP BY 1, 2, 3, 4, 5
    ), gone AS (
        DELETE FROM open_figures AS known WHERE (department, region, item, status, due) NOT IN (
            SELECT department, region, item, status, due FROM counted
        )
    )
    INSERT INTO open_figures AS known (department, region, item, status, due, count) SELECT * FROM counted
    ON CONFLICT (department, region, item, status, due) DO UPDATE SET count = excluded.count
    WHERE known.count <> excluded.count
    """  # noqa: S608
)


def count_open(session: Session, now: datetime) -> None:
    """Count the open cases of all departments, unless a replica has just counted them or is counting now.

    A case is counted under the stored department that works on it, and `load_open` applies the handovers.
    `due` is the state of its deadline, as in `deadlines.due_state`.
    """
    if session.execute(_TURN, {"before": now - OPEN_COUNT_TTL}).first() is not None:
        session.execute(_COUNT_OPEN)
        session.execute(_SAVE_TIME, {"now": now})


_EVENTS: Final = """
    SELECT event, month, region, channel, item, department, sum(count) AS count
    FROM event_counts WHERE month BETWEEN :since AND :until{of}
    GROUP BY GROUPING SETS ((event, month), (event, region), (event, channel), (event, item, department))
"""
_DECISIONS: Final = """
    SELECT item, department, NULL AS month, days, kept, sum(count)
    FROM decision_counts WHERE month BETWEEN :since AND :until{of} GROUP BY item, department, days, kept
    UNION ALL
    SELECT NULL, NULL, month, days, kept, sum(count)
    FROM decision_counts
    WHERE month BETWEEN greatest(:since, CAST(CAST(:until AS date) - interval '1 month' AS date)) AND :until{of}
    GROUP BY month, days, kept
"""
_OPEN: Final = """
    SELECT department, region, CASE WHEN item = ANY (CAST(:moved AS text[])) THEN item END AS item, status, due,
        sum(count) AS cases
    FROM open_figures WHERE (CAST(:stored AS text[]) IS NULL OR department = ANY (CAST(:stored AS text[]))){of}
    GROUP BY 1, 2, 3, 4, 5
"""
_OF: Final = {
    "department": " AND department = :department",
    "item": " AND item = :item",
    "area": " AND starts_with(region, :area)",
}


@dataclass(slots=True)
class EventCount:
    """A city has thousands of these counts, whose fields are read often. That is slow with a `Row`."""

    event: str
    month: date | None
    region: str | None
    channel: str | None
    item: str | None
    department: str | None
    count: int


@dataclass(slots=True)
class DecisionCount:
    item: str | None
    department: str | None
    month: date | None
    days: int
    exceeded: int
    count: int


def load_events(session: Session, values: Mapping[str, Any]) -> list[EventCount]:
    """Load how often each event happened. A row has either a `month`, a `region`, a `channel`, or an `item` with its
    `department`. `since` and `until` in `values` are the first days of the first and last month.

    `department`, `item` and `area` may be None. `area` is the beginning of region codes
    (`contracts.regions.code_prefix`).
    """
    return [EventCount(*row) for row in _load(session, _EVENTS, values)]


def load_decisions(session: Session, values: Mapping[str, Any]) -> list[DecisionCount]:
    """Load the number of decisions for each duration in `days` and each value of `exceeded`. A row has either an `item`
    with its `department`, or one of the last two months.

    `values` limit the period, the department, the item and the area, as for `load_events`.
    """
    return [DecisionCount(*row) for row in _load(session, _DECISIONS, values)]


class OpenCount(NamedTuple):
    department: str
    region: str
    status: str
    due: str
    cases: int


def load_open(session: Session, values: Mapping[str, Any], successors: Successors) -> list[OpenCount]:
    """Load the open cases from the last time that they were counted, under the departments that have them today."""
    department = values["department"]
    stored = successors.with_predecessors([department]) if department else None
    moved = [move.item for move in successors.moves]
    counts = [
        OpenCount(successors.current(row.department, row.region, row.item), row.region, row.status, row.due, row.cases)
        for row in _load(session, _OPEN, {**values, "department": None, "stored": stored, "moved": moved})
    ]
    return [count for count in counts if department in (None, count.department)]


def _load(session: Session, statement: str, values: Mapping[str, Any]) -> list[Any]:
    conditions = "".join(condition for name, condition in _OF.items() if values[name] is not None)
    return list(session.execute(text(statement.format(of=conditions)), values))
