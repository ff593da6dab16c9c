"""Who may read an officer's answer to an enquiry. Seeing its case is not enough."""

from __future__ import annotations

from typing import Final, Literal

from onehall.contracts.actors import Actor, is_company
from onehall.contracts.approval_warnings import OTHER_PERSON, UNVERIFIED
from onehall.contracts.collection import ANSWER
from onehall.contracts.record_access import RecordRefusal, find_record_refusal
from services.cases.core.transaction import Transaction
from services.cases.documents import counter_lookups
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.applicant_identity.closed_accounts import is_of_closed_account
from services.cases.documents.attachments import result_file
from services.cases.documents.results.domain import Content, Result
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

AnswerRefusal = RecordRefusal | Literal["counter", "counter-off", "no-visit"]
"""Why an answer is not shown, besides the reasons of a record.

- `counter`: it may be about somebody else, so a clerk decides who gets it.
- `counter-off`: the department allows no lookups at counters, and nobody has to collect this answer.
- `no-visit`: the reader is neither the applicant nor the deciding office, such as a clerk outside a visit.
"""

_DOUBTS: Final = frozenset({UNVERIFIED, OTHER_PERSON})


def find_answer_refusal(tx: Transaction, case: Case, content: Content) -> AnswerRefusal | None:
    """Return why a reader of the case may not read its result. Other results than answers are never refused."""
    actor = tx.actor
    if not is_personal_answer(case, content) or result_file.may_read(actor, case):
        return None
    if actor.subject != case.applicant:
        return _find_clerks_refusal(tx, case)
    if roles.is_clerk_at_counter(actor):
        return _find_visits_refusal(tx, case, content)
    if may_concern_another(content):
        return "counter"
    refusal = find_record_refusal(actor)
    return None if refusal == "company" else refusal


def _find_visits_refusal(tx: Transaction, case: Case, content: Content) -> AnswerRefusal | None:
    refusal = find_record_refusal(tx.actor)
    if refusal == "company":
        # A company has no card, so a counter needs that of its member.
        if "id-number" not in tx.actor.checks:
            return "card"
    elif refusal:
        return refusal
    if _are_lookups_off(tx, case) and not _needs_counter(tx, case, content):
        return "counter-off"
    return None


def is_clerks_lookup(actor: Actor, case: Case, content: Content) -> bool:
    """Return whether a reader who was not refused falls under `counter_lookups`."""
    if not is_personal_answer(case, content) or result_file.may_read(actor, case):
        return False
    return actor.subject != case.applicant or roles.is_clerk_at_counter(actor)


def note_reading(tx: Transaction, case: Case, result: Result, content: Content) -> None:
    """Raise `TooManyAttempts` if a clerk has reached their daily limit."""
    if not is_clerks_lookup(tx.actor, case, content):
        return
    is_visit = tx.actor.subject == case.applicant
    counter_lookups.note_lookup(tx, result.id, (tx.actor.member or case.applicant) if is_visit else None)


def _find_clerks_refusal(tx: Transaction, case: Case) -> AnswerRefusal | None:
    """Outside a visit, a clerk reads an answer only to hand it out to somebody who has closed their account."""
    if states.CLERK not in roles.roles_of(tx.actor, case):
        return "no-visit"
    if not is_of_closed_account(tx, case):
        return "no-visit"
    return None if _is_being_collected(tx, case) else "counter-off"


def _are_lookups_off(tx: Transaction, case: Case) -> bool:
    item = tx.catalogue.get(case.item) if case.item in tx.catalogue else tx.item(case.item, case.item_version)
    department = case.handed_over(tx.places.successors).department
    return counter_lookups.are_lookups_off(tx, department, item.result.record_type if item.result else None)


def _needs_counter(tx: Transaction, case: Case, content: Content) -> bool:
    """A department that allows no lookups still has its answer handed out, once, to whoever cannot read it online."""
    if not _is_being_collected(tx, case):
        return False
    if may_concern_another(content) or case.channel == states.COUNTER:
        return True
    if is_company(case.applicant):
        return False
    filer = filers.load(tx, case.joint or case.number)
    return not (filer and filer.get("can_read_record"))


def _is_being_collected(tx: Transaction, case: Case) -> bool:
    """The first print at a counter delivers the answer, but the printer may have jammed."""
    if case.delivered_by is None:
        return True
    return case.delivered_by == "counter" and tx.now - case.updated_at < counter_lookups.VISIT


def is_personal_answer(case: Case, content: Content) -> bool:
    if content.withholding:
        # Anybody may ask for government information. It is personal only if it is about a named person.
        return content.collection == ANSWER and may_concern_another(content)
    # A lost content does not say what it was, and a reopened case no longer does.
    return ANSWER in (content.collection, case.collection)


def may_concern_another(content: Content) -> bool:
    """Return whether a clerk has to decide who gets the answer. A level does not help here: somebody could ask under
    a stranger's number with an unverified account, and then have that account verified with their own card."""
    if content.withholding:
        return bool(content.particulars and content.particulars.concerned)
    if content.grounds is None or content.grounds.warnings is None:
        return True
    return not _DOUBTS.isdisjoint(content.grounds.warnings)
