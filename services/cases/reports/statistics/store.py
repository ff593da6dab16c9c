"""Pre-aggregated monthly statistics (the tables `…_figures`), counted from the history of published events, and the
numbers of open cases.

All statistics are stored as sums, so reading them takes the same time however many cases there are.

Events are counted after the relay has published them, in the order of their positions. So people who file or handle
cases never wait for a lock on these statistics. The position is saved in the same transaction as the counts, so a crash
cannot skip an event or count it twice. Cases that are older than the statistics are counted in the same way.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from services.cases.rules.workflow.deadlines import DUE_SOON, OVERDUE
from services.cases.rules.workflow.states import OPEN

BATCH_SIZE: Final = 5_000
REOPENINGS_BATCH_SIZE: Final = 1_000
"""How many reopenings are subtracted at once. After an upgrade, those of all years wait, and each is looked up in every
month of the history. A statement may take 30 s."""
OPEN_COUNT_TTL: Final = timedelta(seconds=10)
"""How long a count of open cases is used before they are counted again.

Counting a million open cases takes some hundredths of a second.
"""

KEPT, BEYOND_PROMISED, BEYOND_STATUTORY = 0, 1, 2
"""The values of `kept`, which says whether a decision met its deadlines.

`KEPT` means that it met both, `BEYOND_PROMISED` and `BEYOND_STATUTORY` that it exceeded this one. 3 means that it
exceeded both.
"""

DECISIONS: Final = ("case.approved", "case.refused")
COUNTED: Final = (
    *("case.submitted", *DECISIONS, "case.not-accepted", "case.withdrawn", "case.lapsed"),
    *("case.correction-requested", "case.overdue", "case.reopened"),
)

REVOCABLE: Final = (*DECISIONS, "case.not-accepted", "case.lapsed")
"""The ends of a case that a reopening revokes. From then on, they do not count in their month."""

_TURNS: Final = ("case.submitted", "case.accepted", "case.provisionally-accepted", "case.supplied", "case.reopened")
"""The events that say who is awaited from then on."""

# the process that counts locks the row, and the other replicas skip their turn
_LOCK = text("SELECT position FROM figures_counted FOR UPDATE SKIP LOCKED")
_END = text(
    "SELECT max(position) FROM (SELECT position FROM outbox WHERE position > :begin ORDER BY position LIMIT :most) AS b"
)
# A routing key is `<word>.<word>.<department>.<region>.<kind>.<item>`. The days of a decision are counted from the
# filing, or from the last reopening before it. `kept` says which deadlines passed in between.
_ROUTING_KEY_PARTS: Final = """
    split_part(routing_key, '.', 3) AS department, split_part(routing_key, '.', 4) AS region,
    split_part(routing_key, '.', 6) AS item
