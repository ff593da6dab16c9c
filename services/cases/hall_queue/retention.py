"""The end of a hall's day, and the personal data in its tickets."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.responses.queue_tickets import OwnTicket
from chassis.domain.working_days import start_of
from services.cases.hall_queue import booking_notifications, store
from services.cases.hall_queue.store import counters, tickets

ANONYMIZE: Final = "hall-day-anonymize"
RETENTION: Final = timedelta(days=30)
_ANONYMOUS: Final = {**dict.fromkeys(("account", "agent", "caller", "draft", "case_number", "code")), "priority": False}


def end_day(session: Session, due: Due) -> None:
    """End what is still open. It gets no `ended_at`, which would count as a visit that took until midnight."""
    hall, day = due.data["hall"], date.fromisoformat(due.data["day"])
    store.lock_day(session, hall, day)
    of_day = tickets.update().filter_by(hall=hall, day=day)
    session.execute(of_day.where(tickets.c.state.in_(("booked", "waiting"))).values(state="lapsed"))
    session.execute(of_day.where(tickets.c.state.in_(("called", "serving"))).values(state="served"))
    session.execute(counters.delete().filter_by(hall=hall, day=day))
    job_scheduler.at(session, start_of(day) + RETENTION, ANONYMIZE, due.key, due.data)


def anonymize_day(session: Session, due: Due) -> None:
    of_day = tickets.update().filter_by(hall=due.data["hall"], day=date.fromisoformat(due.data["day"]))
    session.execute(of_day.values(_ANONYMOUS))


def forget_account(session: Session, account: str) -> None:
    for ticket in _lock_bookings(session, account):
        store.change(session, ticket, state="cancelled")
    session.execute(tickets.update().filter_by(account=account).values(_ANONYMOUS))
    session.execute(tickets.update().filter_by(agent=account).values(agent=None))


def merge_accounts(session: Session, previous: str, account: str) -> None:
    """Move tickets to the other account. Of two bookings for one line, the earlier stays."""
    seen = set()
    for ticket in _lock_bookings(session, previous, account):
        if (ticket.hall, ticket.line) in seen:
            booking_notifications.notify(
                session, store.change(session, ticket, state="cancelled", account=account), "cancelled"
            )
        seen.add((ticket.hall, ticket.line))
    session.execute(tickets.update().filter_by(account=previous).values(account=account))
    session.execute(tickets.update().filter_by(agent=previous).values(agent=account))


def _lock_bookings(session: Session, *accounts: str) -> list[store.Ticket]:
    booked = tickets.c.account.in_(accounts), tickets.c.state == "booked"
    for hall, day in sorted({(each.hall, each.day) for each in store.find(session, *booked)}):
        store.lock_day(session, hall, day)
    return sorted(store.find(session, *booked), key=lambda each: (each.starts_at, each.id))


def export(session: Session, account: str) -> list[OwnTicket]:
    return [
        OwnTicket(
            hall=each.hall,
            line=each.line,
            day=each.day.isoformat(),
            starts_at=each.starts_at.isoformat() if each.starts_at else None,
            number=each.number,
            state=each.state,
            item=each.item,
            priority=each.priority,
        )
        for each in sorted(store.find(session, tickets.c.account == account), key=lambda each: (each.day, each.id))
    ]
