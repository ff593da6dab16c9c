"""Event replays: asks the relay, which publishes events, to send a part of the event history to one queue again.

The request is a row in the publisher's database. So it is committed or rolled back together with the transaction that
makes it.
"""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import text

from chassis.db.database import Session
from chassis.messaging.event_history import LAST_POSITION
from onehall.contracts import topology

_ADD = text(
    "INSERT INTO replays (queue, position, until, is_repeat, reason)"
    " VALUES (:queue, :position, :until, :is_repeat, :reason) RETURNING id::text"
)
_LAST = text(LAST_POSITION)
_DROPPED = text("SELECT dropped FROM history")
_BEFORE = text("SELECT min(position) - 1 FROM outbox WHERE created_at >= :time AND position IS NOT NULL")
_WAKE = text("SELECT pg_notify('replays', '')")


def go_live(session: Session, queue: topology.Queue, after: int, reason: str) -> str:
    """Send a queue all events after the position `after` in the history, and then let it get new events, without gaps
    and duplicates.

    The queue gets no new events until this is done. Return the id of the replay.
    """
    return _add(session, queue, after, None, reason)


def repeat(session: Session, queue: topology.Queue, after: int, until: int, reason: str) -> str:
    """Send a queue the events after the position `after` and up to `until` once more. New events reach it at the same
    time. Return the id of the replay.

    Each message has this id in the header `onehall-replay`, so that the subscriber does not treat it as a duplicate.
    """
    return _add(session, queue, after, until, reason)


def last_position(session: Session) -> int:
    """Return the position of the last event that the broker has confirmed. It is 0 before the first event."""
    return int(session.execute(_LAST).scalar_one())


def retained_from(session: Session) -> int:
    """Return the position up to which events were dropped from the history because they were too old. It is 0 if none
    were dropped."""
    return int(session.execute(_DROPPED).scalar_one())


def position_before(session: Session, time: datetime) -> int:
    """Return the position of the last event in the history that was saved before `time`."""
    position: int | None = session.execute(_BEFORE, {"time": time}).scalar_one()
    return last_position(session) if position is None else position


def _add(session: Session, queue: topology.Queue, after: int, until: int | None, reason: str) -> str:
    values = {"queue": queue.name, "position": after, "until": until, "is_repeat": until is not None, "reason": reason}
    replay: str = session.execute(_ADD, values).scalar_one()
    wake(session)
    return replay


def wake(session: Session) -> None:
    """Wake the relay (the process that publishes events) when the transaction is committed, so that it checks its
    replays and subscriptions at once."""
    session.execute(_WAKE)
