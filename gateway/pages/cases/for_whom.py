"""What the page of a case shows of the applicant's answer to "for whom?"."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.for_whom import list_account_doubts
from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.pages.forms.plausibility import describe_warning
from gateway.web.masking import mask


def describe_for_whom(file: CaseFile, translate: Catalogue, *, masked: bool) -> list[tuple[str, str]]:
    """Return pairs of a label and an answer."""
    return describe_answer(file["case"].get("for_whom", {}), translate, masked=masked)


def describe_answer(given: Mapping[str, Any], translate: Catalogue, *, masked: bool) -> list[tuple[str, str]]:
    show = mask if masked else str
    lines = {}
    if "relation" in given:
        lines["for-whom.label"] = [translate.word("for-whom.relation", given["relation"])]
        if person := given.get("person"):
            lines["for-whom.label"] += [person["name"], show(person.get("id_number", ""))]
    if account := given.get("account"):
        lines["for-whom.payment"] = [account.get("holder", ""), show(account["number"]), account.get("bank", "")]
    return [(translate(key), " · ".join(filter(None, parts))) for key, parts in lines.items()]


def describe_account_doubts(file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
    """Return pairs of a label and a plausibility warning."""
    item, case = file["item"], file["case"]
    account = case.get("for_whom", {}).get("account")
    doubts = list_account_doubts(item, case["form"], account["number"]) if account else []
    return [(translate("for-whom.account.number"), describe_warning(doubt, item, translate)) for doubt in doubts]


def is_corrected(file: CaseFile) -> bool:
    return any((entry.get("details") or {}).get("for_whom_changed") for entry in file["history"])
