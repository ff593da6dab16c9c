"""Queries about subscriptions for their owners and for operators."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

from chassis.db.database import Session
from chassis.messaging import replays
from chassis.util.pagination import decode, page, require_limit
from onehall.contracts.errors import NotFound
from services.cases.core import draft_access
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions import domain, queue_state, store, webhooks
from services.cases.integrations.subscriptions.domain import Subscription
from services.cases.integrations.subscriptions.queue_state import DeadLetterRequest
from services.cases.integrations.subscriptions.views import (
    agreement_view,
    dead_letter_request_view,
    replay_view,
    subscription_view,
)


def list_subscriptions(tx: Transaction, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the owner's subscriptions by name."""
    owner = domain.owner_of(tx.actor, tx.catalogue.all())
    size = require_limit(limit)
    after = decode(cursor, domain.is_name) or ""
    rows = store.list_of(tx.session, owner.name, after, size + 1)
    pairs = list(zip(rows, views(tx.session, rows), strict=True))
    return page(pairs, size, key=lambda pair: pair[0].name, view=lambda pair: pair[1])


def get_subscription(tx: Transaction, name: str) -> dict[str, Any]:
    return views(tx.session, [require_visible(tx, name)])[0]


def list_replays(tx: Transaction, name: str, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List replays, the newest first: the first delivery, requested ranges, and replacements of lost queues."""
    subscription = require_visible(tx, name)
    size = require_limit(limit)
    cut = decode(cursor, _is_time)
    before = None if cut is None else _to_time(cut)
    rows = queue_state.list_replays(tx.session, subscription, before, size + 1)
    last = replays.last_position(tx.session)
    return page(rows, size, key=lambda row: row.requested_at.isoformat(), view=lambda row: replay_view(row, last))


def get_settling(tx: Transaction, name: str, request: str) -> dict[str, Any]:
    """Return the progress of a request to requeue or delete dead letters."""
    return dead_letter_request_view(require_dead_letter_request(tx.session, require_visible(tx, name), request))


def require_dead_letter_request(session: Session, subscription: Subscription, request: str) -> DeadLetterRequest:
    known = draft_access.parse_id(request)
    found = known and queue_state.load_dead_letter_request(session, subscription.queue.name, known)
    if not found:
        raise NotFound("request", request)
    return found


def list_all(session: Session) -> list[dict[str, Any]]:
    """List the subscriptions of all owners."""
    return views(session, store.list_all(session))


def list_agreements(session: Session) -> list[dict[str, Any]]:
    """List all agreements by grantee, including ended ones."""
    return [agreement_view(agreement) for agreement in store.list_agreements(session)]


def require_visible(tx: Transaction, name: str) -> Subscription:
    owner = domain.owner_of(tx.actor, tx.catalogue.all())
    subscription = store.load(tx.session, owner.name, name) if domain.is_name(name) else None
    if subscription is None:
        raise NotFound("subscription", name)
    return subscription


def views(session: Session, subscriptions: Iterable[Subscription]) -> list[dict[str, Any]]:
    queues = {subscription.id: subscription.queue.name for subscription in subscriptions}
    # if the first delivery and a requested range are both running, show the first delivery
    open_replays = sorted(
        queue_state.open_replays(session, [*queues.values()]), key=lambda replay: not replay.is_repeat
    )
    running = {replay.queue: replay for replay in open_replays}
    waiting = queue_state.count_waiting(session, [*queues.values()])
    endpoints = webhooks.load_endpoints(session, queues)
    last = replays.last_position(session)
    return [
        subscription_view(
            each,
            endpoints.get(each.id),
            running.get(queues[each.id]),
            last,
            waiting.get(queues[each.id]),
        )
        for each in subscriptions
    ]


def _is_time(text: str) -> bool:
    return _to_time(text) is not None


def _to_time(text: str) -> datetime | None:
    """Convert the time to UTC, because PostgreSQL refuses some offsets that Python accepts."""
    try:
        time = datetime.fromisoformat(text)
        return None if time.tzinfo is None else time.astimezone(UTC)
    except ValueError, OverflowError:
        return None
