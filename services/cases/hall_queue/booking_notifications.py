"""Notifies the holders of bookings. A ticket without an account is followed on the board."""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Final

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.domain.working_days import LOCAL, start_of
from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import TicketChanged
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import store
from services.cases.hall_queue.store import Ticket

REMINDER: Final = "booking-near"
NEAR: Final = 3
"""With this many people ahead, somebody is notified that it is nearly their turn."""
_NINE_ON_THE_DAY_BEFORE: Final = timedelta(days=-1, hours=9)


def notify(session: Session, ticket: Ticket, change: str) -> None:
    if not (ticket.account and ticket.item):
        return
    event = TicketChanged(
        notice=str(uuid.uuid4()),
        account=ticket.account,
        agent=ticket.agent or "-",
        item=ticket.item,
        change=change,
        ticket=ticket.id,
        hall=ticket.hall,
        starts_at=ticket.starts_at.astimezone(LOCAL).isoformat() if ticket.starts_at else "-",
        queue_number=ticket.number or "-",
        counter=str(ticket.counter_label or ticket.counter or "-"),
    )
    outbox.add(session, event, sequence=1, actor=SYSTEM)


def plan_reminder(tx: Transaction, ticket: Ticket) -> None:
    moment = start_of(ticket.day) + _NINE_ON_THE_DAY_BEFORE
    if moment > tx.now:
        job_scheduler.at(tx.session, moment, REMINDER, ticket.id, {"day": ticket.day.isoformat()})


def remind(tx: Transaction, due: Due) -> None:
    ticket = store.get(tx.session, due.key)
    if ticket is None or ticket.state != "booked" or ticket.day.isoformat() != due.data["day"]:
        return
    if ticket.starts_at and tx.now < ticket.starts_at:
        notify(tx.session, ticket, "tomorrow")
