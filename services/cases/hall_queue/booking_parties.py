"""Who comes for a booking: its holder, those who may act for them, or a caller without an account."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.responses.bookings import MAX_CALLER_NAME, Caller
from onehall.contracts import typed
from onehall.contracts.authorization import Principal, Target, is_applicant, is_represented_by, may_file
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.hall_queue.store import Ticket
from services.cases.rules.workflow.states import ENDED

_PHONE_DIGITS: Final = range(7, 16)
_DRAFT: Final = text(
    """
    SELECT CAST(id AS text) FROM drafts WHERE applicant = :applicant AND item = :item AND expires_at > :now
    ORDER BY CAST(id AS text) = :chosen DESC, updated_at DESC, id LIMIT 1
    """
)
_OPEN_CASES: Final = text(
    """
    SELECT DISTINCT ON (booking.id) booking.id, cases.number
    FROM unnest(CAST(:ids AS text[]), CAST(:accounts AS text[]), CAST(:items AS text[]), CAST(:drafts AS text[]))
        AS booking (id, account, item, draft)
    JOIN cases ON cases.applicant = booking.account AND cases.item = booking.item
    WHERE cases.status <> ALL (:ended) AND (cases.idempotency_key = booking.draft OR booking.item = ANY (:visits))
    ORDER BY booking.id, (cases.idempotency_key = booking.draft) IS TRUE DESC, cases.number DESC
    """
)


def find_agent(tx: Transaction) -> str | None:
    """Return the relative or member who acts for the applicant now. A clerk is no party."""
    return tx.actor.visitor if tx.actor.channel == "hall" else tx.actor.act


def load_targets(tx: Transaction, found: Collection[Ticket]) -> dict[Ticket, Target]:
    """Return what a mandate has to cover, for each booking that has a holder."""
    filed = cases.load_cases(tx.session, {ticket.case_number for ticket in found if ticket.case_number})
    targets = {}
    for ticket in found:
        case = filed.get(ticket.case_number or "")
        joint = (case.joint, case.joint_item) if case else (None, None)
        if ticket.account:
            targets[ticket] = Target(ticket.account, ticket.item or "", ticket.case_number, *joint)
    return targets


def select_own(tx: Transaction, found: Collection[Ticket], principals: Sequence[Principal] = ()) -> list[Ticket]:
    return [
        ticket
        for ticket, target in load_targets(tx, found).items()
        if is_applicant(tx.actor, target) or is_represented_by(principals, target)
    ]


def find_item(tx: Transaction, ticket: Ticket) -> str | None:
    """Return the booked service, if the actor has come to apply for it. A caller's booking has no account."""
    if ticket.account not in (None, tx.actor.subject) or ticket.case_number:
        return None
    return ticket.item if may_file(tx.actor, ticket.item or "") else None


def find_draft(tx: Transaction, ticket: Ticket) -> str | None:
    """Return the booking's draft, if the actor may open it: the one that it was made for, or else the newest, which
    may have been begun since."""
    if ticket.account != tx.actor.subject or ticket.case_number or not may_file(tx.actor, ticket.item or ""):
        return None
    values = {"applicant": ticket.account, "item": ticket.item, "now": tx.now, "chosen": ticket.draft or ""}
    return tx.session.execute(_DRAFT, values).scalar()


def find_cases(tx: Transaction, found: Collection[Ticket]) -> dict[str, str]:
    """Map bookings to the cases whose documents they list: the one that a booking was made for, the open one that its
    draft has become, or the holder's newest open one of a service that is finished in person."""
    items = {ticket.item for ticket in found if ticket.item and ticket.item in tx.catalogue}
    visits = [item for item in items if tx.catalogue.get(item).handling == "visit"]
    numbers = {ticket.id: ticket.case_number for ticket in found if ticket.case_number}
    others = [ticket for ticket in found if ticket.id not in numbers and (ticket.draft or ticket.item in visits)]
    if others:
        values = {
            "ids": [ticket.id for ticket in others],
            "accounts": [ticket.account for ticket in others],
            "items": [ticket.item for ticket in others],
            "drafts": [ticket.draft for ticket in others],
            "visits": visits,
            "ended": list(ENDED),
        }
        numbers.update((row.id, row.number) for row in tx.session.execute(_OPEN_CASES, values))
    return numbers


def encrypt_caller(tx: Transaction, booking: str, caller: Caller) -> bytes:
    """A clerk dials the number, so a landline will do."""
    phone = typed.compact(caller["phone"]).replace("-", "").removeprefix("+86")
    digits = phone.removeprefix("+")
    if not (digits.isascii() and digits.isdecimal() and len(digits) in _PHONE_DIGITS):
        raise InvalidInput([Fault(pointer="/caller/phone", rule="format", value="phone")])
    name = " ".join(caller["name"].split())
    if len(name) > MAX_CALLER_NAME:
        raise InvalidInput([Fault(pointer="/caller/name", rule="maxLength", value=MAX_CALLER_NAME)])
    return tx.ciphers.callers.encrypt(json.dumps(Caller(name=name, phone=phone)).encode(), booking.encode())


def decrypt_caller(tx: Transaction, ticket: Ticket) -> Caller | None:
    plaintext = ticket.caller and tx.ciphers.callers.decrypt_or_none(ticket.caller, ticket.id.encode())
    caller: Caller | None = json.loads(plaintext) if plaintext else None
    return caller
