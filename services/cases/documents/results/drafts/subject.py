"""What a result is about, where only its officer can say so (`catalogue.subject_requirement`)."""

from __future__ import annotations

from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS, DraftSubject
from chassis.domain.text_placeholders import drop_placeholder
from onehall.contracts.doubts.words import is_placeholder
from services.cases.catalogue.subject_question import APPLICATION_TEXT, SUBJECT
from services.cases.catalogue.subject_requirement import names_subject, needs_subject
from services.cases.core.information_requests import find_current_item, may_be_information_request
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Basis, Draft
from services.cases.documents.results.edits import POINTER


def is_payment_only(basis: Basis) -> bool:
    """An award counts as a payment, but most are a title without a sum."""
    return basis.may_pay and basis.item.kind != "award"


def is_required(tx: Transaction, draft: Draft) -> bool:
    """What a supervisor has said since the filing counts, too."""
    basis = draft.basis
    if tx.automatic_grounds is not None or is_payment_only(basis):
        return False
    if not needs_subject(basis.item.description, basis.approval.effect, basis.answers.keys()):
        return False
    today = find_current_item(tx, basis.case).result
    if (today and today.is_about_applicant_only) or may_be_information_request(tx, basis.case):
        return False
    # A successor also states the rows of its predecessor, which may be from a service with a form of its own.
    return not names_subject(draft.content.fields.keys() - {LICENCE_PARTICULARS})


def is_missing(tx: Transaction, draft: Draft) -> bool:
    """A placeholder such as 无 states nothing."""
    if not is_required(tx, draft):
        return False
    content = draft.content
    line = content.particulars.granted_line if content.particulars else None
    return is_placeholder(line or "") and is_placeholder(content.fields.get(LICENCE_PARTICULARS) or "")


def describe_subject(draft: Draft) -> DraftSubject:
    """The applicant's words are only offered. Otherwise applicants would write their own licences."""
    basis = draft.basis
    pointer = f"{POINTER}/granted_line"
    if LICENCE_PARTICULARS in basis.plan.granted:
        pointer = f"/granted/{LICENCE_PARTICULARS}"
    words = basis.answers.get(SUBJECT) or basis.answers.get(APPLICATION_TEXT)
    return DraftSubject(pointer=pointer, words=drop_placeholder(words))
