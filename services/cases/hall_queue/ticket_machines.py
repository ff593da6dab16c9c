"""What kiosks and queue machines do. A machine either asks for numbers, or has its own and reports them."""

from __future__ import annotations

from collections import Counter
from datetime import date, timedelta
from typing import Any, Final

from chassis.db import rate_limits
from chassis.domain.places import Hall
from chassis.domain.responses.hall_board import BookedTime
from chassis.domain.responses.queue_tickets import TicketView
from chassis.domain.working_days import day_of
from onehall.contracts import typed
from onehall.contracts.errors import ActionNotAllowed, Fault, IdempotencyKeyReused, InvalidInput, NotFound
from services.cases.core.transaction import Transaction
from services.cases.documents.results.rate_limits import too_many
from services.cases.hall_queue import booking_notifications, forecast, line_schedule, snapshot, store, tickets

KIOSK_TICKETS: Final = rate_limits.Rule("kiosk-ticket", 30, timedelta(seconds=5))
"""Counted by device, because a whole hall shares one IP address."""

_TIME_OF: Final = {
    "waiting": "arrived_at",
    "called": "called_at",
    "serving": "serving_at",
    "served": "ended_at",
    "missed": "ended_at",
}


def issue_ticket(tx: Transaction, hall: str, line: str, key: str) -> TicketView:
    """Issue a number. The `key` is required, so that the RPC can be retried, and each device has keys of its own."""
    known, device = tickets.require_issuer(tx, hall), tx.actor.subject
    if not key:
        raise InvalidInput([Fault(pointer="/key", rule="required", value=None)])
    bucket = rate_limits.Bucket(KIOSK_TICKETS, device)
    if tx.actor.channel == "kiosk" and (exceeded := rate_limits.take(tx.session, [bucket], tx.now)):
        raise too_many(exceeded)
    ticket = tickets.draw(tx, known, line, f"{device} {key}")
    if not str(ticket.number).startswith(line):
        raise IdempotencyKeyReused(key)
    return tickets.view(tx, ticket)


def report_ticket(
    tx: Transaction,
    hall: str,
    key: str,
    number: str,
    state: str,
    counter: int | None,
    revision: int,
    line: str | None = None,
    counter_label: str | None = None,
) -> TicketView:
    known = tickets.require_issuer(tx, hall)
    if not known.machine_calls:
        raise ActionNotAllowed("report_ticket", "platform-calls")
    if counter is None and counter_label:
        counter = int("".join(filter(str.isdecimal, counter_label))[-3:] or 0) or None
    if counter is None and state in ("called", "serving"):
        raise InvalidInput([Fault(pointer="/counter", rule="required", value=None)])
    locked = store.lock_day(tx.session, hall, day_of(tx.now))
    day = locked.day
    columns = store.tickets.c
    # a booking that has checked in is reported under its id, so that its holder is notified
    booking = store.get(tx.session, key)
    is_meant = columns.id == booking.id if booking else columns.machine_key == key
    found = store.find(tx.session, columns.hall == hall, columns.day == day, is_meant)
    if booking and not found:
        raise NotFound("ticket", "")
    line = line_schedule.require_line(known, line or _infer_line(known, number, found))["letter"]
    new = store.Ticket(hall=hall, line=line, day=day, state=state, machine_key=key)
    ticket = found[0] if found else store.add(tx.session, new)
    if revision > ticket.revision:
        values: dict[str, Any] = {"line": line, "number": number, "state": state, "counter": counter}
        values[_TIME_OF[state]] = getattr(ticket, _TIME_OF[state]) or tx.now
        values["counter_label"] = counter_label
        if state == "called":
            values["recalled_at"] = tx.now
        if state == "served" and ticket.state != "served":
            forecast.record_visit(known, locked, ticket, tx.now)
            store.save_counts(tx.session, locked)
        ticket = store.change(tx.session, ticket, revision=revision, calls=ticket.calls + (state == "called"), **values)
        if state == "called":
            booking_notifications.notify(tx.session, ticket, "called")
        if state == "missed" and ticket.was_called_early:
            ticket = _restore_booking(tx, ticket)
    return tickets.view(tx, ticket)


def _restore_booking(tx: Transaction, ticket: store.Ticket) -> store.Ticket:
    """A machine does not call a missed number again, so whoever has missed an early call checks in once more."""
    columns = store.tickets.c
    in_line = (columns.hall == ticket.hall, columns.line == ticket.line, columns.state == "booked")
    if ticket.account and store.find(tx.session, columns.account == ticket.account, *in_line):
        # its holder has booked again since the check-in, and can have only one booking in a line
        return ticket
    cleared = dict.fromkeys(("counter", "counter_label", "called_at", "recalled_at", "ended_at"))
    return store.change(tx.session, ticket, state="booked", **cleared)


def _infer_line(hall: Hall, number: str, reported: list[store.Ticket]) -> str:
    """Machines put marks before the line's letter, such as Y for a booking in `YA001`."""
    letter = number.rstrip("0123456789")[-1:]
    if letter not in hall.lines and reported:
        return reported[0].line
    return letter


def get_arrivals(tx: Transaction, hall: str) -> list[TicketView]:
    """Return the checked-in bookings that the machine has not reported, such as those that a clerk has checked in."""
    queue = snapshot.load(tx, tickets.require_issuer(tx, hall))
    waiting = store.of_day(tx.session, hall, day_of(tx.now), "waiting")
    waiting.sort(key=lambda ticket: (ticket.arrived_at or tx.now, ticket.id))
    return [tickets.view(tx, ticket, lambda *_: queue) for ticket in waiting if ticket.code and ticket.revision == 0]


def get_booked_times(tx: Transaction, hall: str, day: str) -> list[BookedTime]:
    tickets.require_issuer(tx, hall)
    if (iso_day := typed.day(day)) is None:
        raise InvalidInput([Fault(pointer="/day", rule="format", value="date")])
    booked = store.of_day(tx.session, hall, date.fromisoformat(iso_day), "booked")
    counts = Counter((each.starts_at, each.line) for each in booked if each.starts_at)
    return [BookedTime(line=line, starts_at=at.isoformat(), count=n) for (at, line), n in sorted(counts.items())]
