"""The clerks' list of who is expected, and of the callers whom they have to phone."""

from __future__ import annotations

from collections.abc import Collection

from sqlalchemy import select

from chassis.domain.places import Hall
from chassis.domain.responses.bookings import BookedDay, ExpectedVisit
from chassis.domain.working_days import day_of
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import booking_parties, booking_queries, bookings, store
from services.cases.hall_queue.store import Ticket, hall_days, tickets


def get_booked_day(tx: Transaction, day: str = "") -> BookedDay:
    hall = _require_own_hall(tx)
    known = booking_queries.require_day(tx, day) if day else day_of(tx.now)
    closed = select(hall_days.c.closed).where(hall_days.c.hall == hall.code, hall_days.c.day == known)
    to_call = store.find(tx.session, tickets.c.hall == hall.code, tickets.c.day >= day_of(tx.now), tickets.c.needs_call)
    return {
        "hall": hall.code,
        "day": known.isoformat(),
        "is_closed": hall.is_closed_on(known) or bool(tx.session.execute(closed).scalar()),
        "bookings": _describe(tx, store.of_day(tx.session, hall.code, known, "booked")),
        "to_call": _describe(tx, to_call),
    }


def get_expected_visits(tx: Transaction) -> list[ExpectedVisit]:
    """Return the bookings of all coming days for a search, with those that the hall has cancelled."""
    coming = (
        tickets.c.hall == _require_own_hall(tx).code,
        tickets.c.day >= day_of(tx.now),
        tickets.c.code.is_not(None),
    )
    return _describe(tx, store.find(tx.session, *coming, (tickets.c.state != "cancelled") | (tickets.c.conflict != "")))


def record_caller_told(tx: Transaction, booking: str) -> None:
    _require_own_hall(tx)
    store.change(tx.session, bookings.lock(tx, booking_queries.require_booking(tx, booking)), needs_call=False)


def _require_own_hall(tx: Transaction) -> Hall:
    """The clerks of a hall that has closed, or lost its lines, still have people to phone."""
    if not tx.actor.has_role("clerk") or tx.actor.is_for_another or not tx.actor.hall:
        raise NotPermitted("queue")
    if tx.actor.hall not in tx.places.halls:
        raise NotFound("hall", tx.actor.hall)
    return tx.places.halls[tx.actor.hall]


def _describe(tx: Transaction, found: Collection[Ticket]) -> list[ExpectedVisit]:
    return [
        {
            **booking_queries.view(tx, ticket),
            "agent": ticket.agent,
            "caller": booking_parties.decrypt_caller(tx, ticket),
        }
        for ticket in booking_queries.sort_by_time(tx, found)
    ]
