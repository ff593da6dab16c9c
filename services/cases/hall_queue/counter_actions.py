"""What a clerk does at a counter. Each command names the ticket that the clerk sees there, and does nothing if the
counter has another by now. So a repeated press is harmless."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import timedelta
from operator import itemgetter
from typing import Any, Final

from sqlalchemy import Row, select, text

from chassis.domain.responses.queue_tickets import (
    COUNTER_STATES,
    MAX_COUNTER,
    CalledBooking,
    QueuedTicket,
    QueueView,
    VisitStart,
)
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.actors import is_company
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import booking_notifications, booking_parties, counter_states, forecast, store
from services.cases.hall_queue.call_order import CallOrder, find_deleted_lines
from services.cases.hall_queue.line_schedule import require_line
from services.cases.hall_queue.store import Day, Ticket, counters
from services.cases.hall_queue.tickets import can_return, lock_today, require_clerk

MAX_UPCOMING: Final = 10
_SAME_VISIT: Final = timedelta(minutes=5)
_OWN = select(counters).where(text("hall = :hall AND day = :day AND clerk = :clerk"))


def choose_counter(tx: Transaction, number: int, lines: list[str], takes_over: bool = False) -> None:
    """Sit down at a counter for today. Whoever `takes_over` a colleague's counter also gets its ticket."""
    hall = require_clerk(tx)
    if not 1 <= number <= MAX_COUNTER:
        raise InvalidInput([Fault(pointer="/number", rule="maximum", value=MAX_COUNTER)])
    if not lines:
        raise InvalidInput([Fault(pointer="/lines", rule="minItems", value=1)])
    letters = sorted({require_line(hall, letter)["letter"] for letter in lines})
    counter_states.schedule_idle_check(tx, hall.code)
    day, clerk = lock_today(tx, hall), tx.actor.subject
    today = {"hall": hall.code, "day": day.day}
    own = _counter_of(tx)
    there = tx.session.execute(select(counters).filter_by(**today, number=number)).first()
    if own and own.number != number and _ticket_at(tx, own):
        raise ActionNotAllowed("choose_counter", "serving")
    if there and there.clerk != clerk and there.state != "closed" and not takes_over:
        raise ActionNotAllowed("choose_counter", "taken")
    tx.session.execute(
        counters.delete().filter_by(**today).where((counters.c.number == number) | (counters.c.clerk == clerk))
    )
    tx.session.execute(
        counters.insert().values(
            **today, number=number, clerk=clerk, lines=letters, ticket=there.ticket if there else None, active_at=tx.now
        )
    )


def set_counter_state(tx: Transaction, state: str) -> None:
    if state not in COUNTER_STATES:
        raise InvalidInput([Fault(pointer="/state", rule="enum", value=list(COUNTER_STATES))])
    _, counter, current = _lock(tx)
    if state == "open":
        counter_states.save(tx, counter, counter.ticket)
    else:
        counter_states.leave(tx, counter, current, state)


def call_next(tx: Transaction, finishes: str | None, is_missed: bool = False) -> QueuedTicket | None:
    """End the ticket at the counter, and call the next, which opens the counter. Return the one that is there now."""
    day, counter, current = _lock(tx)
    if finishes != (current.id if current else None):
        return _listed(current) if current else None
    if current:
        _end_call(tx, day, current, is_missed=is_missed)
    order = _order(tx, store.front_of_lines(tx.session, day.hall, day.day, MAX_UPCOMING), counter.lines, day.calls)
    counter_states.save(tx, counter, order[0].id if order else None)
    if not order:
        store.save_counts(tx.session, day)
        return None
    first = order[0]
    day.calls[first.line] = day.calls.get(first.line, 0) + 1
    store.save_counts(tx.session, day)
    called = store.change(
        tx.session, first, state="called", counter=counter.number, calls=first.calls + 1, called_at=tx.now
    )
    booking_notifications.notify(tx.session, called, "called")
    if len(order) > booking_notifications.NEAR + 1:
        booking_notifications.notify(tx.session, order[booking_notifications.NEAR + 1], "near")
    return _listed(called)


def _end_call(tx: Transaction, day: Day, ticket: Ticket, *, is_missed: bool) -> None:
    # Clerks also just call the next number when nobody comes, so only a visit shows that somebody was there.
    if ticket.was_called_early and (is_missed or ticket.state == "called"):
        store.change(tx.session, ticket, state="waiting", counter=None, serving_at=None)
    elif is_missed:
        store.change(tx.session, ticket, state="missed", ended_at=tx.now)
    else:
        store.change(tx.session, ticket, state="served", ended_at=tx.now)
        forecast.record_visit(require_clerk(tx), day, ticket, tx.now)


def call_again(tx: Transaction, ticket: str) -> None:
    _, counter, current = _lock(tx)
    if current and current.id == ticket:
        store.change(tx.session, current, calls=current.calls + 1, recalled_at=tx.now)
        counter_states.save(tx, counter, current.id)


def finish_ticket(tx: Transaction, ticket: str, line: str | None = None) -> None:
    """End the ticket and pause. With a `line`, the ticket waits there with its number and arrival instead, and the
    counter stays open."""
    day, counter, current = _lock(tx)
    if current is None or current.id != ticket:
        return
    if line is None:
        _end_call(tx, day, current, is_missed=False)
        store.save_counts(tx.session, day)
        counter_states.save(tx, counter, None, "paused")
    else:
        require_line(require_clerk(tx), line)
        store.change(tx.session, current, state="waiting", line=line, counter=None, called_at=None, serving_at=None)
        counter_states.save(tx, counter, None)


