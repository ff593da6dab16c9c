"""Middleware for every request. It adds a correlation id, a trace, a log line and metrics, and makes sure that there is
always a response."""

from __future__ import annotations

import logging
import time
import uuid
from contextlib import suppress

from fastapi import Request
from starlette.datastructures import Headers, MutableHeaders
from starlette.responses import Response
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from chassis.observability import tracing
from chassis.util import request_context
from gateway import metrics
from gateway.auth.sessions import (
    FRESH_SECONDS,
    LANGUAGE,
    LANGUAGE_SECONDS,
    NEW_TEXT_SIZE,
    TEXT_SIZE,
    TEXT_SIZE_SECONDS,
    Cookies,
)
from gateway.i18n import is_language
from gateway.web import action_metrics, form_recovery
from gateway.web.double_submit_guard import TO_SIGN_IN
from gateway.web.error_handlers import error_response, loggable_path
from gateway.web.problems import INTERNAL
from gateway.web.text_size import requested_size

log = logging.getLogger(__name__)

UNCOUNTED = ("/healthz", "/readyz", "/metrics", "/statusz")


def correlation_id_of(header: str | None) -> str:
    """Return the caller's `X-Request-ID` if it is a UUID, in the usual spelling. Otherwise return a new id."""
    if header:
        with suppress(ValueError):
            return str(uuid.UUID(header))
    return str(uuid.uuid4())


class RequestContextMiddleware:
    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http":
            await self._app(scope, receive, send)
            return
        headers = Headers(scope=scope)
        ids = Headers() if _may_be_anonymous(scope) else headers
        request_id = correlation_id_of(ids.get("x-request-id"))
        request_context.enter(request_id, ids.get("traceparent"))
        # the API saves here who calls (`gateway.api.authentication`)
        state = scope.setdefault("state", {})
        status, began = 500, time.perf_counter()
        received_at, responded_at = began, None

        async def receive_noting() -> Message:
            nonlocal received_at
            message = await receive()
            if message["type"] == "http.request" and not message.get("more_body"):
                received_at = time.perf_counter()
            return message

        async def send_with_ids(message: Message) -> None:
            nonlocal status, responded_at
            if message["type"] == "http.response.start":
                status, responded_at = message["status"], time.perf_counter()
                response_headers = MutableHeaders(scope=message)
                response_headers["X-Request-ID"] = request_id
                response_headers["traceparent"] = request_context.traceparent.get() or ""
            await send(message)

        span = _start_span(scope, headers, request_id, ids.get("traceparent"))
        span.activate()
        try:
            await self._app(scope, receive_noting, send_with_ids)
        finally:
            ended = time.perf_counter()
            if scope["path"] not in UNCOUNTED:
                _record_request(scope, status, ended - began)
                # this leaves out the time that a slow connection takes to send a photo, or to download a file
                waited = max(0.0, (responded_at or ended) - received_at)
                _count_action(scope, state.get("channel"), status, waited)
            _end_span(span, scope, status)


def _may_be_anonymous(scope: Scope) -> bool:
    """Whether the request gives or changes a rating. A client may send the same ids with all requests of a visit, and
    in logs and traces they would link an anonymous rating to its case."""
    return scope["method"] in ("POST", "PUT") and bool(scope["path"].endswith("/rating"))


def _start_span(scope: Scope, headers: Headers, request_id: str, parent: str | None) -> tracing.Span:
    if not tracing.is_enabled():
        return tracing.NO_SPAN
    is_stream = scope["method"] == "GET" and headers.get("accept") == "text/event-stream"
    if is_stream or scope["path"] in UNCOUNTED or scope["path"].startswith("/static/"):
        return tracing.unrecorded_span(parent)
    attributes = {"http.request.method": scope["method"], "onehall.correlation_id": request_id}
    return tracing.start_span(scope["method"], "SERVER", tracing.resample(parent), attributes)


def _end_span(span: tracing.Span, scope: Scope, status: int) -> None:
    if span is tracing.NO_SPAN:
        return
    # only the route's template, because paths and queries contain case numbers and codes that give access
    route = getattr(scope.get("route"), "path_format", None)
    if route is not None:
        span.rename(f"{scope['method']} {route}")
    span.set_attributes({"http.route": route, "http.response.status_code": status})
    if status >= 500:
        span.fail(str(status))
    span.end()


def _count_action(scope: Scope, channel: str | None, status: int, seconds: float) -> None:
    route = getattr(scope.get("route"), "path", None)
    # monitors send HEAD, and a request without a route is for a static file, or for a path that does not exist
    if route is not None and scope["method"] != "HEAD":
        action_metrics.count(
            scope["method"], route, channel or action_metrics.channel_of_page(scope["path"]), status, seconds
        )


