"""Estimates waits by playing the call order forward: a discrete-event simulation of the rest of the day."""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from heapq import heapify, heappop, heappush
from typing import Final, NamedTuple

from chassis.domain.places import Hall
from chassis.domain.responses.queue_tickets import Outlook
from chassis.domain.working_days import Calendar
from services.cases.hall_queue import line_schedule
from services.cases.hall_queue.call_order import CallOrder, find_deleted_lines
from services.cases.hall_queue.store import Day, HallCounter, Ticket

LATE: Final = timedelta(minutes=15)
"""How long a booking keeps its time."""

_MINUTE: Final = timedelta(minutes=1)
_PLANNED_WEIGHT: Final = 10
"""The length that the operator has entered counts as much as this many measured visits."""
_DELETED_LINE_MINUTES: Final = 15
_LEAVES_BEFORE_BREAK: Final = timedelta(minutes=30)
_NEWCOMER: Final = "newcomer"


class Wait(NamedTuple):
    """`ahead` counts the earlier calls of all counters that serve the line."""

    ahead: int = 0
    minutes: int = 0
    outlook: Outlook = "open"


@dataclass(frozen=True, slots=True)
class Forecast:
    """`tickets` has the waiting ones by id, in the order of their calls. `lines` has the wait of a newcomer."""

    tickets: dict[str, Wait] = field(default_factory=dict)
    lines: dict[str, Wait] = field(default_factory=dict)


def record_visit(hall: Hall, day: Day, ticket: Ticket, now: datetime) -> None:
    """Add a finished visit to the day's measurements. A number that was skipped or left open says nothing."""
    if ticket.called_at is None or ticket.line not in hall.lines:
        return
    minutes = (now - ticket.called_at) / _MINUTE
    if 1 <= minutes <= 4 * hall.lines[ticket.line]["minutes"]:
        count, total = day.visits.get(ticket.line, (0, 0))
        day.visits[ticket.line] = [count + 1, round(total + minutes, 1)]


