"""What an open page receives: server-sent events (HTML Living Standard, 9.2) that only say that something has
changed."""

from __future__ import annotations

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Final

from starlette.responses import StreamingResponse
from starlette.types import Receive, Scope, Send

from chassis.util.poll_intervals import scaled
from gateway.http.uvicorn_protocol import ENDLESS
from gateway.web.live_updates.listeners import Listener
from onehall.contracts.errors import ServiceError

CHECK_SECONDS: Final = 10.0
"""How often the gateway checks whether the session of an open page still exists. It also sends a comment each time, so
that proxies do not close the connection."""

HEARTBEAT: Final = b":\n\n"
SESSION_ENDED: Final = b"event: over\ndata: over\n\n"
"""The event that notifies a page that its session has ended, so that it does not reconnect."""

MEDIA_TYPE: Final = "text/event-stream"
HEADERS: Final = {"Cache-Control": "no-store, no-transform", "X-Accel-Buffering": "no"}
"""Headers that make proxies pass each event on at once, and compress nothing. The second header is for nginx."""


class EventStream(StreamingResponse):
    """The endless response with the events for one open page. `end` is called when it ends, for whatever reason."""

    def __init__(self, events: AsyncIterator[bytes], end: Callable[[], None] = lambda: None) -> None:
        super().__init__(events, headers=HEADERS, media_type=MEDIA_TYPE)
        self._end = end

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        # the server must not wait for this endless response when it stops
        scope[ENDLESS] = True
        try:
            await super().__call__(scope, receive, send)
        finally:
            self._end()


async def event_stream(
    listener: Listener,
    fetch_newest: Callable[[], Awaitable[int]],
    may_continue: Callable[[], Awaitable[bool]],
    seconds: float = CHECK_SECONDS,
) -> AsyncIterator[bytes]:
    """Yield the server-sent events for one open page. Each says that its case has changed. `fetch_newest` is a function
    that returns the number of the newest entry in the case's history."""
    yield HEARTBEAT
    while True:
        # clear it first, since a new change may arrive while this one is sent
        listener.woken.clear()
        if listener.needs_check:
            listener.needs_check = False
            if await may_continue():
                # with narrower rights, the page must show again that it may see the case, so the browser reconnects
                return
            yield SESSION_ENDED
            return
        if listener.needs_resync:
            listener.needs_resync = False
            try:
                listener.notify(await fetch_newest())
            except ServiceError:
                # the browser connects again, and the page then learns of the change
                return
        if listener.newest > listener.seen:
            listener.seen = listener.newest
            yield f"id: {listener.seen}\ndata: changed\n\n".encode()
        try:
            async with asyncio.timeout(scaled(seconds)):
                await listener.woken.wait()
        except TimeoutError:
            if not await may_continue():
                yield SESSION_ENDED
                return
            yield HEARTBEAT
