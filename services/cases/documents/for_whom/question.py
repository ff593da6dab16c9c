"""Which services ask "for whom?", with which choices, and which ask for an account.

The question is not part of the service item: published items would need a new version, and existing API clients would
find unknown names in `form`.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.domain.for_whom import CHOICE, SELF
from chassis.domain.responses.for_whom import ForWhomQuestion
from onehall.contracts.actors import Actor, is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.form_library import list_benefits
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.for_whom.domain import ForWhom, Relation
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.holdings.scope import find_scope, may_pay
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.beneficiary import asks_for_handler
from services.cases.documents.results import holder
from services.cases.documents.results.licences import choices as licence_choices


def find_for_page(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> ForWhomQuestion | None:
    """Return the question for a new application. API clients are not asked."""
    return find_question(tx, item, answers) if tx.actor.is_page else None


def find_question(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> ForWhomQuestion | None:
    """A chosen licence already says whose it is. A draft that was begun for somebody else keeps its question."""
    if licence_choices.find_number(item, answers):
        return None
    choices = list_choices(tx, item)
    if answers.get(CHOICE, SELF) == SELF and _is_self_implied(tx, item, choices):
        choices = []
    if tx.actor.guardian_at_counter and SELF in choices and answers.get(CHOICE) != "child":
        # A ward is a minor and the applicant, but their guardian would take this choice to mean them.
        choices = [choice for choice in choices if choice != "child"]
    has_account = asks_for_account(tx.catalogue, item)
    if not (choices or has_account):
        return None
    question: ForWhomQuestion = {"choices": choices, "has_account": has_account}
    if requires_account(tx.catalogue, item):
        question["requires_account"] = True
    return question


def add_implied(tx: Transaction, item: ServiceItem, for_whom: ForWhom) -> ForWhom:
    """Answer "myself" where a page has skipped the question for that reason. A company's answer stays unknown, so that
    the officer is still warned if a personal licence would name the member who files."""
    if for_whom.relation or tx.actor.is_company or not tx.actor.is_page:
        return for_whom
    if _is_self_implied(tx, item, list_choices(tx, item)):
        return replace(for_whom, relation=Relation.SELF)
    return for_whom


def _is_self_implied(tx: Transaction, item: ServiceItem, choices: list[str]) -> bool:
    if choices == [SELF]:
        return True
    if SELF not in choices or not _is_guardian(tx.actor):
        return False
    return not any(_may_concern_other(tx.catalogue, service) for service in _list_services(tx.catalogue, item))


def _may_concern_other(catalogue: Catalogue, item: ServiceItem) -> bool:
    """An orphan's claim may have to name the dead parent."""
    if item.result and item.result.concerns:
        return item.result.concerns == "other"
    return may_pay(catalogue, item)


def _is_guardian(actor: Actor) -> bool:
    """Online, a token does not tell a guardian from an agent with a mandate for everything."""
    if actor.guardian_at_counter:
        return True
    return actor.role == "agent" and actor.mandate is None and not actor.is_company


def narrow_to_offer(question: ForWhomQuestion | None) -> ForWhomQuestion | None:
    """An offer is the applicant's own, so only the account is left to ask."""
    if question is None or not question["has_account"]:
        return None
    return {**question, "choices": []}


def asks_for_account(catalogue: Catalogue, item: ServiceItem) -> bool:
    services = _list_services(catalogue, item)
    return any(may_pay(catalogue, service) and not list_account_questions(service) for service in services)


def requires_account(catalogue: Catalogue, item: ServiceItem) -> bool:
    """The benefits of the ready-made forms are paid only by bank transfer. Other services may pay in cash or in kind,
    or to somebody else, so pages only warn of an empty account there."""
    for service in _list_services(catalogue, item):
        is_transferred = service.result is not None and service.result.benefit in list_benefits()
        if is_transferred and asks_for_account(catalogue, service):
            return True
    return False


def takes_account(tx: Transaction, item: ServiceItem) -> bool:
    """An officer may enter an amount wherever nobody has said what a service does. Only a correction asks then."""
    if asks_for_account(tx.catalogue, item):
        return True
    if item.is_joint or list_account_questions(item):
        return False
    return find_scope(tx.catalogue, item.code).is_unknown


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
    account = of_bundle.account if asks_for_account(catalogue, part) else None
    if not _asks_for_whom(catalogue, part):
        return ForWhom(account=account)
    return ForWhom(of_bundle.relation, of_bundle.person, account)


def list_relations(item: ServiceItem, applicant: str) -> list[Relation]:
    """Return what any request may say. An item's `relations` restrict only the choices on pages."""
    if not is_company(applicant) and item.description["audience"] != "organisation":
        return [Relation.SELF, Relation.CHILD, Relation.ADULT, Relation.DECEASED]
    return [Relation.SELF, Relation.EMPLOYEE, Relation.DECEASED]


def list_choices(tx: Transaction, item: ServiceItem) -> list[str]:
    """A restriction that leaves this applicant no choice is ignored, because `audience` decides who may apply."""
    asking = [service for service in _list_services(tx.catalogue, item) if _asks_for_whom(tx.catalogue, service)]
    if not asking:
        return []
    allowed = item.relations
    for service in asking:
        allowed &= service.relations
    possible = _map_choices(tx, item)
    choices = [choice for relation, choice in possible.items() if relation in allowed]
    return list(dict.fromkeys(choices or possible.values()))


def _map_choices(tx: Transaction, item: ServiceItem) -> dict[str, str]:
    """Map the values of `relations` that this applicant could use to their choices in this form."""
    relations = list_relations(item, tx.actor.subject)
    is_in_form = can_name_in_form(tx.catalogue, item)
    choices = {SELF: SELF}
    if Relation.EMPLOYEE in relations:
        choices["employee"] = "employee" if is_in_form else "named-employee"
        if Relation.DECEASED in relations:
            choices["deceased"] = "deceased"
        return choices
    if all(service.allows_agents for service in (item, *_list_services(tx.catalogue, item))):
        if is_in_form:
            choices.update(child="child", newborn="newborn", adult="adult")
        else:
            choices.update(child="named-child", newborn="named-child", adult="named-adult")
    cancels = item.result is not None and "ends" in item.result.effects and not may_pay(tx.catalogue, item)
    choices["deceased"] = "dead-holder" if cancels and is_in_form else "deceased"
    return choices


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
