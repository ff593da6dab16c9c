"""The documents of an application. They have a page of their own, or are on the last page if there are only a few."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.cases.move_or_delete_file import change_files
from gateway.pages.documents import absences
from gateway.pages.documents.attachments import (
    are_refused,
    described,
    earlier_files,
    hand_in_earlier,
    is_attached,
    save_document_uploads,
    save_uploads,
    url_after_upload,
)
from gateway.pages.filing.document_offers import OFFER, choose_documents, describe_offers
from gateway.pages.filing.draft_context import draft_url, open_draft
from gateway.pages.filing.questions import BACK
from gateway.pages.filing.review import show_again
from gateway.web.page import Page, ThisPage

router = Router(prefix="/drafts")


@router.get("/{draft:code}/documents")
async def show_documents(page: ThisPage, draft: str) -> Response:
    return await _page(page, draft)


async def _page(page: Page, draft: str, error: str = "") -> Response:
    opened = await open_draft(page, draft)
    if opened.documents is None or opened.has_documents_on_last_page:
        # keep the query, which has the outcome of an upload from a page that was opened earlier
        query = f"?{page.request.url.query}" if page.request.url.query else ""
        return RedirectResponse(f"{opened.check.address}{query}#documents" if opened.documents else opened.address, 303)
    earlier = await earlier_files(page, {"draft": draft}, opened.found["documents"])
    return page.render(
        "filing/documents.html",
        status=422 if error else 200,
        error_text=error,
        document_offers=describe_offers(page, opened.found),
        item=opened.item,
        step=opened.step_of(opened.documents.address),
        back=opened.before(opened.documents.address),
        url=opened.address,
        documents=described(
            opened.item, opened.found["documents"], page, earlier=earlier, answers=opened.draft["form"]
        ),
        documents_at=opened.address,
        shown_at=opened.documents.address,
        declarations_at=opened.check.address,
        upload_target={"draft": draft},
        may_attach=True,
        may_remove=True,
        attached=is_attached(page),
    )


@router.post("/{draft:code}/documents")
async def go_on(page: ThisPage, draft: str) -> Response:
    """Save the files that were chosen, and continue to the next page. With scripts, files are uploaded before this.
    Without them, this button sends them."""
    posted = await save_uploads(page, lambda _: {"draft": draft})
    url = draft_url(page, draft)
    if are_refused(page):
        return _redirect_with_refusal(page, draft)
    if document := absences.pressed_document(posted):
        return RedirectResponse(f"{url}/documents#document-{document}", 303)
    if error := await choose_documents(page, draft, posted):
        return await _page(page, draft, error)
    if OFFER in posted:
        return RedirectResponse(f"{url}/documents", 303)
    if BACK in posted:
        opened = await open_draft(page, draft)
        return RedirectResponse(opened.before(f"{url}/documents"), 303)
    return RedirectResponse(f"{url}?saved=1" if "leave" in posted else f"{url}/check", 303)


@router.post("/{draft:code}/documents/{document:code}")
async def add_documents(page: ThisPage, draft: str, document: str) -> Response:
    await save_document_uploads(page, {"draft": draft}, document)
    return RedirectResponse(url_after_upload(page, f"{draft_url(page, draft)}/documents", document), 303)


@router.post("/{draft:code}/remove-document")
@router.post("/{draft:code}/move-document")
async def remove_document(page: ThisPage, draft: str) -> Response:
    posted = await save_uploads(page, lambda _: {"draft": draft})
    await change_files(page, posted)
    if are_refused(page):
        return _redirect_with_refusal(page, draft)
    return RedirectResponse(f"{draft_url(page, draft)}/documents#documents", 303)


def _redirect_with_refusal(page: Page, draft: str) -> Response:
    """Redirect back to the page of the documents, which says why a file was refused."""
    refused = next(each["document"] for each in page.upload_results if "fault" in each)
    return RedirectResponse(url_after_upload(page, f"{draft_url(page, draft)}/documents", refused), 303)


@router.post("/{draft:code}/check/documents/{document:code}")
async def add_at_last(page: ThisPage, draft: str, document: str) -> Response:
    return await show_again(page, draft, await save_document_uploads(page, {"draft": draft}, document))


@router.post("/{draft:code}/earlier/{document:code}")
async def add_earlier(page: ThisPage, draft: str, document: str) -> Response:
    await save_uploads(page, lambda _: {"draft": draft})
    await hand_in_earlier(page, {"draft": draft}, document)
    return RedirectResponse(url_after_upload(page, f"{draft_url(page, draft)}/documents", document), 303)


@router.post("/{draft:code}/check/earlier/{document:code}")
async def add_earlier_at_last(page: ThisPage, draft: str, document: str) -> Response:
    posted = await save_uploads(page, lambda _: {"draft": draft})
    await hand_in_earlier(page, {"draft": draft}, document)
    return await show_again(page, draft, posted)


@router.post("/{draft:code}/check/remove-document")
@router.post("/{draft:code}/check/move-document")
async def remove_at_last(page: ThisPage, draft: str) -> Response:
    posted = await save_uploads(page, lambda _: {"draft": draft})
    await change_files(page, posted)
    return await show_again(page, draft, posted)


@router.get("/{draft:code}/check/documents/{document:code}")
@router.get("/{draft:code}/check/earlier/{document:code}")
async def return_to_last(page: ThisPage, draft: str, document: str) -> Response:
    return RedirectResponse(f"{draft_url(page, draft)}/check#document-{document}", 303)


@router.get("/{draft:code}/check/remove-document")
@router.get("/{draft:code}/check/move-document")
async def return_to_last_page(page: ThisPage, draft: str) -> Response:
    return RedirectResponse(f"{draft_url(page, draft)}/check#documents", 303)


@router.get("/{draft:code}/documents/{document:code}")
@router.get("/{draft:code}/earlier/{document:code}")
async def return_to_document(page: ThisPage, draft: str, document: str) -> Response:
    return RedirectResponse(f"{draft_url(page, draft)}/documents#document-{document}", 303)


@router.get("/{draft:code}/remove-document")
@router.get("/{draft:code}/move-document")
async def return_to_documents(page: ThisPage, draft: str) -> Response:
    return RedirectResponse(f"{draft_url(page, draft)}/documents#documents", 303)
