"""Digests: mails that list what has happened within a day or a week.

A notification for a digest is saved as a delivery that is never sent by itself. When the digest is due, it gets a
delivery of its own, and the notifications refer to that (`listed_in`). So none is sent twice, and a second attempt to
send the digest lists the same notifications.
"""

from __future__ import annotations

import uuid
from zoneinfo import ZoneInfo

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.db.database import Session, at_end
from chassis.db.prepared_statements import Prepared
from services.notify.kinds.topics import DIGEST, DIGESTS
from services.notify.preferences.domain import DAY, next_digest
from services.notify.preferences.store import LISTED_MAIL

DIGEST_MAIL = "digest-mail"

# a new delivery is due at the time of its transaction, until `plan` moves it
# now() is the start of the transaction, and the default of `next_attempt_at`. So this finds the transaction's own rows.
_NEW = Prepared(
    "new_for_digests",
    "SELECT DISTINCT recipient FROM deliveries"
    " WHERE status = 'pending' AND channel = :listed AND next_attempt_at = now() ORDER BY recipient",
)
_WAITING = text(
    """
    SELECT p.digest, p.time_zone, min(d.created_at) AS since
    FROM deliveries AS d JOIN preferences AS p ON p.subject = d.recipient
    WHERE d.recipient = :recipient AND d.channel = :listed AND d.status = 'pending' AND d.listed_in IS NULL
    GROUP BY p.digest, p.time_zone
    """
)
_PLAN = text(
    "UPDATE deliveries SET next_attempt_at = :due, last_error = 'digest'"
    " WHERE recipient = :recipient AND channel = :listed AND status = 'pending' AND listed_in IS NULL"
)
_SEND = text(
    """
    WITH listed AS (
        UPDATE deliveries SET listed_in = CAST(:digest AS uuid)
        WHERE recipient = :recipient AND channel = :listed AND status = 'pending' AND listed_in IS NULL
        RETURNING id
    )
    INSERT INTO deliveries (id, event_id, event, recipient, channel)
    SELECT CAST(:digest AS uuid), CAST(:digest AS uuid), :event, :recipient, :channel
    WHERE EXISTS (SELECT FROM listed)
    """
)


def plan_at_end(session: Session) -> None:
    """Schedule the digests for all notifications that this transaction adds.

    This is done at its end and in order, because two transactions that notify the same people could otherwise wait for
    each other.
    """
    at_end(session, DIGEST, _plan_new)


def _plan_new(session: Session) -> None:
    for recipient in _NEW.execute(session, {"listed": LISTED_MAIL}).scalars().all():
        plan(session, recipient)


def plan(session: Session, recipient: str) -> None:
    """Schedule a digest for a person if there are notifications that wait for one.

    The time depends on the oldest notification, so that newer ones do not delay the digest.
    """
    waiting = session.execute(_WAITING, {"recipient": recipient, "listed": LISTED_MAIL}).one_or_none()
    if waiting is None:
        return
    due = next_digest(waiting.digest or DAY, waiting.since, ZoneInfo(waiting.time_zone))
    job_scheduler.at(session, due, DIGEST, recipient, {})
    session.execute(_PLAN, {"recipient": recipient, "listed": LISTED_MAIL, "due": due})


def send(session: Session, recipient: str) -> None:
    """Add a delivery for a person's digest, which lists all notifications that wait for it. Do nothing if there are
    none."""
    values = {"digest": str(uuid.uuid4()), "recipient": recipient, "listed": LISTED_MAIL}
    session.execute(_SEND, values | {"event": DIGEST, "channel": DIGEST_MAIL})


def move(session: Session, previous: str, recipient: str) -> None:
    """Schedule the digests of a previous account for the person's other account, so that the waiting notifications are
    listed there."""
    for name in DIGESTS:
        job_scheduler.copy(session, name, previous, recipient)
    plan(session, recipient)


def forget(session: Session, recipient: str) -> None:
    for name in DIGESTS:
        job_scheduler.cancel(session, name, recipient)
