"""The cookie by which the platform recognises a browser that accepts web push notifications, whoever signs in to it."""

from __future__ import annotations

from starlette.responses import Response

from gateway.auth.sessions import PUSH
from gateway.rpc.methods import identity
from gateway.web.page import Page


async def keep_browser(page: Page, response: Response, session: str) -> None:
    """Decide after a sign-in whether this browser keeps its notifications. If they were for the same person, it does.
    Otherwise it gets no more of them."""
    endpoint = page.cookies.read(page.request, PUSH)
    if endpoint and not await page.rpc.call(identity.keep_endpoint, session, endpoint):
        page.cookies.delete(response, PUSH)


async def forget_browser(page: Page, response: Response) -> None:
    """Stop the notifications in this browser after a sign-out. The browser is found by its cookie, since the session
    may already have expired."""
    endpoint = page.cookies.read(page.request, PUSH)
    if endpoint:
        await page.rpc.call(identity.remove_endpoint, endpoint)
        page.cookies.delete(response, PUSH)
