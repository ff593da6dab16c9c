"""The use cases of webhooks for their owners, and the test event, which a queue can get, too. Each function does
its work in one transaction."""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Any

from chassis.crypto.encryption import DataCipher
from chassis.messaging import queue_repair_requests
from chassis.util.timestamps import time_view
from chassis.webhooks import signing_secrets
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import (
    DeliveryNotFailed,
    NotFound,
    SubscriptionEnded,
    WebhookJustResumed,
    WebhookTestUnderWay,
)
from onehall.contracts.events import SubscriptionTested
from services.cases.core.transaction import Transaction
from services.cases.integrations.subscriptions import queries as subscriptions
from services.cases.integrations.subscriptions import queue_state
from services.cases.integrations.subscriptions import store as subscription_store
from services.cases.integrations.subscriptions.domain import WEBHOOK, Subscription
from services.cases.integrations.webhooks import queries, store

PREVIOUS_SECRET_TTL = timedelta(hours=24)
"""How long after a rotation requests are also signed with the previous secret."""

RESUME_PAUSE = timedelta(seconds=10)
"""The pause between two requests to resume an endpoint."""

_NO_DELIVERY = 0


def rotate_secret(tx: Transaction, name: str, cipher: DataCipher) -> dict[str, str]:
    """Create a new secret, which is shown once. Requests are also signed with the previous secret for one day.

    Older secrets stop working at once.
    """
    subscription = _require_active(tx, name)
    secret, previous_until = signing_secrets.new_secret(), tx.now + PREVIOUS_SECRET_TTL
    store.rotate(tx.session, subscription.id, cipher.encrypt(secret), previous_until)
    return {"secret": signing_secrets.formatted(secret), "former_until": time_view(previous_until)}


def pause_webhook(tx: Transaction, name: str) -> None:
    """Send nothing until the webhook is resumed. Its events wait in their order, and use up no attempts."""
    subscription = _require_active(tx, name)
    store.pause(tx.session, subscription.id, tx.now)


def resume_webhook(tx: Transaction, name: str) -> None:
    """Send to an endpoint at once although its owner has paused it, it rests after failures, or it has responded with
    410 Gone.

    One request is sent first. If it succeeds, the others follow. This can be repeated only after `RESUME_PAUSE`,
    because a slow and failing endpoint that is resumed in a loop would never rest. An owner's pause ends in any case.
    """
    subscription = _require_active(tx, name)
    was_paused = store.end_pause(tx.session, subscription.id, tx.now)
    if not store.resume(tx.session, subscription.id, tx.now, tx.now - RESUME_PAUSE) and not was_paused:
        raise WebhookJustResumed(name)


def retry_delivery(tx: Transaction, name: str, delivery: int) -> dict[str, Any]:
    """Send a delivery again whose last attempt has failed, with the full number of attempts."""
    subscription = _require_active(tx, name)
    failed = _require_delivery(tx, subscription, delivery)
    if failed.awaits_retry:
        if not _end_rest(tx, subscription):
            raise WebhookJustResumed(name)
        return _retry_early(tx, subscription, failed)
    if failed.status != queries.FAILED:
        raise DeliveryNotFailed(str(delivery), queries.shown_status(failed.status))
    return _retry(tx, failed)


def retry_failed_deliveries(tx: Transaction, name: str) -> None:
    """Send all failed deliveries again, the oldest first and with their ids. An event whose replay is on its way is not
    sent twice."""
    store.request_failed(tx.session, _require_active(tx, name).id)


def resend_delivery(tx: Transaction, name: str, delivery: int) -> dict[str, Any]:
    """Send the event of a delivery again, and return the delivery that does so.

    An event that has arrived is sent as a replay, because its receiver would drop it as a duplicate. One that is on its
    way is not sent twice, but does not wait for its next attempt.
    """
    subscription = _require_active(tx, name)
    original = _require_delivery(tx, subscription, delivery)
    if original.awaits_retry and _end_rest(tx, subscription):
        return _retry_early(tx, subscription, original)
    if unfinished := store.find_unfinished(tx.session, subscription.id, original.event_id):
        return queries.delivery_view(unfinished)
    if original.status == queries.FAILED:
        return _retry(tx, original)
    return queries.delivery_view(store.request_copy(tx.session, subscription.id, original, tx.now))


def _require_delivery(tx: Transaction, subscription: Subscription, delivery: int) -> store.Delivery:
    found = store.load_delivery(tx.session, subscription.id, delivery) if 0 < delivery < store.NEWEST else None
    if found is None:
        raise NotFound("delivery", str(delivery))
    return found


def _retry(tx: Transaction, failed: store.Delivery) -> dict[str, Any]:
    store.request(tx.session, failed.id)
    return queries.delivery_view(failed) | {"status": queries.PENDING, "finished_at": None}


def _end_rest(tx: Transaction, subscription: Subscription) -> bool:
    """Return False if the endpoint must rest on, because its rest was ended less than `RESUME_PAUSE` ago."""
    webhook = store.load(tx.session, subscription.id)
    if webhook is None or webhook.rests_until is None:
        return True
    return store.end_rest(tx.session, subscription.id, tx.now, tx.now - RESUME_PAUSE)


def _retry_early(tx: Transaction, subscription: Subscription, waiting: store.Delivery) -> dict[str, Any]:
    store.send_first(tx.session, subscription.id, waiting.id, tx.now)
    return queries.delivery_view(waiting) | {"attempts": 0, "next_attempt_at": time_view(tx.now)}


def send_test(tx: Transaction, name: str) -> dict[str, Any]:
    """Send an event without data to this subscription only, one at a time."""
    subscription = subscriptions.require_visible(tx, name)
    subscription_store.lock_owner(tx.session, subscription.owner)
    if not subscription_store.lock_if_active(tx.session, subscription):
        raise SubscriptionEnded(name)
    event = Envelope(str(uuid.uuid4()), 1, tx.now, "web", "system", SubscriptionTested())
    if subscription.delivery == WEBHOOK:
        return {"id": _test_webhook(tx, subscription, event), "event_id": event.id}
    if queue_state.is_sending(tx.session, subscription.queue.name):
        raise WebhookTestUnderWay(name)
    queue_repair_requests.send(tx.session, subscription.queue, event)
    return {"id": _NO_DELIVERY, "event_id": event.id}


def _test_webhook(tx: Transaction, subscription: Subscription, event: Envelope) -> int:
    """The event is signed and retried like any other. An earlier test that waits for a retry is marked as failed."""
    store.mark_failed(tx.session, subscription.id, event.subject, tx.now)
    if store.is_unfinished(tx.session, subscription.id, event.subject):
        raise WebhookTestUnderWay(subscription.name)
    return store.add_requested(
        tx.session, subscription.id, event.id, event.type, event.subject, event.to_json(), tx.now
    )


def _require_active(tx: Transaction, name: str) -> Subscription:
    subscription = queries.require_webhook(tx, name)
    if subscription.ended_at is not None:
        raise SubscriptionEnded(name)
    return subscription
