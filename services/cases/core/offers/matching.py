"""Finds the offers that the actor can confirm. Of several for one service, the one that ends first comes first."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.authorization import may_file
from onehall.contracts.listed_numbers import normalize_listed
from services.cases.catalogue.applicant_facts import CREDIT_CODE, ID_NUMBER, MARK
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.holdings.subject import Subject
from services.cases.core.offers import domain, names, store
from services.cases.core.offers.domain import Offer
from services.cases.core.transaction import Transaction
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case


def takes_lists(catalogue: Catalogue, code: str) -> bool:
    if code not in catalogue:
        return False
    item = catalogue.get(code)
    return item.is_online and item.automatic is not None and item.automatic.is_listed


def is_listed(catalogue: Catalogue, item: ServiceItem) -> bool:
    """Return whether a case's version of the item, or the published one, is offered from a list."""
    return bool(item.automatic and item.automatic.is_listed) or takes_lists(catalogue, item.code)


def match_offers(tx: Transaction, account: Mapping[str, Any] | None) -> list[Offer]:
    """Find offers by the verified number, and remember the account, so that pages without the number show them, too."""
    keys = domain.list_verified_keys(account)
    if not keys or not domain.can_see(tx.actor):
        return []
    subject = tx.actor.subject
    found = [offer for offer in store.find_running(tx, keys) if offer.is_available]
    own = [offer for offer in found if names.is_entitled(offer.entitlement, account)]
    store.bind(tx.session, [offer.id for offer in own if offer.account != subject], subject)
    # somebody who has changed their name would keep a task that leads nowhere
    store.bind(tx.session, [offer.id for offer in found if offer not in own and offer.account == subject], None)
    return [offer for offer in own if takes_lists(tx.catalogue, offer.item) and may_file(tx.actor, offer.item)]


def find_next(tx: Transaction, item: str, account: Mapping[str, Any] | None = None) -> Offer | None:
    """Return the offer that a filing would use. Without the `account`, only one that was matched before is found."""
    if not takes_lists(tx.catalogue, item) or not domain.can_see(tx.actor) or not may_file(tx.actor, item):
        return None
    offers = match_offers(tx, account) if account else store.list_for_account(tx, tx.actor.subject)
    for offer in offers:
        if offer.item == item and offer.is_available and offer.last_day >= filing_day(tx.now):
            return offer
    return None


def release_if_corrected(tx: Transaction, case: Case, before: Mapping[str, Any], answers: Mapping[str, Any]) -> None:
    """Free the row whose number a correction has taken out of the form. The case is about somebody else now."""
    item = tx.item(case.item, case.item_version)
    offer = store.load_for_case(tx, case.number) if is_listed(tx.catalogue, item) else None
    if offer is None:
        return
    fact = CREDIT_CODE if offer.entitlement.is_company else ID_NUMBER
    removed = set(list_typed_keys(item, before, fact)).difference(list_typed_keys(item, answers, fact))
    if offer.entitlement.key in removed:
        store.release(tx.session, case.number)


def release_if_other_person(tx: Transaction, case: Case, corrected: Subject) -> None:
    """Free the row of a person for whom the case no longer is."""
    offer = store.load_for_case(tx, case.number) if is_listed(tx.catalogue, corrected.item) else None
    if offer and not offer.entitlement.is_company and offer.entitlement.key not in list_person_keys(corrected):
        store.release(tx.session, case.number)


def list_person_keys(subject: Subject) -> list[str]:
    """If somebody is named beside the form, the form's ID number is only the applicant's."""
    person = subject.for_whom.person
    if person is None:
        return list_typed_keys(subject.item, subject.answers, ID_NUMBER)
    number = normalize_listed(person.id_number or "", is_company=False)
    return [domain.make_key(number, is_company=False)] if number else []


def list_typed_keys(item: ServiceItem, form: Mapping[str, Any], fact: str) -> list[str]:
    is_company = fact == CREDIT_CODE
    answers = [
        form.get(name, "") for name, question in item.form.questions.items() if question.schema.get(MARK) == fact
    ]
    numbers = [normalize_listed(str(answer), is_company=is_company) for answer in answers]
    return [domain.make_key(number, is_company=is_company) for number in numbers if number]
