"""Double-submit guard: ignores the second click of a double click if it hits a button on the next page.

Nobody can have read that page yet, and its button does something else. So a page that follows a click has a hidden
field in each form, with the earliest time at which somebody can have seen it. With scripts, the browser itself measures
how long the page is visible, and then removes the field (`first-moment.js`). Other clients do not click twice by
mistake, so they may post at once.
"""

from __future__ import annotations

import re
from html import escape
from typing import Final

from fastapi import Request
from starlette.datastructures import FormData, Headers, MutableHeaders
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.util import clock
from gateway.auth.channels import HALL_CHANNEL, channel_for_path
from gateway.auth.sessions import IGNORED_SUBMITS, LAST_SUBMIT, Cookies
from gateway.http.user_agent import is_browser
from gateway.i18n import Catalogue
from gateway.web.form_recovery import SEEN_AT, add_to_forms
from gateway.web.templates import static_url

MIN_VISIBLE_SECONDS: Final = 1.0
"""How many seconds a page must be visible before its buttons work. Double clicks on our pages took up to a second."""

_MAX_LATENCY: Final = 3.0
"""The longest time in seconds that a page and a press may be in transit. It limits what a wrong clock can do."""

_COOKIE_SECONDS: Final = 10

_MAX_IGNORED: Final = 20
"""How many ignored confirmations a browser remembers. Each is a page in its history that can be reloaded."""

TO_SIGN_IN: Final = ("/login", "/oauth/", "/hall/login")
"""The path prefixes of the sign-in. Whoever is redirected there types a password next, or gets the page that they have
asked for."""

_EXEMPT_PREFIXES: Final = ("/login", "/oauth/", "/device", "/register", "/recover")
"""The path prefixes of pages that accept a press at once. They belong to signing in."""

_CONFIRMATION_TEMPLATES: Final = ("shared/confirmations/confirm_page.html", "shared/confirmations/refusal.html")
"""The templates of pages that ask whether somebody is sure, after a press that has changed nothing yet."""

_QUESTION_TEMPLATES: Final = (
    "shared/confirmations/originals.html",
    "cases/newer_certificate.html",
    "cases/shorter_certificate.html",
)
"""These ask for a confirmation, too, although their status is 422."""

_PROGRESS_TEMPLATE: Final = "shared/batch_progress.html"
"""Its only form continues what the first click has begun, and a script submits it at once."""

_CONFIRMATION_FIELDS: Final = frozenset({"sure", "seen"})
"""The names of the fields that answer such a question."""

_CONFIRMATION_FLAG: Final = "asked"
_MAIN: Final = re.compile(r"<main\b.*</main>", re.DOTALL)


class DoubleSubmit(Exception):
    """A button was pressed on a page that nobody can have looked at yet. Nothing was done."""


class SubmitTimeMiddleware:
    """Middleware that saves the time in a cookie when a posted form redirects to another page. From the cookie, that
    page knows that it follows a click, and how long a round trip between gateway and browser takes."""

    def __init__(self, app: ASGIApp, cookies: Cookies) -> None:
        self._app = app
        self._cookies = cookies

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["method"] != "POST" or not _is_press(scope):
            await self._app(scope, receive, send)
            return

        async def send_noting(message: Message) -> None:
            if message["type"] == "http.response.start" and message["status"] in (303, 307):
                headers = MutableHeaders(scope=message)
                if not headers["location"].startswith(TO_SIGN_IN):
                    noted = Response()
                    self._cookies.set(noted, LAST_SUBMIT, f"{clock.timestamp():.3f}", _COOKIE_SECONDS)
                    headers.append("set-cookie", noted.headers["set-cookie"])
            await send(message)

        await self._app(scope, receive, send_noting)


def _is_press(scope: Scope) -> bool:
    # at the first page of the counter, a card reader has typed and pressed Enter
    return is_browser(Headers(scope=scope)) and channel_for_path(scope["path"]) is not HALL_CHANNEL


