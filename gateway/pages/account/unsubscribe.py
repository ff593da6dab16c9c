"""One-click unsubscribing from emails with a link in the email (RFC 8058). No sign-in is needed: the token in the URL
says whose emails they are.

Mail clients post to the URL, without cookies and without showing a page. People open it and press a button. Link
scanners also open it, so opening it changes nothing.
"""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import notify
from gateway.web.page import ThisPage

router = Router(prefix="/unsubscribe")

MAX_TOKEN = 100


@router.get("/{token}")
async def ask(page: ThisPage, token: str) -> Response:
    found = await page.rpc.call(notify.get_unsubscribing, token[:MAX_TOKEN])
    return page.render("account/unsubscribe.html", topic=found["topic"], is_done=False)


@router.post("/{token}")
async def unsubscribe(page: ThisPage, token: str) -> Response:
    # section 3.2: the response must not be a redirect
    found = await page.rpc.call(notify.unsubscribe, token[:MAX_TOKEN])
    return page.render("account/unsubscribe.html", topic=found["topic"], is_done=True)
