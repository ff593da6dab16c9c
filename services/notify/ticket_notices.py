"""Notifies the parties of a booking: its holder, and whoever has booked for them while they may still act."""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping
from datetime import datetime
from typing import Final, Protocol

from chassis.db import job_scheduler
from chassis.db.database import Session
from chassis.domain.responses.bookings import BookingNotice
from chassis.util import clock
from onehall.contracts.actors import is_company
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import TicketChanged
from services.notify import booking_times, recipients, store
from services.notify.contact_and_case_client import Contact, share_addresses
from services.notify.domain import EXTRA_CHANNELS, INBOX, NOTIFICATION_CHANNELS, TicketFacts
from services.notify.kinds.table import TURN_LIFETIME, YOUR_TURN

AGENT_NOTICE: Final = "booking-agent-notice"


class Bookings(Protocol):
    def bookings(self, ids: Collection[str]) -> Mapping[str, BookingNotice]: ...

    def contacts(self, subjects: Collection[str]) -> Mapping[str, Contact]: ...


def notify_of_ticket(session: Session, envelope: Envelope) -> None:
    event = envelope.data
    if not isinstance(event, TicketChanged):
        raise TypeError(f"{envelope.type} is about no ticket")
    key = envelope.id
    if event.change == "near":
        # somebody who is overtaken comes near again, but is notified once
        key = str(uuid.uuid5(uuid.NAMESPACE_OID, event.ticket))
    ticket = TicketFacts(
        id=event.ticket,
        hall=event.hall,
        starts_at=event.starts_at,
        queue_number=event.queue_number,
        counter=event.counter,
    )
    notice = store.Notice(key, f"ticket.{event.change}", event.account, envelope.time, item=event.item, ticket=ticket)
    booking_times.record_change(session, event, envelope.time)
    _add(session, notice, event.agent)
    if event.agent != "-" and not is_company(event.account):
        data = {"event": notice.event, "item": event.item, "at": envelope.time.isoformat(), "ticket": ticket}
        job_scheduler.at(session, clock.now(), AGENT_NOTICE, key, data)


def notify_agent(session: Session, due: job_scheduler.Due, directory: Bookings) -> None:
    """Only `identity` knows whether a mandate lasts. Asking it here locks nothing but this job, which is retried, so an
    outage delays no event and no holder's message."""
    ticket: TicketFacts = due.data["ticket"] | {"is_for_agent": True}
    booking = directory.bookings([ticket["id"]]).get(ticket["id"])
    if booking is None or booking["agent"] is None:
        return
    at = datetime.fromisoformat(due.data["at"])
    notice = store.Notice(due.key, due.data["event"], booking["agent"], at, item=due.data["item"], ticket=ticket)
    parties = (booking["account"], booking["agent"])
    if notice.event not in YOUR_TURN and share_addresses(directory.contacts(parties), *parties):
        store.add_notification(session, notice, [INBOX])
    else:
        _add(session, notice)


def _add(session: Session, notice: store.Notice, member: str = "-") -> None:
    if notice.event not in YOUR_TURN:
        recipients.add_notification(session, notice, NOTIFICATION_CHANNELS, member)
    elif clock.now() - notice.at < TURN_LIFETIME:
        recipients.add_notification(session, notice, EXTRA_CHANNELS, member)
        store.backdate_deliveries(session, notice)
