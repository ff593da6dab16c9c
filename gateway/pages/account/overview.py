"""The overview page of one's own account. Each area has a module and pages of its own."""

from __future__ import annotations

from typing import Final

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from gateway.web.page import ThisPage

router = APIRouter(prefix="/account")

GROUPS: Final = {
    "account.papers": (
        ("/certificates", "certificates.title", "certificates.about"),
        ("/account/postal-address", "postal.title", "postal.account"),
    ),
    "account.people": (
        ("/account/assurance", "assurance-page.title", "assurance-page.account"),
        ("/account/mandates", "mandates.title", "account.mandates"),
    ),
    "account.sign-in": (
        ("/account/security", "security.title", "account.security"),
        ("/account/sessions", "sessions.title", "sessions.account"),
    ),
    "account.own-data": (
        ("/account/access-log", "access-log.title", "account.access-log"),
        ("/account/evidence", "evidence.own-title", "evidence.own-about"),
        ("/account/offers", "offers.hidden-title", "offers.account"),
        ("/account/data", "own-data.title", "own-data.about"),
        ("/account/close", "close.title", "close.account"),
    ),
}
"""The areas of the page about one's own account, in their order, by the headings above them. Each area has a path, and
the keys of its title and its description. To add an area, add a line."""


@router.get("")
async def go_to_account() -> Response:
    return RedirectResponse("/account/", 303)


@router.get("/")
async def show_account(page: ThisPage) -> Response:
    visitor = page.signed_in
    return page.render("account/overview.html", name=visitor.name, groups=GROUPS)
