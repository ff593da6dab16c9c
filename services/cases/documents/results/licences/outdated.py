"""Finds the licences that state what was once true of their holder (docs/editors/families.md).

A value counts only if it was the holder's own when it was stated: a shop's address was never the company's, and a
child's name never the parent's.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.licence_changes import ChangedFact
from services.cases.catalogue import applicant_facts as facts
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store as filers
from services.cases.documents.results import domain
from services.cases.documents.results.domain import Licence
from services.cases.documents.results.licences import choices, family
from services.cases.documents.results.licences import store as licence_store
from services.cases.documents.results.licences.values import Stated
from services.cases.rules.case_number import filing_day

_OF_COMPANY: Final = (facts.COMPANY_NAME, "company-address", "representative")


@dataclass(frozen=True, slots=True)
class Outdated:
    licence: Licence
    stated: Stated
    facts: list[ChangedFact]

    @property
    def number(self) -> str:
        return self.licence.result.document_number


def list_outdated(tx: Transaction, account: Mapping[str, Any] | None) -> list[Outdated]:
    """`account` is the response of `identity.get_known_facts`. This takes one statement, and a second if any value
    differs."""
    current = _list_current(account or {})
    if not current:
        return []
    approvals = licence_store.list_approvals(tx.session, tx.ciphers, tx.actor.subject, tx.catalogue.family_members)
    compared = (_compare(tx, licence, current) for licence in approvals if _is_held(tx, licence))
    differing = [found for found in compared if found.facts and _is_about_holder(found.stated, account or {})]
    if not differing:
        return []
    matches = _load_matches(tx, approvals)
    outdated = []
    for found in differing:
        own = matches[_get_line(found.licence)]
        if changed := [change for change in found.facts if (change["fact"], change["stated"]) in own]:
            outdated.append(Outdated(found.licence, found.stated, changed))
    return outdated


def _list_current(account: Mapping[str, Any]) -> dict[str, str]:
    company = account.get("company")
    if company is None:
        return {facts.NAME: account["name"]} if account.get("verification") else {}
    if company["is_deregistered"]:
        return {}
    return {fact: value for fact in _OF_COMPANY if (value := company[facts.OF_COMPANY[fact]])}


def _is_held(tx: Transaction, licence: Licence) -> bool:
    result = licence.result
    if result.status != domain.VALID or result.status_on(filing_day(tx.now)) == domain.EXPIRED:
        return False
    if family.type_of(tx.catalogue, result) is None:
        return result.form == domain.CERTIFICATE
    return choices.is_licence(tx, licence)


def _compare(tx: Transaction, licence: Licence, current: Mapping[str, str]) -> Outdated:
    result = licence.result
    stated = Stated.of(licence.content, tx.item(result.item, result.item_version))
    values = [(field.get(facts.MARK, ""), str(stated.values[name])) for name, field in stated.schemas.items()]
    if result.company:
        values.insert(0, (facts.COMPANY_NAME, result.company["name"]))
    changed = [
        ChangedFact(fact=fact, stated=value, current=current[fact])
        for fact, value in dict.fromkeys(values)
        if fact in current and not is_same_name(value, current[fact])
    ]
    return Outdated(licence, stated, changed)


def _is_about_holder(stated: Stated, account: Mapping[str, Any]) -> bool:
    """A relative may have had the same name."""
    number = facts.find_answer({"properties": stated.schemas}, stated.values, facts.ID_NUMBER)
    if number is None or account.get("company"):
        return True
    return facts.is_about(facts.Known(facts.CERTIFICATE, {facts.ID_NUMBER: number}), list(facts.of_account(account)))


def _load_matches(tx: Transaction, approvals: Collection[Licence]) -> dict[str, set[tuple[str, str]]]:
    """Return the facts and values that were the holder's, by line. A renewal carries on an address that only its
    predecessor has matched."""
    by_case = filers.list_matches(tx, [licence.result.number for licence in approvals])
    by_line: dict[str, set[tuple[str, str]]] = defaultdict(set)
    for licence in approvals:
        own = by_line[_get_line(licence)]
        own.update((fact, value) for fact, value in by_case.get(licence.result.number, ()))
        if licence.result.company:
            own.add((facts.COMPANY_NAME, licence.result.company["name"]))
    return by_line


def _get_line(licence: Licence) -> str:
    return licence.content.line or licence.result.id
