"""Converts messages to plain JSON. It never names the writer, and the writer does not see which officer works on the
message."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.util.timestamps import time_view
from services.rating.feedback_tickets.domain import Ticket
from services.rating.feedback_tickets.views import ticket_view
from services.rating.messages.domain import Message
from services.rating.transaction import Transaction

BEGINNING: Final = 120
"""How many characters of a message a list shows at most."""

_SHARED: Final = ("id", "status", "department", "region", "case", "is_mine", "is_assigned", "due_on", "due_state")


def message_view(tx: Transaction, ticket: Ticket, message: Message) -> dict[str, Any]:
    """Return the data of a message that the writer and the department may both see, without its texts."""
    shown = ticket_view(tx, ticket)
    has_location = message.latitude is not None or message.address is not None
    return {
        "kind": ticket.topic,
        **{name: shown[name] for name in _SHARED},
        "place": _location_view(message) if has_location else None,
        "publication": message.publication,
        "outcome": ticket.outcome,
        "score": message.score,
        "competent": message.competent,
        **{name: shown[name] for name in ("created_at", "changed_at", "closed_at")},
    }


def _location_view(message: Message) -> dict[str, Any]:
    has_point = message.latitude is not None
    point = {"latitude": message.latitude, "longitude": message.longitude} if has_point else None
    return {"point": point, "address": message.address}


def published_view(row: Any) -> dict[str, Any]:
    """Return a published message as plain JSON. Everybody may read it."""
    entries: list[Mapping[str, Any]] = row.entries
    return {
        "id": row.id,
        "kind": row.kind,
        "department": row.department,
        "received_on": row.received_on.isoformat(),
        "answered_on": row.answered_on.isoformat(),
        "entries": entries,
        "published_at": time_view(row.published_at),
    }