class Simulation:
    def __init__(self, hall: Hall, calendar: Calendar, day: Day, tickets: Sequence[Ticket], now: datetime) -> None:
        self._hall = hall
        self._day = day
        self._tickets = tickets
        self._now = now
        self._waiting = [ticket for ticket in tickets if ticket.state == "waiting"]
        self._deleted = find_deleted_lines(self._waiting, hall.lines)
        self._spans = {letter: line_schedule.spans(line, day.day, calendar) for letter, line in hall.lines.items()}

    def run(self, counters: Sequence[HallCounter]) -> Forecast:
        free = self._list_staffed(counters)
        unstaffed = {*self._hall.lines, *self._deleted}.difference(*(lines for _, lines in free))
        free += self._list_paused(counters, unstaffed)
        for letter in unstaffed.difference(*(lines for _, lines in free)):
            free += self._list_planned(letter)
        heapify(free)
        present = self._waiting + [self._make_newcomer(letter) for letter in self._hall.lines]
        order = CallOrder(present + self._list_expected(), self._now, self._day.calls)
        ahead: Counter[str] = Counter()
        forecast = Forecast()
        while len(forecast.tickets) + len(forecast.lines) < len(present):
            moment, lines = heappop(free)
            if end := self._find_end_of_break(lines, moment):
                heappush(free, (end, lines))
                continue
            ticket = order.peek(lines, moment)
            if ticket is None:
                if change := order.next_change():
                    heappush(free, (change, lines))
                continue
            wait = self._describe(ticket.line, ahead[ticket.line], moment, unstaffed)
            if ticket.state == _NEWCOMER:
                # a newcomer takes neither time nor a call, so one run answers for all lines
                forecast.lines[ticket.line] = wait
                order.remove(ticket)
                heappush(free, (moment, lines))
                continue
            if ticket.state == "waiting":
                forecast.tickets[ticket.id] = wait
            order.call(ticket)
            # it is unknown which lines will share the counter that opens
            ahead.update([ticket.line] if ticket.line in unstaffed else lines)
            heappush(free, (moment + self._visit_length(ticket.line), lines))
        return forecast

    def _list_staffed(self, counters: Sequence[HallCounter]) -> list[tuple[datetime, list[str]]]:
        """Return when each working counter is free, and its lines."""
        if self._hall.machine_calls:
            return []
        by_id = {ticket.id: ticket for ticket in self._tickets}
        return [
            (self._free_at(by_id.get(counter.ticket or "")), sorted({*counter.lines, *self._deleted}))
            for counter in counters
            if counter.state == "open" or self._is_at_lunch(counter)
        ]

    def _list_paused(self, counters: Sequence[HallCounter], unstaffed: set[str]) -> list[tuple[datetime, list[str]]]:
        """Expect the paused counters of unstaffed lines back. With all planned ones, a pause would end a full day."""
        if self._hall.machine_calls:
            return []
        paused = [sorted(unstaffed.intersection(counter.lines)) for counter in counters if counter.state == "paused"]
        return [(self._now, lines) for lines in paused if lines]

    def _list_planned(self, letter: str) -> list[tuple[datetime, list[str]]]:
        """Assume the line's planned counters, where a machine calls or none is open or paused."""
        places = self._hall.lines[letter]["places"] if letter in self._hall.lines else 1
        busy = [ticket for ticket in self._tickets if ticket.line == letter and ticket.state in ("called", "serving")]
        times = sorted(map(self._free_at, busy), reverse=True) + [self._now] * places
        return [(moment, [letter]) for moment in times[:places]]

    def _list_expected(self) -> list[Ticket]:
        return [
            replace(ticket, arrived_at=max(ticket.starts_at, self._now + _MINUTE))
            for ticket in self._tickets
            if ticket.state == "booked" and ticket.starts_at and self._now <= ticket.starts_at + LATE
        ]

    def _make_newcomer(self, letter: str) -> Ticket:
        last = self._now + timedelta(seconds=1)
        return Ticket(id=letter, hall=self._hall.code, line=letter, day=self._day.day, state=_NEWCOMER, arrived_at=last)

    def _is_at_lunch(self, counter: HallCounter) -> bool:
        """Whether the counter was left for the present break, and so is expected back."""
        if self._find_end_of_break(counter.lines, self._now) is None:
            return False
        ends = [end for letter in counter.lines for _, end in self._spans.get(letter, ()) if end <= self._now]
        return bool(ends) and counter.active_at >= max(ends) - _LEAVES_BEFORE_BREAK

    def _find_end_of_break(self, lines: Collection[str], moment: datetime) -> datetime | None:
        """A counter rests only while all its lines do. After closing time it serves whoever is left."""
        starts = [start for letter in lines for start, end in self._spans.get(letter, ()) if moment < end]
        return min(starts) if starts and min(starts) > moment else None

    def _free_at(self, ticket: Ticket | None) -> datetime:
        if ticket is None:
            return self._now
        length = self._visit_length(ticket.line)
        # a visit that has overrun still needs a little time
        return max((ticket.called_at or self._now) + length, self._now + length / 4)

    def _visit_length(self, letter: str) -> timedelta:
        planned = self._hall.lines[letter]["minutes"] if letter in self._hall.lines else _DELETED_LINE_MINUTES
        count, total = self._day.visits.get(letter, (0, 0))
        return timedelta(minutes=(planned * _PLANNED_WEIGHT + total) / (_PLANNED_WEIGHT + count))

    def _describe(self, letter: str, ahead: int, called_at: datetime, unstaffed: Collection[str]) -> Wait:
        minutes = math.ceil((called_at - self._now) / _MINUTE)
        spans = self._spans.get(letter)
        if spans and self._now < spans[-1][1] <= called_at:
            return Wait(ahead, minutes, "full")
        if letter in unstaffed and not self._hall.machine_calls:
            # pages show no time then, but the API needs one: that of a single counter
            return Wait(ahead, max(minutes, math.ceil(ahead * self._visit_length(letter) / _MINUTE)), "unstaffed")
        return Wait(ahead, minutes)
