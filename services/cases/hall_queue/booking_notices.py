"""What `notify` reads about bookings when it sends a message. The code checks in, so no event carries it."""

from __future__ import annotations

from dataclasses import asdict
from datetime import datetime
from functools import cache
from typing import Final

from chassis.domain.responses.bookings import BookedDocument, BookingNotice, NoticeSource
from chassis.domain.working_days import LOCAL
from onehall.contracts.errors import NotPermitted
from services.cases.core import store as cases
from services.cases.core.draft_access import parse_id
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.linked_documents import list_spared
from services.cases.documents.requirements.checklist import Checklist
from services.cases.documents.requirements.loaders import load_for_cases, load_for_item
from services.cases.hall_queue import booking_parties, booking_queries, booking_times, store
from services.cases.rules.workflow.case import Case

OTHER_TIMES: Final = 3


def get_booking_notices(tx: Transaction, ids: list[str]) -> dict[str, NoticeSource]:
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_booking_notices")

    @cache
    def list_free(hall: str, item: str) -> list[datetime]:
        line = booking_times.lines_for(tx, tx.catalogue.get(item)).get(hall)
        if line is None:
            return []
        return booking_times.free_times(tx, tx.places.halls[hall], line, booking_times.bookable_days(tx))

    spared = cache(lambda item: list_spared(tx, tx.catalogue.get(item)))
    found = store.find(tx.session, store.tickets.c.id.in_([key for key in map(parse_id, ids) if key]))
    numbers = booking_parties.find_cases(tx, found)
    filed = cases.load_cases(tx.session, set(numbers.values()))
    checklists = load_for_cases(tx, list(filed.values()), is_for_applicant=True)
    sources = {}
    for ticket, target in booking_parties.load_targets(tx, found).items():
        hall = tx.places.halls.get(ticket.hall)
        address = hall.contact.address if hall else None
        notice = BookingNotice(
            account=target.applicant,
            agent=ticket.agent,
            address=address,
            code=ticket.code or "",
            documents=[],
            other_times=[],
        )
        if target.item in tx.catalogue and ticket.conflict:
            notice["other_times"] = _list_nearest(list_free(ticket.hall, target.item), ticket.starts_at or tx.now)
        elif (number := numbers.get(ticket.id, "")) in checklists:
            notice["documents"] = _list_for_mail(tx, filed[number], checklists[number])
        elif target.item in tx.catalogue:
            notice["documents"] = booking_queries.list_usual_documents(tx, ticket, spared(target.item))
        sources[ticket.id] = NoticeSource(notice=notice, target=asdict(target))
    return sources


def _list_for_mail(tx: Transaction, case: Case, own: Checklist) -> list[BookedDocument]:
    """A mail is not private. So it says of conditional and optional documents only what it says to everybody: that a
    diagnosis is to be brought would reveal an answer."""
    usual = load_for_item(tx, tx.item(case.item, case.item_version).description, case.applicant, ())
    own_lines = {line.code: line for line in own.lines}
    documents = []
    for line in usual.named_lines:
        is_everybodys = line.is_required and not line.document.asked_if
        shown = own_lines.get(line.code, line) if is_everybodys else line
        documents.append(BookedDocument(name=line.document.name, status=shown.bring.value))
    return documents


def _list_nearest(free: list[datetime], booked: datetime) -> list[str]:
    """Return one time on each of the nearest days, as close to the booked hour as possible."""
    by_day: dict[int, datetime] = {}
    local = booked.astimezone(LOCAL)
    times = [time.astimezone(LOCAL) for time in free]
    for time in sorted(times, key=lambda time: abs((time.hour - local.hour) * 60 + time.minute - local.minute)):
        by_day.setdefault((time.date() - local.date()).days, time)
    nearest = sorted(by_day, key=lambda days: (abs(days), -days))[:OTHER_TIMES]
    return [by_day[days].isoformat() for days in sorted(nearest)]
