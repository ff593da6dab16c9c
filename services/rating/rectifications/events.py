"""Adds the events about rectifications after bad ratings to the outbox. They go into the shared history of the case,
and notify staff who supervise overdue work."""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Final

from chassis.messaging import outbox
from onehall.contracts.events import (
    RectificationAnswered,
    RectificationAppealed,
    RectificationClosed,
    RectificationDisputed,
    RectificationEscalated,
    RectificationEvent,
    RectificationOpened,
    RectificationReturned,
    RectificationSettled,
    RectificationVerified,
)
from onehall.contracts.events.rectifications import ReviewEvent
from services.rating.feedback_tickets.domain import Ticket
from services.rating.rectifications import store
from services.rating.rectifications.domain import is_begun
from services.rating.transaction import Transaction

_EVENT_OF_STEP: Final[dict[str, type[RectificationEvent]]] = {
    "begin": RectificationOpened,
    "confirm": RectificationOpened,
    "lower": RectificationOpened,
    "verify": RectificationVerified,
    "answer": RectificationAnswered,
    "settle": RectificationSettled,
    "appeal": RectificationAppealed,
    "refuse": RectificationReturned,
    "return": RectificationReturned,
    "dissatisfied": RectificationDisputed,
}
"""The type of event for each step of a rectification after a bad rating. Steps that are missing here close it, and have
one event type in common."""


def emit(tx: Transaction, ticket: Ticket, step: str, *, score: int = 0) -> None:
    """Add the event about a step of a rectification. `ticket` is the rectification after the step.

    `score` is given if the step began with a rating of a closed case. There are no events about anonymous ratings,
    because they have no case.
    """
    if ticket.number is None or not is_begun(ticket):
        return
    about = {
        "rectification": ticket.id,
        "number": ticket.number,
        "item": ticket.item or "-",
        "department": ticket.department or "-",
        "region": ticket.region,
        "applicant": ticket.asker or "-",
    }
    event: RectificationEvent
    if ticket.outcome is not None:
        event = RectificationClosed(**about, outcome=ticket.outcome)
    elif score:
        event = RectificationOpened(**about, score=score)
    else:
        event = _EVENT_OF_STEP[step](**about)
    if isinstance(event, ReviewEvent) and ticket.reviewer:
        event = replace(event, reviewer=ticket.reviewer)
    outbox.add(tx.session, event, sequence=store.count_event(tx.session, ticket.id), actor=tx.actor)


def escalate(tx: Transaction, ticket: Ticket, level: int, role: str) -> None:
    """Add the event by which staff are notified that a rectification after a bad rating is overdue. It goes to those
    who supervise overdue work, in the department that has to act next."""
    department = ticket.department or "-"
    rated = store.list_rated(tx, [ticket.id])[ticket.id]
    event = RectificationEscalated(
        notice=str(uuid.uuid4()),
        rectification=ticket.id,
        item=ticket.item or "-",
        department=department,
        region=ticket.region,
        due_on=ticket.last_day.isoformat() if ticket.last_day else "-",
        level=level,
        role=role,
        handler=ticket.reviewer or department,
        place=rated.place or "-",
    )
    outbox.add(tx.session, event, sequence=1, actor=tx.actor)
