"""Private notices for the holder of a booking or a ticket."""

from __future__ import annotations

from dataclasses import dataclass

from onehall.contracts.events.base import Event


@dataclass(frozen=True, slots=True)
class TicketChanged(Event):
    """There is news of somebody's booking in a hall.

    `change` is `booked`, `moved`, `cancelled`, `tomorrow`, `hall-closed`, `unavailable`, `withdrawn`, `relocated`,
    `near` or `called`. `starts_at` is the booked time in the hall's time zone, and `agent` has booked for `account`.
    They, `queue_number` and `counter` are `-` if the ticket has none.
    """

    type = "ticket.changed"
    source = "cases"
    needs_no_turn = True
    is_private = True

    notice: str
    account: str
    item: str
    change: str
    ticket: str
    hall: str
    starts_at: str
    queue_number: str
    counter: str
    agent: str = "-"

    @property
    def subject(self) -> str:
        return self.notice