def _record_request(scope: Scope, status: int, seconds: float) -> None:
    # count by the route's template: paths would make one time series for each case. Queries are not in the log either,
    # since they carry authorization codes
    route = getattr(scope.get("route"), "path", metrics.NO_ROUTE)
    metrics.requests.labels(scope["method"], route, str(status)).inc()
    metrics.request_seconds.labels(route).observe(seconds)
    log.info("%s %s %s %.1f ms", scope["method"], loggable_path(scope), status, seconds * 1000)


class PreferenceCookieMiddleware:
    """Middleware that saves the language and the text size in the query of a request as cookies, if the response is a
    redirect. Otherwise they would be lost, since the URL of the next page does not have them."""

    def __init__(self, app: ASGIApp, cookies: Cookies) -> None:
        self._app = app
        self._cookies = cookies

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        chosen = _preference_cookies(Request(scope)) if scope["type"] == "http" and scope["query_string"] else []
        if not chosen:
            await self._app(scope, receive, send)
            return

        async def send_with_cookies(message: Message) -> None:
            if message["type"] == "http.response.start" and message["status"] in (303, 307):
                for name, value, seconds in chosen:
                    carrier = Response()
                    self._cookies.set(carrier, name, value, seconds)
                    MutableHeaders(scope=message).append("set-cookie", carrier.headers["set-cookie"])
            await send(message)

        await self._app(scope, receive, send_with_cookies)


def _preference_cookies(request: Request) -> list[tuple[str, str, int]]:
    """Return cookies for the language and the text size that the URL of a request has. Each is a name, a value, and its
    lifetime in seconds."""
    is_back = request.query_params.get(form_recovery.PARAMETER) == form_recovery.BACK
    if not (is_back or request.method == "GET"):
        return []
    language, size = request.query_params.get("lang"), requested_size(request)
    chosen = [(LANGUAGE, language, LANGUAGE_SECONDS)] if language and is_language(language) else []
    sizes = [(TEXT_SIZE, size, TEXT_SIZE_SECONDS), (NEW_TEXT_SIZE, size, FRESH_SECONDS)] if size else []
    return [*chosen, *sizes]


class SharedLinkMiddleware:
    """Middleware that removes the parameter `from` that WeChat adds to a shared link. Our own pages have a filter with
    the same name."""

    _ADDED = frozenset((b"from=singlemessage", b"from=groupmessage", b"from=timeline"))

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and b"from=" in scope["query_string"] and not scope["path"].startswith("/api/"):
            pairs = scope["query_string"].split(b"&")
            scope["query_string"] = b"&".join(pair for pair in pairs if pair not in self._ADDED)
        await self._app(scope, receive, send)


class FormRecoveryMiddleware:
    """Middleware that brings people back to a form that could not be sent, with what they have typed. The URL of a
    request names the unsent form, and this class adds the name to all redirects until the form's page is reached.

    The error page also has a button that leads back to the form. It posts what was typed to the form's own page. This
    class turns the post into a GET for the page, so that it only shows the form and files nothing.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        has_query = scope["type"] == "http" and scope["query_string"]
        named = Request(scope).query_params.get(form_recovery.PARAMETER) if has_query else None
        is_back = named == form_recovery.BACK and scope["method"] == "POST"
        if named is None or not (is_back or scope["method"] == "GET"):
            await self._app(scope, receive, send)
            return
        sent_to = Request(scope).query_params.get(form_recovery.SENT_TO, "")
        if is_back:
            await form_recovery.read(Request(scope, receive))

        async def send_on(message: Message) -> None:
            if message["type"] == "http.response.start" and message["status"] == 303:
                headers = MutableHeaders(scope=message)
                if not headers["location"].startswith(TO_SIGN_IN):
                    headers["location"] = form_recovery.url_with(headers["location"], named, sent_to)
                    # RFC 9110, section 15.4.8: after a 307, the browser posts the same data again
                    message["status"] = 307 if is_back else 303
            await send(message)

        await self._app({**scope, "method": "GET"}, receive, send_on)


class UnhandledErrorMiddleware:
    """Middleware that catches every unhandled exception. The log has the whole error, and the response shows nothing of
    it."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        has_begun = False

        async def send_noting(message: Message) -> None:
            nonlocal has_begun
            has_begun = True
            await send(message)

        try:
            await self._app(scope, receive, send_noting)
        except Exception:
            if scope["type"] != "http" or has_begun:
                raise
            log.exception("%s %s failed", scope["method"], loggable_path(scope))
            await error_response(Request(scope), INTERNAL)(scope, receive, send)
