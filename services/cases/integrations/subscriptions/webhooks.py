"""The webhook of a subscription: its URL, its first secret, and the number of events that it still has to send.

What its owner sees and does later is in `services.cases.integrations.webhooks`.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.webhooks import signing_secrets
from chassis.webhooks.ssrf_guard import UrlRefused, parse
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import SubscriptionTested

_ADD = text("INSERT INTO webhooks (subscription, url, secret) VALUES (:subscription, :url, :secret)")
# try a new URL at once, with one request; but if it was changed a moment ago, the backoff after failures continues,
# because repeated changes could otherwise prevent all backoff
_CHANGE_URL = text(
    "UPDATE webhooks SET url = :url, disabled_at = NULL, failures = GREATEST(failures, 1), resumed_at = now(),"
    " rests_until = CASE WHEN resumed_at > now() - interval '10 seconds' THEN rests_until END"
    " WHERE subscription = :subscription AND url <> :url"
)
# skip locked deliveries, because the dispatcher locks deliveries before their webhook and waiting would be a deadlock;
# they are being sent to the previous URL, and their next attempt stays as planned
_RETRY_NOW = text(
    "UPDATE webhook_deliveries SET attempts = 0, next_attempt_at = now() WHERE id IN (SELECT id FROM webhook_deliveries"
    " WHERE subscription = :subscription AND next_attempt_at IS NOT NULL FOR UPDATE SKIP LOCKED)"
)
_ENDPOINTS = text(
    "SELECT subscription::text, url, paused_at, disabled_at, CASE WHEN rests_until > now() THEN rests_until END,"
    " (SELECT count(*) FROM webhook_deliveries WHERE subscription = webhooks.subscription AND status = 'failed'"
    " AND type <> :test) FROM webhooks WHERE subscription = ANY(CAST(:subscriptions AS uuid[]))"
)
_COUNT_UNSENT = text(
    "SELECT count(*) FROM (SELECT FROM webhook_deliveries"
    " WHERE subscription = :subscription AND status = 'pending' LIMIT :most) AS unsent"
)


@dataclass(frozen=True, slots=True)
class NewWebhook:
    """A new webhook. `secret` is shown to the owner once; `encrypted` is stored."""

    url: str
    secret: str
    encrypted: bytes


@dataclass(frozen=True, slots=True)
class Endpoint:
    """Where a webhook's events are posted, and what keeps us from it."""

    url: str
    paused_at: datetime | None
    disabled_at: datetime | None
    rests_until: datetime | None
    failed: int

    @property
    def status(self) -> str:
        # the API has no other status for an endpoint that gets nothing until it is resumed
        if self.paused_at is not None or self.disabled_at is not None:
            return "disabled"
        return "active" if self.rests_until is None else "resting"


def prepare(url: str | None, cipher: DataCipher, *, plain_at_loopback: bool) -> NewWebhook | None:
    """Return a new webhook for this URL, with a new secret. Return None if there is no URL.

    Raise `InvalidInput` if the URL is not allowed.
    """
    if url is None:
        return None
    require_url(url, plain_at_loopback=plain_at_loopback)
    secret = signing_secrets.new_secret()
    return NewWebhook(url, signing_secrets.formatted(secret), cipher.encrypt(secret))


def require_url(url: str | None, *, plain_at_loopback: bool) -> None:
    """Check the URL, if there is one. This needs no transaction."""
    try:
        if url is not None:
            parse(url, plain_at_loopback=plain_at_loopback)
    except UrlRefused as error:
        raise InvalidInput([{"pointer": "/url", "rule": "webhookUrl", "value": error.args[0]}]) from error


def change_url(session: Session, subscription: str, url: str) -> None:
    """Change the URL of a webhook, and send the waiting events there at once."""
    if session.execute(_CHANGE_URL, {"subscription": subscription, "url": url}).rowcount:
        session.execute(_RETRY_NOW, {"subscription": subscription})


def add(session: Session, subscription: str, url: str, encrypted_secret: bytes) -> None:
    session.execute(_ADD, {"subscription": subscription, "url": url, "secret": encrypted_secret})


def load_endpoints(session: Session, subscriptions: Iterable[str]) -> dict[str, Endpoint]:
    """Map each subscription that has a webhook to its endpoint."""
    rows = session.execute(_ENDPOINTS, {"subscriptions": list(subscriptions), "test": SubscriptionTested.type})
    return {subscription: Endpoint(*values) for subscription, *values in rows}


def count_unsent(session: Session, subscription: str, limit: int) -> int:
    """Count the events that wait to be sent to the webhook, up to `limit`."""
    return int(session.execute(_COUNT_UNSENT, {"subscription": subscription, "most": limit}).scalar_one())
