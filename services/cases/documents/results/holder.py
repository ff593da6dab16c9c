"""Whom a result names. A company's names the company as it is at the decision, and never the member who has filed.

It also names an employee for whom the company has applied. If only persons hold its type, it names the person in the
form, even if that is the member. A person's result states the answers, because parents apply for their children.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from typing import Any, Final

from chassis.domain.responses.results import PublicHolder
from chassis.domain.text_placeholders import drop_placeholder
from onehall.contracts.actors import is_company
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.document_kinds import HeldBy, shipped_types
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core import store as cases
from services.cases.core.for_whom.domain import Relation
from services.cases.core.holdings.subject import Subject, find_subject
from services.cases.core.parties import store as parties
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import beneficiary
from services.cases.documents.results import domain
from services.cases.documents.results.domain import Content, HoldingCompany, Licence, Result
from services.cases.documents.results.plan import ResultPlan
from services.cases.rules.workflow.case import Case

NAME_OF_PERSON: Final = re.compile("姓名")
NAME_OF_COMPANY: Final = re.compile("名称|字号")
_OF_COMPANY: Final = (facts.COMPANY_NAME, facts.CREDIT_CODE)


def list_marked(item: ServiceItem, wanted: Collection[str]) -> set[str]:
    """Return the questions that ask for one of these facts."""
    questions = item.description.get("form", {}).get("properties", {})
    return {name for name, question in questions.items() if question.get(facts.MARK) in wanted}


def load_company(tx: Transaction, holder: str) -> HoldingCompany | None:
    company = parties.load_company(tx.session, holder) if is_company(holder) else None
    if company is None:
        return None
    return {"name": company.name, "credit_code": company.credit_code}


def find_held_by(catalogue: Catalogue, item: ServiceItem) -> HeldBy | None:
    """Return who holds the type of the item's result. A case from before its family has the type of today."""
    if item.result is None or item.result.code == domain.DECISION:
        return None
    code = item.result.code
    if code not in shipped_types():
        code = catalogue.find_licence_type(code, item.code) or code
    if known := shipped_types().get(code):
        return known.held_by
    today = catalogue.get(item.code).result if item.code in catalogue else None
    if today and today.code == code and today.held_by:
        return today.held_by
    return item.result.held_by


def states(item: ServiceItem, answers: Mapping[str, Any], fact: str) -> bool:
    """Return whether the item's result states an answer about this fact."""
    stated = item.result.fields if item.result else ()
    return any(answers.get(name) for name in list_marked(item, [fact]).intersection(stated))


def states_applicant(item: ServiceItem, subject: Subject) -> bool:
    """Return whether the applicant's name in a company's form is that of the person whom the result is about."""
    if subject.for_whom.person:
        return False
    if beneficiary.asks_for_handler(item) or states_own_question(item, subject.answers, NAME_OF_PERSON):
        return False
    return states(item, subject.answers, facts.NAME)


def states_own_question(item: ServiceItem, answers: Mapping[str, Any], title: re.Pattern[str]) -> bool:
    """An editor may ask for the holder with a question of their own, such as the name of a company that is founded."""
    schemas = item.description.get("form", {}).get("properties", {})
    stated = item.result.fields if item.result else ()
    return any(answers.get(name) and is_own_question(schemas[name], title) for name in stated if name in schemas)


def is_own_question(schema: Mapping[str, Any], title: re.Pattern[str]) -> bool:
    is_unknown = schema.get(facts.MARK) in (None, facts.SOMEBODY_ELSE)
    return is_unknown and title.search(schema["x-title"]["zh-Hans"]) is not None


def find_at_decision(
    tx: Transaction, plan: ResultPlan, found: cases.LoadedCase, licence: Licence | None = None
) -> HoldingCompany | None:
    """`licence` is the one that the case acts on."""
    if not is_company(found.case.applicant) or found.company is None:
        return None
    item = plan.item
    company: HoldingCompany = {"name": found.company.name, "credit_code": found.company.credit_code}
    if beneficiary.has_beneficiary(tx, item, found):
        company["has_beneficiary"] = True
    if plan.document_type != domain.DECISION and find_held_by(tx.catalogue, item) == "person":
        company["is_for_person"] = True
        # the member who renews an employee's licence must not become its holder
        is_named = licence is not None and has_beneficiary(licence.result.company)
        if not is_named and states_applicant(item, find_subject(tx, found)):
            company["has_beneficiary"] = True
    return company


def find_person(item: ServiceItem, case: Case, answers: Mapping[str, Any]) -> str | None:
    """Return `Content.person`."""
    if is_company(case.applicant) or not any(answers.get(question) for question in list_marked(item, _OF_COMPANY)):
        return None
    return facts.find_answer(item.description["form"], answers, facts.NAME) or ""


