"""The offers of a person or a company, in every channel."""

from __future__ import annotations

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import VISIT_CHANNEL
from gateway.pages.filing.draft_context import draft_url
from gateway.rpc_methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import NotFound, TooManyDrafts

router = APIRouter(prefix="/offers")


@router.get("")
async def show_own_offers(page: ThisPage) -> Response:
    return await _show(page)


@router.post("")
async def open_offer(page: ThisPage) -> Response:
    """Lead to the page with the button that confirms, or first to what is still missing, such as a bank account."""
    item = text_in(await page.form(), "item")[:200]
    try:
        begun = await page.call(cases.begin_for_offer, item, await account_of(page.rpc, page.actor))
    except NotFound:
        return await _show(page, page.translate("list-offer.gone"))
    except TooManyDrafts:
        return await _show(page, page.translate("draft.too-many"))
    url = draft_url(page, begun["draft"])
    if page.channel is VISIT_CHANNEL:
        url += "/form"
    elif begun["is_complete"]:
        url += "/check"
    return RedirectResponse(url, 303)


async def _show(page: Page, fault: str = "") -> Response:
    found = await page.call(cases.get_offers, await account_of(page.rpc, page.actor))
    return page.render("offers/own.html", 409 if fault else 200, found=found, fault=fault)
