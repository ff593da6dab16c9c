"""Handles the forms on the page of a case: an action, perhaps after a confirmation, or an internal note."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final
from urllib.parse import urlencode

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.confirmed_warnings import list_unconfirmed
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.cases import CaseView
from gateway.auth.channels import KIOSK_CHANNEL, WEB_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.i18n import is_language
from gateway.pages.cases import (
    approval_fields,
    approval_warnings,
    certificate_conflict,
    extension_fields,
    just_decided,
    proposal_panel,
    refusal_confirmation,
    result_edits,
    result_file,
    saved_entries,
    second_officer_panel,
    withholding,
    worklist,
)
from gateway.pages.cases.action_forms import REASONED, find_form
from gateway.pages.cases.detail import read_file, show_page
from gateway.pages.casework import marked_as_wrong, second_officer_confirmation
from gateway.pages.casework.applicant_questions import ASK, ASK_BUTTON, warn_of_correction
from gateway.pages.documents import evidence, missing_certificate_photo
from gateway.pages.documents.attachments import document_names
from gateway.rpc.methods import cases
from gateway.web import edit_conflicts
from gateway.web.confirm_page import Confirmation, fields_of, is_cancelled, is_confirmed, render_confirmation
from gateway.web.outcome_words import WORDING_FIELD
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from gateway.web.templates import whose
from gateway.web.text_size import requested_size
from onehall.contracts.action_warnings import NOTHING_LISTED
from onehall.contracts.clock_entries import BY_CLOCK
from onehall.contracts.collection import OUTCOMES
from onehall.contracts.errors import (
    ANOTHER_OFFICER,
    SIGNATURE,
    ActionNotAllowed,
    CaseChanged,
    CorrectionAlreadyRequested,
    Fault,
    InvalidInput,
    NotPermitted,
)

router = Router(prefix="/cases")

NEXT: Final = "next"

_CONFLICT_MESSAGES: Final = {409: "case.action-too-late", 412: "case.changed-meanwhile"}
"""The text that the page shows if an action was refused because the case has changed since somebody read it. It depends
on the HTTP status of the refusal."""


@router.get("/{number:code}/actions")
async def ask_before_acting(page: ThisPage, number: str, action: str = "") -> Response:
    """Show the question whether the applicant really wants to withdraw a case. For any other action, redirect to the
    case.

    Actions are posted to this URL. Browsers also open it with GET if somebody reloads the response to a post, or reads
    that page in another language.
    """
    url = f"{page.channel.base}/cases/{number}"
    if action != "withdraw":
        return RedirectResponse(url, 303)
    file = await page.call(cases.get_case_file, number)
    if action not in file["actions"]:
        return RedirectResponse(url, 303)
    name = page.translate.pick(file["case"]["item_name"]) + whose(file["case"], page.channel is KIOSK_CHANNEL)
    consequences = [
        page.translate("second-attempt.withdraw-ends" if file.get("may_apply_again") else "sure.withdraw-ends")
    ]
    if file["joint"]:
        consequences.append(page.translate("sure.withdraw-part"))
    if renewal := file.get("renewal"):
        consequences.append(page.translate("sure.withdraw-renewal", day=page.translate.day(renewal["last_day"])))
    return render_confirmation(
        page,
        Confirmation(
            title=page.translate("sure.withdraw", name=name),
            ends=consequences,
            button=page.translate("sure.withdraw-button"),
            keep=page.translate("sure.withdraw-keep"),
            page=url,
            action_url=f"{url}/actions",
            fields=[("action", action), ("_version", str(file["case"]["sequence"]))],
        ),
    )


@router.post("/{number:code}/actions")
async def act_on_case(page: ThisPage, number: str) -> Response:
    posted, file_error = await result_file.read_form(page, number)
    page.reword(text_in(posted, WORDING_FIELD))
    if proposal_panel.FIELD in posted:
        page.translate = page.translate.for_proposal()
    action = _action_in(posted)
    approves = find_form(action).approves
    if approves and page.is_unseen:
        # a double click has answered a question that nobody has read
        posted = certificate_conflict.without_choice(approval_warnings.without_confirmed(posted))
    if approves and proposal_panel.FIELD not in posted:
        # An approval issues the entries, so they need saving only if it is held up.
        response = await _handle_button(page, number, action, posted, file_error)
        if isinstance(response, RedirectResponse):
            return response
        return await _save_entries(page, number, posted) or response
    # After another action, the case may no longer be this officer's. A proposal may be sent back.
    if error_page := await _save_entries(page, number, posted):
        return error_page
    return await _handle_button(page, number, action, posted, file_error)


async def _save_entries(page: Page, number: str, posted: FormData) -> Response | None:
    """Return the page with the error if they cannot be saved."""
    try:
        await saved_entries.save(page, number, posted)
    except InvalidInput as error:
        return await show_page(page, number, 422, posted=posted, errors=error.faults)
    return None


async def _handle_button(page: Page, number: str, action: str, posted: FormData, file_error: str) -> Response:
    if file_error:
        return await show_page(page, number, 422, file_error, result_file.FIELD_ID, posted=posted)
    if result_file.is_too_late(page):
        file = await read_file(page, number)
        # an approval without a file is a colleague's, and not the first press of this button
        repeated = action if file["result"] and file["result"].get("has_file") else ""
        return await _show_changed(page, file, repeated, posted, 409)
    if result_file.REMOVE in posted:
        return await _remove_result_file(page, number, posted)
    if is_cancelled(posted) or ("action" in posted and not action):
        # no action was chosen: somebody has pressed Enter in a field, only uploaded a file, or gone back from a
        # question. Show the form with what was typed
        return await show_page(page, number, posted=posted)
    if action in REASONED and not is_confirmed(posted):
        return await _ask_before_refusing(page, number, action, posted)
    if marked_as_wrong.needs_question(action, posted) and (
        question := await marked_as_wrong.ask(page, number, action, posted)
    ):
        return question
    return await _act(page, number, action, posted)


async def _remove_result_file(page: Page, number: str, posted: FormData) -> Response:
    try:
        await page.call(cases.remove_result_file, number)
    except ActionNotAllowed, NotPermitted:
        return await show_page(page, number, 409, page.translate(_CONFLICT_MESSAGES[409]), posted=posted)
    return await show_page(page, number, posted=posted)


def _action_in(posted: FormData) -> str:
    """Return the name of the action that was chosen. There are two kinds of buttons for it: those named `action` lead
    back to the case, and those named `next` to the next case."""
    if ASK_BUTTON in posted:
        return ASK
    if marked_as_wrong.CORRECT_BUTTON in posted:
        return "request_correction"
    return text_in(posted, NEXT) or text_in(posted, "action")


async def _ask_before_refusing(
    page: Page, number: str, action: str, posted: FormData, error: str = "", faults: Sequence[Fault] = ()
) -> Response:
    """Ask for the reason of a refusal, and show its consequences. Nothing has happened yet, so this page may be
    reloaded."""
    file = await read_file(page, number)
    if _has_changed(file, evidence.version_in(posted)):
        return await _show_changed(page, file, action, posted, 412)
    if action not in refusal_confirmation.possible_in(file):
        return await _show_changed(page, file, action, posted, 409)
    refusal = refusal_confirmation.refusal_of(file, action, posted, page.translate, error, faults)
    refill = [*refusal.fields, (f"{action}.reason", refusal.reason)]
    question = refusal.question
    if question:
        refill.append((question.name, question.chosen))
    if refusal.extension:
        refill += [(extension_fields.DAYS, refusal.extension.days), (extension_fields.RULE, refusal.extension.rule)]
    status = 422 if error or faults or (question and question.error) else 200
    section = "/work" if NEXT in posted else "/cases"
    return page.render(
        "shared/confirmations/refusal.html", status, posted=refill, refusal=refusal, case=file["case"], section=section
    )


def _has_changed(file: CaseFile, read: list[int]) -> bool:
    """Optimistic locking: return whether somebody has changed the case since the version that staff have `read`.
    Entries that the platform writes by itself as time passes do not count."""
    if read == [file["case"]["sequence"]]:
        return False
    since = [entry for entry in file["history"] if entry["sequence"] > read[0]]
    return not since or any(entry["event"] not in BY_CLOCK for entry in since)


async def _act(page: Page, number: str, action: str, posted: FormData) -> Response:
    try:
        posted = await _save_internal_note(page, number, posted)
        note = refusal_confirmation.note_in(posted, action)
        case = await _do(page, number, action, note, posted)
    except (ActionNotAllowed, CaseChanged) as error:
        file = await read_file(page, number)
        return await _show_changed(page, file, action, posted, 412 if isinstance(error, CaseChanged) else 409)
    except CorrectionAlreadyRequested:
        return await show_page(page, number, 409, page.translate("case.correction-once"), posted=posted)
    except NotPermitted as error:
        if second_officer_panel.is_needed(error):
            return await second_officer_confirmation.ask(
                page, number, action, note, versions=evidence.version_in(posted)
            )
        if SIGNATURE in error.args:
            # the office has set its rule since the page was opened
            return await show_page(page, number, 403, page.translate("signing-desk.now-needed"), posted=posted)
        why = "problem.another-officer" if ANOTHER_OFFICER in error.args else "case.action-not-yours"
        return await show_page(page, number, 403, page.translate(why), posted=posted)
    except InvalidInput as error:
        return await _ask_for_more(page, number, action, posted, error)
    if action in just_decided.PASSED_ON and case and _has_left_department(page, case):
        action = just_decided.PASSED_ON[action]
    response = await _redirect_after_action(page, number, action, posted)
    if case and "offices" in case:
        just_decided.remember_label(page, response, number, page.translate.pick(case["offices"]["competent"]["name"]))
    return response


def _has_left_department(page: Page, case: CaseView) -> bool:
    is_at_work = page.actor.has_role("officer") and page.actor.subject != case["applicant"]
    return is_at_work and page.actor.department not in (case["department"], case["handled_by"])


async def _ask_for_more(page: Page, number: str, action: str, posted: FormData, error: InvalidInput) -> Response:
    """Ask for the input that an action still needs, on a separate page or at the field on the page of the case."""
    if error.faults[0]["pointer"] == "/dry_run":
        return await show_page(page, number, posted=posted)
    if all(field_error["rule"] == "original" for field_error in error.faults):
        return await _ask_whether_seen(page, number, action, posted)
    if action in REASONED:
        return await _ask_again_before_refusing(page, number, action, posted, error)
    if NOTHING_LISTED in list_unconfirmed(error):
        return warn_of_correction(page, number, posted)
    if warnings := approval_warnings.list_warnings(error, posted):
        return await approval_warnings.ask_to_confirm(page, number, posted, warnings, error)
    if certificate_conflict.is_needed(error):
        return await certificate_conflict.ask(page, number, posted, error)
    if find_form(action).approves and error.faults[0]["pointer"] == withholding.POINTER:
        return await show_page(page, number, 422, posted=posted, errors=error.faults)
    if approval_fields.has_field_errors(error.faults):
        return await show_page(page, number, 422, posted=posted, errors=error.faults)
    at = "note" if error.faults[0]["pointer"] in ("/note", "/action") or action == ASK else "actions"
    return await show_page(page, number, 422, _note_error(page, error, action), at, posted=posted)


async def _ask_again_before_refusing(
    page: Page, number: str, action: str, posted: FormData, error: InvalidInput
) -> Response:
    fault = error.faults[0]
    if list_unconfirmed(error) or fault["rule"] == "withholdingNeeded":
        # the page shows the warning or the open question by itself
        return await _ask_before_refusing(page, number, action, posted)
    message = ""
    if fault["pointer"] not in extension_fields.POINTERS:
        message = refusal_confirmation.describe_reason_error(action, fault, page.translate)
    return await _ask_before_refusing(page, number, action, posted, message, error.faults)


async def _do(page: Page, number: str, action: str, note: str, posted: FormData) -> CaseView | None:
    if action == missing_certificate_photo.ASK:
        await page.call(cases.ask_for_photo, number)
        return None
    if action == ASK:
        await page.call(cases.ask_applicant, number, note)
        return None
    form = find_form(action)
    details = form.read_details(posted)
    if form.approves and _only_repeats_question(page):
        details["dry_run"] = True
    versions = evidence.version_in(posted)
    if proposal_panel.is_proposing(action, posted):
        name = page.signed_in.name
        return await page.call(cases.propose_decision, number, action, note or None, details or None, versions, name)
    return await page.call(cases.act_on_case, number, action, note or None, None, details or None, versions)


def _only_repeats_question(page: Page) -> bool:
    """An ignored click and the buttons for another language or text size post an approval again, to get its question.
    They must not approve if the reason for the question has gone in the meantime."""
    is_other_language = is_language(page.request.query_params.get("lang"))
    return page.is_unseen or is_other_language or requested_size(page.request) is not None


async def _show_changed(page: Page, file: CaseFile, action: str, posted: FormData, status: int) -> Response:
    """Show the case as it is now, because it has changed since the page was opened. But if the change is the result of
    this same form, the button was only pressed twice. Then continue as after a successful action."""
    number, note = file["case"]["number"], refusal_confirmation.note_in(posted, action)
    version = evidence.version_in(posted)
    if refusal_confirmation.is_done(file, action, note, version[0]):
        return await _redirect_after_action(page, number, action, posted)
    return await show_page(page, number, status, page.translate(_CONFLICT_MESSAGES[status]), posted=posted, file=file)


async def _redirect_after_action(page: Page, number: str, action: str, posted: FormData) -> Response:
    """Redirect after an action. Officers who pressed a button named `next` get to the next case, and everybody else
    back to this one."""
    is_officer = page.actor.has_role("officer")
    if NEXT in posted and is_officer and page.channel is WEB_CHANNEL:
        if proposal_panel.is_proposing(action, posted):
            action = just_decided.PROPOSE
        elif find_form(action).approves:
            action = OUTCOMES.get(text_in(posted, WORDING_FIELD), action)
        return await worklist.redirect_to_next_case(page, number, action, posted)
    if action in just_decided.GIVEN_AWAY:
        return RedirectResponse(worklist.url_of(worklist.list_in(posted) | {"did": action, "before": number}), 303)
    query = worklist.list_in(posted) | ({"acted": "1"} if is_officer else {})
    return RedirectResponse(f"{page.channel.base}/cases/{number}{'?' if query else ''}{urlencode(query)}", 303)


async def _save_internal_note(page: Page, number: str, posted: FormData) -> FormData:
    """Save the internal note if one was typed beside the action. Return the form without it."""
    text = text_in(posted, "text")
    if not text:
        return posted
    await page.call(cases.add_note, number, text, _notes_read(posted))
    return FormData([(name, value) for name, value in posted.multi_items() if name != "text"])


def _notes_read(posted: FormData) -> int:
    """Return the number of notes that the page has shown."""
    return edit_conflicts.revision_read(posted, edit_conflicts.LAST_READ)


async def _ask_whether_seen(page: Page, number: str, action: str, posted: FormData) -> Response:
    """Show a page that asks staff whether they have seen the originals of the missing documents. Unless they confirm
    this, they cannot accept a case without a required document."""
    file = await page.call(cases.get_case_file, number)
    named = {each["document"] for each in find_form(action).read_details(posted).get("missing", ())}
    names = document_names(file["item"], page.translate)
    unseen = [code for code in file.get("unseen", ()) if code not in named]
    hidden_fields = [(name, value) for name, value in fields_of(posted) if name not in ("seen", "action", NEXT)]
    return page.render(
        "shared/confirmations/originals.html",
        status=422,
        number=number,
        button=NEXT if NEXT in posted else "action",
        action=action,
        is_accepted=file["case"]["status"] == "accepted",
        kept=hidden_fields,
        unseen=[(code, names.get(code, code)) for code in unseen],
    )


def _note_error(page: Page, error: InvalidInput, action: str = "") -> str:
    field_error = error.faults[0]
    if field_error["rule"] == "required":
        if text := find_form(action).required_error:
            return page.translate(text)
        return page.translate("case.note-needed" if field_error["pointer"] == "/note" else "case.choice-needed")
    return describe_error(field_error, page.translate)


@router.post("/{number:code}/notes")
async def add_note(page: ThisPage, number: str) -> Response:
    posted, file_error = await result_file.read_form(page, number)
    if error_page := await _save_entries(page, number, posted):
        return error_page
    if file_error:
        return await show_page(page, number, 422, file_error, result_file.FIELD_ID, posted=posted)
    try:
        await page.call(cases.add_note, number, text_in(posted, "text"), _notes_read(posted))
    except InvalidInput as error:
        return await show_page(page, number, 422, _note_error(page, error), posted=posted)
    is_in_draft = result_edits.has_entries(posted) or result_edits.list_edited(posted)
    if is_in_draft or refusal_confirmation.note_of_page(posted) or refusal_confirmation.reasons_in(posted):
        # what was typed for the applicant has not been sent yet, so the page shows it again
        rest = [(name, value) for name, value in posted.multi_items() if name != "text"]
        return await show_page(page, number, posted=FormData(rest))
    return RedirectResponse(f"{page.channel.base}/cases/{number}#notes", 303)


@router.get("/{number:code}/notes")
async def return_from_notes(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}", 303)
