"""What a successor no longer states, because the applicant has emptied what its licence had filled in.

An answer that is merely missing removes nothing: API clients may send only what changes.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import list_office_numbers
from services.cases.core.origins import Origins, State
from services.cases.core.transaction import Transaction
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import values
from services.cases.documents.results.licences.values import Stated


@dataclass(frozen=True, slots=True)
class Removals:
    fields: frozenset[str] = frozenset()
    """The names under which the licence states them."""
    tables: frozenset[str] = frozenset()
    """The Chinese titles of tables in its annex."""


def find_removals(
    tx: Transaction, item: ServiceItem, licence: Licence, answers: Mapping[str, Any], origins: Origins
) -> Removals:
    emptied = _list_emptied(item, licence, answers, origins)
    if not emptied:
        return Removals()
    stated = Stated.of(licence.content, tx.item(licence.result.item, licence.result.item_version))
    required = list_required(tx, item, licence)
    fields = set()
    for question, name in values.match(stated.schemas, values.list_fields(item)).items():
        if question in emptied and name not in required and not _identifies_holder(stated.schemas[name]):
            fields |= {name, f"{name}_other"}
    titles = {group.title["zh-Hans"] for group in item.form.groups if group.name in emptied}
    tables = {table["schema"]["x-title"]["zh-Hans"] for table in licence.content.annex if table["name"] not in required}
    return Removals(frozenset(fields.intersection(stated.values)), frozenset(titles & tables))


def _list_emptied(item: ServiceItem, licence: Licence, answers: Mapping[str, Any], origins: Origins) -> set[str]:
    """A hidden question counts only if a change of the licence hides it, as "no partner" hides the partner's name. One
    that is hidden by "what changes?" is not applied for."""
    own = {name: origin for name, origin in origins.items() if origin.licence == licence.result.document_number}
    missing = {name for name, origin in own.items() if origin.state is State.EMPTIED and name not in answers}
    changed = {name for name, origin in own.items() if origin.state is State.CHANGED}
    emptied: set[str] = set()
    for answer in item.form.walk(answers) if missing else ():
        is_hidden_by_change = not (changed | emptied).isdisjoint(answer.question.asked_if.names)
        if answer.key in missing and (answer.is_asked or is_hidden_by_change):
            emptied.add(answer.key)
    return emptied


def list_required(tx: Transaction, item: ServiceItem, licence: Licence) -> set[str]:
    """Return what no licence of the type is issued without. An empty 变更后的地址 means that the address stays."""
    family = tx.catalogue.family_of(item.result.code) if item.result else []
    issuers = [member for member in family if member.result and "issues" in member.result.effects]
    own = [member for member in issuers if member.code == licence.result.item]
    local = [member for member in issuers if member.region == item.region]
    required: set[str] = set()
    for issuer in own or local or issuers:
        description = issuer.description
        required.update(description["form"].get("required", ()), list_office_numbers(description, {}))
        required.update(description["result"].get("granted", {}).get("required", ()))
    return required


def _identifies_holder(schema: Mapping[str, Any]) -> bool:
    return schema.get(facts.MARK) in (facts.NAME, facts.ID_NUMBER, facts.COMPANY_NAME, facts.CREDIT_CODE)
