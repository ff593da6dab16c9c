"""The SQL statements for webhooks, their deliveries and attempts."""

from __future__ import annotations

from dataclasses import dataclass, fields
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session


@dataclass(frozen=True, slots=True)
class Delivery:
    id: int
    event_id: str
    replay: str
    type: str
    subject: str
    sequence: int
    status: str
    attempts: int
    created_at: datetime
    next_attempt_at: datetime | None
    finished_at: datetime | None

    @property
    def awaits_retry(self) -> bool:
        """Whether an attempt has failed, and a further one is scheduled."""
        return self.attempts > 0 and self.next_attempt_at is not None


# each status is counted separately, because each has its own partial index
_LOAD = text(
    "SELECT url, CASE WHEN former_until > now() THEN former_until END, failures,"
    " CASE WHEN rests_until > now() THEN rests_until END, disabled_at, paused_at,"
    " (SELECT count(*) FROM webhook_deliveries WHERE subscription = :subscription AND status = 'pending')"
    " + (SELECT count(*) FROM webhook_deliveries WHERE subscription = :subscription AND status = 'requested'),"
    " (SELECT count(*) FROM webhook_deliveries WHERE subscription = :subscription AND status = 'failed')"
    " FROM webhooks WHERE subscription = :subscription"
)
_ROTATE = text(
    "UPDATE webhooks SET former_secret = secret, former_until = :former_until, secret = :secret"
    " WHERE subscription = :subscription"
)
_RESUME = text(
    "UPDATE webhooks SET disabled_at = NULL, failures = GREATEST(failures, 1), rests_until = NULL, resumed_at = :now"
    " WHERE subscription = :subscription AND (resumed_at IS NULL OR resumed_at <= :since)"
)
_PAUSE = text("UPDATE webhooks SET paused_at = coalesce(paused_at, :now) WHERE subscription = :subscription")
_END_PAUSE = text(
    "UPDATE webhooks SET paused_at = NULL, pause_ended_at = :now"
    " WHERE subscription = :subscription AND paused_at IS NOT NULL"
)
_RETRY_NOW = text(
    "UPDATE webhook_deliveries SET next_attempt_at = :now WHERE subscription = :subscription AND next_attempt_at > :now"
)
# before all others, because a failing endpoint gets one request at a time
_SEND_FIRST = text(
    "UPDATE webhook_deliveries SET attempts = 0, next_attempt_at = LEAST(:now, ("
    "SELECT min(next_attempt_at) - interval '1 millisecond' FROM webhook_deliveries WHERE subscription = :subscription"
    ")) WHERE id = :id"
)
_END_REST = text(
    "UPDATE webhooks SET rests_until = NULL, resumed_at = :now"
    " WHERE subscription = :subscription AND (resumed_at IS NULL OR resumed_at <= :since)"
)
# leave out an event that is due within a second: it may be being sent now, and that attempt would schedule it again
_MARK_FAILED = text(
    "UPDATE webhook_deliveries SET status = 'failed', next_attempt_at = NULL, finished_at = :now"
    " WHERE subscription = :subscription AND subject = :subject AND next_attempt_at > :now + interval '1 second'"
)
_ATTEMPTS = text(
    "SELECT webhook_attempts.id, at, status_code, error, milliseconds, delivery, event_id, type, subject, sequence,"
    " status, next_attempt_at FROM webhook_attempts JOIN webhook_deliveries ON webhook_deliveries.id = delivery"
    " WHERE webhook_attempts.subscription = :subscription AND webhook_attempts.id < :before"
    " ORDER BY webhook_attempts.id DESC LIMIT :limit"
)
_DELIVERY = (
    f"SELECT {', '.join(field.name for field in fields(Delivery))}"  # noqa: S608
    " FROM webhook_deliveries WHERE subscription = :subscription"
)
_DELIVERIES = text(f"{_DELIVERY} AND id < :before ORDER BY id DESC LIMIT :limit")
_DELIVERIES_WITH = text(f"{_DELIVERY} AND status = ANY(:statuses) AND id < :before ORDER BY id DESC LIMIT :limit")
_GET_DELIVERY = text(f"{_DELIVERY} AND id = :id FOR UPDATE")
_REQUEST = text("UPDATE webhook_deliveries SET status = 'requested', finished_at = NULL WHERE id = :id")
_REQUEST_FAILED = text(
    "UPDATE webhook_deliveries AS failed SET status = 'requested', finished_at = NULL"
    " WHERE subscription = :subscription AND status = 'failed' AND NOT EXISTS (SELECT FROM webhook_deliveries"
    " WHERE subscription = :subscription AND event_id = failed.event_id AND status IN ('pending', 'requested'))"
)
_ADD_DELIVERY = text(
    "INSERT INTO webhook_deliveries"
    " (subscription, event_id, replay, type, subject, sequence, body, status, created_at)"
    " VALUES (:subscription, :event_id, '', :type, :subject, 1, :body, 'requested', :now) RETURNING id"
)
_ADD_COPY = text(
    "INSERT INTO webhook_deliveries"
    " (subscription, event_id, replay, type, subject, sequence, body, status, created_at)"
    " SELECT subscription, event_id, gen_random_uuid()::text, type, subject, sequence, body, 'requested', :now"
    " FROM webhook_deliveries WHERE id = :id RETURNING id"
)
_UNFINISHED_COPY = text(
    f"{_DELIVERY} AND event_id = :event_id AND status IN ('pending', 'requested') ORDER BY id LIMIT 1"
)
_LATEST = """
SELECT id, type, subject, body::json -> 'data' ->> 'number' AS number, created_at, status, replay, next_attempt_at,
    (SELECT count(*) FROM webhook_attempts WHERE delivery = webhook_deliveries.id) AS attempts, status_code, error
FROM webhook_deliveries LEFT JOIN LATERAL (
    SELECT status_code, error FROM webhook_attempts WHERE delivery = webhook_deliveries.id ORDER BY id DESC LIMIT 1
) AS last ON true
WHERE subscription = :subscription AND id < :before {only} ORDER BY id DESC LIMIT :limit
"""
_LATEST_ALL = text(_LATEST.format(only=""))
_LATEST_FAILED = text(_LATEST.format(only="AND status = 'failed'"))
_IS_UNFINISHED = text(
    "SELECT EXISTS (SELECT FROM webhook_deliveries WHERE subscription = :subscription AND subject = :subject"
    " AND status IN ('pending', 'requested'))"
)