def begin_visit(tx: Transaction) -> VisitStart:
    """Record that the called person is at the counter. The caller is the actor of their visit.

    Return the ticket's draft only if the visit is its holder's: a ticket proves no identity.
    """
    actor = tx.actor
    if not (actor.counter and actor.act):
        raise NotPermitted("queue")
    store.lock_day(tx.session, actor.counter, day_of(tx.now))
    hall = tx.places.halls.get(actor.counter)
    ticket = None
    if hall and hall.machine_calls:
        ticket = _receive_holder(tx, hall.code)
    elif counter := _counter_of(tx):
        ticket = _ticket_at(tx, counter)
        counter_states.save(tx, counter, counter.ticket, counter.state)
    if ticket is None:
        return VisitStart(item=None, draft=None)
    # somebody who walks up while an early call goes unanswered must not use up that booking
    is_stranger = ticket.account is not None and actor.subject not in (ticket.account, ticket.agent)
    if ticket.state == "called" and not (ticket.was_called_early and is_stranger):
        store.change(tx.session, ticket, state="serving", serving_at=tx.now)
    return VisitStart(item=booking_parties.find_item(tx, ticket), draft=booking_parties.find_draft(tx, ticket))


def _receive_holder(tx: Transaction, hall: str) -> Ticket | None:
    """Find today's booking by its holder, because clerks choose no counter where a machine calls."""
    columns = store.tickets.c
    found = store.find(
        tx.session,
        columns.hall == hall,
        columns.day == day_of(tx.now),
        # an agent's own visit has ended the ticket, and the visit for its holder follows
        columns.state.in_(("booked", "waiting", "called", "serving"))
        | (columns.agent.is_not(None) & (columns.serving_at > tx.now - _SAME_VISIT)),
        (columns.account == tx.actor.subject) | (columns.agent == tx.actor.subject),
    )
    ticket = min(
        found,
        key=lambda held: (held.state == "served", held.counter is None, held.starts_at or tx.now, held.id),
        default=None,
    )
    if ticket and ticket.state == "waiting" and ticket.revision == 0:
        # the machine has never reported it, and so will not end it
        return store.change(tx.session, ticket, state="served", serving_at=tx.now)
    return ticket


def get_queue(tx: Transaction) -> QueueView:
    hall, today = require_clerk(tx), day_of(tx.now)
    counter = _counter_of(tx)
    current, lines = _ticket_at(tx, counter), counter.lines if counter else list(hall.lines)
    found = store.of_day(tx.session, hall.code, today, "missed")
    waiting = store.front_of_lines(tx.session, hall.code, today, MAX_UPCOMING)
    order = _order(tx, waiting, lines, store.calls_of(tx.session, hall.code, today))
    return QueueView(
        counter=counter.number if counter else None,
        state=counter.state if counter else "closed",
        lines=lines,
        ticket=_listed(current) if current else None,
        booking=_describe_booking(tx, current),
        waiting=store.count_waiting(tx.session, hall.code, today),
        upcoming=[_listed(each) for each in order],
        missed=sorted((_listed(ticket) for ticket in found if can_return(tx, ticket)), key=itemgetter("number")),
        deferred=sorted(
            (_listed(ticket) for ticket in waiting if ticket.is_deferred(tx.now)), key=itemgetter("number")
        ),
    )


def _describe_booking(tx: Transaction, ticket: Ticket | None) -> CalledBooking | None:
    if ticket is None or ticket.item is None:
        return None
    return CalledBooking(
        item_name=tx.catalogue.name_of(ticket.item),
        is_for_company=is_company(ticket.account or ""),
        has_agent=ticket.agent is not None,
    )


def _order(tx: Transaction, waiting: list[Ticket], lines: list[str], calls: Mapping[str, int]) -> list[Ticket]:
    served = {*lines, *find_deleted_lines(waiting, require_clerk(tx).lines)}
    return CallOrder(waiting, tx.now, calls).call_in_turn([served], tx.now, MAX_UPCOMING)


def _lock(tx: Transaction) -> tuple[Day, Row[Any], Ticket | None]:
    day = lock_today(tx, require_clerk(tx))
    counter = _counter_of(tx)
    if counter is None:
        raise ActionNotAllowed("queue", "no-counter")
    return day, counter, _ticket_at(tx, counter)


def _counter_of(tx: Transaction) -> Row[Any] | None:
    return tx.session.execute(_OWN, {"hall": tx.actor.hall, "day": day_of(tx.now), "clerk": tx.actor.hand}).first()


def _ticket_at(tx: Transaction, counter: Row[Any] | None) -> Ticket | None:
    return store.get(tx.session, counter.ticket) if counter and counter.ticket else None


def _listed(ticket: Ticket) -> QueuedTicket:
    return QueuedTicket(
        id=ticket.id,
        line=ticket.line,
        number=ticket.number or "",
        state=ticket.state,
        priority=ticket.priority,
        starts_at=ticket.starts_at.astimezone(LOCAL).isoformat() if ticket.starts_at else None,
        was_called_early=ticket.was_called_early,
        calls=ticket.calls,
    )