def seen_at(request: Request, cookies: Cookies, template: str, status: int) -> str:
    """Return the value of the hidden field `SEEN_AT` for this page, or an empty string if its buttons work at once.

    The value is the earliest time at which somebody can see the page. If the page asks for a confirmation, the word
    `asked` follows.
    """
    path, submitted_at = request.url.path, cookies.read(request, LAST_SUBMIT)
    if (
        path.startswith(_EXEMPT_PREFIXES)
        or template == _PROGRESS_TEMPLATE
        or channel_for_path(path) is HALL_CHANNEL
        or not is_browser(request.headers)
    ):
        # also at the counter's first page: a card reader types at once, and presses Enter
        return ""
    if request.method == "POST":
        if template in _QUESTION_TEMPLATES or (template in _CONFIRMATION_TEMPLATES and status != 422):
            return f"{clock.timestamp():.3f} {_CONFIRMATION_FLAG}"
        # the same press on a form with errors shows the same errors again
        return "" if status == 422 else f"{clock.timestamp():.3f}"
    if submitted_at is None:
        return ""
    return f"{clock.timestamp() + _latency_since(submitted_at):.3f}"


def _latency_since(submitted_at: str) -> float:
    """Estimate how many seconds the page and the next click on it will spend in the network. The estimate is the time
    that the redirect to this page has taken."""
    return min(max(clock.timestamp() - _time_in(submitted_at), 0.0), _MAX_LATENCY)


def _time_in(text: str) -> float:
    return float(text) if re.fullmatch(r"\d{1,12}\.\d{3}", text) else 0.0


def with_guard_fields(html: str, seen: str, translate: Catalogue) -> str:
    """Add the hidden field `SEEN_AT` to each form of a page, and the script that measures how long the page is visible.
    If `seen` is empty, return the page unchanged.

    Forms outside the main content, such as the one for signing out, are on every page. So they get no field, and work
    at once.
    """
    if not seen:
        return html
    field = f'<input type="hidden" name="{SEEN_AT}" value="{seen}">'
    html = _MAIN.sub(lambda main: add_to_forms(main[0], field), html, count=1)
    words = f'data-said="{escape(translate("unseen.detail"))}" data-moment="{MIN_VISIBLE_SECONDS * 1000:.0f}"'
    return html.replace("</head>", f'<script src="{static_url("first-moment.js")}" defer {words}></script>\n</head>', 1)


def require_seen(request: Request, posted: FormData) -> None:
    """Raise `DoubleSubmit` if nobody can have looked at the page of a posted form before they pressed its button.

    Nothing is raised for the answer to a request for confirmation: `without_unseen_confirmation` removes this answer,
    and the question is asked again.
    """
    if _is_unseen(request, posted) and not _is_confirmation(posted):
        raise DoubleSubmit


def without_unseen_confirmation(request: Request, cookies: Cookies, posted: FormData) -> FormData:
    """Return the posted form without the answer to a question that nobody can have read yet, or that was ignored for
    this reason before. If there is none, return the same form."""
    if not _is_confirmation(posted):
        return posted
    if not _is_unseen(request, posted) and _seen_time(posted) not in _list_ignored(request, cookies):
        return posted
    return FormData([pair for pair in posted.multi_items() if pair[0] not in _CONFIRMATION_FIELDS])


def remember_ignored(request: Request, cookies: Cookies, response: Response, posted: FormData) -> None:
    """Save in a cookie that this confirmation was ignored. The question is asked again in the response to a POST, so a
    reload sends the same answer once more, and by then the clock would let it pass."""
    ignored = _list_ignored(request, cookies)
    if _seen_time(posted) not in ignored:
        ignored.append(_seen_time(posted))
        cookies.set(response, IGNORED_SUBMITS, "_".join(f"{time:.3f}" for time in ignored[-_MAX_IGNORED:]))


def _list_ignored(request: Request, cookies: Cookies) -> list[float]:
    times = map(_time_in, (cookies.read(request, IGNORED_SUBMITS) or "").split("_"))
    return [time for time in times if time]


def _seen_time(posted: FormData) -> float:
    return _time_in(str(posted.get(SEEN_AT, "")).partition(" ")[0])


def _is_unseen(request: Request, posted: FormData) -> bool:
    since = clock.timestamp() - _seen_time(posted)
    # the clocks of two gateways may differ a little. If they differ by more than any latency, ignore them
    return -2 * _MAX_LATENCY < since < MIN_VISIBLE_SECONDS and is_browser(request.headers)


def _is_confirmation(posted: FormData) -> bool:
    return str(posted.get(SEEN_AT, "")).endswith(_CONFIRMATION_FLAG)
