"""Download fallback: lets people download files although their browser cannot save any, like WeChat's browser on
Android.

Each download (`MayBeSaved`) then leads to a page that asks them to open it in another browser. The URL of this page has
a ticket, with which the other browser can save this one file for some minutes. It signs nobody in. The ticket is
encrypted and contains the session, so it ends with the session.
"""

from __future__ import annotations

from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Depends, Query, Request
from starlette.datastructures import MutableHeaders
from starlette.responses import RedirectResponse, Response
from starlette.types import Message, Receive, Scope, Send

from chassis.util import clock
from gateway.auth.channels import channel_for_path
from gateway.auth.sessions import ACTING
from gateway.http.head_requests import is_head
from gateway.http.lazy_routes import Router
from gateway.http.user_agent import can_save
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.state import get_state

router = Router(prefix="/download")

MINUTES: Final = 10
_RETRY_STATUSES: Final = (429, 503)
"""The statuses of pages that name no visitor, and ask to try again later."""
_FORWARDED_HEADERS: Final = ("accept", "accept-language", "host", "user-agent")


class CannotSave(Exception):
    """Raised before a download if the visitor's browser cannot save files."""


def require_saving(request: Request) -> None:
    """Raise `CannotSave` if this browser cannot save a file."""
    if not (can_save(request.headers.get("user-agent")) or is_head()):
        raise CannotSave


def is_by_ticket(request: Request) -> bool:
    """Return whether the response goes to the other browser, which gets a file or nothing."""
    return hasattr(request.state, "is_by_ticket")


async def _require_saving_for(page: ThisPage) -> None:
    # whoever has to sign in does that first
    if page.visitor is not None:
        require_saving(page.request)


MayBeSaved: Final = Depends(_require_saving_for)
"""The dependency of each page's route that gives out a file to be saved."""


async def on_cannot_save(request: Request, _: Exception) -> Response:
    """Redirect from a download to the page that explains how to save the file in another browser."""
    cookies, channel = get_state(request).cookies, channel_for_path(request.url.path)
    held = {name: value for name in (channel.cookie, ACTING) if (value := cookies.read(request, name))}
    target = [request.url.path, request.url.query]
    ticket = {"of": target, "held": held, "until": int(clock.timestamp()) + MINUTES * 60}
    encrypted = get_state(request).ciphers.download.close(ticket)
    # no log contains queries. After a `#`, the ticket could be lost on the way to the other browser
    return RedirectResponse(f"/download?{urlencode({'ticket': encrypted})}", 303, {"Cache-Control": "no-store"})


@router.get("")
async def show_page(page: ThisPage, ticket: Annotated[str, Query(max_length=4_000)] = "") -> Response:
    """Show how to open this page in another browser. In that browser, show a button that saves the file. The file is
    only sent after a click on the button, since chat apps also load the links that they show."""
    return _page(page, ticket if _decrypt_ticket(page.request, ticket) else "")


@router.post("")
async def save(page: ThisPage) -> Response:
    ticket = _decrypt_ticket(page.request, text_in(await page.request.form(max_files=0, max_fields=5), "sealed"))
    return _Download(page, ticket) if ticket else _page(page, "")


def _page(page: Page, ticket: str) -> Response:
    # the visitor's name does not matter here, and the other browser does not know it
    shown = Page(page.request, None)
    may_save = can_save(page.request.headers.get("user-agent"))
    headers = {"Cache-Control": "no-store", "Referrer-Policy": "no-referrer"}
    status = 200 if ticket else 410
    return shown.render(
        "shared/errors/download_fallback.html", status, headers, ticket=ticket, may_save=may_save, minutes=MINUTES
    )


def _decrypt_ticket(request: Request, encrypted: str) -> dict[str, Any] | None:
    ticket = get_state(request).ciphers.download.open(encrypted)
    return ticket if ticket and ticket["until"] > clock.timestamp() else None


class _Download(Response):
    """A response that requests the URL in the ticket with the ticket's session, and passes the file on. If the result
    is not a file, a page says that the ticket no longer works. The other browser must never get a page of the visitor,
    or a cookie."""

    def __init__(self, page: Page, ticket: dict[str, Any]) -> None:
        super().__init__()
        self._page = page
        self._ticket = ticket

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        is_forwarded = False

        async def send_file(message: Message) -> None:
            nonlocal is_forwarded
            if message["type"] == "http.response.start":
                headers = MutableHeaders(scope=message)
                is_file = headers.get("content-disposition", "").startswith("attachment")
                is_forwarded = is_file or message["status"] in _RETRY_STATUSES
                del headers["set-cookie"]
            if is_forwarded:
                await send(message)

        path, query = self._ticket["of"]
        headers = [pair for pair in scope["headers"] if pair[0].decode("latin-1") in _FORWARDED_HEADERS]
        cookie = self._page.cookies.header(self._ticket["held"])
        sub_scope = {
            **scope,
            "method": "GET",
            "path": path,
            "raw_path": path.encode(),
            "query_string": query.encode(),
            "headers": [*headers, (b"cookie", cookie.encode())],
            "state": {"is_by_ticket": True},
        }
        await self._page.request.app.router(sub_scope, receive, send_file)
        if not is_forwarded:
            await _page(self._page, "")(scope, receive, send)
