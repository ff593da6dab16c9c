"""Saves delivery receipts: providers' reports on whether a message that they have accepted has arrived.

Receipts may come twice, late, in any order, before the sender has marked the message as sent, or for a message that is
not ours. So each message gets one final state, and only from the provider that has accepted it.
"""

from __future__ import annotations

import logging
from collections.abc import Sequence
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from services.notify import metrics
from services.notify.channels.base import Receipt
from services.notify.deliveries import FAILED, OF_ACCOUNTS, DeliveryType, fall_back, lock_notifications, settle_listed
from services.notify.kinds.topics import DIGESTS

log = logging.getLogger(__name__)

UNDELIVERED = "undelivered"
"""The first word of `last_error` for a message that a provider has accepted, but that did not arrive."""


_NAMED = """
    WITH reported AS (
        SELECT * FROM unnest(CAST(:deliveries AS uuid[]), CAST(:providers AS text[]), CAST(:reasons AS text[]),
                             CAST(:references AS text[])) AS r (delivery, provider, reason, reference)
    ), named AS (
        SELECT d.id, r.provider, r.reason, r.reference FROM reported AS r JOIN deliveries AS d ON d.id = r.delivery
        UNION ALL
        SELECT d.id, r.provider, r.reason, r.reference
        FROM reported AS r JOIN deliveries AS d ON d.reference = r.reference AND d.provider = r.provider
        WHERE r.delivery IS NULL
    )
    """
_FIND = text(f"{_NAMED} SELECT CAST(id AS text) FROM named")  # noqa: S608 - no value is in it

# while a message is being sent, or if its process has died during that, its row does not have the provider yet, and its
# reference is missing or from an earlier attempt
_SAVE = text(
    f"""{_NAMED}
    UPDATE deliveries AS d
    SET status = CASE WHEN r.reason IS NULL THEN 'delivered' ELSE 'failed' END,
        last_error = 'undelivered ' || r.reason,
        sent_at = COALESCE(d.sent_at, now()),
        provider = r.provider,
        reference = COALESCE(r.reference, d.reference),
        locked_until = NULL
    FROM named AS r
    WHERE d.id = r.id
      AND (d.status = 'sent' AND d.provider = r.provider AND COALESCE(d.reference = r.reference, true)
        OR d.status = 'pending' AND (d.locked_until IS NOT NULL OR d.last_error LIKE 'unanswered %')
            AND COALESCE(d.reference <> r.reference, true))
    RETURNING CAST(d.id AS text) AS id, d.event, d.recipient, d.channel, d.status, d.last_error
    """  # noqa: S608 - no value is in it
)

_EARLY = text(
    """
    SELECT r.reference FROM unnest(CAST(:providers AS text[]), CAST(:references AS text[])) AS r (provider, reference)
    WHERE NOT EXISTS (SELECT FROM deliveries AS d WHERE d.reference = r.reference AND d.provider = r.provider)
      AND EXISTS (SELECT FROM deliveries WHERE status = 'pending' AND locked_until IS NOT NULL)
    """
)


def save_receipts(session: Session, receipts: Sequence[Receipt]) -> Sequence[Any]:
    """Save what receipts say about messages, and return the rows that have changed. Receipts for unknown messages are
    ignored. `delivery` in a receipt must be a UUID. If two receipts contradict each other, one of them is saved."""
    return session.execute(_SAVE, _values(receipts)).all()


def _values(receipts: Sequence[Receipt]) -> dict[str, Any]:
    return {
        "deliveries": [receipt.delivery for receipt in receipts],
        "providers": [receipt.provider for receipt in receipts],
        "reasons": [receipt.reason for receipt in receipts],
        "references": [receipt.reference for receipt in receipts],
    }


def settle(session: Session, receipts: Sequence[Receipt]) -> Sequence[Any]:
    """Save what receipts say about messages, as `save_receipts` does. A notification that did not arrive is then sent
    on the next channel.

    A one-time code is not sent on another channel. The person who waits for it asks for a new one, and chooses the
    channel.
    """
    if failing := [receipt for receipt in receipts if receipt.reason is not None]:
        lock_notifications(session, session.execute(_FIND, _values(failing)).scalars().all())
    changed = save_receipts(session, receipts)
    settle_listed(session, [row.id for row in changed if row.event in DIGESTS])
    lost = [row.id for row in changed if row.status == FAILED and DeliveryType.of(row.channel).kind in OF_ACCOUNTS]
    if lost:
        fall_back(session, lost)
    return changed


def report(changed: Sequence[Any]) -> None:
    """Count the messages that `settle` has changed in the metrics, and log those that did not arrive. Call this after
    the transaction."""
    for row in changed:
        metrics.deliveries.labels(row.channel, UNDELIVERED if row.status == FAILED else row.status).inc()
        if row.status == FAILED:
            log.warning("delivery %s by %s did not arrive: %s", row.id, row.channel, row.last_error)


def find_early(session: Session, receipts: Sequence[Receipt]) -> set[str]:
    """Return the references of receipts that have come too early: no message has this reference yet, but one is being
    sent that may get it in a moment."""
    named = [receipt for receipt in receipts if receipt.delivery is None]
    values = {
        "providers": [receipt.provider for receipt in named],
        "references": [receipt.reference for receipt in named],
    }
    return set(session.execute(_EARLY, values).scalars()) if named else set()
