"""Books, moves and cancels times, and closes days. Places are counted under the lock of the hall's day."""

from __future__ import annotations

import secrets
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Final

from chassis.db.database import Session
from chassis.domain.responses.bookings import CODE_DIGITS, MAX_OPEN, Caller
from chassis.domain.working_days import day_of
from onehall.contracts.authorization import Target, is_applicant
from onehall.contracts.city import BookingConflict
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.city import closed_days
from services.cases.core.transaction import Transaction
from services.cases.filing.drafts import store as drafts
from services.cases.filing.drafts.domain import REMINDED_BEFORE
from services.cases.filing.drafts.queries import load_draft
from services.cases.hall_queue import booking_notifications, booking_parties, booking_times, store
from services.cases.hall_queue.booking_queries import find_own_case, require_booking, require_day, view
from services.cases.hall_queue.store import Ticket
from services.cases.hall_queue.tickets import require_clerk
from services.cases.rules.workflow import roles

_CHANGE_OF_CONFLICT: Final = {"closed": "hall-closed", "withdrawn": "withdrawn"}


def book(tx: Transaction, item: str, hall: str, starts_at: str, draft: str = "", case: str = "") -> str:
    """Book a time for the actor, and return the booking's id. Without a draft or a case, it is for their newest draft
    of the item."""
    account, item = roles.applicant_of(tx.actor).subject, tx.catalogue.get(item).code
    filed = find_own_case(tx, case, item)
    if not is_applicant(tx.actor, filed.target if filed else Target(account, item, case or None)):
        raise NotPermitted("book_time")
    if draft and load_draft(tx, draft).item != item:
        raise NotFound("draft", draft)
    if case and filed is None:
        raise NotFound("case", case)
    ticket = replace(_new(tx, item, hall, starts_at, account), agent=booking_parties.find_agent(tx))
    return _add(tx, replace(ticket, draft=draft or None, case_number=case or None))


def book_for_caller(
    tx: Transaction, item: str, starts_at: str, account: str | None = None, caller: Caller | None = None
) -> str:
    """Book a time in the clerk's hall for somebody who phones. Without an account, they may leave a number."""
    ticket = _new(tx, tx.catalogue.get(item).code, require_clerk(tx).code, starts_at, account)
    if caller and not account:
        ticket = replace(ticket, caller=booking_parties.encrypt_caller(tx, ticket.id, caller))
    return _add(tx, ticket)


def move(tx: Transaction, booking: str, starts_at: str) -> None:
    found, moment = require_booking(tx, booking), _require_time(tx, starts_at)
    if found.account:
        # the booking may change its line, and an account has only one in each
        drafts.lock_applicant(tx.session, found.account)
    _keep_draft(tx, found, moment)
    ticket = lock(tx, found, day_of(moment))
    if ticket.state != "booked":
        raise ActionNotAllowed("move_booking", "ended")
    if ticket.starts_at == moment:
        return
    line = booking_times.find_line_to_move(tx, ticket)
    if line is None:
        raise ActionNotAllowed("move_booking", "no-line")
    moved = replace(ticket, line=line["letter"], day=day_of(moment), starts_at=moment)
    _require_free(tx, moved)
    agent = ticket.agent or booking_parties.find_agent(tx)
    moved = store.change(
        tx.session, moved, line=moved.line, day=moved.day, starts_at=moment, moves=ticket.moves + 1, agent=agent
    )
    booking_notifications.notify(tx.session, moved, "moved")
    booking_notifications.plan_reminder(tx, moved)


def cancel(tx: Transaction, booking: str) -> None:
    ticket = lock(tx, require_booking(tx, booking))
    if ticket.state == "booked":
        store.change(tx.session, ticket, state="cancelled", ended_at=tx.now, needs_call=False)
        booking_notifications.notify(tx.session, ticket, "cancelled")
    elif ticket.state != "cancelled":
        raise ActionNotAllowed("cancel_booking", "ended")


def cancel_for_conflict(tx: Transaction, ticket: Ticket, conflict: BookingConflict) -> None:
    """Cancel a booking whose day is locked. Its parties are notified, and a caller is listed for the clerks."""
    needs_call = ticket.caller is not None
    store.change(tx.session, ticket, state="cancelled", ended_at=tx.now, conflict=conflict, needs_call=needs_call)
    booking_notifications.notify(tx.session, ticket, _CHANGE_OF_CONFLICT.get(conflict, "unavailable"))


def close_day(tx: Transaction, day: str) -> None:
    """Close the clerk's hall for a day and cancel its bookings. People who are waiting already can still be called."""
    hall, known = require_clerk(tx).code, require_day(tx, day)
    _set_closed(tx, hall, known, closed=True)
    for ticket in store.of_day(tx.session, hall, known, "booked"):
        cancel_for_conflict(tx, ticket, "closed")


