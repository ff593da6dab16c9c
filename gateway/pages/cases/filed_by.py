"""Shows staff who has filed a case, and asks an officer before an approval for somebody whom nobody has verified."""

from __future__ import annotations

import unicodedata
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.case_responses import CaseFile
from gateway.i18n import Catalogue
from gateway.web.confirm_page import Confirmation, fields_of, render_confirmation
from gateway.web.page import Page, text_in
from onehall.contracts.errors import InvalidInput

FIELD: Final = "unverified"
_CONFIRMED: Final = "confirmed"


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
        if answer and _letters(answer) != _letters(account["name"]):
            warnings.append((translate.pick(field["x-title"]), translate("filed-by.other-name", name=account["name"])))
    return warnings


def _letters(name: str) -> str:
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", name).casefold()))


def read_choice(posted: FormData) -> dict[str, str]:
    return {FIELD: _CONFIRMED if text_in(posted, FIELD) == _CONFIRMED else "ask"}


def has_fault(error: InvalidInput, rule: str) -> bool:
    return any(fault["pointer"] == f"/{FIELD}" and fault["rule"] == rule for fault in error.faults)


def ask_to_confirm(page: Page, number: str, posted: FormData) -> Response:
    translate = page.translate
    fields = [(name, value) for name, value in fields_of(posted) if name != FIELD]
    question = Confirmation(
        about=number,
        title=translate("filed-by.confirm-title"),
        ends=[translate("filed-by.confirm-risk"), translate("filed-by.confirm-kept")],
        button=translate("filed-by.confirm-button"),
        keep=translate("filed-by.confirm-back"),
        action_url=f"{page.channel.base}/cases/{number}/actions",
        fields=[*fields, (FIELD, _CONFIRMED)],
    )
    return render_confirmation(page, question)
