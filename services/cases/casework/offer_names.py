"""Compares the name in the row that a case holds with the name of the person or company that the case is about."""

from __future__ import annotations

from dataclasses import dataclass

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.identity_verification import Comparison
from services.cases.catalogue.applicant_facts import COMPANY_NAME, ID_NUMBER, MARK, NAME, find_answer
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.subject import find_subject
from services.cases.core.offers.domain import Entitlement
from services.cases.core.offers.matching import list_person_keys
from services.cases.core.offers.names import compare_company
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.queries import get_filed_by


@dataclass(frozen=True, slots=True)
class ComparedName:
    comparison: Comparison
    known: str | None = None


def compare_name(tx: Transaction, found: LoadedCase, item: ServiceItem, listed: Entitlement) -> ComparedName:
    """A name that was only typed can differ, but is never the same."""
    if listed.is_company and found.company and found.company.credit_code == listed.number:
        return ComparedName(compare_company(listed, found.company), found.company.name)
    subject = find_subject(tx, found)
    concerned = subject.for_whom.person if listed.key in list_person_keys(subject) else None
    verified = None if listed.is_company or concerned else _find_verified_name(tx, found, item)
    if verified:
        return ComparedName("same" if is_same_name(listed.name, verified) else "differs", verified)
    typed = find_answer(item.description["form"], found.form, COMPANY_NAME if listed.is_company else NAME)
    if concerned:
        typed = concerned.name
    if typed and not is_same_name(listed.name, typed):
        return ComparedName("differs", typed)
    return ComparedName("not-compared")


def _find_verified_name(tx: Transaction, found: LoadedCase, item: ServiceItem) -> str | None:
    """Return the applicant's name, unless the form has another person's number."""
    filed_by = get_filed_by(tx, found)
    for field, comparison in filed_by["comparisons"].items():
        question = item.form.question(field)
        if question and question.schema.get(MARK) == ID_NUMBER and comparison != "same":
            return None
    person = filed_by["person"]
    return person["name"] if person and person["verification"] else None
