"""Compiles a confirmed family to the keys of `result`. What the source says wins over it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.document_name_detection import material_name
from chassis.domain.responses.families import WITHOUT_APPROVAL
from onehall.contracts.questions.company import COMPANY_ANSWERS, company_answers
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.document_kinds import DocumentType, may_be_printed, shipped_types
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.item_result import GIVES_DOCUMENT, ItemResult
from services.cases.catalogue.links.model import WHOLE_SERVICE, Links, ResultLink
from services.cases.catalogue.result_fields import LICENCE_NUMBER, UNIQUE, VALID_UNTIL
from services.cases.catalogue.result_titles import ANSWER_TITLE, choose_receipt_title
from services.cases.catalogue.source.document_compiler import in_long_form
from services.cases.catalogue.source.question_compiler import STATED_FACTS

_PERSON: Final = ("full_name", "id_document", "id_number")


def takes_family(source: Mapping[str, Any]) -> bool:
    """A result keeps a code of its own, because other items and programs name it."""
    return "parts" not in source and not in_long_form(source.get("result", {})).keys() & {"effect", "code"}


def with_family(source: dict[str, Any], links: Links) -> dict[str, Any]:
    """Return one region's source as if its family, and what follows from the type, were written in it."""
    result = in_long_form(source.get("result", {}))
    link = links.results.get(source["code"])
    if link and takes_family(source):
        result |= _compile_effects(link, source)
        if link.record_type:
            result.setdefault("record_type", link.record_type)
        if link.type:
            source = _with_company_questions(source, link, links)
            if facts := _list_stated_facts(link, links.types[link.type], source, result):
                source = source | {STATED_FACTS: facts}
            result = _compile_licence(link, links.types[link.type], source, result)
        elif result["effect"] == "pays":
            result.setdefault("form", "payment")
    if "effect" not in result:
        return source
    if result["effect"] in WITHOUT_APPROVAL and "situation_effects" not in result:
        result = _compile_without_approval(source, result)
    if known := links.types.get(result.get("code", "")):
        _add_type(result, known)
        if known.code in links.own_types:
            source = source | {"papers": {known.code: {"name": known.name}} | source.get("papers", {})}
    if (known and not known.is_printed) or not may_be_printed(material_name(result)):
        result["electronic"] = False
    return source | {"result": result}


def waive_own_result(documents: list[dict[str, Any]], result: ItemResult) -> list[dict[str, Any]]:
    """Make the service's own result optional where it issues that: a first passport needs no passport."""
    waived = []
    for document in documents:
        situations = document.get("only_if", {}).get(SITUATION, ())
        effects = {result.effect_for({SITUATION: code}) for code in situations} or result.effects
        if "issues" in effects and document["proofs"] == [result.code] and document.get("holder") == "applicant":
            waived.append(document | dict.fromkeys(document.keys() & {"required", "required_then"}, False))
        else:
            waived.append(document)
    return waived


def _add_type(result: dict[str, Any], known: DocumentType) -> None:
    result.setdefault("name", known.name)
    if not known.several:
        result.setdefault("one_per_holder", True)
    if known.is_holder_confirmed:
        result["held_by"] = known.held_by


def _compile_effects(link: ResultLink, source: Mapping[str, Any]) -> dict[str, Any]:
    """A situation that was added after the others were confirmed one by one touches no licence."""
    confirmed = dict(link.effects)
    usual = confirmed.get(WHOLE_SERVICE, "decides")
    effects = {entry["code"]: confirmed.get(entry["code"], usual) for entry in source.get("situations", ())}
    first = next(iter(effects.values()), usual)
    if exceptions := {code: effect for code, effect in effects.items() if effect != first}:
        return {"effect": first, "situation_effects": exceptions}
    return {"effect": first}


def _compile_without_approval(source: Mapping[str, Any], written: dict[str, Any]) -> dict[str, Any]:
    """Whatever a guide calls an answer or a receipt, it is no certificate that somebody holds or has to collect."""
    title = ANSWER_TITLE
    if written["effect"] == "acknowledges":
        title = choose_receipt_title(material_name(source))
    return {"name": title, "collection": "none"} | written | {"form": "decision", "electronic": False}


def _compile_licence(
    link: ResultLink, known: DocumentType, source: Mapping[str, Any], written: dict[str, Any]
) -> dict[str, Any]:
    result = {"code": link.type, "form": "certificate", "electronic": link.is_printed} | written | {"name": known.name}
    if STATED_FACTS in source:
        result["fields"] = source[STATED_FACTS]
    if link.is_handed_back:
        result.setdefault("hand_back", True)
    if not written.keys() & {"delivery", "electronic"}:
        # a guide does not say whether there is a paper beside the electronic licence, or when it is ready
        result.setdefault("collection", "announced")
    # a passport gets its number when it is made, after the approval
    if not known.can_be_printed or not _leaves_licence_open(link, source, written):
        return result
    asks = dict(defaults()["licence"])
    if known.held_by == "person" and known.code in shipped_types():
        # the number of a disability card contains the ID number, and stays when another office issues it again
        asks[LICENCE_NUMBER] = asks[LICENCE_NUMBER] | {"identifies": True}
    else:
        asks[LICENCE_NUMBER] = asks[LICENCE_NUMBER] | {"schema": {UNIQUE: True}}
    if link.is_unlimited or any(key.startswith("valid") for key in written):
        del asks[VALID_UNTIL]
    return result | {"asks": asks | written.get("asks", {})}


def _leaves_licence_open(link: ResultLink, source: Mapping[str, Any], written: Mapping[str, Any]) -> bool:
    """Return whether the service gives a licence to a known holder, and its source does not describe that licence."""
    is_described = "granted" in written or ("generated" not in source and written.get("electronic"))
    has_holder = "fields" in written or ("form" not in source and source.get("applicant") is not False)
    return has_holder and not is_described and not GIVES_DOCUMENT.isdisjoint(dict(link.effects).values())


def _list_stated_facts(
    link: ResultLink, known: DocumentType, source: Mapping[str, Any], written: Mapping[str, Any]
) -> list[str]:
    """Return the standard questions that a licence states, beginning with its holder, if that is known."""
    if known.lacks_holder or not known.can_be_printed or not _leaves_licence_open(link, source, written):
        return []
    # a written layout has no place for further questions
    if "fields" in written or "layout" in source:
        return []
    if known.held_by == "person":
        return [*_PERSON, *known.states]
    if known.held_by == "either" and source.get("audience", "individual") == "individual":
        return [*_PERSON, *(name for name in known.states if name not in COMPANY_ANSWERS)]
    company = ["company_name", "credit_code", *known.states]
    # a company's licence leaves out its member, and a person who applies for a company holds the result
    return company if company_answers(source).get("company_name") else [*company, *_PERSON]


def _with_company_questions(source: dict[str, Any], link: ResultLink, links: Links) -> dict[str, Any]:
    """A change must be able to state a company's new address, although its guide names no business licence.

    Guides offer even a guard's card to companies, so somebody must have said who holds the type.
    """
    known = links.types[link.type]
    is_of_businesses = not known.lacks_holder and known.held_by in ("company", "either")
    is_generic = source.get("audience") == "any" and not source.keys() & {"asks", "form", "applicant"}
    if is_generic and "replaces" in dict(link.effects).values() and is_of_businesses:
        return source | {"applicant": list(COMPANY_ANSWERS)}
    return source
