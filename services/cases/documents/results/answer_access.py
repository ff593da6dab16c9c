"""Who may read an officer's answer to an enquiry. Seeing its case is not enough."""

from __future__ import annotations

from typing import Final, Literal

from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import OTHER_PERSON, UNVERIFIED
from onehall.contracts.collection import ANSWER
from onehall.contracts.record_access import RecordRefusal, find_record_refusal
from services.cases.documents.attachments import result_file
from services.cases.documents.results.domain import Content
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_DOUBTS: Final = frozenset({UNVERIFIED, OTHER_PERSON})


def find_answer_refusal(actor: Actor, case: Case, content: Content) -> RecordRefusal | Literal["counter"] | None:
    """Return why a reader of the case may not read its result. Other results than answers are never refused."""
    if not is_personal_answer(case, content) or result_file.may_read(actor, case):
        return None
    if actor.subject != case.applicant:
        return "card"
    refusal = find_record_refusal(actor)
    is_at_counter = roles.is_clerk_at_counter(actor)
    if may_concern_another(content) and not is_at_counter:
        return "counter"
    if refusal != "company":
        return refusal
    # A company has no card, so a counter needs that of its member.
    if is_at_counter and "id-number" not in actor.checks:
        return "card"
    return None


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