"""
_COUNTED: Final = """
    counted AS (
        SELECT happened.*, c.channel, timed.days, timed.kept
        FROM happened JOIN cases c ON c.number = happened.subject
        LEFT JOIN LATERAL (
            SELECT (happened.created_at AT TIME ZONE :zone)::date - (h.at AT TIME ZONE :zone)::date AS days, (
                SELECT coalesce(sum(DISTINCT CASE details ->> 'limit' WHEN 'statutory' THEN 2 ELSE 1 END), 0)
                FROM case_history late WHERE late.number = h.number AND late.event = 'case.overdue'
                AND late.sequence > h.sequence AND late.sequence < happened.sequence
                -- releases up to 0.3 also called cases overdue that waited for their applicant, and a limit that moved
                -- later had not passed. Before the acceptance, the promised limit is that of the acceptance
                AND (
                    SELECT event FROM case_history turn WHERE turn.number = h.number AND turn.sequence < late.sequence
                    AND turn.event = ANY (CAST(:turns AS text[])) ORDER BY turn.sequence DESC LIMIT 1
                ) NOT IN (
                    'case.provisionally-accepted',
                    CASE WHEN late.details ->> 'limit' = 'statutory' THEN '' ELSE 'case.submitted' END
                )
                AND NOT EXISTS (
                    SELECT FROM case_history moved WHERE moved.number = h.number AND moved.event = 'case.limit-moved'
                    AND moved.sequence > late.sequence AND moved.sequence < happened.sequence
                    AND moved.details ->> 'due_on' IS NOT NULL
                )
            ) AS kept
            FROM case_history h WHERE h.number = happened.subject AND h.sequence < happened.sequence
            AND h.event IN ('case.submitted', 'case.reopened')
            ORDER BY h.sequence DESC LIMIT 1
        ) AS timed ON happened.event = ANY (CAST(:decisions AS text[]))
        WHERE happened.event = ANY (CAST(:events AS text[]))
)
"""
_COUNT = text(
    f"""
    WITH happened AS (
        SELECT subject, sequence, created_at, date_trunc('month', created_at AT TIME ZONE :zone)::date AS month,
            split_part(routing_key, '.', 1) || '.' || split_part(routing_key, '.', 2) AS event, {_ROUTING_KEY_PARTS}
        FROM outbox WHERE position > :begin AND position <= :end
    ), {_COUNTED}, decisions AS (
        INSERT INTO decision_figures AS known (department, month, region, item, days, kept, count)
        SELECT department, month, region, item, least(days, 9999), kept, count(*)
        FROM counted WHERE days IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6
        ON CONFLICT (department, month, region, item, days, kept) DO UPDATE SET count = known.count + excluded.count
    )
    INSERT INTO event_figures AS known (department, month, region, item, channel, event, count)
    SELECT department, month, region, item, channel, event, count(*) FROM counted GROUP BY 1, 2, 3, 4, 5, 6
    ON CONFLICT (department, month, region, item, channel, event) DO UPDATE SET count = known.count + excluded.count
    """  # noqa: S608
)
# A reopening waits in `reopenings` until its event is counted, because then the end before it is counted, too. An event
# that is no longer in the history was counted long ago.
_SUBTRACT_REOPENED = text(
    f"""
    WITH counted_now AS (
        DELETE FROM reopenings WHERE (number, sequence) IN (
            SELECT number, sequence FROM reopenings AS new WHERE NOT EXISTS (
                SELECT FROM outbox WHERE subject = new.number AND sequence = new.sequence
                AND (position IS NULL OR position > :end)
            ) LIMIT :most
        ) RETURNING number, sequence
    ), revoked AS (
        SELECT ended.* FROM counted_now AS new CROSS JOIN LATERAL (
            SELECT number, sequence, at, event FROM case_history WHERE number = new.number AND sequence < new.sequence
            AND event = ANY (CAST(:revocable AS text[])) ORDER BY sequence DESC LIMIT 1
        ) AS ended
    ), happened AS (
        SELECT subject, sequence, created_at, date_trunc('month', created_at AT TIME ZONE :zone)::date AS month, event,
            {_ROUTING_KEY_PARTS}
        FROM (
            SELECT ended.number AS subject, ended.sequence, ended.event,
                coalesce(told.created_at, ended.at) AS created_at,
                coalesce(told.routing_key, concat_ws('.', ended.event, department, region, kind, item)) AS routing_key
            FROM revoked AS ended JOIN cases USING (number)
            LEFT JOIN outbox AS told ON told.subject = ended.number AND told.sequence = ended.sequence
        ) AS ended
    ), {_COUNTED}, decisions AS (
        UPDATE decision_figures AS known SET count = known.count - gone.count FROM (
            SELECT department, month, region, item, least(days, 9999) AS days, kept, count(*) AS count
            FROM counted WHERE days IS NOT NULL GROUP BY 1, 2, 3, 4, 5, 6
        ) AS gone
        WHERE (known.department, known.month, known.region, known.item, known.days, known.kept)
            = (gone.department, gone.month, gone.region, gone.item, gone.days, gone.kept)
    )
    UPDATE event_figures AS known SET count = known.count - gone.count FROM (
        SELECT department, month, region, item, channel, event, count(*) AS count FROM counted GROUP BY 1, 2, 3, 4, 5, 6
    ) AS gone
    WHERE (known.department, known.month, known.region, known.item, known.channel, known.event)
        = (gone.department, gone.month, gone.region, gone.item, gone.channel, gone.event)
    """  # noqa: S608
)
_HAS_REOPENINGS = text("SELECT EXISTS (SELECT FROM reopenings)")
_MOVE = text("UPDATE figures_counted SET position = :end")


def count_batch(session: Session) -> int:
    """Count the next events in the history, and subtract the ends of cases that were reopened since. Return how many
    positions of the history were passed.

    0 means that no events are left, or that another replica is counting.
    """
    begin = session.execute(_LOCK).scalar_one_or_none()
    if begin is None:
        return 0
    end = session.execute(_END, {"begin": begin, "most": BATCH_SIZE}).scalar_one() or begin
    values = {"begin": begin, "end": end, "zone": "Asia/Shanghai"}
    listed = {"events": list(COUNTED), "decisions": list(DECISIONS), "turns": list(_TURNS)}
    if end > begin:
        session.execute(_COUNT, values | listed)
        session.execute(_MOVE, {"end": end})
    if session.execute(_HAS_REOPENINGS).scalar_one():
        session.execute(
            _SUBTRACT_REOPENED, values | listed | {"revocable": list(REVOCABLE), "most": REOPENINGS_BATCH_SIZE}
        )
    return int(end - begin)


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

    A case counts for the department that works on it. `due` is the state of its deadline, as in `deadlines.due_state`.
    """
    if session.execute(_TURN, {"before": now - OPEN_COUNT_TTL}).first() is not None:
        session.execute(_COUNT_OPEN)
        session.execute(_SAVE_TIME, {"now": now})


