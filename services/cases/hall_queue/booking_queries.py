"""Reads bookings. Their holder sees them, and so do the clerks of their hall, but without the draft or the case."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import replace
from datetime import date
from typing import Any

from sqlalchemy import select

from chassis.domain.working_days import LOCAL, day_of
from onehall.contracts.authorization import Target, is_applicant
from onehall.contracts.errors import InvalidInput, NotFound
from onehall.contracts.questions.conditions import Condition
from onehall.contracts.responses.bookings import BookedDay, BookedDocument, Booking, BookingDetail
from services.cases.casework.case_file import get_case_file
from services.cases.core import draft_access
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments.waivers import list_waived
from services.cases.documents.evidence.linked_documents import list_spared
from services.cases.filing.drafts.queries import get_draft
from services.cases.hall_queue import booking_times, store
from services.cases.hall_queue.store import Ticket, hall_days, tickets
from services.cases.hall_queue.tickets import require_clerk
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case


def get_own_bookings(tx: Transaction) -> list[Booking]:
    """Return the actor's bookings from today on. A cancelled one is listed until its item is booked again."""
    account = roles.applicant_of(tx.actor).subject
    found = store.find(tx.session, tickets.c.account == account, tickets.c.day >= day_of(tx.now))
    own = sorted(
        _select_own(tx, [ticket for ticket in found if ticket.code]), key=lambda each: each.booked_at or tx.now
    )
    newest = {each.item: each for each in own}
    return _views(tx, [each for each in own if each.state != "cancelled" or newest[each.item] is each])


def get_booked_day(tx: Transaction, day: str = "") -> BookedDay:
    hall, known = require_clerk(tx).code, require_day(tx, day) if day else day_of(tx.now)
    closed = select(hall_days.c.closed).where(hall_days.c.hall == hall, hall_days.c.day == known)
    return {
        "hall": hall,
        "day": known.isoformat(),
        "is_closed": bool(tx.session.execute(closed).scalar()),
        "bookings": _views(tx, store.of_day(tx.session, hall, known, "booked")),
    }


def get_booking(tx: Transaction, booking: str) -> BookingDetail:
    ticket = require_booking(tx, booking)
    hall, item = tx.places.halls.get(ticket.hall), ticket.item or ""
    line = hall.lines.get(ticket.line) if hall else None
    detail: BookingDetail = {
        **_view(tx, ticket),
        "code": ticket.code or "",
        "minutes": line["minutes"] if line else 0,
        "is_own": _is_own(tx, ticket),
        "draft": None,
        "case": None,
        "documents": [],
    }
    # the draft may have been filed or deleted since
    with suppress(NotFound):
        if detail["is_own"] and ticket.case_number:
            filed = get_case_file(tx, ticket.case_number)
            detail["case"], detail["documents"] = ticket.case_number, _documents(filed["item"], filed["documents"])
        elif detail["is_own"] and ticket.draft:
            begun = get_draft(tx, ticket.draft)
            detail["draft"], detail["documents"] = ticket.draft, _documents(begun["item"], begun["documents"])
    if not (detail["case"] or detail["draft"]) and item in tx.catalogue:
        booked = tx.catalogue.get(item)
        spared = [code for code, way in list_spared(tx, booked).items() if way != "certificate"]
        spared += list_waived(booked.description, ticket.account or "")
        detail["documents"] = _documents(booked.description, None, spared)
    return detail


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
    return bool(_select_own(tx, [ticket]))


def _select_own(tx: Transaction, found: Collection[Ticket]) -> list[Ticket]:
    # only a mandate depends on the joint case in which a booking's case was filed
    numbers = {ticket.case_number for ticket in found if ticket.case_number and tx.actor.mandate}
    filed = cases.load_cases(tx.session, numbers)
    own = []
    for ticket in found:
        if ticket.account is None:
            continue
        target = Target(ticket.account, ticket.item or "", ticket.case_number)
        if case := filed.get(ticket.case_number or ""):
            target = replace(target, joint=case.joint, joint_item=case.joint_item)
        if is_applicant(tx.actor, target):
            own.append(ticket)
    return own


def _documents(
    item: Mapping[str, Any], state: Mapping[str, Any] | None, spared: Collection[str] = ()
) -> list[BookedDocument]:
    """Say of each document whether to bring it. Without the `state` of a draft or a case, the situation is unknown."""
    status = dict.fromkeys(spared, "spared")
    if state:
        uploaded = [each["code"] for each in state["asked"] if each["files"]]
        status |= dict.fromkeys(state.get("waived", ()), "spared")
        status |= dict.fromkeys(state.get("absent", ()), "if-needed")
        status |= dict.fromkeys([*uploaded, *state["seen"]], "provided")
        status |= dict.fromkeys(state["missing"], "bring") | dict.fromkeys(state["fetched"], "fetched")
        status |= {offer["document"]: "spared" for offer in state.get("offers", ()) if not offer["evidence"]}
    documents: list[BookedDocument] = []
    for each in item.get("documents", ()):
        is_certain = each.get("required") and (state or not Condition.of_entry(each))
        usual = "bring" if is_certain and each.get("source", "applicant") == "applicant" else "if-needed"
        documents.append({"name": each["name"], "status": status.get(each["code"], usual)})
    return documents


def _views(tx: Transaction, found: Collection[Ticket]) -> list[Booking]:
    return [_view(tx, each) for each in sorted(found, key=lambda each: (each.starts_at or tx.now, each.id))]


def _view(tx: Transaction, ticket: Ticket) -> Booking:
    return {
        "id": ticket.id,
        "hall": ticket.hall,
        "line": ticket.line,
        "item": ticket.item or "",
        "item_name": tx.catalogue.name_of(ticket.item or ""),
        "starts_at": ticket.starts_at.astimezone(LOCAL).isoformat() if ticket.starts_at else None,
        "state": ticket.state,
        "number": ticket.number,
        "has_account": ticket.account is not None,
    }
