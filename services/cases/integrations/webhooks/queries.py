"""Queries about webhooks for their owners."""

from __future__ import annotations

from typing import Any

from chassis.domain.responses.subscriptions import LatestDeliveries, LatestDelivery, SubscriptionDetails
from chassis.util.pagination import decode, page, require_limit
from chassis.util.timestamps import time_view
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions import queries as subscriptions
from services.cases.integrations.subscriptions import queue_activity
from services.cases.integrations.subscriptions.domain import WEBHOOK, Subscription
from services.cases.integrations.subscriptions.webhooks import Endpoint
from services.cases.integrations.webhooks import store
from services.cases.integrations.webhooks.store import Attempt, Delivery

PENDING, DELIVERED, FAILED = "pending", "delivered", "failed"
STATUSES = {PENDING: ("pending", "requested"), DELIVERED: ("delivered",), FAILED: ("failed",)}
"""Map each displayed status to the stored ones. `requested` means that the dispatcher has not seen the delivery yet."""

_LATEST_REPLAYS = 5
_PAGE = 20


def get_webhook(tx: Transaction, name: str) -> dict[str, Any]:
    subscription = require_webhook(tx, name)
    webhook = store.load(tx.session, subscription.id)
    if webhook is None:
        raise NotFound("webhook", name)
    endpoint = Endpoint(webhook.url, webhook.paused_at, webhook.disabled_at, webhook.rests_until, webhook.failed)
    return {
        "url": webhook.url,
        "status": endpoint.status,
        "failures": webhook.failures,
        "rests_until": time_view(webhook.rests_until),
        "disabled_at": time_view(webhook.disabled_at),
        "paused_at": time_view(webhook.paused_at),
        "former_secret_until": time_view(webhook.former_until),
        "pending": webhook.pending,
        "failed": webhook.failed,
    }


def get_details(tx: Transaction, name: str, cursor: str | None, only_failed: bool) -> SubscriptionDetails:
    """Return everything that the page of a subscription shows. `cursor` and `only_failed` select the deliveries."""
    subscription = subscriptions.require_visible(tx, name)
    details: SubscriptionDetails = {
        "subscription": subscriptions.views(tx.session, [subscription])[0],
        "item_names": {
            item.code: item.description["name"] for item in tx.catalogue.all() if item.code in subscription.filter.items
        },
        "replays": subscriptions.list_replays(tx, name, None, _LATEST_REPLAYS)["items"],
        "webhook": None,
        "deliveries": None,
        "activity": None,
    }
    if subscription.delivery != WEBHOOK:
        if subscription.ended_at is None:
            details["activity"] = queue_activity.load_activity(tx.session, subscription, tx.now)
    elif details["subscription"]["url"] is not None:
        # the webhook of an ended subscription is deleted before the subscription
        details["webhook"] = get_webhook(tx, name)
        details["deliveries"] = _list_latest(tx, subscription, cursor, only_failed)
    return details


def _list_latest(
    tx: Transaction, subscription: Subscription, cursor: str | None, only_failed: bool
) -> LatestDeliveries:
    rows = store.list_latest(tx.session, subscription.id, _before(cursor), _PAGE + 1, only_failed=only_failed)
    listed = page(rows, _PAGE, key=lambda row: str(row.id), view=_latest_view)
    return {"items": listed["items"], "next": listed["next"]}


def list_attempts(tx: Transaction, name: str, cursor: str | None, limit: int | None) -> dict[str, Any]:
    """List the attempts to deliver events to the webhook, the newest first."""
    subscription = require_webhook(tx, name)
    size = require_limit(limit)
    rows = store.list_attempts(tx.session, subscription.id, _before(cursor), size + 1)
    return page(rows, size, key=lambda row: str(row.id), view=_attempt_view)


def list_deliveries(
    tx: Transaction, name: str, status: str | None, cursor: str | None, limit: int | None
) -> dict[str, Any]:
    """List the deliveries to the webhook, the newest first."""
    subscription = require_webhook(tx, name)
    if status is not None and status not in STATUSES:
        raise InvalidInput([{"pointer": "/status", "rule": "enum", "value": list(STATUSES)}])
    statuses = STATUSES[status] if status else ()
    size = require_limit(limit)
    rows = store.list_deliveries(tx.session, subscription.id, statuses, _before(cursor), size + 1)
    return page(rows, size, key=lambda row: str(row.id), view=delivery_view)


def require_webhook(tx: Transaction, name: str) -> Subscription:
    """Return the owner's subscription with this name. Raise `NotFound` if it is not delivered by webhook."""
    subscription = subscriptions.require_visible(tx, name)
    if subscription.delivery != WEBHOOK:
        raise NotFound("webhook", name)
    return subscription


def delivery_view(delivery: Delivery) -> dict[str, Any]:
    return {
        "id": delivery.id,
        "event_id": delivery.event_id,
        "replay": delivery.replay or None,
        "type": delivery.type,
        "subject": delivery.subject,
        "sequence": delivery.sequence,
        "status": shown_status(delivery.status),
        "attempts": delivery.attempts,
        "created_at": time_view(delivery.created_at),
        "next_attempt_at": time_view(delivery.next_attempt_at),
        "finished_at": time_view(delivery.finished_at),
    }


def shown_status(stored: str) -> str:
    return next(status for status, values in STATUSES.items() if stored in values)


def _attempt_view(attempt: Attempt) -> dict[str, Any]:
    return {
        "id": attempt.id,
        "at": time_view(attempt.at),
        "status_code": attempt.status_code,
        "error": attempt.error,
        "milliseconds": attempt.milliseconds,
        "delivery": attempt.delivery,
        "delivery_status": shown_status(attempt.status),
        "next_attempt_at": time_view(attempt.next_attempt_at),
        "event_id": attempt.event_id,
        "type": attempt.type,
        "subject": attempt.subject,
        "sequence": attempt.sequence,
    }


def _latest_view(row: Any) -> LatestDelivery:
    return {
        "id": row.id,
        "type": row.type,
        "subject": row.subject,
        "case": row.number,
        "at": time_view(row.created_at),
        "status": shown_status(row.status),
        "is_replay": bool(row.replay),
        "attempts": row.attempts,
        "next_attempt_at": time_view(row.next_attempt_at),
        "status_code": row.status_code,
        "error": row.error,
    }


def _before(cursor: str | None) -> int:
    return int(decode(cursor, _is_id) or store.NEWEST)


def _is_id(text: str) -> bool:
    return text.isascii() and text.isdigit() and len(text) < 19
