"""The cookie that ties one-time codes (OTP) to a browser, so that people can enter any of the codes that they have
requested in it.

People go back and ask again, and a text message may be late. So a cookie identifies the browser for some minutes, and
`identity` accepts each code that was sent for it, until one of them is used (`services/identity/authentication/otp`).
"""

from __future__ import annotations

import secrets

from starlette.responses import Response

from chassis.util import request_context
from gateway.rpc.calls import Method
from gateway.web.page import Page

_COOKIE, _SECONDS = "onehall_asking", 600
_MAX_ID = 50


async def request_otp[**P, Result](
    page: Page, method: Method[P, Result], /, *args: P.args, **kwargs: P.kwargs
) -> tuple[Result, str]:
    """Call a method of `identity` that sends a one-time code to somebody who is not signed in yet. Return its result,
    and the id of this browser, which `set_browser_cookie` needs."""
    browser = (page.cookies.read(page.request, _COOKIE) or "")[:_MAX_ID] or secrets.token_urlsafe(16)
    request_context.browser.set(browser)
    return await page.rpc.call(method, *args, **kwargs), browser


def set_browser_cookie(page: Page, response: Response, browser: str) -> Response:
    page.cookies.set(response, _COOKIE, browser, _SECONDS)
    return response
