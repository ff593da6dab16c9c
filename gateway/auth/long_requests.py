"""Ends requests that outlast the access with which they began: uploads, downloads, exports and event streams."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager

import anyio
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from gateway.auth.access_changes import AccessChanges
from gateway.auth.tokens import Tokens, VerifiedToken, tokens_in_use
from gateway.http.uvicorn_protocol import ENDLESS
from onehall.contracts.errors import ServiceUnavailable


@contextmanager
def watch_access(changes: AccessChanges, wake: Callable[[], None]) -> Iterator[None]:
    """Call `wake` whenever the access of the current request may have ended, for an event stream."""
    used = tokens_in_use.get() or set()

    def on_change(keys: frozenset[str]) -> None:
        if any(not token.keys.isdisjoint(keys) for token in used):
            wake()

    changes.watchers.add(on_change)
    try:
        # the change may have come between the request's own check and now
        if any(changes.list_changed(token.keys, token.judged_at) for token in used):
            wake()
        yield
    finally:
        changes.watchers.discard(on_change)


class EndedAccessMiddleware:
    """Breaks the connection before a further part of a body passes for somebody whose access has ended. The client
    sees an incomplete response, and cannot mistake it for the whole file."""

    def __init__(self, app: ASGIApp, tokens: Tokens) -> None:
        self._app = app
        self._tokens = tokens

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        used: set[VerifiedToken] = set()
        reset = tokens_in_use.set(used)
        with anyio.CancelScope() as request:

            async def receive_checked() -> Message:
                message = await receive()
                if message.get("body") and await self._has_ended(used):
                    return {"type": "http.disconnect"}
                return message

            async def send_checked(message: Message) -> None:
                # event streams outlive their tokens, and say themselves that they end (`watch_access`)
                is_part = message.get("more_body") and not scope.get(ENDLESS)
                if is_part and await self._has_ended(used):
                    request.cancel()
                if not request.cancel_called:
                    await send(message)

            try:
                await self._app(scope, receive_checked, send_checked)
            finally:
                tokens_in_use.reset(reset)

    async def _has_ended(self, used: set[VerifiedToken]) -> bool:
        try:
            for token in tuple(used):
                if not await self._tokens.is_in_force(token):
                    return True
        except ServiceUnavailable:
            # something has changed for this token, and nobody can say what
            return True
        return False
