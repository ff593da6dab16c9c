"""Reads bookings. Their holder sees them, and so do the clerks of their hall, but without the draft or the case."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from datetime import date

from chassis.domain.responses.bookings import (
    BookedDocument,
    Booking,
    BookingDetail,
    FreeTimes,
    OwnBooking,
)
from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.actors import OWN_CLIENTS
from onehall.contracts.authorization import Principal
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.core import draft_access
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import joint_documents
from services.cases.documents.evidence.linked_documents import list_spared
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.loaders import load_for_item
from services.cases.documents.requirements.queries import get_checklist
from services.cases.filing.drafts.queries import get_documents
from services.cases.hall_queue import booking_parties, booking_times, store
from services.cases.hall_queue.store import Ticket, tickets
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def get_own_bookings(tx: Transaction, principals: Sequence[Principal] = ()) -> list[OwnBooking]:
    """Return the bookings of the actor and their `principals`, from today on. A cancelled one is listed until its item
    is booked again. The gateway has `principals` from `identity`, as it has the actor."""
    accounts = [roles.applicant_of(tx.actor).subject, *(principal["account"] for principal in principals)]
    if principals and tx.actor.client not in OWN_CLIENTS:
        raise NotPermitted("get_own_bookings")
    coming = (tickets.c.account.in_(accounts), tickets.c.day >= day_of(tx.now), tickets.c.code.is_not(None))
    own = booking_parties.select_own(tx, store.find(tx.session, *coming), principals)
    own.sort(key=lambda ticket: ticket.booked_at or tx.now)
    newest = {(ticket.account, ticket.item): ticket for ticket in own}
    return [
        {**view(tx, ticket), "code": ticket.code or ""}
        for ticket in sort_by_time(tx, own)
        if ticket.state != "cancelled" or newest[ticket.account, ticket.item] is ticket
    ]


def get_other_times(tx: Transaction, booking: str, day: str = "") -> FreeTimes:
    """Return the times to which a booking can move."""
    ticket = require_booking(tx, booking)
    item = tx.catalogue.get(ticket.item)
    line = booking_times.find_line_to_move(tx, ticket)
    if line is None:
        return booking_times.describe_offer(tx, item, [], None, [], day)
    free = booking_times.free_times(tx, tx.places.halls[ticket.hall], line, booking_times.bookable_days(tx), ticket.id)
    others = [time for time in free if time != ticket.starts_at]
    return booking_times.describe_offer(tx, item, [ticket.hall], ticket.hall, others, day)


def get_booking(tx: Transaction, booking: str) -> BookingDetail:
    ticket = require_booking(tx, booking)
    hall, item = tx.places.halls.get(ticket.hall), ticket.item or ""
    line = hall.lines.get(ticket.line) if hall else None
    detail: BookingDetail = {
        **view(tx, ticket),
        "code": ticket.code or "",
        "minutes": line["minutes"] if line else 0,
        "is_own": _is_own(tx, ticket),
        "draft": None,
        "case": None,
        "documents": [],
        "moves": ticket.moves,
        "caller": booking_parties.decrypt_caller(tx, ticket),
    }
    # the draft may have been filed or deleted since
    with suppress(NotFound):
        if detail["is_own"] and (draft := booking_parties.find_draft(tx, ticket)):
            detail["documents"] = list_documents(get_documents(tx, draft).checklist)
            detail["draft"] = draft
        elif detail["is_own"] and (number := booking_parties.find_cases(tx, [ticket]).get(ticket.id)):
            detail["documents"] = list_documents(get_checklist(tx, number))
            detail["case"] = number
    if not (detail["case"] or detail["draft"]) and item in tx.catalogue:
        detail["documents"] = list_usual_documents(tx, ticket, list_spared(tx, tx.catalogue.get(item)))
    return detail


def list_usual_documents(tx: Transaction, ticket: Ticket, spared: Mapping[str, str]) -> list[BookedDocument]:
    """Return the documents of the booked item, without regard to a draft."""
    description = joint_documents.described(tx.catalogue, tx.catalogue.get(ticket.item))
    codes = [code for code, way in spared.items() if way != "certificate"]
    return list_documents(load_for_item(tx, description, ticket.account or "", codes))


def list_documents(checklist: Checklist) -> list[BookedDocument]:
    return [{"name": line.document.name, "status": line.bring.value} for line in checklist.named_lines]


def require_booking(tx: Transaction, booking: str) -> Ticket:
    known = draft_access.parse_id(booking)
    ticket = store.get(tx.session, known) if known else None
    if ticket and ticket.code:
        is_clerk = tx.actor.has_role("clerk") and not tx.actor.is_for_another and tx.actor.hall == ticket.hall
        if is_clerk or _is_own(tx, ticket):
            return ticket
    raise NotFound("booking", str(booking)[:64])


def require_day(tx: Transaction, day: str) -> date:
    days = {each.isoformat(): each for each in booking_times.bookable_days(tx)}
    if day not in days:
        raise InvalidInput([{"pointer": "/day", "rule": "enum", "value": list(days)}])
    return days[day]


def find_own_case(tx: Transaction, number: str, item: str) -> Case | None:
    case = cases.load_case(tx.session, number) if is_case_number(number) else None
    return case if case and (case.applicant, case.item) == (tx.actor.subject, item) else None


def _is_own(tx: Transaction, ticket: Ticket) -> bool:
    return bool(booking_parties.select_own(tx, [ticket]))


def sort_by_time(tx: Transaction, found: Collection[Ticket]) -> list[Ticket]:
    return sorted(found, key=lambda ticket: (ticket.starts_at or tx.now, ticket.id))


def view(tx: Transaction, ticket: Ticket) -> Booking:
    return {
        "id": ticket.id,
        "hall": ticket.hall,
        "line": ticket.line,
        "item": ticket.item or "",
        "item_name": tx.catalogue.name_of(ticket.item or ""),
        "starts_at": ticket.starts_at.astimezone(LOCAL).isoformat() if ticket.starts_at else None,
        "state": ticket.state,
        "number": None if ticket.state == "booked" else ticket.number,
        "has_account": ticket.account is not None,
        "account": ticket.account,
        "conflict": ticket.conflict,
    }
