"""Events about bookings and calls."""

import uuid
from datetime import UTC, datetime, timedelta

from onehall.contracts.envelope import Envelope
from onehall.contracts.events import TicketChanged


def ticket_changed(
    change: str, minutes_ago: int = 0, starts_at: str = "2999-12-28T09:00:00+08:00", ticket: str = "one"
) -> Envelope:
    event = TicketChanged(str(uuid.uuid4()), "wang", "elderly-card", change, ticket, "east", starts_at, "A001", "3")
    return Envelope(str(uuid.uuid4()), 1, datetime.now(UTC) - timedelta(minutes=minutes_ago), "hall", "clerk", event)
