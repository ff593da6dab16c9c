"""Which services can be approved automatically.

Files and drafts that break these rules are refused. An import or a changed link is not, because one service must not
hold up a city's whole list. So every filing checks for obstacles again.

Files that a city has published must still load. So `NEVER_APPROVES` are warnings in a file, and only the review refuses
them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from decimal import Decimal
from typing import Any, Final

from onehall.contracts.questions import Document, Question
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from onehall.contracts.questions.question import questions_of
from services.cases.catalogue.applicant_facts import (
    CREDIT_CODE,
    DERIVED,
    ID_NUMBER,
    IDENTIFYING,
    MARK,
    NUMBER_FORMATS,
    SOMEBODY_ELSE,
)
from services.cases.catalogue.automatic_approval import Automatic
from services.cases.catalogue.document_kinds import shipped
from services.cases.catalogue.errors import ItemError
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.no_situation import NONE_OF_THESE
from services.cases.catalogue.record_rules import list_rules
from services.cases.catalogue.registry_kinds import list_holder_keys
from services.cases.catalogue.result_fields import list_inputs, stated_in
from services.cases.catalogue.stakes import Stake, find_stake
from services.cases.catalogue.validation.error_messages import item_error
from services.cases.rules.workflow.procedure import Procedure

NEVER_APPROVES: Final = (
    "automatic-effect",
    "automatic-answer",
    "automatic-holder",
    "automatic-other-holder",
    "automatic-concerns",
    "automatic-balance",
    "automatic-unread-licence",
    "automatic-unprovable",
    "automatic-seen",
    "automatic-held",
    "automatic-situations",
    "automatic-typed-day",
    "automatic-typed-amount",
)
"""The keys of the warnings that all cases of a service will go to officers."""


def list_obstacles(item: ServiceItem, rule: Automatic) -> list[str]:
    """Return what needs a person in every case of this service."""
    if item.is_joint:
        return ["parts"]
    # not `item.procedure`, which would stay in memory for each service of a long list
    procedure = Procedure.of(item.description)
    needs_visit = item.handling == "visit" or any(step.in_person for step in procedure.steps.values())
    stake = find_stake(item)
    found = {
        "visit": needs_visit,
        "steps": not needs_visit and not _has_only_decision(procedure),
        "answer": item.result is not None and "answers" in item.result.effects,
        "fee": _is_charged(item),
        "photo": "photo" in item.description.get("result", {}),
        "granted": not rule.is_listed and _needs_granted(item),
        "unread": bool(rule.unread) and stake is Stake.PAYS,
        "unread-licence": bool(rule.unread) and stake is not Stake.PAYS and not may_leave_unread(item),
        "effect": not _is_effect_said(item),
        "other-holder": stake is Stake.LICENSES and _states_only_others(item),
        "concerns": stake is Stake.PAYS and item.result is not None and item.result.concerns == "other",
        "balance": any(record.balance for record in list_rules(item.description).values()),
        "holder": not _asks_for_holder(item, stake),
    }
    return [obstacle for obstacle, applies in found.items() if applies]


def list_blockers(item: ServiceItem, catalogue: Catalogue) -> list[ItemError]:
    """Return what sends every case of an automatic service to an officer, each with what to do about it."""
    return [*_describe_obstacles(item), *_describe_unprovable(item, catalogue), *_describe_only_typed(item)]


def list_paid_answers(item: ServiceItem) -> list[str]:
    """Return the questions from whose answers the result of a payment computes a value."""
    if find_stake(item) is not Stake.PAYS:
        return []
    inputs = [used for name in stated_in(item.description) for used in list_inputs(item.description, name)]
    return [name for name in item.description.get("form", {}).get("properties", ()) if name in inputs]


def means_none_of_these(question: Question, situation: str) -> bool:
    label = question.schema.get("x-labels", {}).get(situation, {}).get("zh-Hans", "")
    return NONE_OF_THESE.fullmatch(label) is not None


def may_leave_unread(item: ServiceItem) -> bool:
    """Return whether nothing is known against it. Somebody must still say what the service does. Whatever they say,
    an electronic certificate is shown to inspectors, and is evidence for other services."""
    certifies = item.result is not None and item.result.form == "certificate" and item.result.is_electronic
    return not certifies and not find_stake(item).pays_or_licenses


def _is_effect_said(item: ServiceItem) -> bool:
    """Lists call grants 公共服务, so only a payment's `kind` counts. Payments have the strictest rules anyway."""
    return find_stake(item) is Stake.PAYS or (item.result is not None and item.result.effect is not None)


def _asks_for_holder(item: ServiceItem, stake: Stake) -> bool:
    """Every form must name its applicant. Earlier payments and licences are found only by a number."""
    facts = {ID_NUMBER, CREDIT_CODE} if stake.pays_or_licenses else IDENTIFYING
    questions = item.description.get("form", {}).get("properties", {})
    return any(question.get(MARK) in facts for question in questions.values())


def _states_only_others(item: ServiceItem) -> bool:
    """Licences are found by the applicant's number, so each parent would get one for the same child."""
    if item.result is None or item.description["audience"] == "organisation":
        return False
    questions = item.description.get("form", {}).get("properties", {})
    stated = [questions[name] for name in item.result.fields if name in questions]
    names_applicant = any(question.get(MARK) in (ID_NUMBER, CREDIT_CODE) for question in stated)
    return not names_applicant and any(question.get("format") in NUMBER_FORMATS for question in stated)


def _has_only_decision(procedure: Procedure) -> bool:
    if procedure.has_step_rules or procedure.has_conditions or procedure.onward(procedure.after_acceptance):
        return False
    steps = (procedure.first, procedure.after_acceptance)
    return all(step.is_staffs and procedure.department_of(step) == procedure.department for step in steps)


