"""Live updates by server-sent events (SSE): notifies the open page of a case that the case has changed
(`gateway.web.live_updates`)."""

from __future__ import annotations

from contextlib import ExitStack
from functools import partial
from typing import Annotated, Final

from fastapi import Query
from starlette.responses import Response

from gateway.auth.long_requests import watch_access
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.web.live_updates.listeners import TooManyListeners
from gateway.web.live_updates.streams import MEDIA_TYPE, SESSION_ENDED, EventStream, event_stream
from gateway.web.page import MandateChanged, Page, PollingPage, get_polling_page
from onehall.contracts.errors import ServiceError

router = Router(prefix="/cases")

CHANNELS: Final = ("web", "app", "visit")
"""The channels in which open pages learn of changes. The kiosk is left out: people do not stay there, and the next
person must not learn anything."""

_MAX_VERSION: Final = 2**31


@router.get("/{number:code}/news")
async def stream_updates(
    page: PollingPage, number: str, seen: Annotated[int, Query(ge=0, le=_MAX_VERSION)] = 0
) -> Response:
    """Respond with a stream of server-sent events that tells an open page when its case has changed. `seen` says how
    many entries the case's history had when the page was made. A browser that reconnects by itself sends this number in
    `Last-Event-ID`."""
    last = page.request.headers.get("last-event-id", "")
    known = int(last) if last.isascii() and last.isdecimal() and len(last) < 10 else seen
    if page.visitor is None:
        return Response(SESSION_ENDED, media_type=MEDIA_TYPE)
    listeners = page.state.listeners
    try:
        listener = listeners.add(number, page.visitor.secret, known, is_for_another=not page.actor.speaks_for_applicant)
    except TooManyListeners:
        return Response(status_code=429, headers={"Retry-After": "60"})
    try:
        # this RPC also checks whether the person may see the case
        listener.notify(await page.call(cases.get_version, number))
    except BaseException:
        listeners.remove(listener)
        raise
    events = event_stream(listener, lambda: page.call(cases.get_version, number), partial(_is_still_authorized, page))
    cleanup = ExitStack()
    cleanup.callback(listeners.remove, listener)
    cleanup.enter_context(watch_access(page.state.tokens.access_changes, listener.check_access))
    return EventStream(events, cleanup.close)


async def _is_still_authorized(page: Page) -> bool:
    """Return whether the page may still get events: the same person is signed in, and they still act for the same
    person."""
    try:
        now = await get_polling_page(page.request)
    except MandateChanged:
        return False
    except ServiceError:
        # identity is briefly down
        return True
    mandates = (each.acting and each.acting.mandate for each in (now, page))
    return now.visitor is not None and len(set(mandates)) == 1
