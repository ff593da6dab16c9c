"""The linked documents of one form, which may be that of a joint item, and which of them need no upload today."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from chassis.domain.responses.evidence import Way
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.evidence_kinds import CREDIT_CODE, ID_NUMBER
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import joint_code
from services.cases.catalogue.licence_change import HELD_NUMBER
from services.cases.catalogue.record_rules import list_rules
from services.cases.catalogue.registry_kinds import is_single
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence.choices import list_provided, load_providers
from services.cases.documents.evidence.domain import Source
from services.cases.documents.evidence.source_lookup import list_linked_sources
from services.cases.documents.records.registers import load_sources

_KEYS_BY_AUDIENCE: Final = {"individual": [ID_NUMBER], "organisation": [CREDIT_CODE]}


@dataclass(frozen=True, slots=True)
class LinkedDocument:
    """`item` needs the document, and `form` has the answers under that item's names. `number_question` asks for the
    number of the service's own licence, under the name that it has in the whole form."""

    item: ServiceItem
    source: Source
    form: Mapping[str, Any]
    number_question: str | None = None


def list_linked(
    catalogue: Catalogue, item: ServiceItem, answers: Mapping[str, Any] | None = None
) -> dict[str, LinkedDocument]:
    """Return the documents by their codes in the form. Without `answers`, those of all situations count.

    A document of several parts is fetched for the first. A part that begins later has no case to fetch it for.
    """
    if not item.is_joint:
        return {linked.source.document: linked for linked in _list_of_item(catalogue, item, answers)}
    found: dict[str, LinkedDocument] = {}
    for part in item.parts:
        if part.needs or part.item not in catalogue or (answers is not None and not part.is_asked(answers)):
            continue
        own = catalogue.get(part.item)
        form = None if answers is None else part.form_of(answers, own.description.get("form", {"properties": {}}))
        for linked in _list_of_item(catalogue, own, form):
            in_bundle = replace(linked, number_question=part.fields.get(linked.number_question or ""))
            found.setdefault(joint_code(part.documents, linked.source.document), in_bundle)
    return found


def list_shared(catalogue: Catalogue, item: ServiceItem, answers: Mapping[str, Any]) -> set[str]:
    """Return the materials of a joint form that several parts ask for. What serves one case cannot stand for them."""
    askers: Counter[str] = Counter()
    for part in item.parts:
        if part.item in catalogue and part.is_asked(answers):
            own = catalogue.get(part.item).description
            form = part.form_of(answers, own.get("form", {"properties": {}}))
            for described in conditional_documents.resolve(own, form).get("documents", ()):
                askers[joint_code(part.documents, described["code"])] += 1
    return {code for code, count in askers.items() if count > 1}


def list_spared(tx: Transaction, item: ServiceItem) -> dict[str, Way]:
    """Map documents to the way in which they can be provided today. `certificate` helps only those who hold one."""
    documents = list_linked(tx.catalogue, item) if item.is_online else {}
    types = {code for linked in documents.values() for code in linked.source.types}
    keys = _KEYS_BY_AUDIENCE.get(item.description.get("audience", ""), [ID_NUMBER, CREDIT_CODE])
    providers = load_providers(tx, types, keys)
    spared: dict[str, Way] = {}
    for code, linked in documents.items():
        if provided := list_provided(tx, providers, linked.source, linked.item.code):
            spared[code] = provided[0].way
        elif linked.source.is_issued_here:
            spared[code] = "certificate"
    rules = list_rules(item.description) if item.is_online else {}
    registers = load_sources(tx.session) if rules else {}
    for code, rule in rules.items():
        if rule.type in registers and registers[rule.type].for_applications:
            spared[code] = "register"
    return spared


def list_spared_at_level_3(catalogue: Catalogue, item: ServiceItem, spared: Mapping[str, Way]) -> list[str]:
    """Return those of the `spared` that a register provides only in a list, which a person gets only at level 3."""
    if item.description.get("audience") == "organisation":
        return []
    return [
        code
        for code, linked in list_linked(catalogue, item).items()
        if spared.get(code) == "register" and not any(map(is_single, linked.source.types))
    ]


def _list_of_item(catalogue: Catalogue, item: ServiceItem, form: Mapping[str, Any] | None) -> list[LinkedDocument]:
    sources = list_linked_sources(item.description, catalogue)
    if sources and form is not None:
        sources = list_linked_sources(conditional_documents.resolve(item.description, form), catalogue)
        sources = [source for source in sources if source.list_types(form)]
    question = HELD_NUMBER if HELD_NUMBER in item.description.get("form", {}).get("properties", {}) else None
    return [LinkedDocument(item, source, form or {}, question if source.own_licence else None) for source in sources]
