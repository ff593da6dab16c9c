"""The page on which an applicant corrects a case, or hands in documents that were to follow."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from types import MappingProxyType
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.drafts import DraftConflict
from gateway.auth.channels import KIOSK_CHANNEL, VISIT_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.cases import action_forms, corrected_licence, corrected_person
from gateway.pages.cases.detail import NOTHING_POSTED, documents_context, show_page
from gateway.pages.cases.move_or_delete_file import change_files
from gateway.pages.cases.question_thread import REPLY
from gateway.pages.documents import evidence, online_forms
from gateway.pages.documents.attachments import (
    are_refused,
    document_names,
    earlier_files,
    hand_in_earlier,
    save_document_uploads,
    save_uploads,
    split_document_errors,
    url_after_upload,
)
from gateway.pages.documents.correction_documents import with_answers
from gateway.pages.forms import for_whom
from gateway.pages.forms.field_names import html_name
from gateway.pages.forms.full_form_parser import passed_on, posted_over
from gateway.pages.forms.repeating_groups import page_of_row, pressed_row, row_of, with_lists
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web import edit_conflicts
from gateway.web.csrf_and_security_headers import WITH_CAMERA
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound
from onehall.contracts.questions import flatten

router = Router(prefix="/cases")

_MAX_UNFOLDED: Final = 20
"""With more answers, the page folds the sections in which staff have requested nothing."""

FROM_ROW: Final = "_from_row"
"""The name of the hidden field with which the page of a row names its row. Posting it does not send the correction."""


@router.get("/{number:code}/correct")
async def show_correction(page: ThisPage, number: str) -> Response:
    file = await read_to_correct(page, number)
    if _answer_action(file) is None:
        return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)
    form = FilledForm.filled(file["item"], file["case"]["form"], page.translate)
    if form.has_rows and page.unsent and page.unsent.typed and page.unsent.sent_to == page.request.url.path:
        # form recovery fills in fields, and rows have none on this page
        form = corrected_form(page, file, FormData([*page.unsent.typed]))
    return await correction_page(page, file, form)


async def read_to_correct(page: Page, number: str) -> CaseFile:
    return for_whom.add_to_correction(page, await page.call(cases.get_case_file, number))


def corrected_form(page: Page, file: CaseFile, posted: FormData) -> FilledForm:
    return posted_over(file["item"], file["case"]["form"], posted, page.translate)


@router.post("/{number:code}/correct")
async def correct_case(page: ThisPage, number: str) -> Response:
    posted = await save_uploads(page, lambda _: {"number": number})
    file = await read_to_correct(page, number)
    form, seen = corrected_form(page, file, posted), action_forms.seen_in(posted)
    if are_refused(page):
        return await correction_page(page, file, form, 422, posted=posted)
    if row := pressed_row(posted, file["item"]) or pressed_row(posted, file["item"], FROM_ROW):
        return _row_page(page, file, form, posted, row) or await _show_again(page, file, posted)
    if _answer_action(file) and (followed := await corrected_licence.follow_choice(page, file, form, posted)):
        return await correction_page(page, file, followed, 409, posted=corrected_licence.mark_shown(posted, followed))
    if cleared := corrected_person.follow_choice(page, file, form, posted):
        return await correction_page(page, file, cleared, 409, posted=corrected_person.mark_shown(posted, cleared))
    if more := form.newly_asked(posted):
        return await correction_page(page, file, more, posted=posted)
    if (with_warnings := form.with_unseen_warnings(posted)).has_faults:
        return await correction_page(page, file, with_warnings, 422, posted=posted)
    details: dict[str, Any] | None = {"seen": seen} if page.channel is VISIT_CHANNEL else None
    if confirmed := online_forms.read_ticked(posted):
        details = {**(details or {}), "confirmations": confirmed}
    if any(name in posted for name in for_whom_fields.FIELDS):
        details = {**(details or {}), "for_whom": for_whom_fields.to_request(form.content)}
    answers = for_whom_fields.without_fields(form.content)
    account = await account_of(page.rpc, page.actor)
    args = (text_in(posted, REPLY) or None, answers, details, evidence.version_in(posted))
    try:
        await page.call(cases.act_on_case, number, _answer_action(file) or "correct", *args, account=account)
    except InvalidInput as error:
        if error.faults[0]["pointer"] == "/note":
            message = describe_error(error.faults[0], page.translate)
            form = replace(form, other_faults=(message,))
            return await correction_page(page, file, form, 422, at={REPLY: message}, posted=posted)
        at, others = split_document_errors(error.faults, with_answers(file, form.content)[0]["item"], page)
        form = form.with_errors(others, document_names(file["item"], page.translate))
        return await correction_page(page, file, form, 422, at=at, posted=posted)
    except ActionNotAllowed, CaseChanged:
        file = await read_to_correct(page, number)
        return await _show_changed(page, file, form, posted)
    return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)


def _row_page(page: Page, file: CaseFile, form: FilledForm, posted: FormData, row: str) -> Response | None:
    if not _answer_action(file):
        return None
    notes = [*action_forms.missing_of(file, page.translate), *filter(None, [action_forms.request_note(file)])]
    return row_page(page, file["item"], form, posted, row, requested=action_forms.requested_fields(file), notes=notes)


def row_page(
    page: Page,
    item: dict[str, Any],
    form: FilledForm,
    posted: FormData,
    row: str,
    *,
    requested: Collection[str] = (),
    notes: Sequence[str] = (),
) -> Response | None:
    """Respond with the page of a row if it was just opened, or if its answers have led to more questions."""
    part = page_of_row(form, item, row).without_gaps()
    shown = part.newly_asked(posted) if FROM_ROW in posted else part
    if not (shown and shown.sections):
        return None
    return page.render(
        "cases/correct_row.html",
        item=item,
        form=shown.for_browser(None).with_requested(requested),
        action=f"{page.request.url.path}#{row}",
        hidden=[*passed_on(posted, form, FROM_ROW), (FROM_ROW, row)],
        notes=notes,
    )


@router.post("/{number:code}/correct/documents/{document:code}")
async def add_to_correction(page: ThisPage, number: str, document: str) -> Response:
    """Hand in a file from the page of a correction. Without scripts, the answers on the page are posted, too. They are
    only saved when the correction is sent, so the page shows them again."""
    posted = await save_document_uploads(page, {"number": number}, document)
    file = await read_to_correct(page, number)
    if "_version" not in posted:
        return RedirectResponse(url_after_upload(page, f"{page.channel.base}/cases/{number}/correct", document), 303)
    return await _show_again(page, file, posted)


@router.post("/{number:code}/correct/earlier/{document:code}")
async def add_earlier_to_correction(page: ThisPage, number: str, document: str) -> Response:
    """Hand in documents of an earlier case again, from the page of a correction. The answers on the page are posted,
    too, and the page shows them again."""
    posted = await save_uploads(page, lambda _: {"number": number})
    await hand_in_earlier(page, {"number": number}, document)
    return await _show_again(page, await read_to_correct(page, number), posted)


@router.post("/{number:code}/correct/remove-document")
@router.post("/{number:code}/correct/move-document")
async def remove_from_correction(page: ThisPage, number: str) -> Response:
    """Delete a file that was not submitted yet. The answers on the page are posted, too, and the page shows them
    again."""
    posted = await save_uploads(page, lambda _: {"number": number})
    file = await _without(page, number, posted)
    if "_version" not in posted:
        return RedirectResponse(f"{page.channel.base}/cases/{number}/correct#documents", 303)
    return await _show_again(page, file, posted)


@router.post("/{number:code}/remove-document")
async def remove_from_case(page: ThisPage, number: str) -> Response:
    await _without(page, number, await save_uploads(page, lambda _: {"number": number}))
    return RedirectResponse(f"{page.channel.base}/cases/{number}#documents", 303)


@router.get("/{number:code}/correct/remove-document")
@router.get("/{number:code}/correct/move-document")
@router.get("/{number:code}/remove-document")
async def return_to_files(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}/correct#documents", 303)


async def _without(page: Page, number: str, posted: FormData) -> CaseFile:
    """Delete the file whose button was pressed, and return the case. If the button was pressed twice, or the answer was
    submitted in the meantime, the page shows what is there now."""
    with suppress(NotFound, ActionNotAllowed):
        await change_files(page, posted)
    return await read_to_correct(page, number)


def _answer_action(file: CaseFile) -> str | None:
    """Return the action with which the applicant hands in what staff have requested: `correct` or `supply`. Return
    `None` if neither is possible."""
    return next((action for action in ("correct", "supply") if action in file["actions"]), None)


async def _show_again(page: Page, file: CaseFile, posted: FormData) -> Response:
    """Show the page of the correction with the answers that were on it."""
    form = corrected_form(page, file, posted)
    if _answer_action(file) is None:
        return await show_over(page, file, form, posted)
    return await correction_page(page, file, form, posted=posted)


async def _show_changed(page: Page, file: CaseFile, form: FilledForm, posted: FormData) -> Response:
    """Say why a correction was not sent, and show everything that was typed. Staff have asked for something else since
    the page was opened, or somebody has corrected the form."""
    if _answer_action(file) is None:
        return await show_over(page, file, form, posted)
    version = evidence.version_in(posted)[0]
    with_conflicts = replace(
        form.with_conflicts(_corrected_since(file, form, version)), other_faults=(page.translate("correct.changed"),)
    )
    return await correction_page(page, file, with_conflicts, 412, posted=posted)


def _corrected_since(file: CaseFile, form: FilledForm, version: int) -> list[DraftConflict]:
    """Return the conflicts for this form: answers that were corrected by evidence after this `version` of the case, and
    for which the form has a different value."""
    saved = file["case"]["form"]
    return [
        {"field": name, "stands": saved.get(name), "refused": form.content.get(name), "channel": entry["channel"]}
        for entry in file["history"]
        if entry["sequence"] > version and entry["event"] == "case.form-corrected"
        for name in (entry.get("details") or {}).get("fields", ())
        if form.content.get(name) != saved.get(name)
    ]


async def show_over(page: Page, file: CaseFile, form: FilledForm, posted: FormData) -> Response:
    """Say that staff no longer wait for a correction, and show the answers that were typed for it."""
    new, saved = (flatten(file["item"], answers)[1] for answers in (form.content, file["case"]["form"]))
    number, typed = file["case"]["number"], replace(form, content=new).changed_from(saved)
    if reply := text_in(posted, REPLY):
        typed = [*typed, (page.translate("ask.your-answer"), reply)]
    if not typed or page.channel is KIOSK_CHANNEL:
        return await show_page(page, number, 409, page.translate("correct.over"))
    return edit_conflicts.show_unsaved(
        page, 409, page.translate("correct.over"), typed, f"{page.channel.base}/cases/{number}"
    )


async def correction_page(
    page: Page,
    file: CaseFile,
    form: FilledForm,
    status: int = 200,
    *,
    at: Mapping[str, str] = MappingProxyType({}),
    posted: FormData = NOTHING_POSTED,
) -> Response:
    """Respond with the page of a correction. It has both the form and the documents, since staff may have asked for
    changes in either.

    `at` has the errors of documents by their codes, and that of the reply.
    """
    earlier = await earlier_files(page, {"number": file["case"]["number"]}, file["documents"])
    corrected, added = with_answers(file, form.content)
    context, named = documents_context(page, corrected, at, earlier), action_forms.requested_documents(file)
    context["documents"] = [each for each in context["documents"] if not named or each["code"] in {*named, *added}]
    unconfirmed = [
        page.translate("form.fault", label=online.name, fault=online.fault)
        for online in context["online_forms"]
        if online.fault
    ]
    form = replace(form, other_faults=(*form.other_faults, *unconfirmed))
    context["declarations_at"] = context["documents_at"]
    context["documents_at"] += "/correct"
    requested = action_forms.requested_fields(file)
    return page.render(
        "kiosk/correct.html" if page.channel is KIOSK_CHANNEL else "cases/correct.html",
        status=status,
        headers=WITH_CAMERA if page.channel is VISIT_CHANNEL else None,
        case=file["case"],
        item=file["item"],
        anchors=[row_of(each) or html_name(each) for each in requested],
        is_folded=any(requested) and len(form.answered) > _MAX_UNFOLDED,
        form=with_lists(form.with_requested(requested), file["item"], masked=page.channel is KIOSK_CHANNEL),
        note=action_forms.request_note(file),
        missing=action_forms.missing_of(file, page.translate),
        is_unsent=action_forms.is_unsent(file),
        papers_named=[*named, *sorted(added)],
        shown_licence=corrected_licence.find_shown(file, posted),
        shown_person=text_in(posted, corrected_person.SHOWN),
        reply=text_in(posted, REPLY),
        reply_error=at.get(REPLY, ""),
        seen_at_counter=action_forms.seen_in(posted) if page.channel is VISIT_CHANNEL else None,
        **context,
    )
