"""A job scheduler in the database: runs work that has to happen at a certain time, called scheduled events. They are
rows in the service's own database.

A row is written in the transaction that creates the need. It is deleted in the transaction that does the work. So each
event runs exactly once, even if a process dies. Any free replica takes it (`chassis.runtime.timer.on_due`).

A delayed message in a broker cannot be found, moved or cancelled, and it may wait behind a later one in the same queue.

A scheduled event runs one to five seconds late, because services poll. A backlog is handled at 100 rows a second for
each replica and each kind of job.
"""

from __future__ import annotations

import json
import logging
import threading
import time
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import Row, text

from chassis.db.database import Database, Session
from chassis.db.prepared_statements import Prepared
from chassis.observability import metrics, tracing
from chassis.util import clock, request_context

log = logging.getLogger(__name__)

BATCH = 100
"""How many scheduled events a replica runs before it reads the schedule again."""

RETRY_DELAYS = (10, 60, 300, 1_800, 3_600)
"""The backoff in seconds between the attempts to run a scheduled event that fails. The last one repeats, because an
event is never discarded."""


@dataclass(frozen=True, slots=True)
class Due:
    """A scheduled event. `key` is what it is about, such as a case number. `data` is JSON without personal data."""

    key: str
    due_at: datetime
    data: dict[str, Any]


Handler = Callable[[Session, Due], None]

NEAR_SECONDS = 10.0


class _Near:
    """Remembers whether this process has scheduled an event for the next seconds. `until` is when those seconds end, on
    the monotonic clock."""

    until = 0.0
    requested = threading.Event()


# a second request with the same key moves the event to the new time
_AT = Prepared(
    "schedule",
    """
    INSERT INTO schedule (name, key, due_at, next_at, data, traceparent, correlation_id)
    VALUES (:name, :key, :due_at, :due_at, :data, :traceparent, :correlation_id)
    ON CONFLICT (name, key) DO UPDATE SET
        due_at = excluded.due_at,
        next_at = excluded.next_at,
        attempts = 0,
        data = excluded.data,
        traceparent = excluded.traceparent,
        correlation_id = excluded.correlation_id
    """,
)
_COPY = text(
    """
    INSERT INTO schedule (name, key, due_at, next_at, data, traceparent, correlation_id)
    SELECT name, :other, due_at, due_at, data, traceparent, correlation_id
    FROM schedule WHERE name = :name AND key = :key
    ON CONFLICT (name, key) DO UPDATE SET
        due_at = excluded.due_at, next_at = excluded.next_at, attempts = 0, data = excluded.data
    """
)
_REPLACE_PREFIX = text(
    """
    UPDATE schedule SET key = :new || substr(key, length(:old) + 1), data = data::jsonb || CAST(:data AS jsonb)
    WHERE name = :name AND starts_with(key, :old) AND NOT EXISTS (
        SELECT FROM schedule same
        WHERE same.name = schedule.name AND same.key = :new || substr(schedule.key, length(:old) + 1)
    )
    """
)
_ADD_MISSING = text(
    """
    INSERT INTO schedule (name, key, due_at, next_at, data)
    SELECT :name, key, :due_at, :due_at, '{}' FROM unnest(CAST(:keys AS text[])) AS key ON CONFLICT DO NOTHING
    """
)
_ADVANCE = text(
    """
    WITH moved AS (
        SELECT id, new.at
        FROM schedule JOIN unnest(CAST(:keys AS text[]), CAST(:times AS timestamptz[])) AS new (key, at) USING (key)
        WHERE name = :name AND due_at > new.at FOR UPDATE OF schedule SKIP LOCKED
    )
    UPDATE schedule SET due_at = moved.at, next_at = moved.at FROM moved WHERE schedule.id = moved.id
    """
)
_CANCEL_PREFIX = text("DELETE FROM schedule WHERE name = :name AND starts_with(key, :old)")
_TIME = text("SELECT due_at FROM schedule WHERE name = :name AND key = :key")
_CANCEL = text("DELETE FROM schedule WHERE name = :name AND key = :key")
_HOLD = text("SELECT key, due_at, data FROM schedule WHERE name = :name AND key = :key FOR UPDATE")
# rows that another replica is working on are skipped
_TAKE = text(
    """
    SELECT id, key, due_at, attempts, data, traceparent, correlation_id FROM schedule
    WHERE name = :name AND next_at <= :now ORDER BY next_at LIMIT 1 FOR UPDATE SKIP LOCKED
    """
)
# a handler may schedule its own event again; then the row has a new time and must stay
_DONE = text("DELETE FROM schedule WHERE id = :id AND due_at = :due_at")
_FAILED = text("UPDATE schedule SET attempts = attempts + 1, next_at = :next_at WHERE id = :id")
_OVERDUE = text(
    """
    SELECT name, count(*) FILTER (WHERE attempts > 0), min(due_at) FROM schedule
    WHERE name = ANY(:names) AND due_at <= :now GROUP BY name
    """
)


def at(session: Session, due_at: datetime, name: str, key: str, data: Mapping[str, Any]) -> None:
    """Schedule an event: the handler of `name` runs once, not before `due_at`. There is at most one event for each name
    and key, so a second call moves it.

    The handler may move its event to another time, and is then run again.
    """
    if due_at <= clock.now() + timedelta(seconds=NEAR_SECONDS):
        _Near.until = time.monotonic() + NEAR_SECONDS
        _Near.requested.set()
    values = {"name": name, "key": key, "due_at": due_at, "data": json.dumps(dict(data))}
    trace = {"traceparent": request_context.traceparent.get(), "correlation_id": request_context.correlation_id.get()}
    _AT.execute_with_next(session, values | trace)


