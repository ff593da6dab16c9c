"""Signing in with a passkey (WebAuthn). This is the only page that needs a script, since browsers have no other way to
ask for a passkey."""

from __future__ import annotations

import ipaddress
from typing import Any
from urllib.parse import urlsplit

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import CEREMONY, DEVICE, PENDING, SESSION, for_target
from gateway.branding.authenticator_labels import named_passkey_options
from gateway.http.lazy_routes import Router
from gateway.pages.auth.session_cookies import set_session
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage
from gateway.web.redirects import local_path
from onehall.contracts.errors import SessionEnded, SignInRefused

router = Router()

CHANNEL = "web"
CEREMONY_SECONDS = 300
MAX_CREDENTIAL = 20_000


def has_host_name(base_url: str) -> bool:
    """Return whether the platform has a host name, since passkeys do not work with an IP address (Web Authentication,
    section 5.1.3)."""
    try:
        ipaddress.ip_address(urlsplit(base_url).hostname or "")
    except ValueError:
        return True
    return False


def ceremony_response(page: Page, begun: dict[str, Any], cookie: str = CEREMONY) -> Response:
    """Return the options with which the page's script asks the browser for a passkey. A cookie that the script cannot
    read has a secret, so that only this browser can send the response."""
    response = Response(named_passkey_options(begun["options"], page.translate), media_type="application/json")
    page.cookies.set(response, cookie, begun["ceremony"], CEREMONY_SECONDS)
    return response


@router.post("/login/passkey/options")
async def begin_sign_in(page: ThisPage, next: str | None = None) -> Response:  # noqa: A002 the address's own word
    begun = await page.rpc.call(identity.begin_passkey_sign_in)
    return ceremony_response(page, begun, for_target(CEREMONY, local_path(next)))


@router.post("/login/second/passkey/options")
async def begin_second_step(page: ThisPage, next: str | None = None) -> Response:  # noqa: A002
    begun = await page.rpc.call(identity.begin_passkey_sign_in, read_pending(page, next))
    return ceremony_response(page, begun, for_target(CEREMONY, local_path(next)))


def read_pending(page: Page, next_url: str | None) -> str:
    """Return the id of the sign-in that waits for its second step. Each page to which a sign-in leads has a cookie of
    its own, so that several browser tabs can sign in at once."""
    return page.cookies.read(page.request, for_target(PENDING, local_path(next_url))) or ""


@router.post("/login/passkey")
async def sign_in(page: ThisPage, next: str | None = None) -> Response:  # noqa: A002
    return await _finish(page, next, None)


@router.post("/login/second/passkey")
async def finish_second_step(page: ThisPage, next: str | None = None) -> Response:  # noqa: A002
    return await _finish(page, next, read_pending(page, next))


async def _finish(page: Page, next_url: str | None, pending: str | None) -> Response:
    posted = await page.form()
    target = local_path(next_url)
    response = RedirectResponse(target if target != "/" else "/login/start", 303)
    of_this_tab = [for_target(name, target) for name in (PENDING, CEREMONY)]
    credential = str(posted.get("credential", ""))[: MAX_CREDENTIAL + 1]
    ceremony = page.cookies.read(page.request, of_this_tab[1]) or ""
    previous, device = (page.cookies.read(page.request, name) for name in (SESSION, DEVICE))
    args = (CHANNEL, response.headers["location"], previous, pending, page.browser, device)
    try:
        session = await page.rpc.call(identity.finish_passkey_sign_in, ceremony, credential, *args)
    except SignInRefused, SessionEnded:
        return page.render("auth/sign_in_failed.html", status=401)
    await set_session(page, response, session)
    for name in of_this_tab:
        page.cookies.delete(response, name)
    return response
