"""Recalculates deadlines (time limits) after the calendar of working days has changed. Each one is recalculated only
once.

The calendar changes when a day off is announced, or when a newer library has the days off of another year. Replicas
then restart one after another. The one that started last has the calendar in force, which gets the next revision number
in the service's database. Code that schedules a deadline writes the revision into its data (`with_revision`). A lower
revision means that the deadline was calculated before the change, or by a replica that has not restarted yet.
"""

from __future__ import annotations

import json
import logging
import random
import time
from collections.abc import Callable, Sequence
from datetime import date, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Database, Session
from chassis.db.job_scheduler import Due
from chassis.domain.calendars import Calendars
from chassis.domain.working_days import Calendar, add_days, count_days
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

Recalculate = Callable[[Session, str, Due], None]
"""A function that recalculates one deadline and schedules it. It gets a database session, the name of the scheduled
event, and the event."""

INTERVAL_SECONDS: Final = 10
"""The interval between two searches for deadlines that must be recalculated."""
MAX_SECONDS: Final = 5.0
BATCH_SIZE: Final = 500
_REVISION_KEY, _FROM, _DAYS = "calendar", "from", "days"

# the update locks the row, so processes that start together with the same new calendar give it only one revision
_BEGIN = text(
    """
    UPDATE calendar_in_force SET revision = revision + (digest <> :digest)::integer, digest = :digest
    RETURNING revision, digest
    """
)
_GET = text("SELECT revision, digest FROM calendar_in_force")
# the same expression and order as in the index `schedule_calendar`. PostgreSQL uses no statistics of a partial index,
# so without the order it expects to reach the limit soon, and parses every row of the table
_OUTDATED = text(
    """
    SELECT name, key FROM schedule
    WHERE name = ANY (:names) AND coalesce((data::jsonb ->> 'calendar')::integer, 0) < :revision
    ORDER BY name, coalesce((data::jsonb ->> 'calendar')::integer, 0) LIMIT :limit
    """
)
# lock the event first, as its handler does, so that `Recalculate` and the handler lock all rows in the same order
_LOAD = text("SELECT key, due_at, data FROM schedule WHERE name = :name AND key = :key FOR UPDATE SKIP LOCKED")


def with_revision(calendars: Calendars, **data: Any) -> dict[str, Any]:
    """Return the data for a scheduled event, with the revision of the calendars that were used to calculate its
    time."""
    return data | {_REVISION_KEY: calendars.revision}


def deadline_data(calendars: Calendars, start: date, days: int, **data: Any) -> dict[str, Any]:
    """Return the data for the scheduled event of a deadline. It lies `days` working days after `start`. Both are saved
    with the revision of the calendars, so that the deadline can be recalculated."""
    return with_revision(calendars, **data, **{_FROM: start.isoformat(), _DAYS: days})


def last_day(calendar: Calendar, data: dict[str, Any], before: date, today: date, *, may_move_back: bool) -> date:
    """Return the last day of a time limit by a new calendar. By the previous calendar it was `before`. `data` come from
    `deadline_data`.

    A limit that has passed stays as it is. A limit that becomes earlier leaves at least one whole working day, so a new
    calendar makes nobody late. Dates that citizens were told must not become earlier: for them, `may_move_back` is
    false.
    """
    if before < today:
        return before
    is_counted = _FROM in data and _DAYS in data
    last = add_days(calendar, date.fromisoformat(data[_FROM]), data[_DAYS]) if is_counted else before
    earliest = min(before, add_days(calendar, today, 1)) if may_move_back and is_counted else before
    return add_days(calendar, max(last, earliest), 0)


def recalculated_data(
    calendars: Calendars, calendar: Calendar, data: dict[str, Any], last: date, today: date
) -> dict[str, Any]:
    """Return the data for the scheduled event of a time limit that was recalculated and now ends on `last`.

    Older data do not say how many working days the limit has. They get the number of working days from today.
    """
    if _DAYS in data:
        return with_revision(calendars, **data)
    start = today - timedelta(days=1)
    return deadline_data(calendars, start, count_days(calendar, start, last), **data)


def is_outdated(calendars: Calendars, data: dict[str, Any]) -> bool:
    """Whether a deadline has to be recalculated, because another calendar was used for it. This is also true in a
    process that has just started and does not know the revision of its calendar yet."""
    has_just_started = bool(calendars.digest) and not calendars.revision
    return has_just_started or bool(data.get(_REVISION_KEY, 0) < calendars.revision)


def is_in_force(database: Database, calendars: Calendars) -> bool:
    """Whether this process uses the calendar in force. At the first call, the calendar of this process is put in force,
    because the process that started last decides."""
    statement = _GET if calendars.revision else _BEGIN
    with database.transaction() as session:
        revision, digest = session.execute(statement, {} if calendars.revision else {"digest": calendars.digest}).one()
    if digest == calendars.digest:
        calendars.revision = revision
    return bool(digest == calendars.digest)


def recalculate_outdated(
    database: Database, calendars: Calendars, names: Sequence[str], recalculate: Recalculate
) -> int:
    """Recalculate the deadlines for which another calendar was used. `names` are the names of their scheduled events.
    `recalculate` is called for each of them in a transaction of its own. Return how many were done.

    Other replicas do the same at the same time. Deadlines that are locked, or that fail, are left for the next run. So
    is the rest after `MAX_SECONDS`, because a service that stops waits for this function.
    """
    tried: set[tuple[str, str]] = set()
    done, until = 0, time.monotonic() + MAX_SECONDS
    while outdated := _list(database, calendars, names) - tried:
        # in random order, so that replicas rarely meet at the same row
        for name, key in random.sample(sorted(outdated), len(outdated)):
            if time.monotonic() > until:
                return done
            done += _recalculate_one(database, calendars, name, key, recalculate)
        tried |= outdated
    return done


def _list(database: Database, calendars: Calendars, names: Sequence[str]) -> set[tuple[str, str]]:
    with database.transaction() as session:
        rows = session.execute(_OUTDATED, {"names": list(names), "revision": calendars.revision, "limit": BATCH_SIZE})
        return {(row.name, row.key) for row in rows}


def _recalculate_one(database: Database, calendars: Calendars, name: str, key: str, recalculate: Recalculate) -> bool:
    try:
        with database.transaction() as session:
            row = session.execute(_LOAD, {"name": name, "key": key}).one_or_none()
            due = None if row is None else Due(row.key, row.due_at, json.loads(row.data))
            if due is None or not is_outdated(calendars, due.data):
                return False
            recalculate(session, name, due)
            return True
    except ServiceUnavailable:
        raise
    except Exception:
        log.exception(
            "the time limit %s of %s cannot be calculated with the new calendar, and is tried again later", name, key
        )
        return False
