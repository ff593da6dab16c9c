"""Ends the session at a kiosk, with a button, or because nobody has touched a page for a while (idle timeout)."""

from __future__ import annotations

from typing import Final

from fastapi import Request
from starlette.responses import RedirectResponse, Response

from gateway.http.head_requests import is_head
from gateway.http.lazy_routes import Router
from gateway.web.csrf_and_security_headers import is_cross_site
from gateway.web.error_handlers import error_response
from gateway.web.kiosk_idle_timeout import ANSWER_SECONDS, FIRST_PAGE
from gateway.web.kiosk_redirects import Next, page_at_kiosk
from gateway.web.kiosk_sessions import free_kiosk
from gateway.web.page import ThisPage
from gateway.web.problems import CROSS_SITE
from gateway.web.state import get_state

router = Router(prefix="/kiosk")

COUNTS: Final = "onehall_kiosk_counts"
"""The cookie that `kiosk.js` sets while it runs. It shows that the script itself measures how long nobody has touched
the page."""


def _is_counted(request: Request) -> bool:
    """Return whether a script on the page measures how long nobody has touched it.

    Without scripts, the header `Refresh` opens this module's URL after some time, even if somebody has just touched the
    page. So if the script measures the time, that request must have no effect. It then gets a response without content,
    which keeps the browser on its page, with what was typed there (RFC 9110, section 15.3.5).
    """
    return COUNTS in request.cookies


@router.get("/here")
async def stay(page: ThisPage) -> Response:
    """Prolong the session of the person at the kiosk. The page's script calls this when somebody touches the page
    without opening another one. Reading who is signed in is enough to prolong the session."""
    _ = page.signed_in
    return Response(status_code=204)


@router.get("/idle")
async def ask(page: ThisPage, next: Next = FIRST_PAGE) -> Response:  # noqa: A002
    if _is_counted(page.request):
        return Response(status_code=204)
    if page.visitor is None:
        return RedirectResponse(FIRST_PAGE, 303)
    headers = {"Refresh": f"{ANSWER_SECONDS}; url=/kiosk/timeout"}
    return page.render("kiosk/idle_timeout.html", headers=headers, seconds=ANSWER_SECONDS, back_to=page_at_kiosk(next))


@router.get("/timeout")
async def end_by_itself(request: Request) -> Response:
    """End the session because nobody has touched the page for a while.

    This only works from the kiosk's own pages, so a link on another site signs nobody out. If a script measures the
    time, its request has the parameter `counted`, and requests without it have no effect.
    """
    if is_cross_site(request, get_state(request).settings.base_url):
        return error_response(request, CROSS_SITE)
    if _is_counted(request) and "counted" not in request.query_params:
        return Response(status_code=204)
    return RedirectResponse(FIRST_PAGE, 303) if is_head() else await end(request)


@router.post("/end")
async def end(request: Request) -> Response:
    """The gateway does not ask `identity` first who is signed in, so this works while `identity` is down."""
    response = RedirectResponse(FIRST_PAGE, 303)
    await free_kiosk(request, response)
    return response
