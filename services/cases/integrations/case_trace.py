"""Reads the events of one case for operators, with the subscribers that get each. Nothing of an event's data is
read."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.case_trace import MAX_EVENTS, require_operator
from chassis.domain.responses.case_trace import CaseEvents, StoredQueue, TracedEvent, WebhookDelivery
from chassis.relay.replay_store import MAX_POSITIONS
from chassis.util.timestamps import time_view
from onehall.contracts import filters, topology
from onehall.contracts.errors import NotFound
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions.domain import parse_start

_CASE = text(
    """
    SELECT now() AS read_at,
        EXISTS (SELECT FROM cases WHERE number = :number) AS is_case,
        ARRAY(SELECT number FROM joint_parts WHERE joint = :number AND number IS NOT NULL ORDER BY position) AS parts,
        (SELECT count(*) FROM outbox WHERE subject = :number) AS events
    """
)
_EVENTS = text(
    """
    SELECT id, event_id::text, sequence, routing_key, other_keys, created_at, position, body::json ->> 'type' AS type,
        body::json ->> 'correlationid' AS request, split_part(body::json ->> 'traceparent', '-', 2) AS trace
    FROM outbox WHERE subject = :number ORDER BY sequence DESC LIMIT :limit
    """
)
_SUBSCRIPTIONS = text(
    "SELECT id::text, owner, name, patterns, start, created_at, delivery FROM subscriptions"
    " WHERE ended_at IS NULL ORDER BY created_at, owner, name"
)
_PREVIOUS_FILTERS = text(
    "SELECT id, queue, patterns, until FROM former_filters WHERE until IS DISTINCT FROM 0 ORDER BY id"
)
# a replay adds a delivery. The event has arrived if any of them has, and otherwise the newest one counts
_DELIVERIES = text(
    """
    SELECT DISTINCT ON (subscription, event_id) subscription::text, event_id, status, attempts, finished_at,
        next_attempt_at, coalesce(disabled_at, paused_at) IS NOT NULL AS is_disabled
    FROM webhook_deliveries JOIN webhooks USING (subscription)
    WHERE subscription = ANY (CAST(:subscriptions AS uuid[])) AND event_id = ANY (CAST(:events AS text[]))
    ORDER BY subscription, event_id, status = 'delivered' DESC, id DESC
    """
)
# a mark with `except_last` does not say which events are excepted, so it proves nothing about one event
_QUEUES = text(
    """
    SELECT queue, known.position, waiting, looked_at, coalesce(dead.positions, '{}') AS dead,
        greatest(
            CASE WHEN known.except_last = 0 THEN known.handled END,
            CASE WHEN dead.except_last = 0 THEN dead.handled END, 0
        ) AS handled,
        (
            SELECT min(position) FROM replays
            WHERE replays.queue = known.queue AND finished_at IS NULL AND NOT is_repeat
        ) AS replaying_after
    FROM queue_positions AS known LEFT JOIN queue_dead_letters AS dead USING (queue)
    WHERE queue = ANY (:queues)
    """
)


@dataclass(frozen=True, slots=True)
class _Subscriber:
    id: str
    queue: str
    patterns: Sequence[str]
    previous_filters: Sequence[Any]
    starts_at: datetime | None
    is_webhook: bool

    def gets(self, event: Any) -> bool:
        """A subscription gets what is published after its start. That time is not stored, so an event that waited in
        the outbox across the start is left out once it is published, although the subscriber has got it."""
        if event.position is not None and self.starts_at is not None and event.created_at < self.starts_at:
            return False
        patterns = self._find_patterns(event)
        return any(filters.matches(patterns, key) for key in (event.routing_key, *(event.other_keys or ())))

    def _find_patterns(self, event: Any) -> Sequence[str]:
        """Return the filter that applies to the event (`chassis.relay.filter_history`)."""
        for previous in self.previous_filters:
            if previous.until is None:
                applies = event.id < previous.id
            else:
                applies = event.position is not None and event.position <= previous.until
            if applies:
                return list(previous.patterns)
        return self.patterns


def get_case_events(tx: Transaction, number: str) -> CaseEvents:
    require_operator(tx.actor)
    return load_case_events(tx.session, number, MAX_EVENTS)


def load_case_events(session: Session, number: str, limit: int | None = None) -> CaseEvents:
    """Return the newest `limit` events of a case, the oldest first. Raise `NotFound` if there is no such case."""
    case = session.execute(_CASE, {"number": number}).one()
    if not (case.is_case or case.parts or case.events):
        raise NotFound("case", number)
    rows = session.execute(_EVENTS, {"number": number, "limit": limit}).all()
    subscribers = _load_subscribers(session)
    deliveries = _load_deliveries(session, subscribers, rows)
    events = [_event_view(row, subscribers, deliveries[row.event_id]) for row in reversed(rows)]
    queues = {queue.name for queue in topology.service_queues(topology.SUBSCRIBABLE)}
    for event in events:
        queues.update(event["subscribers"])
    webhooks = {subscriber.queue for subscriber in subscribers if subscriber.is_webhook}
    stored = session.execute(_QUEUES, {"queues": list(queues)})
    return {
        "read_at": time_view(case.read_at),
        "events": events,
        "omitted": max(case.events - len(rows), 0),
        "queues": {row.queue: _queue_view(row, is_webhook=row.queue in webhooks) for row in stored},
        "parts": case.parts,
    }


def _load_subscribers(session: Session) -> list[_Subscriber]:
    previous_filters = defaultdict(list)
    for previous in session.execute(_PREVIOUS_FILTERS):
        previous_filters[previous.queue].append(previous)
    subscribers = []
    for row in session.execute(_SUBSCRIPTIONS):
        queue = topology.subscription_queue(row.owner, row.name).name
        starts_at = parse_start(row.start, row.created_at)
        is_webhook = row.delivery == "webhook"
        subscribers.append(_Subscriber(row.id, queue, row.patterns, previous_filters[queue], starts_at, is_webhook))
    return subscribers


def _load_deliveries(
    session: Session, subscribers: Sequence[_Subscriber], events: Sequence[Any]
) -> defaultdict[str, dict[str, WebhookDelivery]]:
    """Return the deliveries to webhooks by the id of their event, and then by that of their subscription."""
    values = {
        "subscriptions": [subscriber.id for subscriber in subscribers],
        "events": [event.event_id for event in events],
    }
    deliveries: defaultdict[str, dict[str, WebhookDelivery]] = defaultdict(dict)
    for row in session.execute(_DELIVERIES, values):
        deliveries[row.event_id][row.subscription] = {
            "status": row.status,
            "attempts": row.attempts,
            "finished_at": time_view(row.finished_at),
            "next_attempt_at": time_view(row.next_attempt_at),
            "is_disabled": row.is_disabled,
        }
    return deliveries


def _event_view(row: Any, subscribers: Sequence[_Subscriber], deliveries: dict[str, WebhookDelivery]) -> TracedEvent:
    return {
        "id": row.event_id,
        "sequence": row.sequence,
        "type": row.type,
        "at": time_view(row.created_at),
        "position": row.position,
        "request": row.request,
        "trace": row.trace,
        "subscribers": {
            subscriber.queue: deliveries.get(subscriber.id)
            for subscriber in subscribers
            if subscriber.id in deliveries or subscriber.gets(row)
        },
    }


def _queue_view(row: Any, *, is_webhook: bool) -> StoredQueue:
    return {
        "counted_at": time_view(row.looked_at),
        "counted_until": row.position,
        "waiting": row.waiting,
        "handled_until": row.handled,
        "dead": row.dead,
        "replaying_after": row.replaying_after,
        "is_webhook": is_webhook,
        "is_oldest_known": row.position - row.handled <= MAX_POSITIONS,
    }
