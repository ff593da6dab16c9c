"""Makes bookings follow the city, the catalogue and the calendar.

These change in many ways: on pages, by commands, imports, scheduled changes and restarts. So no change cancels bookings
itself. Each replica reviews them when it has loaded one, which also finds what it has booked from its outdated cache.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from chassis.db.job_scheduler import Due
from chassis.domain.working_days import day_of
from services.cases.city.booking_conflicts import ConflictFinder, load_visits
from services.cases.core.transaction import Transaction, TransactionFactory
from services.cases.hall_queue import booking_notifications, bookings, store
from services.cases.hall_queue.store import tickets


def review(open_transaction: TransactionFactory, is_current: Callable[[Transaction], bool]) -> None:
    """Cancel what cannot be served, with one transaction for each hall, so that no queue waits for the whole city."""
    with open_transaction() as tx:
        finder = ConflictFinder(tx.places, tx.catalogue, tx.calendars, tx.now)
        conflicts = finder.find(load_visits(tx.session, tx.places.halls, tx.now))
    for hall in sorted({visit.hall for visit in conflicts}):
        with open_transaction() as tx:
            days = sorted({day_of(visit.starts_at) for visit in conflicts if visit.hall == hall})
            for day in days:
                store.lock_day(tx.session, hall, day)
            # a newer version may allow these bookings, and gets its own review
            if is_current(tx):
                _cancel_conflicts(tx, finder, hall, days)


def _cancel_conflicts(tx: Transaction, finder: ConflictFinder, hall: str, days: list[date]) -> None:
    conflicts = {visit.id: conflict for visit, conflict in finder.find(load_visits(tx.session, [hall], tx.now)).items()}
    for ticket in store.find(tx.session, tickets.c.id.in_(conflicts), tickets.c.day.in_(days)):
        bookings.cancel_for_conflict(tx, ticket, conflicts[ticket.id])


def announce_address(tx: Transaction, due: Due) -> None:
    booked = (tickets.c.hall == due.key, tickets.c.day >= day_of(tx.now), tickets.c.state == "booked")
    days = sorted({ticket.day for ticket in store.find(tx.session, *booked)})
    for day in days:
        store.lock_day(tx.session, due.key, day)
    for ticket in store.find(tx.session, *booked, tickets.c.day.in_(days)):
        store.change(tx.session, ticket, moves=ticket.moves + 1, needs_call=ticket.caller is not None)
        booking_notifications.notify(tx.session, ticket, "relocated")
