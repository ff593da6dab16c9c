"""The progressive web app (PWA): the hall's pages for a phone, which people install from their browser. This module has
its home page, its page about the person, and its sign-in and sign-out. `manifest_and_service_worker` has what a browser
needs to install it."""

from __future__ import annotations

from typing import Annotated

from fastapi import Depends, HTTPException, Query, Request
from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import APP_CHANNEL
from gateway.http.lazy_routes import Router
from gateway.pages.auth.oauth_client_flow import APP_CLIENT, begin, finish
from gateway.pages.auth.sign_in import Level
from gateway.pages.auth.sign_out_cleanup import sign_out_of
from gateway.pages.auth.signed_out import show_end
from gateway.pages.halls import own_bookings
from gateway.pages.home import index
from gateway.web.csrf_and_security_headers import WITH_CAMERA
from gateway.web.page import ThisPage
from gateway.web.redirects import MAX_URL_LENGTH
from gateway.web.state import get_state


async def require_open(request: Request) -> None:
    if not get_state(request).settings.has_app:
        raise HTTPException(404)


router = Router(prefix=APP_CHANNEL.base, dependencies=[Depends(require_open)])

Next = Annotated[str, Query(max_length=MAX_URL_LENGTH)]


@router.get("")
async def go_to_start() -> Response:
    """Redirect people who type the URL without the last slash: all pages of the app are below it
    (`gateway.auth.channels`)."""
    return RedirectResponse(APP_CLIENT.home, 303)


@router.get("/")
async def show_start(page: ThisPage, filters: index.Filters) -> Response:
    return await index.show_home(page, filters)


@router.get("/me")
async def show_me(page: ThisPage) -> Response:
    """The tab about the person: their applications, their account, and the scanner for codes."""
    return page.render("app/me.html", booked_today=await own_bookings.load_today(page))


@router.get("/scan")
async def show_scanner(page: ThisPage) -> Response:
    """The page that reads QR codes."""
    return page.render("app/scan.html", headers=WITH_CAMERA)


@router.get("/login")
async def start_sign_in(
    request: Request,
    next: Next = APP_CLIENT.home,  # noqa: A002 the address's own word
    acr: Level = None,
    *,
    fresh: bool = False,
) -> Response:
    target = next if next.startswith(APP_CLIENT.home) else APP_CLIENT.home
    return begin(request, APP_CLIENT, target, acr, fresh=fresh)


@router.get("/callback")
async def finish_sign_in(page: ThisPage, code: str = "", state: str = "", error: str = "", iss: str = "") -> Response:
    return await finish(page, APP_CLIENT, code=code, state=state, error=error, iss=iss)


@router.post("/logout")
async def sign_out(page: ThisPage) -> Response:
    return await sign_out_of(page, f"{APP_CHANNEL.base}/signed-out")


@router.get("/signed-out")
async def show_signed_out(page: ThisPage, there: str = "") -> Response:
    return show_end(page, "shared/auth/signed_out.html", there, back=None, client=None)
