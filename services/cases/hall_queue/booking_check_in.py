"""Check-in: a booking gets its number. Whoever comes early keeps the time. Whoever is late waits like a walk-in."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import timedelta
from typing import Final

from sqlalchemy import ColumnElement

from chassis.domain.places import Hall
from chassis.domain.responses.queue_tickets import TicketView
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.authorization import Principal, is_represented_by
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import booking_parties, bookings, store, tickets
from services.cases.hall_queue.forecast import LATE

EARLY: Final = timedelta(minutes=30)
_OPEN: Final = ("booked", "waiting", "called", "serving")


def check_in(tx: Transaction, hall: str, code: str) -> TicketView:
    """A repeated scan returns the same ticket."""
    digits = "".join(str(int(each)) for each in code if each.isdecimal())
    return _arrive(tx, tickets.require_issuer(tx, hall), store.tickets.c.code == digits)


def check_in_person(tx: Transaction, accounts: list[str], principals: Sequence[Principal] = ()) -> TicketView:
    """Check in the next booking of the person whose card a clerk has read, or of somebody for whom they may act."""
    hall = tickets.require_clerk(tx)
    columns = store.tickets.c
    holders = [*accounts, *(principal["account"] for principal in principals)]
    found = store.find(tx.session, columns.account.in_(holders), columns.state.in_(_OPEN))
    allowed = [
        ticket
        for ticket, target in booking_parties.load_targets(tx, found).items()
        if ticket.account in accounts or is_represented_by(principals, target)
    ]
    # who has booked for today must not get the earlier booking of a colleague
    today = [ticket for ticket in allowed if (ticket.hall, ticket.day) == (hall.code, day_of(tx.now))]
    own = [ticket for ticket in today if ticket.account in accounts or ticket.agent in accounts]
    return _arrive(tx, hall, columns.id.in_([ticket.id for ticket in own or allowed]))


def _arrive(tx: Transaction, here: Hall, which: ColumnElement[bool]) -> TicketView:
    # a machine that calls replaces the number with its own (`ticket_machines.report_ticket`)
    day = store.lock_day(tx.session, here.code, day_of(tx.now))
    hall, today = day.hall, day.day
    found = store.find(tx.session, which, store.tickets.c.state.in_(_OPEN))
    if not found:
        raise NotFound("booking", "-")
    # a card that is read twice must not use up the person's later booking
    ticket = min(found, key=lambda each: ((each.hall, each.day) != (hall, today), each.starts_at or tx.now))
    if ticket.hall == hall and ticket.day > today:
        # a time just after midnight can be checked in before it
        ticket = bookings.lock(tx, ticket)
    starts_at = ticket.starts_at or tx.now
    is_on_time = starts_at - EARLY <= tx.now <= starts_at + LATE
    if ticket.hall != hall or not (ticket.day == today or (is_on_time and ticket.day > today)):
        booked = {"hall": ticket.hall, "starts_at": starts_at.astimezone(LOCAL).isoformat()}
        raise InvalidInput([{"pointer": "/code", "rule": "elsewhere", "value": booked}])
    if ticket.state == "booked":
        if day.closed or here.is_closed_on(today):
            raise ActionNotAllowed("check_in", "closed")
        here_today = store.change(
            tx.session, ticket, day=today, starts_at=starts_at if tx.now <= starts_at + LATE else None
        )
        ticket = tickets.arrive(tx, day, here_today)
    elif ticket.is_deferred(tx.now):
        ticket = tickets.end_deferral(tx, ticket)
    return tickets.view(tx, ticket)
