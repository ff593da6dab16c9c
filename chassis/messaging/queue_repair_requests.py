"""Asks the relay to change one queue, for those who may not write to it: a subscription's owner, and operators' pages.

The relay puts dead letters back or drops them, or sends one event to this queue alone. The request is a row in the
publisher's database, like the request for a replay (`chassis.messaging.replays`).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.messaging import replays
from onehall.contracts import topology
from onehall.contracts.envelope import Envelope

SEND: Final = "send"

_ADD = text(
    "INSERT INTO queue_requests (queue, action, events, body)"
    " VALUES (:queue, :action, CAST(:events AS text[]), :body) RETURNING id::text"
)


def settle(session: Session, queue: topology.Queue, action: str, events: Sequence[str] | None) -> str:
    """Ask the relay (the process that publishes events) to put a queue's dead letters back into it, or to drop them
    (`contracts.dead_letters`). `events` are their ids, or None for all. Return the id of the request."""
    return _add(session, queue, action, events=None if events is None else list(events))


def send(session: Session, queue: topology.Queue, envelope: Envelope) -> str:
    """Ask the relay (the process that publishes events) to send an event to one queue only. Return the id of the
    request."""
    return _add(session, queue, SEND, body=envelope.to_json())


def _add(
    session: Session, queue: topology.Queue, action: str, events: list[str] | None = None, body: str | None = None
) -> str:
    values = {"queue": queue.name, "action": action, "events": events, "body": body}
    request: str = session.execute(_ADD, values).scalar_one()
    replays.wake(session)
    return request
