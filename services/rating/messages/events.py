"""Adds the events to the outbox by which writers and staff are notified about messages to departments."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import MessageDissatisfied, MessageEscalated, MessageEvent, MessageWaiting
from services.rating.feedback_tickets import store as ticket_store
from services.rating.feedback_tickets.domain import OVERDUE, Ticket
from services.rating.townships import find_township
from services.rating.transaction import Transaction


def emit(tx: Transaction, ticket: Ticket, event: type[MessageEvent]) -> None:
    """Add the event by which the writer of a message is notified of what has happened. It has no text, because people
    read that on the page of the message."""
    if ticket.asker is None:
        return
    notice = event(
        notice=str(uuid.uuid4()), message=ticket.id, department=ticket.department or "-", account=ticket.asker
    )
    # the writer may work for a department, too, but has written as a citizen
    actor = replace(tx.actor, roles=()) if tx.actor.subject == ticket.asker else tx.actor
    outbox.add(tx.session, notice, sequence=1, actor=actor)


def emit_waiting(tx: Transaction, ticket: Ticket) -> None:
    """Add the event by which a department's officers are notified that a message waits for their answer."""
    region = find_township(ticket.region, ticket.township) or ticket.region
    event = MessageWaiting(
        notice=str(uuid.uuid4()), message=ticket.id, department=ticket.department or "-", region=region or "-"
    )
    outbox.add(tx.session, event, sequence=1, actor=SYSTEM)


def emit_dissatisfied(tx: Transaction, ticket: Ticket) -> None:
    """Add the event by which staff are notified that their answer has not helped."""
    answered_by = None
    for entry in ticket_store.list_entries(tx, ticket.id):
        if entry.action in ("answer", "correct"):
            answered_by = entry.actor
    event = MessageDissatisfied(
        notice=str(uuid.uuid4()),
        message=ticket.id,
        department=ticket.department or "-",
        region=ticket.region or "-",
        account=answered_by or "-",
    )
    outbox.add(tx.session, event, sequence=1, actor=replace(tx.actor, roles=()))


def emit_escalated(tx: Transaction, ticket: Ticket) -> None:
    """Add the event by which staff are notified that an overdue message has reached the next level of escalation. It
    goes to those who supervise overdue work."""
    level = ticket.due_stage - OVERDUE
    if level > len(tx.settings.escalations):
        # the settings had more levels when this event was scheduled
        return
    escalated = MessageEscalated(
        notice=str(uuid.uuid4()),
        message=ticket.id,
        department=ticket.department or "-",
        region=ticket.region or "-",
        level=level,
        role=tx.settings.escalations[level - 1].role,
    )
    outbox.add(tx.session, escalated, sequence=1, actor=tx.actor)
