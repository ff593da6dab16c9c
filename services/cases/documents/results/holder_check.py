"""Checks at an approval that a licence names the kind of holder that its type has: a person, or a company.

A case keeps the form that it was filed with, which may not ask for that holder. So the approval is not refused: it
issues a decision in place of the certificate.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from onehall.contracts.actors import is_company
from onehall.contracts.approval_warnings import MEMBER_AS_HOLDER, NO_HOLDER
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.item_result import GIVES_DOCUMENT
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings.subject import find_subject
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import beneficiary
from services.cases.documents.results import domain, holder
from services.cases.documents.results.licences.approval import Approval, load_stated


def fit_to_holder(tx: Transaction, approval: Approval, found: LoadedCase) -> Approval:
    """Return the approval with its `holder_warning`."""
    if approval.effect is not None and approval.effect not in GIVES_DOCUMENT:
        return approval
    held_by = holder.find_held_by(tx.catalogue, approval.item)
    if held_by == "person" and is_company(found.case.applicant):
        return _fit_to_person(tx, approval, found)
    if held_by == "company" and not is_company(found.case.applicant):
        return _fit_to_company(tx, approval, found)
    return approval if is_company(found.case.applicant) else _fit_to_concerned(tx, approval, found)


def _fit_to_concerned(tx: Transaction, approval: Approval, found: LoadedCase) -> Approval:
    """A certificate for somebody who is named beside the form would name the applicant, and replace their own."""
    item = approval.item
    if approval.licence or approval.plan.form != domain.CERTIFICATE:
        return approval
    for_whom = find_subject(tx, found).for_whom
    # an heir or a survivor is the right holder
    is_heir = for_whom.relation is Relation.DECEASED and not item.description["result"].get("replaces_by")
    if for_whom.person is None or is_heir:
        return approval
    names_applicant = any(holder.states(item, found.form, fact) for fact in (facts.NAME, facts.ID_NUMBER))
    if not names_applicant or holder.states_own_question(item, found.form, holder.NAME_OF_PERSON):
        return approval
    decided = _decide_only(approval)
    # with the licence's type, the decision would count as the applicant's licence on paper
    return replace(decided, plan=replace(decided.plan, document_type=domain.DECISION))


def _fit_to_person(tx: Transaction, approval: Approval, found: LoadedCase) -> Approval:
    item = approval.item
    if approval.licence and holder.has_beneficiary(approval.licence.result.company):
        return approval
    if holder.states_own_question(item, found.form, holder.NAME_OF_PERSON):
        return approval
    subject = find_subject(tx, found)
    if not holder.states_applicant(item, subject):
        return _decide_only(approval)
    if subject.relation or beneficiary.has_beneficiary(tx, item, found):
        return approval
    return replace(approval, holder_warning=MEMBER_AS_HOLDER)


def _fit_to_company(tx: Transaction, approval: Approval, found: LoadedCase) -> Approval:
    item = approval.item
    if not approval.plan.is_electronic:
        return approval
    answers = found.form
    if holder.states(item, answers, facts.COMPANY_NAME):
        return approval
    if holder.states_own_question(item, answers, holder.NAME_OF_COMPANY):
        return approval
    if approval.licence:
        before = load_stated(tx, approval.licence)
        if any(_names_company(schema) for schema in before.schemas.values()):
            return approval
    return _decide_only(approval)


def _names_company(schema: Mapping[str, Any]) -> bool:
    return schema.get(facts.MARK) == facts.COMPANY_NAME or holder.is_own_question(schema, holder.NAME_OF_COMPANY)


def _decide_only(approval: Approval) -> Approval:
    if not approval.plan.is_electronic:
        return approval
    return replace(approval, plan=replace(approval.plan, is_electronic=False), holder_warning=NO_HOLDER)
