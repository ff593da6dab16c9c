"""The overview page of one's own account. Each area has a module and pages of its own."""

from __future__ import annotations

from typing import Final

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.halls import own_bookings
from gateway.web.page import ThisPage

router = Router(prefix="/account")

GROUPS: Final = {
    "account.papers": (
        ("/certificates", "certificates.title", "certificates.about", "id"),
        ("/account/postal-address", "postal.title", "postal.account", "map-pin"),
    ),
    "account.people": (
        ("/account/assurance", "assurance-page.title", "assurance-page.account", "user-check"),
        ("/account/mandates", "mandates.title", "account.mandates", "users"),
        ("/account/companies", "companies.title", "companies.about", "certificate"),
    ),
    "account.sign-in": (
        ("/account/security", "security.title", "account.security", "lock"),
        ("/account/sessions", "sessions.title", "sessions.account", "devices"),
    ),
    "account.own-data": (
        ("/account/access-log", "access-log.title", "account.access-log", "eye"),
        ("/account/evidence", "evidence.own-title", "evidence.own-about", "certificate"),
        ("/account/offers", "offers.hidden-title", "offers.account", "star"),
        ("/account/data", "own-data.title", "own-data.about", "download"),
        ("/account/close", "close.title", "close.account", "user-x"),
    ),
}
"""The areas of the page about one's own account, in their order, by the headings above them. Each area has a path,
the keys of its title and its description, and an icon. To add an area, add a line."""


@router.get("")
async def go_to_account() -> Response:
    return RedirectResponse("/account/", 303)


@router.get("/")
async def show_account(page: ThisPage) -> Response:
    _ = page.signed_in
    return page.render("account/overview.html", groups=GROUPS, booked_today=await own_bookings.load_today(page))
