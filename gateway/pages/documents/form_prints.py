"""Downloads of forms that are filled in online. A kiosk prints them (`gateway.pages.kiosk.filing.printing`)."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import ThisPage

router = Router()


@router.get("/drafts/{draft:code}/forms/{document:code}/print", dependencies=[MayBeSaved])
async def download_draft_form(page: ThisPage, draft: str, document: str) -> Response:
    return await page.state.form_printer.download(await page.call(cases.get_draft_print, draft, document))


@router.get("/cases/{number:code}/forms/{document:code}/print", dependencies=[MayBeSaved])
async def download_case_form(page: ThisPage, number: str, document: str) -> Response:
    account = await account_of(page.rpc, page.actor) if page.actor.is_company else None
    form = await page.call(cases.get_case_print, number, document, account=account)
    return await page.state.form_printer.download(form)