def has_beneficiary(company: HoldingCompany | None) -> bool:
    return company is not None and company.get("has_beneficiary", False)


def is_for_person(company: HoldingCompany | None) -> bool:
    """Return whether the company has only applied for the licence, which a person holds."""
    return company is not None and company.get("is_for_person", False) and has_beneficiary(company)


def gives_certificate(item: ServiceItem) -> bool:
    """It may be on paper."""
    return bool(item.description.get("result", {}).get("form") == domain.CERTIFICATE)


def is_for_concerned(tx: Transaction, result: Result, content: Content) -> bool:
    """Return whether a decision stands for the certificate of a concerned person. Its addressee holds nothing."""
    if result.paper != domain.DECISION or content.ended_licence:
        return False
    particulars = content.particulars
    is_named = (
        particulars is not None
        and particulars.concerned is not None
        and particulars.relation not in (None, Relation.SELF)
    )
    return is_named and gives_certificate(tx.item(result.item, result.item_version))


def list_agent_fields(item: ServiceItem, *companies: HoldingCompany | None) -> set[str]:
    """Return the questions that are about the member in all these results."""
    if any(map(has_beneficiary, companies)):
        return set()
    return list_marked(item, facts.OF_AGENT)


def restate(item: ServiceItem, answers: Mapping[str, Any], company: HoldingCompany) -> dict[str, Any]:
    """Return the answers with the company's current name, and without the member's identity."""
    personal = list_agent_fields(item, company)
    restated = {name: value for name, value in answers.items() if name not in personal}
    restated |= dict.fromkeys(list_marked(item, [facts.COMPANY_NAME]), company["name"])
    return restated | dict.fromkeys(list_marked(item, [facts.CREDIT_CODE]), company["credit_code"])


def to_compare(
    item: ServiceItem, holder: str, fields: Mapping[str, Any], *companies: HoldingCompany | None
) -> Mapping[str, Any]:
    """Return the fields by which two results of one holder are compared. A company is the same under a new name, and
    whichever member has filed. `companies` are those of both results: two beneficiaries are not the same."""
    if not is_company(holder):
        return fields
    return {**fields, **dict.fromkeys(list_agent_fields(item, *companies) | list_marked(item, _OF_COMPANY), holder)}


def is_replaced(
    item: ServiceItem,
    holder: str,
    older: Mapping[str, Any],
    newer: Mapping[str, Any],
    *companies: HoldingCompany | None,
) -> bool:
    replaces_by = item.description.get("result", {}).get("replaces_by", ())
    return domain.is_renewed(
        to_compare(item, holder, older, *companies), to_compare(item, holder, newer, *companies), replaces_by
    )


def find_company_name(result: Result, content: Content, item: ServiceItem) -> str | None:
    """Return the holding company's name on the document. Without a recorded `company`, it has one only if the form
    asked for it."""
    if result.company:
        return result.company["name"]
    if not is_company(result.holder):
        return None
    return facts.find_answer(item.description["form"], content.fields, facts.COMPANY_NAME)


def find_beneficiary(content: Content, item: ServiceItem) -> str | None:
    schemas = {**item.description["form"]["properties"], **content.schemas}
    return facts.find_answer({"properties": schemas}, content.fields, facts.NAME)


def describe_publicly(
    tx: Transaction, result: Result, content: Content, item: ServiceItem, form: Mapping[str, Any] | None = None
) -> PublicHolder:
    if is_company(result.holder):
        return _describe_company(tx, result, content, item)
    if is_for_concerned(tx, result, content):
        return {"holder": None}
    # anybody can type a company's name, and the document may have no other
    if questions := list_marked(item, _OF_COMPANY):
        form = form or cases.find_form(tx, result.number)
        if form is None:
            return {"holder": None}
        answers = {**form, **content.fields}
        if any(answers.get(question) for question in questions):
            name = facts.find_answer(item.description["form"], answers, facts.NAME)
            return {"holder": mask(name), "is_held_by_person": True}
    return {"holder": mask(content.named)}


def _describe_company(tx: Transaction, result: Result, content: Content, item: ServiceItem) -> PublicHolder:
    printed = find_company_name(result, content, item)
    described: PublicHolder = {"holder": printed or mask(content.named)}
    if company := result.company or load_company(tx, result.holder):
        described["company_name"] = company["name"]
        described["credit_code"] = company["credit_code"]
    if printed:
        described["company_name"] = printed
    if is_for_person(result.company):
        described["holder"] = mask(find_beneficiary(content, item))
    return described


def mask(name: str | None) -> str | None:
    """Keep only the first character: enough to compare with a document, too little to learn the name."""
    name = drop_placeholder(name)
    return f"{name[:1]}**" if name else None
