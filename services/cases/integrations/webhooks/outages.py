"""Notifies the owner of a webhook whose events have failed for good, once for each outage."""

from __future__ import annotations

import uuid

from sqlalchemy import text

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import SubscriptionTested, WebhookFailed

# `reported_until` is when the last reported event failed. A later failure is a new outage if none of the reported ones
# is left, or if the receiver accepted an event between the report and the creation of the failed one. An event fails a
# day after its creation, so a receiver that refuses only some events causes at most one message a day.
_CLAIM = text(
    """
    WITH failed AS (
        SELECT subscription, min(finished_at) AS first_at, max(finished_at) AS last_at, max(created_at) AS newest
        FROM webhook_deliveries WHERE status = 'failed' AND type <> :test GROUP BY subscription
    ), unreported AS (
        SELECT subscription, owner, name, last_at
        FROM failed JOIN webhooks USING (subscription) JOIN subscriptions ON subscriptions.id = subscription
        WHERE ended_at IS NULL AND (reported_until IS NULL OR reported_until < first_at OR EXISTS (
            SELECT FROM webhook_deliveries AS accepted
            WHERE accepted.subscription = failed.subscription AND accepted.status = 'delivered'
            AND accepted.finished_at > reported_until AND accepted.finished_at < newest
        ))
        FOR NO KEY UPDATE OF webhooks SKIP LOCKED
    )
    UPDATE webhooks SET reported_until = last_at FROM unreported
    WHERE webhooks.subscription = unreported.subscription RETURNING owner, name
    """
)


def report_outages(session: Session) -> None:
    for owner, name in session.execute(_CLAIM, {"test": SubscriptionTested.type}).all():
        outbox.add(session, WebhookFailed(str(uuid.uuid4()), owner, name), sequence=1, actor=SYSTEM)
