"""The order in which tickets are called. Counters, the board and the forecast use this one rule.

Bookings that are due come first, then priority, then arrival. Every third call takes whoever has waited longest, so
that nobody starves. Somebody who comes early for a booking waits by arrival until the booked time. If they miss
a call before that time, they are called again when it has come.
"""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime
from heapq import heappop, heappush
from typing import Final, NamedTuple

from services.cases.hall_queue.store import Ticket

_LONGEST_EVERY: Final = 3
_DUE, _PRIORITY, _ORDINARY = range(3)


class _Place(NamedTuple):
    rank: int
    since: datetime
    arrived_at: datetime
    number: str
    ticket: str


class CallOrder:
    """The tickets of a hall, as heaps by line. `calls` counts the earlier calls of each line.

    Time may only move forward. A ticket in the state `booked` joins at its `arrived_at`.
    """

    def __init__(self, tickets: Iterable[Ticket], now: datetime, calls: Mapping[str, int]) -> None:
        self._tickets = {ticket.id: ticket for ticket in tickets}
        self._calls = Counter(calls)
        self._by_rank: dict[str, list[_Place]] = defaultdict(list)
        self._by_arrival: dict[str, list[_Place]] = defaultdict(list)
        self._later: list[tuple[datetime, str]] = []
        for ticket in self._tickets.values():
            if ticket.state == "booked":
                heappush(self._later, (ticket.arrived_at or now, ticket.id))
            elif ticket.is_deferred(now):
                heappush(self._later, (ticket.starts_at or now, ticket.id))
            else:
                self._enter(ticket, now)

    def peek(self, lines: Collection[str], now: datetime) -> Ticket | None:
        """Return whom a counter that serves these lines calls next."""
        while self._later and self._later[0][0] <= now:
            if ticket := self._tickets.get(heappop(self._later)[1]):
                self._enter(ticket, now)
        call = 1 + sum(self._calls[letter] for letter in lines)
        heaps = self._by_rank if call % _LONGEST_EVERY else self._by_arrival
        fronts = []
        for letter in lines:
            heap = heaps[letter]
            while heap and heap[0].ticket not in self._tickets:
                heappop(heap)
            fronts += heap[:1]
        return self._tickets[min(fronts).ticket] if fronts else None

    def call_in_turn(self, counters: Sequence[Collection[str]], now: datetime, limit: int) -> list[Ticket]:
        """Return whom counters with these lines would call at this moment, if they took turns."""
        called: list[Ticket] = []
        turns = deque(counters)
        while turns and len(called) < limit:
            lines = turns.popleft()
            if ticket := self.peek(lines, now):
                self.call(ticket)
                called.append(ticket)
                turns.append(lines)
        return called

    def call(self, ticket: Ticket) -> None:
        self.remove(ticket)
        self._calls[ticket.line] += 1

    def remove(self, ticket: Ticket) -> None:
        del self._tickets[ticket.id]

    def next_change(self) -> datetime | None:
        """Return when the next booking arrives or becomes due."""
        return self._later[0][0] if self._later else None

    def _enter(self, ticket: Ticket, now: datetime) -> None:
        arrived_at = ticket.arrived_at or now
        place = _Place(_ORDINARY, arrived_at, arrived_at, ticket.number or "", ticket.id)
        heappush(self._by_arrival[ticket.line], place)
        if ticket.priority:
            place = place._replace(rank=_PRIORITY)
        if ticket.starts_at and ticket.starts_at <= now:
            place = place._replace(rank=_DUE, since=ticket.starts_at)
        elif ticket.starts_at:
            heappush(self._later, (ticket.starts_at, ticket.id))
        heappush(self._by_rank[ticket.line], place)


def find_deleted_lines(tickets: Iterable[Ticket], known: Collection[str]) -> set[str]:
    """Return the lines that were deleted while people waited in them. Every counter calls these."""
    return {ticket.line for ticket in tickets if ticket.line not in known}
