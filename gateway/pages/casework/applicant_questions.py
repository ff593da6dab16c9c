"""Handles the forms with which staff ask an applicant a question, and with which it is answered."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases import refusal_confirmation
from gateway.pages.cases.detail import show_page
from gateway.pages.cases.question_thread import REPLY
from gateway.pages.documents.attachments import are_refused, save_uploads, upload_error_text
from gateway.rpc.methods import cases
from gateway.web import confirmed_warnings
from gateway.web.confirm_page import Confirmation, fields_of, render_confirmation
from gateway.web.edit_conflicts import revision_read, show_unsaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.action_warnings import NOTHING_LISTED
from onehall.contracts.errors import ActionNotAllowed, CaseChanged, InvalidInput, NotFound
from onehall.contracts.files import ANSWER_PHOTO

router = Router(prefix="/cases")

ASK: Final = "ask_applicant"
ASK_BUTTON: Final = "_ask"
"""It has a name of its own, because the warning before a correction also posts the action that was chosen first."""


def warn_of_correction(page: Page, number: str, posted: FormData) -> Response:
    t = page.translate
    warning = Confirmation(
        about=number,
        title=t("ask.nothing-ticked"),
        readers=t("ask.applicant-reads"),
        reason=refusal_confirmation.note_of_page(posted),
        ends=[t("ask.correction-once"), t("ask.question-instead")],
        instead=(ASK_BUTTON, t("ask.instead")),
        button=t("ask.correct-anyway"),
        keep=t("ask.back-to-tick"),
        action_url=f"{page.channel.base}/cases/{number}/actions",
        fields=fields_of(posted),
        confirming_fields=confirmed_warnings.make_fields([NOTHING_LISTED]),
    )
    return render_confirmation(page, warning)


@router.post("/{number:code}/answer")
async def answer_question(page: ThisPage, number: str) -> Response:
    posted = await save_uploads(page, lambda _: {"answer": number}, ANSWER_PHOTO)
    t, text, url = page.translate, text_in(posted, REPLY), f"{page.channel.base}/cases/{number}"
    if are_refused(page):
        return await show_page(page, number, 422, upload_error_text(ANSWER_PHOTO, page), "reply-photos", posted=posted)
    if removed := text_in(posted, "_remove"):
        # after a second press, the page shows how things are
        with suppress(NotFound, ActionNotAllowed):
            await page.call(cases.delete_attachment, removed)
        return await show_page(page, number, posted=posted)
    try:
        await page.call(cases.answer_question, number, text, revision_read(posted, "_question"))
    except InvalidInput as error:
        message = (
            t("ask.answer-needed") if error.faults[0]["rule"] == "required" else describe_error(error.faults[0], t)
        )
        return await show_page(page, number, 422, message, REPLY, posted=posted)
    except CaseChanged:
        return await show_page(page, number, 412, t("ask.newer-question"), REPLY, posted=posted)
    except ActionNotAllowed:
        return show_unsaved(page, 409, t("ask.over"), [(t("ask.your-answer"), text)], url)
    return RedirectResponse(f"{url}#questions", 303)


@router.get("/{number:code}/answer")
async def return_to_questions(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#questions", 303)
