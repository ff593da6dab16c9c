"""Ends the sessions of a person who signs out, and clears their cookies from the browser."""

from __future__ import annotations

import logging

from fastapi import Request
from starlette.responses import RedirectResponse, Response

from gateway.auth.channels import APP_CHANNEL
from gateway.auth.sessions import SESSION, SESSION_COOKIES, SIGNING_OUT, TICKET, UPSTREAM_SESSION
from gateway.pages.auth.push_cookie import forget_browser
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, identity
from gateway.web.error_handlers import on_error
from gateway.web.page import Page
from onehall.contracts.errors import ServiceError, ServiceUnavailable

log = logging.getLogger(__name__)


async def sign_out_of(page: Page, leads_to: str) -> Response:
    """Sign the visitor out and redirect to `leads_to`. This ends their session at this channel, and also the browser's
    session at the OAuth provider. Otherwise a client could sign them in again without a password."""
    await close_counter(page)
    response = RedirectResponse(leads_to, 303)
    await _end_sessions(page, response, page.channel.cookie)
    return response


async def on_sign_out_pending(request: Request, _: Exception) -> Response:
    """Finish a sign-out in the app with the browser's next request for any page. If that fails, the cookie stays, and
    the next request tries again."""
    page = Page(request, None)
    # the page after a sign-out also signs people out of their external login
    is_only_opening = request.method == "GET" and not page.cookies.read(request, UPSTREAM_SESSION)
    target = page.path_and_query if is_only_opening else f"{APP_CHANNEL.base}/signed-out"
    response = RedirectResponse(page.state.settings.base_url + target, 303)
    try:
        await _end_sessions(page, response, APP_CHANNEL.cookie)
    except (ServiceError, ServiceUnavailable, InternalError) as error:
        return await on_error(request, error)
    page.cookies.delete(response, SIGNING_OUT)
    return response


async def _end_sessions(page: Page, response: Response, channel_cookie: str) -> None:
    own, session = (page.cookies.read(page.request, name) for name in (channel_cookie, SESSION))
    if own:
        await page.state.web_sessions.end(own)
    if session:
        await page.rpc.call(identity.sign_out, session)
    await forget_browser(page, response)
    delete_session_cookies(page, response)


async def close_counter(page: Page) -> None:
    """Close the counter at which this browser calls. If that fails, the counter's idle timeout pauses it."""
    if page.visitor is None or page.cookies.read(page.request, TICKET) is None:
        return
    try:
        await page.call_as_oneself(cases.set_counter_state, "closed")
    except ServiceError, ServiceUnavailable, InternalError:
        log.info("`cases` has closed no counter; the clerk is signed out anyway")


def delete_session_cookies(page: Page, response: Response, *, but: str | None = None) -> None:
    """Delete all cookies that belong to a session from the browser, `but` for one that the response sets anew."""
    for name in SESSION_COOKIES:
        value = page.cookies.read(page.request, name)
        if value is not None and name != but:
            page.state.web_sessions.forget(value)
            page.state.visits.forget(value)
            page.cookies.delete(response, name)
