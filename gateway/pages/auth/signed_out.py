"""The page after a sign-out. Whoever has signed in with an external login (upstream) is signed out there, too: the next
person at the same computer could otherwise sign in as them without a password.

Our own session ends first. This page is then shown before the upstream's, because Chromium refuses redirects to other
sites after a post (`form-action`). So the browser opens the upstream by itself, or the person follows the link.
"""

from __future__ import annotations

from typing import Any

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import UPSTREAM_SESSION
from gateway.http.head_requests import is_head, only_headers
from gateway.http.lazy_routes import Router
from gateway.web.page import Page, ThisPage

router = Router()

HERE, THERE = "/signed-out", "/signed-out/upstream"
BACK, BACK_SECONDS = "onehall_back", 600
"""The cookie with the page of an OAuth client to which the browser goes after it was at the upstream."""

UPSTREAM_SECONDS = 24 * 3_600
"""How long the browser remembers the upstream. Our session survives a restart of the browser or the app, so this must,
too."""


def keep_upstream_session(page: Page, response: Response, name: str, session: str | None) -> None:
    """Save in a cookie with which upstream the person has signed in, and the data that the process `logout-identity`
    needs to end the session there."""
    page.cookies.set(response, UPSTREAM_SESSION, f"{name}.{session or ''}", UPSTREAM_SECONDS)


def sign_out_via_upstream(
    page: Page, location: str | None, client: str | None, *, is_redirect: bool
) -> Response | None:
    """Respond to a sign-out that an OAuth client has asked for, if the upstream must be notified first. The browser
    returns to the client after that. Return `None` if the person has not signed in with an upstream."""
    if not page.cookies.read(page.request, UPSTREAM_SESSION):
        return None
    response = RedirectResponse(HERE, 303)
    destination = {"location": location, "client": client, "is_redirect": is_redirect}
    page.cookies.set(response, BACK, page.state.ciphers.sign_in.close(destination), BACK_SECONDS)
    return response


def show_end(page: Page, template: str, there: str, **values: Any) -> Response:
    """Show another page with which a session ends, such as the app's. If the person has signed in with an upstream, the
    browser goes there and comes back to this page. Only `HERE` is registered there, so that leads on."""
    if not page.cookies.read(page.request, UPSTREAM_SESSION):
        return page.render(template, is_still_there=there == "still", **values)
    response = page.render(template, headers={"Refresh": f"1; url={THERE}"}, there=THERE, **values)
    destination = {"location": page.request.url.path, "client": None, "is_redirect": True, "is_ours": True}
    page.cookies.set(response, BACK, page.state.ciphers.sign_in.close(destination), BACK_SECONDS)
    return response


@router.get(HERE)
async def show_signed_out(page: ThisPage, there: str = "") -> Response:
    goes_there = bool(page.cookies.read(page.request, UPSTREAM_SESSION))
    destination = page.state.ciphers.sign_in.open(page.cookies.read(page.request, BACK)) or {}
    if destination.get("is_redirect") and not goes_there:
        warning = "?there=still" if there == "still" and destination.get("is_ours") else ""
        response: Response = RedirectResponse(destination["location"] + warning, 303)
    else:
        response = page.render(
            "shared/auth/signed_out.html",
            headers={"Refresh": f"1; url={THERE}"} if goes_there else None,
            back=None if goes_there else destination.get("location"),
            client=destination.get("client"),
            there=THERE if goes_there else None,
            is_still_there=there == "still",
        )
    if destination and not goes_there:
        page.cookies.delete(response, BACK)
    return response


@router.get(THERE)
async def sign_out_there(page: ThisPage) -> Response:
    if is_head():
        return only_headers()
    name, _, session = (page.cookies.read(page.request, UPSTREAM_SESSION) or "").partition(".")
    back = page.state.settings.base_url + HERE
    result = await page.state.upstreams.ask("sign_out", name, session or None, back) if name else {}
    response = RedirectResponse(result.get("address", f"{HERE}?there=still" if name else HERE), 303)
    page.cookies.delete(response, UPSTREAM_SESSION)
    return response