def reopen_day(tx: Transaction, day: str) -> None:
    _set_closed(tx, require_clerk(tx).code, require_day(tx, day), closed=False)


def lock(tx: Transaction, ticket: Ticket, *other_days: date) -> Ticket:
    """Lock a booking's day and the others, in order, and return the booking as it is now."""
    days = sorted({ticket.day, *other_days})
    for day in days:
        store.lock_day(tx.session, ticket.hall, day)
    current = store.get(tx.session, ticket.id)
    if current is None or current.day not in days:
        raise ActionNotAllowed("change_booking", "ended")
    return current


def _new(tx: Transaction, item: str, hall: str, starts_at: str, account: str | None) -> Ticket:
    line, moment = booking_times.lines_for(tx, tx.catalogue.get(item)).get(hall), _require_time(tx, starts_at)
    if line is None:
        raise ActionNotAllowed("book_time", "no-line")
    return Ticket(
        hall=hall,
        line=line["letter"],
        day=day_of(moment),
        state="booked",
        starts_at=moment,
        code=_unused_code(tx),
        account=account,
        item=item,
        booked_at=tx.now,
    )


def _add(tx: Transaction, ticket: Ticket) -> str:
    if ticket.account and ticket.starts_at:
        if repeated := _check_quota(tx, ticket, ticket.account):
            # the lock makes this commit wait until the standby has the booking (`services.cases.filing.idempotency`)
            store.lock_day(tx.session, repeated.hall, repeated.day)
            return repeated.id
        if not (ticket.draft or ticket.case_number):
            newest = drafts.list_of(tx.session, ticket.account, ticket.item, tx.now, 1)
            ticket = replace(ticket, draft=str(newest[0].id) if newest else None)
        _keep_draft(tx, ticket, ticket.starts_at or tx.now)
    store.lock_day(tx.session, ticket.hall, ticket.day)
    _require_free(tx, ticket)
    store.add(tx.session, ticket)
    booking_notifications.notify(tx.session, ticket, "booked")
    booking_notifications.plan_reminder(tx, ticket)
    return ticket.id


def _check_quota(tx: Transaction, ticket: Ticket, account: str) -> Ticket | None:
    """Raise if the account may not have this booking. Return the same booking if the request is a repeated one."""
    drafts.lock_applicant(tx.session, account)
    held = store.find(tx.session, store.tickets.c.account == account, store.tickets.c.state == "booked")
    same = next((each for each in held if (each.hall, each.line) == (ticket.hall, ticket.line)), None)
    if same and (same.starts_at, same.item) != (ticket.starts_at, ticket.item):
        # an agent may not see what was booked outside their mandate
        is_visible = not tx.actor.is_for_another or booking_parties.select_own(tx, [same])
        existing = view(tx, same) if is_visible else None
        raise InvalidInput([{"pointer": "/starts_at", "rule": "booked", "value": existing}])
    if not same and len(held) >= MAX_OPEN:
        raise ActionNotAllowed("book_time", "too-many")
    return same


def _require_time(tx: Transaction, starts_at: str) -> datetime:
    try:
        moment = datetime.fromisoformat(starts_at)
        if moment.tzinfo and day_of(moment) in booking_times.bookable_days(tx):
            return moment
    except TypeError, ValueError, OverflowError:
        pass
    raise InvalidInput([{"pointer": "/starts_at", "rule": "format"}])


def _require_free(tx: Transaction, ticket: Ticket) -> None:
    hall = tx.places.halls.get(ticket.hall)
    if hall is None or hall.is_closed or ticket.line not in hall.lines:
        raise ActionNotAllowed("book_time", "no-line")
    if ticket.starts_at not in booking_times.free_times(tx, hall, hall.lines[ticket.line], [ticket.day], ticket.id):
        raise ActionNotAllowed("book_time", "full")


def _keep_draft(tx: Transaction, ticket: Ticket, visit: datetime) -> None:
    """Keep the draft from expiring before the visit, and its owner from being warned that it will."""
    if ticket.draft and ticket.account:
        drafts.keep_until(tx.session, ticket.draft, ticket.account, visit + REMINDED_BEFORE + timedelta(days=1))


def _unused_code(tx: Transaction) -> str:
    while True:
        code = f"{secrets.randbelow(10**CODE_DIGITS):0{CODE_DIGITS}}"
        if not store.find(tx.session, store.tickets.c.code == code):
            return code


def _set_closed(tx: Transaction, hall: str, day: date, *, closed: bool) -> None:
    closed_days.set_closed(tx.session, hall, day, day_of(tx.now), tx.actor.subject, is_closed=closed)
    mark_day(tx.session, hall, day, closed=closed)


def mark_day(session: Session, hall: str, day: date, *, closed: bool) -> None:
    """The mark holds at once, while replicas still load the directory."""
    store.lock_day(session, hall, day)
    session.execute(store.hall_days.update().filter_by(hall=hall, day=day).values(closed=closed))
