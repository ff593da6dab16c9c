"""Finds the rating invitation to which a person replies by SMS. It is the last one that the same provider has sent to
them."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted

INVITATIONS: Final = ("rating.invited", "rating.reminded")

# the condition on `event` must be the same, word for word, as in the index, or PostgreSQL does not use the index
_LAST = text(
    """
    SELECT number FROM deliveries
    WHERE event IN ('rating.invited', 'rating.reminded') AND recipient = :recipient AND provider = :provider
        AND status IN ('sent', 'delivered') AND sent_at BETWEEN :since AND :at
    ORDER BY sent_at DESC, number DESC LIMIT 1
    """
)


def find_invitation(
    session: Session, actor: Actor, recipient: str, provider: str, replied_at: str, days: int
) -> str | None:
    """Return the number of the case that a person was last invited to rate. Return None if there was no invitation in
    the `days` before their reply.

    Only API clients that may read contacts can call this. Raise `NotPermitted` for everybody else.
    """
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("find_invitation")
    try:
        at = datetime.fromisoformat(replied_at)
        since = at - timedelta(days=days)
    except (ValueError, OverflowError):
        raise InvalidInput([{"pointer": "/replied_at", "rule": "format", "value": "date-time"}]) from None
    values = {"recipient": recipient, "provider": provider, "at": at, "since": since}
    number: str | None = session.execute(_LAST, values).scalar_one_or_none()
    return number
