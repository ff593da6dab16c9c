"""Handles HEAD requests of monitors, link checkers and mail scanners: like GET, but without the body.

A HEAD never changes anything. Where a GET has an effect, such as the end of a sign-in or the download of a result, the
response to the HEAD is sent before that happens.
"""

from __future__ import annotations

from contextvars import ContextVar
from typing import TYPE_CHECKING, Any

import anyio
from starlette.requests import Request
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from onehall.contracts.calls import is_read

if TYPE_CHECKING:
    # it loads FastAPI, which other users of the RPC client do not need
    from gateway.http.routing import RouteIndex

_is_head: ContextVar[bool] = ContextVar("is_head", default=False)

_ROUTER_KEYS = ("endpoint", "route")
"""The keys that the router adds to the ASGI scope. They are copied from the GET to the HEAD, because the log and the
metrics need them."""


class WouldChange(Exception):
    """Raised during a HEAD request before an RPC that would change something."""


def is_head() -> bool:
    """Return whether the current request is a HEAD that is handled like a GET."""
    return _is_head.get()


def require_read_only(method: str, arguments: tuple[object, ...]) -> None:
    """Raise `WouldChange` if the request is a HEAD, and this RPC does more than read."""
    if is_head() and not is_read(method, arguments):
        raise WouldChange


async def on_would_change(_: Request, __: Exception) -> Response:
    """Respond to a HEAD with 200, because the page exists. The headers of the GET are left out, since they are only
    known after the change that it would make."""
    return only_headers()


def only_headers(**kwargs: Any) -> Response:
    """Return a response to a HEAD, without a `Content-Length`: the content was never made, so its length is unknown."""
    response = Response(**kwargs)
    del response.headers["content-length"]
    return response


class HeadRequestMiddleware:
    """Middleware that handles a HEAD by running the GET and dropping its body. Routes that have their own handler for
    HEAD, such as those of resumable uploads, keep it."""

    def __init__(self, app: ASGIApp, routes: RouteIndex) -> None:
        self._app = app
        self._routes = routes

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        methods = self._routes.methods_at(scope["path"]) if _is_head_request(scope) else ()
        if "GET" not in methods or "HEAD" in methods:
            await self._app(scope, receive, send)
            return
        like_get = {**scope, "method": "GET"}
        with anyio.CancelScope() as cancel_scope:

            async def send_head(message: Message) -> None:
                if message["type"] == "http.response.start":
                    # nobody has opened the page, so the browser must not set or delete cookies
                    headers = [pair for pair in message["headers"] if pair[0].lower() != b"set-cookie"]
                    await send({**message, "headers": headers})
                    await send({"type": "http.response.body"})
                elif message.get("more_body"):
                    # cancel the response, since it may never end
                    cancel_scope.cancel()

            token = _is_head.set(True)
            try:
                await self._app(like_get, receive, send_head)
            finally:
                _is_head.reset(token)
                scope.update({name: like_get[name] for name in _ROUTER_KEYS if name in like_get})


def _is_head_request(scope: Scope) -> bool:
    return bool(scope["type"] == "http" and scope["method"] == "HEAD")
