"""Deletes a file from the page of a draft or case, or moves it to the document for which it should have been handed
in."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.formats.errors import FileRefused
from gateway.files.service import refusal
from gateway.http.lazy_routes import Router
from gateway.pages.cases.action_forms import REASON, without_request_for
from gateway.pages.cases.detail import show_page
from gateway.pages.cases.move_between_documents import move
from gateway.pages.cases.refusal_confirmation import note_of_page, reasons_in
from gateway.pages.documents.attachments import are_refused, refusal_result, save_uploads, url_after_upload
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound

router = Router(prefix="/cases")

MOVE: Final = "_move"
"""The name of a button that moves a file. Its value is the id of the file and the code of the other document."""
_MAX_LENGTH: Final = 200


async def change_files(page: Page, posted: FormData) -> str:
    """Delete or move the file whose button was pressed. Return the code of the target document, or an empty string
    after a deletion. If the file does not fit this document, `page.upload_results` says why, and nothing has
    changed."""
    if MOVE not in posted:
        await page.call(cases.delete_attachment, text_in(posted, "_remove")[:64])
        return ""
    file, _, document = text_in(posted, MOVE)[:_MAX_LENGTH].partition(" ")
    files = page.state.files
    try:
        await move(page.rpc, files.store, files.checker, page.actor, file, document)
    except FileRefused as error:
        page.upload_results = [*page.upload_results, {"document": document, **refusal_result(refusal(error))}]
    except InvalidInput as error:
        page.upload_results = [*page.upload_results, {"document": document, **refusal_result(error)}]
    return document


@router.post("/{number:code}/move-document")
async def move_in_case(page: ThisPage, number: str) -> Response:
    """Move a file from the page of a case. What staff have typed there for the applicant is posted, too, and the page
    shows it again."""
    posted = await save_uploads(page, lambda _: {"number": number})
    try:
        document = await change_files(page, posted)
    except ActionNotAllowed, NotFound:
        return await show_page(page, number, 409, page.translate("move.too-late"), "documents", posted=posted)
    if _has_typed(posted):
        if are_refused(page):
            return await show_page(page, number, 422, posted=posted)
        return await show_page(page, number, posted=without_request_for(posted, document))
    return RedirectResponse(url_after_upload(page, f"{page.channel.base}/cases/{number}", document), 303)


def _has_typed(posted: FormData) -> bool:
    typed = note_of_page(posted) or text_in(posted, "text") or reasons_in(posted)
    return bool(typed) or any(name.startswith(REASON) for name in posted)


@router.get("/{number:code}/move-document")
async def return_from_moving(page: ThisPage, number: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/cases/{number}#documents", 303)
