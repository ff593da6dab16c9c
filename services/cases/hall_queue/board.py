"""What everybody may see of a hall's queue: numbers, counters and waits."""

from __future__ import annotations

from collections import Counter
from datetime import datetime
from typing import Final

from chassis.domain.responses.hall_board import Board, BoardCall, LineWait
from chassis.domain.responses.queue_tickets import TicketView
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import line_schedule, snapshot, tickets
from services.cases.hall_queue.call_order import CallOrder, find_deleted_lines
from services.cases.hall_queue.snapshot import Snapshot
from services.cases.hall_queue.store import Ticket

MAX_LISTED: Final = 6


def get_board(tx: Transaction, hall: str) -> Board:
    queue = snapshot.load_cached(tx, line_schedule.require_hall(tx, hall))
    called = [ticket for ticket in queue.tickets if ticket.state in ("called", "serving")]
    if not queue.hall.machine_calls:
        # nobody ends the last calls of a machine that the hall has stopped using
        at_counters = {counter.ticket for counter in queue.counters}
        called = [ticket for ticket in called if ticket.id in at_counters]
    called.sort(key=lambda ticket: _rank_call(ticket, tx.now), reverse=True)
    missed = [ticket for ticket in queue.tickets if ticket.state == "missed"]
    missed.sort(key=lambda ticket: (ticket.ended_at, ticket.id), reverse=True)
    return Board(
        calls=[_describe_call(ticket) for ticket in called],
        lines=line_waits(tx, queue),
        upcoming=_list_upcoming(queue, tx.now),
        missed=[ticket.number or "" for ticket in missed[:MAX_LISTED]],
        is_closed=queue.is_closed,
    )


def line_waits(tx: Transaction, queue: Snapshot) -> list[LineWait]:
    people = Counter(ticket.line for ticket in queue.tickets if ticket.state == "waiting")
    calendar = tx.calendars.of(queue.hall.region)
    waits = []
    for letter, line in queue.hall.lines.items():
        _, minutes, outlook = queue.forecast.lines[letter]
        if queue.is_closed or not line_schedule.is_open(line, tx.now, calendar):
            outlook = "closed"
        waits.append(
            LineWait(letter=letter, name=dict(line["name"]), waiting=people[letter], minutes=minutes, outlook=outlook)
        )
    return waits


def get_ticket_status(tx: Transaction, ticket: str) -> TicketView:
    """Whoever knows a ticket's random id may follow it."""
    return tickets.view(tx, tickets.require_ticket(tx, ticket), snapshot.load_cached)


def _rank_call(ticket: Ticket, now: datetime) -> tuple[bool, datetime, str]:
    """A screen has room for a few calls, so the latest one goes to the top, also if it is a repeated one."""
    announced_at = max(filter(None, (ticket.called_at, ticket.recalled_at)), default=ticket.serving_at or now)
    is_awaited = ticket.state == "called" or announced_at > (ticket.serving_at or now)
    return is_awaited, announced_at, ticket.id


def _describe_call(ticket: Ticket) -> BoardCall:
    return BoardCall(
        number=ticket.number or "", counter=ticket.counter or 0, counter_label=ticket.counter_label, calls=ticket.calls
    )


def _list_upcoming(queue: Snapshot, now: datetime) -> list[str]:
    """Return the order at this moment, as clerks see it. The forecast's has bookings that are not due yet."""
    if queue.hall.machine_calls:
        # a machine has an order of its own
        return []
    waits = queue.forecast.tickets
    waiting = [ticket for ticket in queue.tickets if ticket.id in waits and waits[ticket.id].outlook != "unstaffed"]
    deleted = find_deleted_lines(waiting, queue.hall.lines)
    # in a break, the counters that were left for it call next
    working = [counter for counter in queue.counters if counter.state == "open"] or queue.counters
    turns = [{*counter.lines, *deleted} for counter in sorted(working, key=lambda counter: counter.active_at)]
    upcoming = CallOrder(waiting, now, queue.calls).call_in_turn(turns, now, MAX_LISTED)
    return [ticket.number or "" for ticket in upcoming]