def _is_charged(item: ServiceItem) -> bool:
    if "fee" in item.description:
        return Decimal(item.description["fee"]["amount"]) != 0
    return "fee" in item.description.get("guide", {})


def _needs_granted(item: ServiceItem) -> bool:
    """A successor keeps the values of its licence, and a cancellation has none."""
    if item.result is None or item.result.effects & {"replaces", "ends"}:
        return False
    questions = questions_of(item.description["result"].get("granted", {}))
    return any(question.is_required and not question.computed for question in questions.values())


def is_generated(document: Document, catalogue: Catalogue) -> bool:
    """Return whether the platform makes the document from the form."""
    kinds = catalogue.document_kinds
    return document.source == "platform" and any(kinds.get(code, {}).get("held") for code in document.proofs)


def list_unprovable(item: ServiceItem, catalogue: Catalogue) -> list[Document]:
    """Return the documents that neither an account, a certificate nor a register can stand for."""
    return [document for document in item.documents if not is_provable(document, item, catalogue)]


def is_provable(document: Document, item: ServiceItem, catalogue: Catalogue) -> bool:
    if document.is_filled_online:
        return False
    if is_generated(document, catalogue):
        # an item can call any record `held`, but nothing looks it up. Only the shipped kinds are made from the form
        return any(shipped().get(code, {}).get("held") for code in document.proofs)
    if document.is_own_id or document.is_representative_id or document.is_own_licence or document.keys:
        return True
    if item.result and item.result.acts_on_held and item.result.code in document.proofs:
        return True
    if document.holder != "applicant" or document.for_each:
        return False
    return any(list_holder_keys(code) or catalogue.issuer_of(code) for code in document.proofs)


def _describe_obstacles(item: ServiceItem) -> Iterator[ItemError]:
    for obstacle in list_obstacles(item, item.automatic) if item.automatic else ():
        yield item_error(item.code, "$.automatic", f"automatic-{obstacle}")


def _describe_unprovable(item: ServiceItem, catalogue: Catalogue) -> Iterator[ItemError]:
    """A document that only some applicants need sends only those to an officer."""
    if item.automatic is None:
        return
    usual = "automatic-seen" if item.handling == "counter" else "automatic-unprovable"
    read = [document for document in item.documents if not item.automatic.is_unread(document.code)]
    needed = [document for document in read if document.is_required]
    for_all = [document for document in needed if not document.asked_if and not is_provable(document, item, catalogue)]
    for document in for_all:
        key = "automatic-held" if is_generated(document, catalogue) else usual
        yield item_error(item.code, "$.automatic", key, name=document.name)
    if not for_all and fails_in_every_situation(item, needed, lambda asked: is_provable(asked, item, catalogue)):
        yield item_error(item.code, "$.automatic", "automatic-situations")


def fails_in_every_situation(item: ServiceItem, needed: Sequence[Document], passes: Callable[[Document], bool]) -> bool:
    # not `item.form`, which would stay in memory
    question = questions_of(item.description.get("form", {})).get(SITUATION)
    if question is None or question.asked_if or "enum" not in question.schema:
        return False
    for code in question.schema["enum"]:
        asked = [document.in_situation(code) for document in needed if document.asked_if.is_met({SITUATION: code})]
        are_provable = all(document.for_each or passes(document) for document in asked)
        if are_provable and not means_none_of_these(question, code):
            return False
    return True


def _describe_only_typed(item: ServiceItem) -> Iterator[ItemError]:
    """Only a known fact, or a field that is compared with a document, can be proved."""
    if item.automatic is None:
        return
    days = [condition["field"] for condition in item.description.get("conditions", ()) if "field" in condition]
    needed = dict.fromkeys(days, "automatic-typed-day")
    needed |= dict.fromkeys(list_paid_answers(item), "automatic-typed-amount")
    compared = {name for document in item.description.get("documents", ()) for name in document.get("compare", ())}
    for name, key in needed.items():
        schema = item.description["form"]["properties"][name]
        if schema.get(MARK) in (None, SOMEBODY_ELSE, *DERIVED) and name not in compared:
            yield item_error(item.code, "$.automatic", key, name=schema["x-title"])


def is_warning(blocker: ItemError) -> bool:
    return getattr(blocker.translations, "key", "") in NEVER_APPROVES


def list_errors(description: dict[str, Any]) -> Iterator[ItemError]:
    item = ServiceItem(description)
    if item.automatic is None:
        return
    yield from (obstacle for obstacle in _describe_obstacles(item) if not is_warning(obstacle))
    uploads = {document.code for document in item.documents if document.source == "applicant"}
    for code in sorted(item.automatic.unread - uploads):
        yield item_error(item.code, "$.automatic.unread", "automatic-no-upload", document=code)


def list_new_blockers(new: Sequence[dict[str, Any]], others: Sequence[dict[str, Any]]) -> list[ItemError]:
    """These need the confirmed links and the other items, so a source cannot be checked for them by itself."""
    if not any("automatic" in description for description in new):
        return []
    catalogue = Catalogue(map(ServiceItem, [*others, *new]))
    return [blocker for description in new for blocker in list_blockers(ServiceItem(description), catalogue)]


def list_warnings(description: dict[str, Any]) -> Iterator[ItemError]:
    if "automatic" not in description:
        return
    yield item_error(description["code"], "$.automatic", "automatic-typed")
    if "conditions" in description.get("guide", {}):
        yield item_error(description["code"], "$.automatic", "automatic-conditions")
    if "fee" not in description:
        yield item_error(description["code"], "$.automatic", "automatic-fee-unknown")
