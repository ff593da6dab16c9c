"""Saves which answers of a form differ from what the applicant's account has confirmed. It saves only names of
fields. A company that states another company's name or credit code is refused."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.applicant_facts import COMPANY_NAME, CREDIT_CODE, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.joint_parts import asked_of
from services.cases.core.joint_parts import store as joint_store
from services.cases.core.parties import store as parties
from services.cases.core.store import clear_by_representative, clear_identified
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity.account_comparison import find_differing
from services.cases.documents.applicant_identity.commands import list_confirmed_fields, update_filer
from services.cases.documents.prefilling import store
from services.cases.documents.prefilling.id_card_waiver import is_about_account, names_own_company
from services.cases.rules.workflow.case import Case


def save_mismatches(tx: Transaction, number: str, item: ServiceItem, answers: Mapping[str, Any]) -> None:
    if found := _differing(tx, item, answers):
        _require_own_company(tx, item, answers, found)
        store.save_differing(tx.session, number, item.code, found)


def save_joint_mismatches(tx: Transaction, number: str, item: ServiceItem, answers: Mapping[str, Any]) -> None:
    """Save for each part of a joint case which answers differ from the account.

    Only the joint form says which questions are about the applicant. For example, a part may ask about its applicant
    where the joint form asks about the mother.
    """
    found = _differing(tx, item, answers)
    _require_own_company(tx, item, answers, found)
    for part in asked_of(item.parts, answers) if found else ():
        if fields := [field for field, source in part.fields.items() if source in found]:
            store.save_differing(tx.session, number, part.item, fields)


def update_mismatches(
    tx: Transaction, number: str, item: ServiceItem, answers: Mapping[str, Any], *, joint: str | None
) -> None:
    """Save which answers of a corrected form differ from the account. This replaces the earlier result.

    If the case is a part of a joint case, `joint` is the number of the joint case.
    """
    if tx.account is None:
        return
    found = _differing(tx, item, answers)
    if joint is not None:
        asked = _asked_of_applicant(tx, joint, item.code)
        found = [field for field in found if field in asked]
    if found and tx.actor.is_company:
        # a colleague may correct a form that still names the member who has filed it
        confirmed = list_confirmed_fields(tx, joint or number, item, answers)
        found = [field for field in found if field not in confirmed]
    _require_own_company(tx, item, answers, found)
    store.save_differing(tx.session, joint or number, item.code, found)
    update_filer(tx, joint or number, item, answers)


def update_identified(tx: Transaction, case: Case, item: ServiceItem, answers: Mapping[str, Any]) -> None:
    """Ask for the ID card after all if a corrected form names somebody else."""
    if case.is_identified and not (tx.account and is_about_account(item, answers, tx.account)):
        clear_identified(tx.session, case.number)
    if case.is_by_representative and not (tx.account and names_own_company(item, answers, tx.account)):
        clear_by_representative(tx.session, case.number)


def _differing(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> list[str]:
    return find_differing(item.description["form"], answers, tx.account or {})


def _require_own_company(
    tx: Transaction, item: ServiceItem, answers: Mapping[str, Any], differing: Collection[str]
) -> None:
    """A former name is accepted, because drafts and filed forms keep it. The result has the current one."""
    faults = []
    for name in differing:
        fact = item.description["form"]["properties"][name][MARK]
        if fact == CREDIT_CODE or (fact == COMPANY_NAME and not _was_named(tx, answers[name])):
            faults.append(Fault(pointer=f"/form/{name}", rule="ownCompany", value=True))
    if faults:
        raise InvalidInput(faults)


def _was_named(tx: Transaction, answer: str) -> bool:
    company = parties.load_company(tx.session, tx.actor.subject)
    if company is None:
        return False
    # the copy may not have the new name yet
    return any(is_same_name(answer, name) for name in (company.name, *company.former_names))


def _asked_of_applicant(tx: Transaction, joint: str, code: str) -> Collection[str]:
    """Return the fields of a part that the joint form asks about the applicant."""
    filed = joint_store.load(tx.session, joint)
    assert filed is not None  # noqa: S101 - a foreign key guarantees it
    whole = tx.item(filed.item, filed.item_version)
    asked = whole.description["form"]["properties"]
    return {
        field
        for part in whole.parts
        if part.item == code
        for field, source in part.fields.items()
        if MARK in asked[source]
    }
