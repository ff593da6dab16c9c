"""The detail page of a case: its history, its documents, and the actions that the visitor can take."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import partial
from types import MappingProxyType
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView
from chassis.util import clock
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.cases import (
    action_forms,
    applicant_view,
    approval_fields,
    progress_by_code,
    proposal_panel,
    question_thread,
    staff_view,
    status_text,
    step_records,
)
from gateway.pages.cases.for_whom import describe_for_whom, is_corrected
from gateway.pages.cases.held_licence import describe_held, describe_licence
from gateway.pages.cases.legal_notes import describe_legal_notes
from gateway.pages.documents import declarations, evidence, online_forms
from gateway.pages.documents.attachments import (
    OPEN,
    EarlierFile,
    are_refused,
    described,
    document_names,
    is_attached,
    save_document_uploads,
    save_uploads,
    url_after_upload,
)
from gateway.pages.forms.schema_form import FilledForm
from gateway.pages.ratings.rating_form import closing_in, shown_of
from gateway.questions.answer_text import in_words
from gateway.rpc.methods import cases, rating
from gateway.usecases.filing_context import account_of
from gateway.web.csrf_and_security_headers import WITH_CAMERA
from gateway.web.outcome_words import find_wording
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from onehall.contracts.errors import OTHER_HALL, ActionNotAllowed, CaseChanged, Fault, InvalidInput, NotPermitted

router = Router(prefix="/cases")

NOTHING_POSTED: Final = FormData()


@router.get("/{number:code}")
async def show_case(page: ThisPage, number: str) -> Response:
    seen_at = clock.timestamp()
    try:
        file = await read_file(page, number)
    except NotPermitted as refusal:
        if OTHER_HALL not in refusal.args:
            raise
        return await _show_progress_only(page, number)
    if _is_mine(page, file["case"]):
        page.note_case_seen(number, seen_at, _find_last_change(file))
        # A closed case needs its second RPC for the rating.
        if file["case"]["status"] != "closed":
            await page.mark_seen_cases_read()
    return await show_page(page, number, file=file)


async def _show_progress_only(page: Page, number: str) -> Response:
    progress = await page.call(cases.get_progress_by_number, number)
    stands = status_text.for_anybody(progress, page.translate)
    return page.render("cases/progress_at_other_hall.html", case=progress, tasks=progress["tasks"], stands=stands)


def _find_last_change(file: CaseFile) -> float:
    times = [datetime.fromisoformat(entry["at"]).timestamp() for entry in file["history"]]
    return max(times, default=clock.timestamp())


async def read_file(page: Page, number: str) -> CaseFile:
    """Return a case with everything that its page shows. The department's standard texts are in the reader's
    language."""
    file = await page.call(cases.get_case_file, number, language=page.translate.language, tells=True)
    page.reword(find_wording(file))
    if proposal_panel.is_required(file):
        page.translate = page.translate.for_proposal()
    return file


async def show_page(
    page: Page,
    number: str,
    status: int = 200,
    error: str = "",
    error_at: str = "actions",
    ticked: Collection[str] = (),
    posted: FormData = NOTHING_POSTED,
    file: CaseFile | None = None,
    errors: Sequence[Fault] = (),
) -> Response:
    """Respond with the page of a case.

    `posted` is what was typed into the form with the actions. After an error, the page shows all of it again. `file` is
    the data that `read_file` returns, if it was already read. `errors` are those that the page shows at fields.
    """
    file = file or await read_file(page, number)
    case, item = file["case"], file["item"]
    is_mine = _is_mine(page, case)
    shown = {
        "case": case,
        "actions": file["actions"],
        "joint": file["joint"],
        "form": FilledForm.filled(item, case["form"], page.translate) if item.get("form") else None,
        "in_words": partial(_named, item, page),
        "checks_in_words": action_forms.checks_in_words,
        "cross_region": action_forms.cross_region_of(file, page.translate),
        "is_mine": is_mine,
        "for_whom": describe_for_whom(file, page.translate, masked=is_mine),
        "is_for_whom_corrected": is_corrected(file),
        "partner": applicant_view.partner_of(page, file),
        "fault": error,
        "fault_at": error_at,
        "faults": errors,
        "was_granted": in_words(file["result"]["granted"], page.translate) if file["result"] else [],
        "licence": describe_licence(file, page.translate),
        "held_licences": describe_held(file, page.translate),
        "renewal": file.get("renewal"),
        "may_apply_again": file.get("may_apply_again", False),
        "begun_from": file.get("begun_from"),
        "step_rules": file.get("steps", {}),
        "thread": question_thread.described(file, page, posted),
        "may_ask": "questions" in file and file["questions"]["may_ask"],
        "evidence": evidence.described(file, page),
        **describe_legal_notes(file, page.translate.language),
        **await _rating(page, file),
        **declarations.described(file, page, ticked),
        **documents_context(page, file),
    }
    if is_mine:
        just_submitted = "submitted" in page.request.query_params
        shown["just_changed_rating"] = "rating-changed" in page.request.query_params
        own = applicant_view.described(page, file, shown) | progress_by_code.code_of(page, case)
        template = "kiosk/case.html" if page.channel is KIOSK_CHANNEL else "cases/case.html"
        # an approval has good wishes of its own at the top of the page (`good_news`)
        wish = item.get("wishes", {}).get("sent") if just_submitted and not case["decision"] else None
        headers = WITH_CAMERA if page.channel is VISIT_CHANNEL else None
        return page.render(
            template, status=status, headers=headers, just_submitted=just_submitted, wish=wish, **shown, **own
        )
    shown["just_granted"] = await approval_fields.just_granted(page)
    shown["day_unit"] = file["item"].get("day_unit")
    return page.render(
        "cases/case_staff.html", status=status, **shown, **staff_view.described(page, file, shown, posted)
    )


def _named(item: dict[str, Any], page: Page, codes: list[str]) -> str:
    """Return the names of the documents with these codes as one text."""
    names = document_names(item, page.translate)
    return page.translate("list.comma").join(names.get(code, code) for code in codes)


def documents_context(
    page: Page,
    file: CaseFile,
    errors: Mapping[str, str] = MappingProxyType({}),
    earlier: Mapping[str, list[EarlierFile]] = MappingProxyType({}),
) -> dict[str, Any]:
    case = file["case"]
    is_open = case["status"] in OPEN
    may_attach = case["applicant"] == page.actor.subject and is_open
    # the applicant can hand in everything that staff have requested, even if the platform could get it from an issuer
    named = set(action_forms.requested_documents(file)) - evidence.fetched(file)
    also = evidence.left_to_applicant(file) | named if may_attach else ()
    documents = described(file["item"], file["documents"], page, also, errors, earlier, case.get("form") or {})
    for document in documents:
        document["is_required"] |= document["code"] in named
        document["is_missing"] |= document["code"] in named.intersection(file.get("outstanding", ()))
    return {
        "is_open": is_open,
        # after the end of a case, no document is missing: the applicant may have shown one at the counter
        "documents": [each for each in documents if is_open or each["files"]],
        "online_forms": online_forms.describe_forms(file["item"], file["documents"], page.translate, errors),
        "step_records": step_records.records_of(file, page),
        "documents_at": f"{page.channel.base}/cases/{case['number']}",
        "may_attach": may_attach,
        "may_remove": False,
        "upload_target": {"case": case["number"]},
        "attached": is_attached(page),
    }


def _is_mine(page: Page, case: CaseView) -> bool:
    """Return whether the visitor is the applicant. Staff can also file cases for themselves, as citizens."""
    return not page.actor.works_on_cases or case["applicant"] == page.actor.subject


async def _rating(page: Page, file: CaseFile) -> dict[str, Any]:
    """Return data about the rating of the closing of a case. An anonymous rating is not shown, but nobody is asked to
    rate again."""
    closing = None
    if file["case"]["status"] == "closed":
        listed = await page.call(rating.list_encounters, shown_of(file))
        closing = closing_in(listed["items"])
    return {"rating": closing and closing["rating"], "is_rated": bool(closing and closing["is_rated"])}


@router.post("/{number:code}/declarations")
async def declare(page: ThisPage, number: str) -> Response:
    ticked = declarations.declared_in(await save_uploads(page, lambda _: {"number": number}))
    if are_refused(page):
        return await show_page(page, number, 422, ticked=ticked)
    try:
        await page.call(cases.declare_documents, number, ticked)
    except InvalidInput as error:
        # respond without a redirect, since the reason is private and must not be in a URL
        return await show_page(
            page, number, 422, describe_error(error.faults[0], page.translate), error_at="declarations", ticked=ticked
        )
    except ActionNotAllowed:
        # the case was decided in the meantime, so the page shows its present state
        pass
    return RedirectResponse(f"{page.channel.base}/cases/{number}#declared", 303)


@router.post("/{number:code}/confirmations")
async def confirm_forms(page: ThisPage, number: str) -> Response:
    posted = await page.form()
    ticked = online_forms.read_ticked(posted)
    if not ticked:
        return await show_page(page, number, 422, page.translate("online-form.tick"), error_at="confirmations")
    account = await account_of(page.rpc, page.actor)
    try:
        await page.call(cases.confirm_forms, number, ticked, evidence.version_in(posted), account)
    except InvalidInput as error:
        message = describe_error(error.faults[0], page.translate)
        return await show_page(page, number, 422, message, error_at="confirmations")
    except ActionNotAllowed, CaseChanged:
        return await show_page(page, number, 409, page.translate("online-form.changed"), error_at="confirmations")
    return RedirectResponse(f"{page.channel.base}/cases/{number}#online-forms", 303)


@router.get("/{number:code}/confirmations")
async def return_from_confirming(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#online-forms", 303)


@router.get("/{number:code}/declarations")
async def return_from_declaring(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#declared", 303)


@router.post("/{number:code}/documents/{document:code}")
async def add_to_case(page: ThisPage, number: str, document: str) -> Response:
    posted = await save_document_uploads(page, {"number": number}, document)
    if ticked := declarations.declared_in(posted):
        return await show_page(page, number, ticked=ticked)
    return RedirectResponse(url_after_upload(page, f"{page.channel.base}/cases/{number}", document), 303)
