"""The receipt that a citizen takes home from the counter. It is a single page, which the clerk sees and prints."""

from __future__ import annotations

from typing import Final

from starlette.responses import Response

from chassis.domain.case_outcome import UNAPPROVED
from chassis.domain.responses.case_file import CaseFile
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.cases import action_forms, status_text, workflow_steps
from gateway.pages.cases.approval_banner import is_approved_automatically
from gateway.pages.cases.progress_by_code import code_of, url_of
from gateway.pages.documents import missing_certificate_photo
from gateway.pages.documents.attachments import count_handed_in, document_names
from gateway.rpc.methods import cases
from gateway.web.outcome_words import find_wording
from gateway.web.page import ThisPage
from gateway.web.qr_codes import inline_svg

router = Router(prefix="/cases")

_TITLES: Final = {
    "submitted": "counter.submitted",
    "provisionally_accepted": "counter.provisional",
    "not_accepted": "counter.turned-down",
    "withdrawn": "counter.withdrawn",
    "lapsed": "counter.lapsed",
}
"""The title of the receipt for each status that is no plain acceptance."""
_ACCEPTING: Final = ("case.accepted", "case.provisionally-accepted")
_ENDING_ACCEPTANCE: Final = ("case.not-accepted", "case.lapsed")
"""After these entries of the history, a case has to be accepted again."""


@router.get("/{number:code}/receipt")
async def show_receipt(page: ThisPage, number: str) -> Response:
    file = await page.call(cases.get_case_file, number)
    page.reword(find_wording(file))
    contacts = file["contacts"]
    code = code_of(page, file["case"])
    title = _title_of(file)
    step = workflow_steps.current_of(file, page.translate)
    return page.render(
        "counter/receipt.html",
        case=file["case"],
        title=title,
        is_accepted=title != _TITLES["submitted"],
        has_failed=file["case"].get("outcome") in UNAPPROVED,
        awaits_visit=step is not None and step.is_visit and step.is_awaited,
        stands=status_text.for_applicant(file, page.translate),
        papers=_document_names(file, page.translate),
        needed=_list_needed(file, page.translate),
        department=status_text.department_of(file, page.translate),
        office=contacts["office"],
        halls=contacts["halls"][:1],
        qr=inline_svg(url_of(page.state.settings.base_url, code["progress_code"])),
        **code,
    )


def _title_of(file: CaseFile) -> str:
    """Return the key of the title. A correction can be requested before the acceptance and after it."""
    if is_approved_automatically(file):
        return "automatic.approved"
    status = file["case"]["status"]
    if status == "correction_requested" and not _was_accepted(file):
        status = "submitted"
    return _TITLES.get(status, "counter.accepted")


def _was_accepted(file: CaseFile) -> bool:
    for entry in reversed(file["history"]):
        if entry["event"] in _ACCEPTING:
            return True
        if entry["event"] in _ENDING_ACCEPTANCE:
            return False
    return False


def _document_names(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return the names of the documents that were handed in: those with a file, and those whose original the clerk has
    seen."""
    names = document_names(file["item"], translate)
    there = _list_with_files(file).union(file["documents"]["seen"])
    there -= _list_lacking_photo(file)
    return [name for code, name in names.items() if code in there]


def _list_needed(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return what the applicant still has to bring. Somebody who has only the receipt reads it nowhere else."""
    if requested := action_forms.missing_of(file, translate):
        return requested
    status = file["case"]["status"]
    missing: set[str] = set()
    if status == "submitted":
        missing.update(file["documents"]["missing"])
    # a case can be accepted without its certificate's photo, but not approved
    if status in ("submitted", "accepted"):
        missing |= _list_lacking_photo(file)
    names = document_names(file["item"], translate)
    return [name for code, name in names.items() if code in missing]


def _list_lacking_photo(file: CaseFile) -> set[str]:
    """Seeing the certificate's photo is not enough. One that was just taken counts, although it is not scanned yet."""
    photo = missing_certificate_photo.printed_in(file["item"])
    if photo and photo not in _list_with_files(file):
        return {photo}
    return set()


def _list_with_files(file: CaseFile) -> set[str]:
    codes = set()
    for document in file["documents"]["asked"]:
        if count_handed_in(document["files"]):
            codes.add(document["code"])
    return codes
