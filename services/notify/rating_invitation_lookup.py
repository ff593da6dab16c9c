"""Finds the rating invitation to which a person replies by SMS. It is the last one that the same provider has sent to
them. If the reply was not counted, tells them so."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.notify.domain import SMS
from services.notify.kinds.table import REPLY_NOT_COUNTED

INVITATIONS: Final = ("rating.invited", "rating.reminded")

_MAX_EARLIER: Final = 10

# the condition on `event` must be the same, word for word, as in the index, or PostgreSQL does not use the index
_LAST = text(
    """
    SELECT CAST(id AS text) AS id, number, item FROM deliveries
    WHERE event IN ('rating.invited', 'rating.reminded') AND recipient = :recipient AND provider = :provider
        AND status IN ('sent', 'delivered') AND sent_at BETWEEN :since AND :at
    ORDER BY sent_at DESC, deliveries.id DESC LIMIT :limit
    """
)
# no message in the inbox and no preferences: the answer goes back the way that the reply has come
_ADD_ANSWER = text(
    """
    INSERT INTO deliveries (id, event_id, event, recipient, channel, number, item)
    VALUES (gen_random_uuid(), :event_id, :event, :recipient, :channel, :number, :item)
    ON CONFLICT DO NOTHING RETURNING id
    """
)
_ANSWER_SINCE = text("SELECT 1 FROM deliveries WHERE recipient = :recipient AND event = :event AND created_at >= :at")


def find_invitation(
    session: Session, actor: Actor, recipient: str, provider: str, replied_at: str, days: int
) -> str | None:
    """Return the number of the case that a person was last invited to rate. Return None if there was no invitation in
    the `days` before their reply.

    Only API clients that may read contacts can call this. Raise `NotPermitted` for everybody else.
    """
    invitations = _list_invitations(session, actor, recipient, provider, replied_at, days, limit=1)
    return str(invitations[0].number) if invitations else None


def answer_reply(
    session: Session, actor: Actor, recipient: str, provider: str, replied_at: str, days: int, *, is_digit: bool
) -> None:
    """Tell a person that their reply was not counted. Each invitation allows one such answer, so that an automatic
    reply starts no loop. A digit may be meant for an earlier invitation, so it can use that one's answer."""
    limit = _MAX_EARLIER if is_digit else 1
    invitations = _list_invitations(session, actor, recipient, provider, replied_at, days, limit=limit)
    since = {"recipient": recipient, "event": REPLY_NOT_COUNTED, "at": datetime.fromisoformat(replied_at)}
    if session.execute(_ANSWER_SINCE, since).first() is not None:
        # the provider has posted the reply again
        return
    for invitation in invitations:
        answer = {
            "event_id": str(uuid.uuid5(uuid.UUID(invitation.id), REPLY_NOT_COUNTED)),
            "event": REPLY_NOT_COUNTED,
            "recipient": recipient,
            "channel": SMS,
            "number": invitation.number,
            "item": invitation.item,
        }
        if session.execute(_ADD_ANSWER, answer).first() is not None:
            return


def _list_invitations(
    session: Session, actor: Actor, recipient: str, provider: str, replied_at: str, days: int, *, limit: int
) -> Sequence[Row[*tuple[Any, ...]]]:
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("find_invitation")
    try:
        at = datetime.fromisoformat(replied_at)
        since = at - timedelta(days=days)
    except ValueError, OverflowError:
        raise InvalidInput([{"pointer": "/replied_at", "rule": "format", "value": "date-time"}]) from None
    values = {"recipient": recipient, "provider": provider, "at": at, "since": since, "limit": limit}
    return session.execute(_LAST, values).all()
