"""Decides whether an applicant is identified, so that their own ID card is not asked for.

At level 3 a clerk has seen the card. But many people file for a parent or a child, so the form must name themselves.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain import document_name_detection
from onehall.contracts.actors import IN_PERSON
from onehall.contracts.questions import Document
from services.cases.catalogue.applicant_facts import ACCOUNT, ID_NUMBER, MARK, NAME, OF_COMPANY
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.subject import Subject
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.account_comparison import find_differing


def is_identified(tx: Transaction, subject: Subject, sources: Mapping[str, str] | None = None) -> bool:
    """Return whether the item asks for the applicant's ID card, and this application needs none.

    The pages of a draft do not load the account. They pass the `sources` of the answers that were filled in.
    """
    item, answers = subject.item, subject.answers
    if (
        subject.is_somebody_else
        or tx.actor.acr < IN_PERSON
        or not any(document.is_own_id for document in item.documents)
    ):
        return False
    if tx.actor.is_company and any(map(_may_be_employees_card, item.documents)):
        return False
    if tx.account is not None:
        return is_about_account(item, answers, tx.account)
    return sources is not None and all(sources.get(name) == ACCOUNT for name in _identifying(item, answers))


def _may_be_employees_card(document: Document) -> bool:
    """A plain 身份证 is the applicant's only by a guess from its name, until an editor has said whose it is. In
    本人及经办人身份证, whoever files for the company is the second person, and an employee the first."""
    if not document.is_own_id:
        return False
    is_guessed = document.holder is None and document_name_detection.is_own_id(document.name["zh-Hans"])
    return is_guessed or bool(document.part_of)


def is_by_representative(
    tx: Transaction, subject: Subject, sources: Mapping[str, str] | None = None, representative: str | None = None
) -> bool:
    """Return whether the item asks for the legal representative's ID card, and that person files at level 3.

    Without the account, a draft's pages pass the member who was the `representative` when they joined the draft.
    """
    item = subject.item
    if not tx.actor.is_company or tx.actor.acr < IN_PERSON:
        return False
    if not any(document.is_representative_id for document in item.documents):
        return False
    if tx.account is None:
        fields = _list_company_fields(item, subject.answers)
        is_prefilled = sources is not None and all(sources.get(name) == ACCOUNT for name in fields)
        return is_prefilled and representative is not None and representative == tx.actor.member
    is_verified = bool(tx.account.get("is_representative") and tx.account.get("verification"))
    return is_verified and names_own_company(item, subject.answers, tx.account)


def names_own_company(item: ServiceItem, answers: Mapping[str, Any], account: Mapping[str, Any]) -> bool:
    """A form that names another company or another representative asks for somebody else's card."""
    return _list_company_fields(item, answers).isdisjoint(find_differing(item.description["form"], answers, account))


def _list_company_fields(item: ServiceItem, answers: Mapping[str, Any]) -> set[str]:
    fields = item.description["form"]["properties"]
    marks = OF_COMPANY.keys() - {"company-address"}
    return {name for name, field in fields.items() if field.get(MARK) in marks and answers.get(name)}


def is_about_account(item: ServiceItem, answers: Mapping[str, Any], account: Mapping[str, Any]) -> bool:
    if "verification" in account and account["verification"] is None and "company" not in account:
        # a visit that began with a code from a phone has level 3, although nobody has seen a card
        return False
    if (agent := account.get("agent")) and agent["verification"] is None:
        return False
    fields = _identifying(item, answers)
    if ID_NUMBER in fields.values() and not account.get("documents"):
        return False
    confirmed = {**account, "is_name_confirmed": True}
    return fields.keys().isdisjoint(find_differing(item.description["form"], answers, confirmed))


def _identifying(item: ServiceItem, answers: Mapping[str, Any]) -> dict[str, str]:
    """Map the answered fields that say who the applicant is to their facts."""
    fields = item.description["form"]["properties"]
    return {
        name: each[MARK] for name, each in fields.items() if each.get(MARK) in (NAME, ID_NUMBER) and answers.get(name)
    }
