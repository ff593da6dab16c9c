"""Recommendations on the home page that a person has hidden, and how to show them again."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage, text_in

router = Router(prefix="/account/offers")


@router.get("")
async def show_offers(page: ThisPage) -> Response:
    return page.render("home/offers.html", declined=await page.call_as_oneself(cases.list_declined_offers))


@router.post("")
async def choose_offer(page: ThisPage) -> Response:
    """Hide a recommended item, or recommend it again. The form's field `show` says which."""
    posted = await page.form()
    is_shown = text_in(posted, "show") == "yes"
    await page.call_as_oneself(cases.set_offer, text_in(posted, "item")[:64], is_shown)
    return RedirectResponse(f"{page.channel.base}/account/offers", 303)
