"""Converts tickets (messages and rectifications) to plain JSON, with times in UTC. Only staff see who has asked, and
only if that was under a name."""

from __future__ import annotations

from datetime import date
from typing import Any

from chassis.util.timestamps import time_view
from services.rating.feedback_tickets.domain import DUE_SOON, OVERDUE, Entry, Ticket
from services.rating.transaction import Transaction


def ticket_view(tx: Transaction, ticket: Ticket) -> dict[str, Any]:
    """Return the data of a ticket that is the same for everybody who may open it."""
    return {
        "id": ticket.id,
        "topic": ticket.topic,
        "status": ticket.status,
        "department": ticket.find_responsible(tx.places.successors),
        "region": ticket.region,
        "item": ticket.item,
        "hall": ticket.hall,
        "window": ticket.window,
        "case": ticket.number,
        "is_anonymous": ticket.is_anonymous,
        "is_mine": ticket.handler is not None and ticket.handler == tx.actor.subject,
        "is_assigned": ticket.handler is not None,
        "due_on": ticket.last_day.isoformat() if ticket.last_day else None,
        "due_state": describe_due_state(ticket.due_on, ticket.due_stage),
        "outcome": ticket.outcome,
        "created_at": time_view(ticket.created_at),
        "changed_at": time_view(ticket.changed_at),
        "closed_at": time_view(ticket.closed_at),
    }


def entry_view(entry: Entry) -> dict[str, Any]:
    """Return an entry in the history of a ticket as plain JSON. It names the department that acted, but never the
    officer."""
    view = {
        "sequence": entry.sequence,
        "at": time_view(entry.at),
        "action": entry.action,
        "role": entry.role,
        "department": entry.department,
        "text": entry.text,
    }
    return view | {"typed_by": "clerk"} if entry.is_typed_by_clerk else view


def describe_due_state(due_on: date | None, due_stage: int) -> str:
    """Return how urgent a ticket is, as lists show it: `none`, `running`, `due_soon`, `overdue` or `escalated`."""
    if due_on is None:
        return "none"
    if due_stage > OVERDUE:
        return "escalated"
    return {0: "running", DUE_SOON: "due_soon", OVERDUE: "overdue"}[due_stage]