_EVENTS: Final = """
    SELECT event, month, region, channel, item, sum(count) AS count,
        GROUPING(month) = 0 AS by_month, GROUPING(region) = 0 AS by_region, GROUPING(channel) = 0 AS by_channel
    FROM event_figures WHERE month BETWEEN :since AND :until{of}
    GROUP BY GROUPING SETS ((event, month), (event, region), (event, channel), (event, item))
"""
_DECISIONS: Final = """
    SELECT item, days, kept, CASE WHEN month + interval '1 month' >= :until THEN month END AS month, sum(count) AS count
    FROM decision_figures WHERE month BETWEEN :since AND :until{of} GROUP BY 1, 2, 3, 4
"""
_OPEN: Final = "SELECT status, due, sum(count) AS count FROM open_figures WHERE true{of} GROUP BY status, due"
_OF: Final = {
    "department": " AND department = :department",
    "item": " AND item = :item",
    "area": " AND starts_with(region, :area)",
}


def load_events(session: Session, values: Mapping[str, Any]) -> list[Row[Any]]:
    """Load how often each event happened. `since` and `until` in `values` are the first days of the first and last
    month.

    `department`, `item` and `area` may be None. `area` is the beginning of region codes
    (`contracts.regions.significant`).
    """
    return _load(session, _EVENTS, values)


def load_decisions(session: Session, values: Mapping[str, Any]) -> list[Row[Any]]:
    """Load the number of decisions for each duration in `days` and each value of `kept`. Only the last two months
    are kept apart; `month` is None for all others.

    `values` limit the period, the department, the item and the area, as for `load_events`.
    """
    return _load(session, _DECISIONS, values)


def load_open(session: Session, values: Mapping[str, Any]) -> list[Row[Any]]:
    """Load `status`, `due` and `count` of open cases, from the last time that they were counted."""
    return _load(session, _OPEN, values)


def _load(session: Session, statement: str, values: Mapping[str, Any]) -> list[Row[Any]]:
    conditions = "".join(condition for name, condition in _OF.items() if values[name] is not None)
    return list(session.execute(text(statement.format(of=conditions)), values))
