"""Ends the sessions of a person who signs out, and clears their cookies from the browser."""

from __future__ import annotations

from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import SESSION, delete_session_cookies
from gateway.pages.auth.push_cookie import forget_browser
from gateway.rpc_methods import identity
from gateway.web.page import Page


async def sign_out_of(page: Page, leads_to: str) -> Response:
    """Sign the visitor out and redirect to `leads_to`. This ends their session at this channel, and also the browser's
    session at the OAuth provider. Otherwise a client could sign them in again without a password."""
    response = RedirectResponse(leads_to, 303)
    own, session = (page.cookies.read(page.request, name) for name in (page.channel.cookie, SESSION))
    if own:
        await page.request.app.state.web_sessions.end(own)
    if session:
        await page.rpc.call(identity.sign_out, session)
    await forget_browser(page, response)
    delete_session_cookies(page.request, response)
    return response
