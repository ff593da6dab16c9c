"""The page on which operators follow a case: the way of each event to the services, messages and subscribers.

Three services know a part each, and a page makes at most two RPCs. So `rating` is asked by a request of its own, which
hands its few numbers to the page in a cookie. Then one verdict covers all parts, with and without scripts.
"""

from __future__ import annotations

import asyncio
import re
from collections.abc import Awaitable
from typing import Final
from urllib.parse import urlencode

from starlette.responses import RedirectResponse, Response

from chassis.domain.case_trace import MAX_EVENTS, QueueCount, read_counts, require_operator
from chassis.domain.responses.case_trace import InboxProgress
from gateway.http.lazy_routes import Router
from gateway.pages.platform.access import get_statuses
from gateway.pages.platform.case_trace_view import Replies, TraceView
from gateway.rpc.methods import cases, notify, rating
from gateway.web.case_number_input import CaseNumberQuery, read_number
from gateway.web.page import Page, ThisPage
from onehall.contracts.errors import NotFound, ServiceUnavailable
from onehall.contracts.typed import is_case_number

router = Router(prefix="/operator/platform/case")

TIMEOUT_SECONDS: Final = 4.0
"""A service that has stopped must not hold back what the others know."""
_RATING_COOKIE: Final = "onehall_case_progress"
_RATING_SECONDS: Final = 30
_PROGRESS: Final = re.compile(r"[0-9]{1,9}(?:\.[0-9]{1,9})*")
_TEMPLATE: Final = "platform/case_trace.html"


@router.get("")
async def follow_case(page: ThisPage, number: CaseNumberQuery = "") -> Response:
    require_operator(page.signed_in.actor)
    if not number.strip():
        return page.render(_TEMPLATE, number="", error="", trace=None)
    number, error = read_number(page, number)
    if error or not is_case_number(number):
        return page.render(_TEMPLATE, 422, number=number, error=error or page.translate("trace.no-number"), trace=None)
    try:
        events, messages, counts = await asyncio.gather(
            _ask(page.call(cases.get_case_events, number)),
            _ask(page.call(notify.get_case_messages, number)),
            _poll_counts(page),
        )
    except NotFound:
        return page.render(_TEMPLATE, 404, number=number, error=page.translate("trace.not-found"), trace=None)
    asked_about, _, progress = (page.cookies.read(page.request, _RATING_COOKIE) or "").partition("-")
    is_asked = asked_about == number
    replies = Replies(events, messages, _parse_progress(progress) if is_asked else None, is_asked, counts)
    trace = TraceView(replies, page.translate, page.state.zone)
    response = page.render(_TEMPLATE, number=number, error="", trace=trace)
    if is_asked:
        # a reload asks again
        page.cookies.delete(response, _RATING_COOKIE)
    return response


@router.get("/rating")
async def ask_rating(page: ThisPage, number: CaseNumberQuery = "") -> Response:
    require_operator(page.signed_in.actor)
    response = RedirectResponse(f"{router.prefix}?{urlencode({'number': number})}", 303)
    if is_case_number(number):
        progress = await _ask(page.call(rating.get_case_progress, number))
        numbers = [progress["done"], *progress["parked"][-MAX_EVENTS:]] if progress else []
        page.cookies.set(response, _RATING_COOKIE, f"{number}-{'.'.join(map(str, numbers))}", _RATING_SECONDS)
    return response


def _parse_progress(text: str) -> InboxProgress | None:
    if not _PROGRESS.fullmatch(text):
        return None
    done, *parked = map(int, text.split("."))
    return {"done": done, "parked": parked}


async def _ask[Reply](call: Awaitable[Reply]) -> Reply | None:
    """Return the reply of a service, or None if it gives none."""
    try:
        return await asyncio.wait_for(call, TIMEOUT_SECONDS)
    except ServiceUnavailable, TimeoutError:
        return None


async def _poll_counts(page: Page) -> dict[str, QueueCount]:
    return read_counts(process.status for process in await get_statuses(page))
