"""The parties as they were at the filing. A case's page shows a company as it is today."""

from __future__ import annotations

from chassis.domain.case_record import Party
from onehall.contracts.actors import is_company
from onehall.contracts.identity_verification import Filer, PartyRole, Person
from services.cases.catalogue.applicant_facts import COMPANY_NAME, CREDIT_CODE, NAME, find_answer
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.store import LoadedCase


def list_parties(found: LoadedCase, item: ServiceItem, filer: Filer) -> list[Party]:
    schema = item.description.get("form", {})
    # the package can reach the applicant, who must not learn whether a company that they have stated has an account
    company = Party(
        role="stated-company",
        kind="company",
        name=find_answer(schema, found.form, COMPANY_NAME),
        credit_code=found.case.stated_code or find_answer(schema, found.form, CREDIT_CODE),
        identity="unverified",
        verified_by=None,
        current_name=None,
    )
    stated_name = find_answer(schema, found.form, NAME)
    if is_company(found.case.applicant):
        return [_as_applicant(company, found, filer), _describe_person("agent", filer["agent"])]
    parties = [_describe_person("applicant", filer["person"], stated_name)]
    if filer["route"] in ("agent", "written-authority"):
        parties.append(_describe_person("agent", filer["agent"]))
    if company["credit_code"]:
        parties.append(company)
    return parties


def _as_applicant(stated: Party, found: LoadedCase, filer: Filer) -> Party:
    party = stated.copy()
    party["role"] = "applicant"
    party["name"] = filer["company"] or stated["name"]
    party["identity"] = "not-recorded"
    if verification := filer.get("company_verification"):
        party["identity"] = "verified"
        party["verified_by"] = verification["method"]
    if found.company:
        party["credit_code"] = found.company.credit_code
        party["current_name"] = found.company.name
    return party


def _describe_person(role: PartyRole, person: Person | None, stated_name: str | None = None) -> Party:
    party = Party(
        role=role,
        kind="person",
        name=stated_name,
        credit_code=None,
        identity="not-recorded",
        verified_by=None,
        current_name=None,
    )
    if person:
        party["name"] = person["name"]
        party["identity"] = "unverified"
        if person["verification"]:
            party["identity"] = "verified"
            party["verified_by"] = person["verification"]["method"]
    return party