NEWEST = 2**63 - 1
"""An id that is larger than the id of any row."""


@dataclass(frozen=True, slots=True)
class Webhook:
    url: str
    former_until: datetime | None
    """Until when the previous secret signs events as well."""
    failures: int
    rests_until: datetime | None
    disabled_at: datetime | None
    paused_at: datetime | None
    pending: int
    failed: int


@dataclass(frozen=True, slots=True)
class Attempt:
    """One attempt to deliver an event to a webhook, with data of the delivery."""

    id: int
    at: datetime
    status_code: int | None
    error: str | None
    milliseconds: int
    delivery: int
    event_id: str
    type: str
    subject: str
    sequence: int
    status: str
    next_attempt_at: datetime | None


def load(session: Session, subscription: str) -> Webhook | None:
    row = session.execute(_LOAD, {"subscription": subscription}).one_or_none()
    return Webhook(*row) if row else None


def rotate(session: Session, subscription: str, encrypted_secret: bytes, previous_until: datetime) -> None:
    values = {"subscription": subscription, "secret": encrypted_secret, "former_until": previous_until}
    session.execute(_ROTATE, values)


def resume(session: Session, subscription: str, now: datetime, since: datetime) -> bool:
    """Allow one request to a paused endpoint at once.

    If it succeeds, the failures are forgotten and the other deliveries follow. Return False if this was already done
    after `since`.
    """
    if session.execute(_RESUME, {"subscription": subscription, "now": now, "since": since}).rowcount == 0:
        return False
    session.execute(_RETRY_NOW, {"subscription": subscription, "now": now})
    return True


