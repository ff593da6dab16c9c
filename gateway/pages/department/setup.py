"""The page that leads to everything that a department sets up."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.web.layout.navigation import SETUP, list_setup_pages
from gateway.web.page import ThisPage
from onehall.contracts.errors import NotPermitted

router = Router(prefix=SETUP)


@router.get("")
async def show_setup(page: ThisPage) -> Response:
    actor = page.signed_in.actor
    if not actor.has_role("officer") or page.acting:
        raise NotPermitted("setup")
    return page.render("department/setup.html", links=list_setup_pages(actor))
