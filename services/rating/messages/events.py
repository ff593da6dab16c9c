"""Adds the events to the outbox by which writers and staff are notified about messages to departments."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.messaging import outbox
from contracts.events import MessageEscalated, MessageEvent
from services.rating.tickets.domain import OVERDUE, Matter
from services.rating.transaction import Transaction


def tell(tx: Transaction, matter: Matter, event: type[MessageEvent]) -> None:
    """Add the event by which the writer of a message is notified of what has happened. It has no text, because people
    read that on the page of the message."""
    if matter.asker is None:
        return
    told = event(notice=str(uuid.uuid4()), message=matter.id, department=matter.department or "-", account=matter.asker)
    # the writer may work for a department, too, but has written as a citizen
    actor = replace(tx.actor, roles=()) if tx.actor.subject == matter.asker else tx.actor
    outbox.add(tx.session, told, sequence=1, actor=actor)


def tell_escalated(tx: Transaction, matter: Matter) -> None:
    """Add the event by which staff are notified that an overdue message has reached the next level of escalation. It
    goes to those who supervise overdue work."""
    level = matter.due_stage - OVERDUE
    if level > len(tx.settings.escalations):
        # the settings had more levels when this event was scheduled
        return
    escalated = MessageEscalated(
        notice=str(uuid.uuid4()),
        message=matter.id,
        department=matter.department or "-",
        region=matter.region or "-",
        level=level,
        role=tx.settings.escalations[level - 1].role,
    )
    outbox.add(tx.session, escalated, sequence=1, actor=tx.actor)
