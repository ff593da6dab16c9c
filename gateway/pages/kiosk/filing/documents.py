"""The documents of a draft at a kiosk. People photograph them with their phone
(`gateway.pages.documents.phone_upload`), and can remove pictures here."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.filing.draft_context import draft_url
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage, text_in

router = Router(prefix="/drafts")


@router.post("/{draft:code}/remove-document")
async def remove_picture(page: ThisPage, draft: str) -> Response:
    await page.call(cases.delete_attachment, text_in(await page.form(), "_remove")[:64])
    return RedirectResponse(f"{draft_url(page, draft)}/check#documents", 303)


@router.get("/{draft:code}/remove-document")
@router.get("/{draft:code}/documents")
async def return_to_documents(page: ThisPage, draft: str) -> Response:
    return RedirectResponse(f"{draft_url(page, draft)}/check#documents", 303)
