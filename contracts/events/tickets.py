"""Private notices for the holder of a booking or a ticket."""

from __future__ import annotations

from dataclasses import dataclass

from contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class TicketChanged(Event):
    """There is news of somebody's booking in a hall.

    If `change` is `booked`, `moved`, `cancelled`, `tomorrow` or `hall-closed`, `label` is the booked local time and
    `place` the hall. If it is `near` or `called`, `label` is the ticket's number, and `place` the counter or `-`.
    """

    type = "ticket.changed"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    item: str
    change: str
    label: str
    place: str

    @property
    def subject(self) -> str:
        return self.notice