def copy(session: Session, name: str, key: str, other: str) -> None:
    """Schedule an event for the key `other`, with the same time and data as the event that exists for `key`."""
    session.execute(_COPY, {"name": name, "key": key, "other": other})


def replace_key_prefix(session: Session, name: str, old: str, new: str, data: Mapping[str, Any]) -> None:
    """Give the events whose keys begin with `old` the prefix `new`, which must not begin with `old`, and merge `data`
    into theirs. An event whose new key is taken is cancelled."""
    session.execute(_REPLACE_PREFIX, {"name": name, "old": old, "new": new, "data": json.dumps(dict(data))})
    cancel_key_prefix(session, name, old)


def add_missing(session: Session, due_at: datetime, name: str, keys: Collection[str]) -> None:
    """Schedule an event without data for each key that has none."""
    session.execute(_ADD_MISSING, {"name": name, "keys": sorted(keys), "due_at": due_at})


def advance(session: Session, name: str, times: Mapping[str, datetime]) -> None:
    """Move events to earlier times, by their keys. Those that have run or are locked are left out."""
    session.execute(_ADVANCE, {"name": name, "keys": list(times), "times": list(times.values())})


def cancel_key_prefix(session: Session, name: str, prefix: str) -> None:
    session.execute(_CANCEL_PREFIX, {"name": name, "old": prefix})


def time_of(session: Session, name: str, key: str) -> datetime | None:
    """Return when a scheduled event is due, or None if there is no such event."""
    found: datetime | None = session.execute(_TIME, {"name": name, "key": key}).scalar_one_or_none()
    return found


def is_any_near() -> bool:
    """Whether this process has just scheduled an event that is due within a few seconds. The schedule is then read more
    often."""
    return time.monotonic() < _Near.until


def wait_for_near(seconds: float) -> None:
    """Wait for `seconds`, or until this process schedules an event that is due within a few seconds."""
    _Near.requested.wait(seconds)
    _Near.requested.clear()


def cancel(session: Session, name: str, key: str) -> bool:
    """Delete a scheduled event. Return whether it existed. If its handler is running, wait until it has ended.

    Call this before you lock rows that its handler locks, or the two may deadlock.
    """
    return bool(session.execute(_CANCEL, {"name": name, "key": key}).rowcount)


def hold(session: Session, name: str, key: str) -> Due | None:
    """Keep a scheduled event from running until the transaction ends, and return it. If its handler is running, wait
    until it has ended. Return None if there is no such event.

    Use this in place of `cancel` if you do not know yet whether the event is still needed.
    """
    row = session.execute(_HOLD, {"name": name, "key": key}).one_or_none()
    return None if row is None else Due(row.key, row.due_at, json.loads(row.data))


def run_due(database: Database, service: str, name: str, handler: Handler, now: datetime) -> int:
    """Run the scheduled events with this name that are due, each in its own transaction. Return how many were run,
    failed ones included.

    If a handler raises an error, its work is rolled back and tried again later. The other events run anyway.
    """
    count = 0
    while count < BATCH and _run_next(database, service, name, handler, now):
        count += 1
    find_due(database, service, (name,), now)
    return count


def find_due(database: Database, service: str, names: Collection[str], now: datetime) -> set[str]:
    """Return those of `names` for which scheduled events are due. Failed events that wait for another attempt count,
    too."""
    with database.transaction() as session:
        rows = session.execute(_OVERDUE, {"names": list(names), "now": now}).all()
    overdue = {name: (failing, oldest) for name, failing, oldest in rows}
    for name in names:
        failing, oldest = overdue.get(name, (0, now))
        metrics.schedule_failing.labels(service, name).set(failing)
        metrics.schedule_oldest_seconds.labels(service, name).set((now - oldest).total_seconds())
    return set(overdue)


def _run_next(database: Database, service: str, name: str, handler: Handler, now: datetime) -> bool:
    with database.transaction() as session:
        row = session.execute(_TAKE, {"name": name, "now": now}).one_or_none()
        if row is None:
            return False
        request_context.enter(row.correlation_id, row.traceparent)
        # a trace of its own: that of the request would last for weeks, and that of a daily job would never end
        attributes = {"onehall.correlation_id": row.correlation_id}
        with tracing.start_span(f"run {name}", "INTERNAL", None, attributes) as span:
            outcome = _run(session, name, row, handler, now)
            if outcome == "failed":
                span.fail(outcome)
    # counted once it is committed
    metrics.scheduled.labels(service, name, outcome).inc()
    if outcome == "done":
        metrics.scheduled_lateness_seconds.labels(service, name).observe((now - row.due_at).total_seconds())
    return True


def _run(session: Session, name: str, row: Row[Any], handler: Handler, now: datetime) -> str:
    try:
        with session.begin_nested():
            handler(session, Due(row.key, row.due_at, json.loads(row.data)))
    except Exception:
        if session.invalidated:
            # the database is down: this event is not the cause, and nothing can be written now
            raise
        log.exception("scheduled %s of %s failed at attempt %d", name, row.key, row.attempts + 1)
        delay = RETRY_DELAYS[min(row.attempts, len(RETRY_DELAYS) - 1)]
        session.execute(_FAILED, {"id": row.id, "next_at": now + timedelta(seconds=delay)})
        return "failed"
    session.execute(_DONE, {"id": row.id, "due_at": row.due_at})
    log.info("scheduled %s of %s is done", name, row.key)
    return "done"
