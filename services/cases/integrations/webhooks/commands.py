"""The use cases of webhooks for their owners. Each function does its work in one transaction."""

from __future__ import annotations

import json
import uuid
from datetime import datetime, timedelta
from typing import Any

from chassis.crypto.encryption import DataCipher
from chassis.util.timestamps import time_view
from chassis.webhooks import signing_secrets
from onehall.contracts import topology
from onehall.contracts.errors import (
    DeliveryNotFailed,
    NotFound,
    SubscriptionEnded,
    WebhookJustResumed,
    WebhookTestUnderWay,
)
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions.domain import Subscription
from services.cases.integrations.webhooks import queries, store

PREVIOUS_SECRET_TTL = timedelta(hours=24)
"""How long after a rotation requests are also signed with the previous secret."""

RESUME_PAUSE = timedelta(seconds=10)
"""The pause between two requests to resume an endpoint."""

TEST_TYPE = "onehall.test"
_TEST_SUBJECT = "test"


def rotate_secret(tx: Transaction, name: str, cipher: DataCipher) -> dict[str, str]:
    """Create a new secret, which is shown once. Requests are also signed with the previous secret for one day.

    Older secrets stop working at once.
    """
    subscription = _require_active(tx, name)
    secret, previous_until = signing_secrets.new_secret(), tx.now + PREVIOUS_SECRET_TTL
    store.rotate(tx.session, subscription.id, cipher.encrypt(secret), previous_until)
    return {"secret": signing_secrets.formatted(secret), "former_until": time_view(previous_until)}


def resume_webhook(tx: Transaction, name: str) -> None:
    """Send to an endpoint at once although it is paused after failures, or has responded with 410 Gone.

    One request is sent first. If it succeeds, the others follow. This can be repeated only after `RESUME_PAUSE`,
    because a slow and failing endpoint that is resumed in a loop would never be paused.
    """
    subscription = _require_active(tx, name)
    if not store.resume(tx.session, subscription.id, tx.now, tx.now - RESUME_PAUSE):
        raise WebhookJustResumed(name)


def retry_delivery(tx: Transaction, name: str, delivery: int) -> dict[str, Any]:
    """Send a failed delivery again, with the full number of attempts."""
    subscription = _require_active(tx, name)
    failed = store.load_delivery(tx.session, subscription.id, delivery) if 0 < delivery < store.NEWEST else None
    if failed is None:
        raise NotFound("delivery", str(delivery))
    if failed.status != queries.FAILED:
        raise DeliveryNotFailed(str(delivery), queries.shown_status(failed.status))
    store.request(tx.session, failed.id)
    return queries.delivery_view(failed) | {"status": queries.PENDING, "finished_at": None}


def send_test(tx: Transaction, name: str) -> dict[str, Any]:
    """Send an event without data, signed and retried like any other. An earlier test that waits for a retry is marked
    as failed."""
    subscription = _require_active(tx, name)
    store.mark_failed(tx.session, subscription.id, _TEST_SUBJECT, tx.now)
    if store.is_unfinished(tx.session, subscription.id, _TEST_SUBJECT):
        raise WebhookTestUnderWay(name)
    event_id = str(uuid.uuid4())
    body = _test_event(event_id, tx.now)
    delivery = store.add_requested(tx.session, subscription.id, event_id, TEST_TYPE, _TEST_SUBJECT, body, tx.now)
    return {"id": delivery, "event_id": event_id}


def _test_event(event_id: str, now: datetime) -> str:
    return json.dumps(
        {
            "specversion": "1.0",
            "id": event_id,
            "source": topology.SUBSCRIBABLE,
            "type": TEST_TYPE,
            "subject": _TEST_SUBJECT,
            "time": time_view(now),
            "datacontenttype": "application/json",
            "sequence": 1,
            "data": {},
        }
    )


def _require_active(tx: Transaction, name: str) -> Subscription:
    subscription = queries.require_webhook(tx, name)
    if subscription.ended_at is not None:
        raise SubscriptionEnded(name)
    return subscription
