"""Frees a kiosk for the next person. A screen that looks free has no session, and no sign-in that could still become
one. Every other screen says that somebody is signed in (`kiosk/layout.html`)."""

from __future__ import annotations

import logging

from fastapi import Request
from starlette.responses import Response

from gateway.auth.sessions import KIOSK, KIOSK_CODE, KIOSK_COOKIES, KIOSK_WAIT
from gateway.rpc.calls import InternalError
from gateway.web.state import get_state
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)


async def free_kiosk(request: Request, response: Response) -> None:
    """End the session, and delete all data of this person from the kiosk's browser, including their language."""
    await end_session(request, response)
    response.headers["Clear-Site-Data"] = '"storage"'
    for name in KIOSK_COOKIES:
        if name != KIOSK:
            get_state(request).cookies.delete(response, name)


async def end_session(request: Request, response: Response) -> None:
    """End the kiosk's session, if it has one. The browser forgets it even while `identity` is down."""
    state = get_state(request)
    state.cookies.delete(response, KIOSK)
    secret = state.cookies.read(request, KIOSK)
    if not secret:
        return
    try:
        await state.web_sessions.end(secret)
    except ServiceUnavailable, InternalError:
        log.warning("`identity` could not end a kiosk's session; the kiosk has forgotten it, and it expires by itself")


def abandon_sign_in(request: Request, response: Response) -> None:
    """Forget a sign-in that somebody has begun and left. Otherwise the next person could go back and finish it."""
    cookies = get_state(request).cookies
    for name in (KIOSK_WAIT, KIOSK_CODE):
        if cookies.read(request, name):
            cookies.delete(response, name)
