"""Ends the sessions of a person who signs out, and clears their cookies from the browser."""

from __future__ import annotations

import logging

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import SESSION, SESSION_COOKIES, TICKET
from gateway.pages.auth.push_cookie import forget_browser
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page
from onehall.contracts.errors import ServiceError, ServiceUnavailable

log = logging.getLogger(__name__)


async def sign_out_of(page: Page, leads_to: str) -> Response:
    """Sign the visitor out and redirect to `leads_to`. This ends their session at this channel, and also the browser's
    session at the OAuth provider. Otherwise a client could sign them in again without a password."""
    await close_counter(page)
    response = RedirectResponse(leads_to, 303)
    own, session = (page.cookies.read(page.request, name) for name in (page.channel.cookie, SESSION))
    if own:
        await page.state.web_sessions.end(own)
    if session:
        await page.rpc.call(identity.sign_out, session)
    await forget_browser(page, response)
    delete_session_cookies(page, response)
    return response


async def close_counter(page: Page) -> None:
    """Close the counter at which this browser calls. If that fails, the counter's idle timeout pauses it."""
    if page.visitor is None or page.cookies.read(page.request, TICKET) is None:
        return
    try:
        await page.call_as_oneself(cases.set_counter_state, "closed")
    except (ServiceError, ServiceUnavailable, InternalError):
        log.info("`cases` has closed no counter; the clerk is signed out anyway")


def delete_session_cookies(page: Page, response: Response, *, but: str | None = None) -> None:
    """Delete all cookies that belong to a session from the browser, `but` for one that the response sets anew."""
    for name in SESSION_COOKIES:
        value = page.cookies.read(page.request, name)
        if value is not None and name != but:
            page.state.web_sessions.forget(value)
            page.state.visits.forget(value)
            page.cookies.delete(response, name)
