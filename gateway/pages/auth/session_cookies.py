"""Sets the session cookies of a browser after a sign-in, for every sign-in method."""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from gateway.auth.sessions import DEVICE, DEVICE_SECONDS, SESSION
from gateway.pages.auth.push_cookie import keep_browser
from gateway.web.page import Page


async def set_session(page: Page, response: Response, session: dict[str, Any]) -> None:
    page.cookies.set(response, SESSION, session["session"], session["max_age"])
    if "device" in session:
        # because of this cookie, wrong passwords from strangers cannot lock this browser out
        page.cookies.set(response, DEVICE, session["device"], DEVICE_SECONDS)
    await keep_browser(page, response, session["session"])
