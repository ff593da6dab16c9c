"""Which services ask "for whom?", with which choices, and which ask for an account."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.for_whom import SELF
from chassis.domain.responses.for_whom import ForWhomQuestion
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.holdings.scope import may_pay
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.beneficiary import asks_for_handler
from services.cases.documents.results import holder
from services.cases.documents.results.licences import choices as licence_choices


def find_for_page(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> ForWhomQuestion | None:
    """Return the question for a new application or a correction. API clients are not asked."""
    return find_question(tx, item, answers) if licence_choices.is_page(tx.actor) else None


def find_question(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> ForWhomQuestion | None:
    """A chosen licence already says whose it is."""
    if licence_choices.find_number(item, answers):
        return None
    choices = _list_choices(tx, item)
    has_account = takes_account(tx.catalogue, item)
    if not (choices or has_account):
        return None
    return {"choices": choices, "has_account": has_account}


def narrow_to_offer(question: ForWhomQuestion | None) -> ForWhomQuestion | None:
    """An offer is the applicant's own, so only the account is left to ask."""
    if question is None or not question["has_account"]:
        return None
    return {"choices": [], "has_account": True}


def takes_account(catalogue: Catalogue, item: ServiceItem) -> bool:
    services = _list_services(catalogue, item)
    return any(may_pay(catalogue, service) and not list_account_questions(service) for service in services)


def can_name_in_form(catalogue: Catalogue, item: ServiceItem) -> bool:
    """Return whether the usual questions about the applicant can be about somebody else. All parts of a bundle get
    the same answers to them."""
    parts = [catalogue.get(part.item) for part in item.parts if part.item in catalogue]
    if any(asks_for_handler(service) or _is_named_by_own_question(service) for service in (item, *parts)):
        return False
    return bool(holder.list_marked(item, [facts.NAME]))


def narrow_to_part(catalogue: Catalogue, part: ServiceItem, of_bundle: ForWhom) -> ForWhom:
    """Return what a part of a bundle would have asked by itself."""
    if of_bundle == ForWhom():
        return of_bundle
    account = of_bundle.account if takes_account(catalogue, part) else None
    if not _asks_for_whom(catalogue, part):
        return ForWhom(account=account)
    return ForWhom(of_bundle.relation, of_bundle.person, account)


def _list_choices(tx: Transaction, item: ServiceItem) -> list[str]:
    services = _list_services(tx.catalogue, item)
    if not any(_asks_for_whom(tx.catalogue, service) for service in services):
        return []
    is_in_form = can_name_in_form(tx.catalogue, item)
    if tx.actor.is_company or item.description["audience"] == "organisation":
        return [SELF, "employee" if is_in_form else "named-employee"]
    choices = [SELF]
    if all(service.allows_agents for service in (item, *services)):
        choices += ["child", "newborn", "adult"] if is_in_form else ["named-child", "named-adult"]
    cancels = item.result is not None and "ends" in item.result.effects and not may_pay(tx.catalogue, item)
    return [*choices, "dead-holder" if cancels and is_in_form else "deceased"]


def _list_services(catalogue: Catalogue, item: ServiceItem) -> list[ServiceItem]:
    """A bundle stores the answer with the parts that begin at once. Later parts copy it from them."""
    if not item.is_joint:
        return [item]
    return [catalogue.get(part.item) for part in item.parts if not part.needs and part.item in catalogue]


def _asks_for_whom(catalogue: Catalogue, item: ServiceItem) -> bool:
    if _is_named_by_own_question(item):
        return False
    if item.description["audience"] == "organisation":
        return may_pay(catalogue, item) or holder.find_held_by(catalogue, item) == "person"
    return True


def _is_named_by_own_question(item: ServiceItem) -> bool:
    question = item.form.questions.get(item.named_by or "")
    return question is not None and holder.is_own_question(question.schema, holder.NAME_OF_PERSON)
