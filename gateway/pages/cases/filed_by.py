"""Shows staff who has filed a case."""

from __future__ import annotations

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from onehall.contracts.identity_verification import Party


def find_company(file: CaseFile) -> Party | None:
    """Return the company that applies, or that the applicant has stated."""
    return next((party for party in file.get("parties", ()) if party["kind"] == "company"), None)


def has_member_left(file: CaseFile) -> bool:
    return any(party["role"] == "agent" and party.get("is_member") is False for party in file.get("parties", ()))


def list_company_warnings(file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
    """Return a tag and a sentence for each warning that an approval will have to confirm."""
    company = find_company(file)
    warnings = []
    if company and company["state"] == "deregistered":
        warnings.append((translate("parties.deregistered"), translate("approval-warning.deregistered")))
    if company and company.get("is_member") is False:
        warnings.append((translate("parties.no-member"), translate("approval-warning.stated-company")))
    return warnings


def group_comparisons(file: CaseFile, translate: Catalogue) -> dict[str, list[str]]:
    """Map each outcome of the comparison with the account to the titles of its questions."""
    grouped: dict[str, list[str]] = {}
    if "filed_by" not in file:
        return grouped
    for name, field in file["item"].get("form", {}).get("properties", {}).items():
        if outcome := file["filed_by"]["comparisons"].get(name):
            grouped.setdefault(outcome, []).append(translate.pick(field["x-title"]))
    return grouped


def list_other_names(file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
    """Return a title and a warning if the form has another name than the account. An unverified name counts as not
    compared, because an equal one proves nothing. A different one is still worth a look."""
    if "filed_by" not in file:
        return []
    filer = file["filed_by"]
    account = filer["agent"] if filer["company"] else filer["person"]
    if account is None or account["verification"]:
        return []
    warnings = []
    for name, field in file["item"].get("form", {}).get("properties", {}).items():
        is_open = field.get("x-known") == "name" and filer["comparisons"].get(name) == "not-compared"
        answer = file["case"]["form"].get(name) if is_open else None
        if answer and not is_same_name(answer, account["name"]):
            warnings.append((translate.pick(field["x-title"]), translate("filed-by.other-name", name=account["name"])))
    return warnings
