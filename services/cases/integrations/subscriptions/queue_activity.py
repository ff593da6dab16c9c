"""The backlog, the readers and the latest events of a subscription's queue.

The events are read from the history, because reading the queue would take them from its owner.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.subscriptions import QueueActivity, QueuedEvent
from chassis.messaging import replays
from chassis.relay.replay_store import SPAN, routing_condition
from chassis.util.timestamps import time_view
from services.cases.integrations.subscriptions.domain import Subscription, parse_start

MAX_EVENTS: Final = 20

_STALE_AFTER: Final = timedelta(seconds=90)
"""An idle relay counts every 30 s."""

_STATE = text(
    """
    SELECT patterns, filter_changed_at, readers, waiting, looked_at,
        (SELECT created_at FROM outbox WHERE position = :after) AS searched_from,
        (SELECT min(position) FROM replays WHERE queue = :queue AND finished_at IS NULL AND NOT is_repeat) AS sent_until
    FROM subscriptions LEFT JOIN queue_positions ON queue = :queue WHERE id = :id
    """
)
_EVENTS = """
    SELECT position, created_at, body::json ->> 'type' AS type, body::json -> 'data' ->> 'number' AS number FROM (
        SELECT position, created_at, body FROM outbox
        WHERE position > %s AND created_at >= coalesce(%s::timestamptz, '-infinity') AND {matches}
        ORDER BY position DESC LIMIT %s
    ) AS latest
"""
_TESTS = text(
    """
    SELECT requested_at, finished_at, body::json ->> 'type' AS type, body::json -> 'data' ->> 'number' AS number
    FROM queue_requests WHERE queue = :queue AND body IS NOT NULL AND requested_at >= :since
    ORDER BY requested_at DESC, id LIMIT :limit
    """
)


def load_activity(session: Session, subscription: Subscription, now: datetime) -> QueueActivity:
    after = max(replays.last_position(session) - SPAN, 0)
    state = session.execute(_STATE, {"id": subscription.id, "queue": subscription.queue.name, "after": after}).one()
    # earlier events were selected by another filter, which is not kept for long
    limits = (parse_start(subscription.start, subscription.created_at), state.filter_changed_at, state.searched_from)
    since = max(filter(None, limits), default=None)
    events = [*_list_events(session, state, after, since), *_list_tests(session, subscription)]
    events.sort(key=lambda event: (datetime.fromisoformat(event["at"]), event["position"] or 0), reverse=True)
    is_counted = state.looked_at is not None and now - state.looked_at < _STALE_AFTER
    return {
        "waiting": state.waiting if is_counted else None,
        "readers": state.readers if is_counted else None,
        "counted_at": time_view(state.looked_at),
        "events": events[:MAX_EVENTS],
        "since": time_view(since),
    }


def _list_events(session: Session, state: Any, after: int, since: datetime | None) -> list[QueuedEvent]:
    matches, values = routing_condition(state.patterns)
    rows = session.exec_driver_sql(_EVENTS.format(matches=matches), (after, since, *values, MAX_EVENTS))
    return [
        {
            "type": row.type,
            "case": row.number,
            "at": time_view(row.created_at),
            "position": row.position,
            "is_queued": state.sent_until is None or row.position <= state.sent_until,
        }
        for row in rows
    ]


def _list_tests(session: Session, subscription: Subscription) -> list[QueuedEvent]:
    values = {"queue": subscription.queue.name, "since": subscription.created_at, "limit": MAX_EVENTS}
    return [
        {
            "type": row.type,
            "case": row.number,
            "at": time_view(row.requested_at),
            "position": None,
            "is_queued": row.finished_at is not None,
        }
        for row in session.execute(_TESTS, values)
    ]