def end_rest(session: Session, subscription: str, now: datetime, since: datetime) -> bool:
    """Allow one request to an endpoint that rests after failures. Return False if it was resumed after `since`."""
    return session.execute(_END_REST, {"subscription": subscription, "now": now, "since": since}).rowcount == 1


def send_first(session: Session, subscription: str, delivery: int, now: datetime) -> None:
    """Make a delivery that awaits a retry the next one to be sent, with the full number of attempts."""
    session.execute(_SEND_FIRST, {"subscription": subscription, "id": delivery, "now": now})


def pause(session: Session, subscription: str, now: datetime) -> None:
    session.execute(_PAUSE, {"subscription": subscription, "now": now})


def end_pause(session: Session, subscription: str, now: datetime) -> bool:
    """Return whether the webhook was paused."""
    return session.execute(_END_PAUSE, {"subscription": subscription, "now": now}).rowcount == 1


def list_latest(session: Session, subscription: str, before: int, limit: int, *, only_failed: bool) -> list[Any]:
    """List deliveries, the newest first, each with its case and the result of its last attempt."""
    values = {"subscription": subscription, "before": before, "limit": limit}
    return list(session.execute(_LATEST_FAILED if only_failed else _LATEST_ALL, values))


def list_attempts(session: Session, subscription: str, before: int, limit: int) -> list[Attempt]:
    """List the attempts to deliver events to a webhook, the newest first."""
    values = {"subscription": subscription, "before": before, "limit": limit}
    return [Attempt(*row) for row in session.execute(_ATTEMPTS, values)]


def list_deliveries(
    session: Session, subscription: str, statuses: tuple[str, ...], before: int, limit: int
) -> list[Delivery]:
    """List the deliveries to a webhook, the newest first. Without `statuses`, those with any status are listed."""
    values = {"subscription": subscription, "before": before, "limit": limit}
    if statuses:
        return [Delivery(*row) for row in session.execute(_DELIVERIES_WITH, values | {"statuses": list(statuses)})]
    return [Delivery(*row) for row in session.execute(_DELIVERIES, values)]


def load_delivery(session: Session, subscription: str, delivery: int) -> Delivery | None:
    """Load a delivery and lock it until the transaction ends."""
    row = session.execute(_GET_DELIVERY, {"subscription": subscription, "id": delivery}).one_or_none()
    return Delivery(*row) if row else None


def request(session: Session, delivery: int) -> None:
    """Ask the dispatcher to send the delivery. The dispatcher alone decides the order."""
    session.execute(_REQUEST, {"id": delivery})


def request_failed(session: Session, subscription: str) -> None:
    session.execute(_REQUEST_FAILED, {"subscription": subscription})


def add_requested(
    session: Session, subscription: str, event_id: str, type_: str, subject: str, body: str, now: datetime
) -> int:
    values = {"subscription": subscription, "event_id": event_id, "type": type_, "subject": subject, "body": body}
    return int(session.execute(_ADD_DELIVERY, values | {"now": now}).scalar_one())


def find_unfinished(session: Session, subscription: str, event_id: str) -> Delivery | None:
    row = session.execute(_UNFINISHED_COPY, {"subscription": subscription, "event_id": event_id}).one_or_none()
    return None if row is None else Delivery(*row)


def request_copy(session: Session, subscription: str, original: Delivery, now: datetime) -> Delivery:
    """Ask the dispatcher to send a delivery's event again as a replay."""
    copy = session.execute(_ADD_COPY, {"id": original.id, "now": now}).scalar_one()
    return Delivery(*session.execute(_GET_DELIVERY, {"subscription": subscription, "id": copy}).one())


def mark_failed(session: Session, subscription: str, subject: str, now: datetime) -> None:
    """Stop trying to send the event about this subject that waits for another attempt."""
    session.execute(_MARK_FAILED, {"subscription": subscription, "subject": subject, "now": now})


def is_unfinished(session: Session, subscription: str, subject: str) -> bool:
    return bool(session.execute(_IS_UNFINISHED, {"subscription": subscription, "subject": subject}).scalar_one())
