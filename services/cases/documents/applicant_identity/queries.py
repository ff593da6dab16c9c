"""Tells the departments of a case who its parties are, and which answers were compared with the account."""

from __future__ import annotations

from onehall.contracts.actors import is_company
from onehall.contracts.identity_verification import Comparison, FiledBy, Filer, Party, PartyRole, Person
from services.cases.catalogue.applicant_facts import COMPANY_NAME, CREDIT_CODE, find_answer
from services.cases.core.store import FiledCase
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store
from services.cases.documents.applicant_identity.account_comparison import list_comparable
from services.cases.documents.applicant_identity.applicant_label import label_answers, label_filer
from services.cases.documents.applicant_identity.filer import unknown_filer


def get_filed_by(tx: Transaction, found: FiledCase) -> FiledBy:
    """The caller checks the reader. A case may have no record, as when it was imported."""
    case = found.case
    record = store.decrypt(tx, case.joint or case.number, found.filer)
    matches = record["matches"] if record else []
    schema = tx.item(case.item, case.item_version).description.get("form", {})
    comparisons: dict[str, Comparison] = {}
    for field, fact, answer in list_comparable(schema, found.form):
        comparisons[field] = "same" if [fact, answer] in matches else "not-compared"
    for field in found.differing:
        comparisons[field] = "differs"
    filer = record["filer"] if record else unknown_filer()
    return {**filer, "comparisons": comparisons}


def get_applicant_label(tx: Transaction, found: FiledCase, filer: Filer) -> str | None:
    """Return the label that the case has in the worklist."""
    case = found.case
    if found.company and is_company(case.applicant):
        return found.company.name
    if found.filer is not None:
        return label_filer(filer)
    return label_answers(case.applicant, tx.item(case.item, case.item_version).description.get("form", {}), found.form)


def list_parties(tx: Transaction, found: FiledCase, filer: Filer) -> list[Party]:
    """Return the applicant, and then the others. The caller checks the reader: a person must not learn whether the
    company that they have stated has an account."""
    case = found.case
    if is_company(case.applicant):
        member = _describe_person(filer["agent"], "agent")
        member["is_member"] = _is_filer_member(tx, found)
        return [_describe_company(tx, found, "applicant"), member]
    parties = [_describe_person(filer["person"], "applicant")]
    if filer["route"] == "agent":
        parties.append(_describe_person(filer["agent"], "agent"))
    stated = _describe_company(tx, found, "stated-company")
    if stated["credit_code"]:
        stated["is_member"] = None
        if found.company and found.company.is_announced:
            stated["is_member"] = case.applicant in found.company.members
        parties.append(stated)
    return parties


def _is_filer_member(tx: Transaction, found: FiledCase) -> bool | None:
    """Return whether the account that has filed for the company belongs to it now, or None if that is unknown."""
    record = store.decrypt(tx, found.case.joint or found.case.number, found.filer)
    if record is None or found.company is None or not found.company.is_announced:
        return None
    if record["filer"]["route"] == "agent":
        return record["subject"] in found.company.members
    # at a counter, the subject is the clerk
    contact = record.get("counter_contact")
    return contact["member"] in found.company.members if contact else None


def _describe_person(person: Person | None, role: PartyRole) -> Party:
    return {"role": role, "kind": "person", "name": person["name"] if person else None}


def _describe_company(tx: Transaction, found: FiledCase, role: PartyRole) -> Party:
    if company := found.company:
        return {
            "role": role,
            "kind": "company",
            "name": company.name,
            "credit_code": company.credit_code,
            "former_names": list(company.former_names),
            "state": company.state,
        }
    schema = tx.item(found.case.item, found.case.item_version).description.get("form", {})
    return {
        "role": role,
        "kind": "company",
        "name": find_answer(schema, found.form, COMPANY_NAME),
        "credit_code": found.case.stated_code or find_answer(schema, found.form, CREDIT_CODE),
        "former_names": [],
        "state": "unknown",
    }
