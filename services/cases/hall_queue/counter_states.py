"""A counter is open, paused or closed. Only an open one has a ticket, so the board sends nobody to an empty chair."""

from __future__ import annotations

from datetime import timedelta
from typing import Any, Final

from sqlalchemy import Row, select, text

from chassis.db import job_scheduler
from chassis.db.job_scheduler import Due
from chassis.db.pipelining import with_next
from chassis.domain.places import Hall
from chassis.domain.working_days import day_of
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import store
from services.cases.hall_queue.store import Ticket, counters

IDLE_CHECK: Final = "hall-counters-idle"
IDLE_TIMEOUT: Final = timedelta(minutes=30)
IDLE_VISITS: Final = 3
"""A counter with a ticket may be idle for this many visits of its line, if that is longer."""

_SAVE: Final = with_next(
    text(
        "UPDATE counters SET ticket = CAST(:ticket AS uuid), state = :state, active_at = :now"
        " WHERE hall = :hall AND day = :day AND number = :number"
    )
)


def save(tx: Transaction, counter: Row[Any], ticket: str | None, state: str = "open") -> None:
    key = {"hall": counter.hall, "day": counter.day, "number": counter.number}
    tx.session.execute(_SAVE, key | {"ticket": ticket, "state": state, "now": tx.now})


def leave(tx: Transaction, counter: Row[Any], ticket: Ticket | None, state: str) -> None:
    """A called ticket gets its place back. A visit that has begun is over, but nobody knows since when."""
    if ticket and ticket.state == "called":
        store.change(tx.session, ticket, state="waiting", counter=None, called_at=None)
    elif ticket and ticket.state == "serving":
        store.change(tx.session, ticket, state="served")
    save(tx, counter, None, state)


def schedule_idle_check(tx: Transaction, hall: str) -> None:
    """Call this before locking the day, as the check's handler has its locks in this order."""
    job_scheduler.at(tx.session, tx.now + timedelta(minutes=1), IDLE_CHECK, hall, {"day": day_of(tx.now).isoformat()})


def pause_idle(tx: Transaction, due: Due) -> None:
    """Pause the counters at which nothing has happened for long. The check repeats itself until the day ends, so that
    calling need not schedule anything."""
    hall = tx.places.halls.get(due.key)
    today = day_of(tx.now)
    if hall is None or today.isoformat() != due.data["day"]:
        return
    store.lock_day(tx.session, hall.code, today)
    at_counters = {ticket.id: ticket for ticket in store.of_day(tx.session, hall.code, today, "called", "serving")}
    next_check = tx.now + IDLE_TIMEOUT
    for counter in tx.session.execute(select(counters).filter_by(hall=hall.code, day=today, state="open")).all():
        ticket = at_counters.get(counter.ticket)
        deadline = counter.active_at + _idle_timeout(hall, ticket)
        if deadline <= tx.now:
            leave(tx, counter, ticket, "paused")
        else:
            next_check = min(next_check, deadline)
    job_scheduler.at(tx.session, next_check, IDLE_CHECK, due.key, due.data)


def _idle_timeout(hall: Hall, ticket: Ticket | None) -> timedelta:
    if ticket is None or ticket.line not in hall.lines:
        return IDLE_TIMEOUT
    return max(IDLE_TIMEOUT, IDLE_VISITS * timedelta(minutes=hall.lines[ticket.line]["minutes"]))
