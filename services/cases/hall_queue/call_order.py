"""The order in which tickets are called."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from typing import Final

from services.cases.hall_queue.store import Ticket

_LONGEST_EVERY: Final = 3


def in_calling_order(waiting: Iterable[Ticket], now: datetime, calls: int = 0) -> list[Ticket]:
    """Order tickets, after `calls` earlier calls: bookings that are due, then priority, then by arrival. Every third
    call takes whoever has waited longest, so that nobody starves."""

    def rank(ticket: Ticket) -> tuple[int, datetime]:
        if ticket.starts_at and ticket.starts_at <= now:
            return 0, ticket.starts_at
        return 1 if ticket.priority else 2, now

    arrivals = sorted(waiting, key=lambda ticket: (ticket.arrived_at or now, ticket.number or ""))
    longest, ranked = iter(arrivals), iter(sorted(arrivals, key=rank))
    order: dict[str, Ticket] = {}
    for call in range(calls + 1, calls + 1 + len(arrivals)):
        ticket = next(each for each in (ranked if call % _LONGEST_EVERY else longest) if each.id not in order)
        order[ticket.id] = ticket
    return list(order.values())
