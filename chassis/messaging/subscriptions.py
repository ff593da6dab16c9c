"""Reads which subscriptions there are from the publisher's database, and returns them as queues of the message
broker."""

from __future__ import annotations

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts import topology

_ACTIVE = text(
    "SELECT owner, name, patterns FROM subscriptions WHERE removed_at IS NULL ORDER BY created_at, owner, name"
)


def queues(session: Session) -> list[topology.Queue]:
    return [topology.subscription_queue(*row) for row in session.execute(_ACTIVE)]
