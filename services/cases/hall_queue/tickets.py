"""Issues numbers, and says how long their holders will wait."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from chassis.domain.places import Hall
from chassis.domain.responses.queue_tickets import TicketView
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts import typed
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound, NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import line_schedule, snapshot, store
from services.cases.hall_queue.forecast import Wait
from services.cases.hall_queue.snapshot import RETURN_WITHIN, Snapshot
from services.cases.hall_queue.store import Day, Ticket

MAX_NUMBER: Final = 999
MAX_KEY_LENGTH: Final = 255


def require_clerk(tx: Transaction) -> Hall:
    """Return the hall of the clerk who calls."""
    if not tx.actor.has_role("clerk") or tx.actor.is_for_another or not tx.actor.hall:
        raise NotPermitted("queue")
    return line_schedule.require_hall(tx, tx.actor.hall)


def require_issuer(tx: Transaction, hall: str) -> Hall:
    """Return the hall if the caller is its clerk, its paired kiosk or its queue machine."""
    actor = tx.actor
    if actor.hall != hall:
        raise NotPermitted("queue")
    is_device = actor.subject == actor.client and "tickets" in (actor.scopes or ())
    if is_device and actor.channel == "kiosk" and not store.use_kiosk(tx.session, hall, actor.subject, tx.now):
        raise NotPermitted("queue")
    return line_schedule.require_hall(tx, hall) if is_device else require_clerk(tx)


def lock_today(tx: Transaction, hall: Hall) -> Day:
    """Lock the day of a hall in which the platform issues and calls the numbers."""
    if hall.machine_calls:
        raise ActionNotAllowed("queue", "machine")
    return store.lock_day(tx.session, hall.code, day_of(tx.now))


def take_ticket(
    tx: Transaction, hall: str, line: str, key: str | None = None, priority: bool = False, despite_full: bool = False
) -> TicketView:
    """Issue a walk-in's number. The same `key` gets the same ticket all day."""
    known = require_issuer(tx, hall)
    if priority or despite_full:
        require_clerk(tx)
    return view(tx, draw(tx, known, line, key, priority, despite_full))


def draw(
    tx: Transaction, hall: Hall, letter: str, key: str | None = None, priority: bool = False, despite_full: bool = False
) -> Ticket:
    line = line_schedule.require_line(hall, letter)
    if key and (len(key) > MAX_KEY_LENGTH or not key.isprintable()):
        raise InvalidInput([Fault(pointer="/key", rule="maxLength", value=MAX_KEY_LENGTH)])
    day = lock_today(tx, hall)
    if key and (before := _find(tx, day, "machine_key", key)):
        return before
    # a clerk may still admit somebody after hours
    if (
        day.closed
        or hall.is_closed_on(day.day)
        or not (tx.actor.has_role("clerk") or line_schedule.is_open(line, tx.now, tx.calendars.of(hall.region)))
    ):
        raise ActionNotAllowed("take_ticket", "closed")
    if not despite_full and snapshot.load(tx, hall).forecast.lines[letter].outlook == "full":
        raise ActionNotAllowed("take_ticket", "day-full")
    ticket = Ticket(
        hall=hall.code,
        line=letter,
        day=day.day,
        state="waiting",
        number=_next_number(tx, day, letter),
        priority=priority,
        arrived_at=tx.now,
        machine_key=key or None,
    )
    return store.add(tx.session, ticket)


def arrive(tx: Transaction, day: Day, ticket: Ticket, **values: Any) -> Ticket:
    """Give a booking its number."""
    number = _next_number(tx, day, ticket.line)
    # a machine reports a booking that checks in again as a new ticket
    return store.change(tx.session, ticket, state="waiting", number=number, arrived_at=tx.now, revision=0, **values)


def _next_number(tx: Transaction, day: Day, letter: str) -> str:
    day.numbers[letter] = day.numbers.get(letter, 0) + 1
    if day.numbers[letter] > MAX_NUMBER:
        raise ActionNotAllowed("take_ticket", "full")
    store.save_counts(tx.session, day)
    return f"{letter}{day.floor + day.numbers[letter]:03}"


def set_priority(tx: Transaction, number: str, priority: bool) -> None:
    store.change(tx.session, _lock_number(tx, number), priority=priority)


def can_return(tx: Transaction, ticket: Ticket) -> bool:
    return (
        ticket.state == "missed" and not ticket.has_returned and tx.now - (ticket.ended_at or tx.now) <= RETURN_WITHIN
    )


def return_ticket(tx: Transaction, number: str) -> None:
    """Give somebody who has missed their call their place again."""
    ticket = _lock_number(tx, number)
    if can_return(tx, ticket):
        store.change(tx.session, ticket, state="waiting", has_returned=True, counter=None, ended_at=None)
    elif ticket.is_deferred(tx.now):
        end_deferral(tx, ticket)
    elif ticket.state != "waiting":
        raise ActionNotAllowed("return_ticket", "over")


def end_deferral(tx: Transaction, ticket: Ticket) -> Ticket:
    """Somebody who has missed an early call is back, and so may be called before their booked time again."""
    return store.change(tx.session, ticket, called_at=None)


def require_ticket(tx: Transaction, ticket: str) -> Ticket:
    found = store.get(tx.session, ticket)
    if found is None or found.number is None:
        raise NotFound("ticket", "")
    return found


def give_up_ticket(tx: Transaction, ticket: str) -> None:
    """Leave the line. A walk-in has no account, so knowing the ticket's random id is the proof of holding it."""
    found = require_ticket(tx, ticket)
    if line_schedule.require_hall(tx, found.hall).machine_calls:
        raise ActionNotAllowed("give_up_ticket", "machine")
    store.lock_day(tx.session, found.hall, found.day)
    current = require_ticket(tx, ticket)
    if current.state != "waiting":
        raise ActionNotAllowed("give_up_ticket", current.state)
    store.change(tx.session, current, state="cancelled", ended_at=tx.now)


def _lock_number(tx: Transaction, number: str) -> Ticket:
    day, plain = lock_today(tx, require_clerk(tx)), typed.compact(number).upper()
    ticket = _find(tx, day, "number", plain[:1] + plain[1:].zfill(3)) if plain.isalnum() else None
    if ticket is None:
        raise NotFound("ticket", "")
    return ticket


def _find(tx: Transaction, day: Day, column: str, value: str) -> Ticket | None:
    columns = store.tickets.c
    found = store.find(tx.session, columns.hall == day.hall, columns.day == day.day, columns[column] == value)
    return found[0] if found else None


def view(tx: Transaction, ticket: Ticket, load: Callable[[Transaction, Hall], Snapshot] = snapshot.load) -> TicketView:
    wait = Wait()
    hall = tx.places.halls.get(ticket.hall)
    if ticket.state == "waiting" and hall:
        queue = load(tx, hall)
        wait = queue.forecast.tickets.get(ticket.id, wait)
        if queue.is_closed:
            wait = wait._replace(outlook="closed")
    return TicketView(
        id=ticket.id,
        hall=ticket.hall,
        line=ticket.line,
        number=ticket.number,
        state=ticket.state,
        counter=ticket.counter,
        counter_label=ticket.counter_label,
        starts_at=ticket.starts_at.astimezone(LOCAL).isoformat() if ticket.starts_at else None,
        ahead=wait.ahead,
        minutes=wait.minutes,
        outlook=wait.outlook,
    )
