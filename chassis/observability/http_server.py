"""The small HTTP server of every process except the gateway. It serves `/metrics`, `/statusz`, the health checks
`/healthz` and `/readyz`, and the routes that a process adds.

This is the standard library's threading server. Its threads are real threads in the relay, and greenlets under
eventlet.
"""

from __future__ import annotations

import json
import socket
from collections.abc import Callable, Iterable
from contextlib import suppress
from socketserver import ThreadingMixIn
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

import orjson
from prometheus_client import make_wsgi_app

from chassis.observability import statusz
from chassis.util.background_thread import BackgroundThread

StartResponse = Callable[[str, list[tuple[str, str]]], Any]
Application = Callable[[dict[str, Any], StartResponse], Iterable[bytes]]
Check = Callable[[], bool]

_SHUTDOWN_SECONDS = 2


class Server(ThreadingMixIn, WSGIServer):
    """An HTTP server that uses no processor time while it is idle. The library's own `serve_forever` would wake the
    process twice a second to see whether it must stop."""

    daemon_threads = True
    # a hundred people may ask about a slow upstream at the same moment
    request_queue_size = 128
    # a client that keeps its connection open must not delay the shutdown of the server
    block_on_close = False
    _is_stopping = False

    def start(self) -> None:
        self._thread = BackgroundThread("http", self._serve)
        self._thread.start()

    def _serve(self) -> None:
        while not self._is_stopping:
            self.handle_request()

    def stop(self) -> None:
        self._is_stopping = True
        with suppress(OSError):
            socket.create_connection(self.socket.getsockname()[:2], _SHUTDOWN_SECONDS).close()
        self._thread.wait(_SHUTDOWN_SECONDS)
        self.server_close()


class _Handler(WSGIRequestHandler):
    protocol_version = "HTTP/1.1"

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
        """Do not log requests, because Prometheus and the health probes poll every few seconds."""


def check(passes: Check) -> Application:
    """Return the handler for a health probe. It responds with 200 if `passes()` is true, and 503 otherwise."""

    def respond(_: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        healthy = passes()
        return respond_json(start_response, "200 OK" if healthy else "503 Service Unavailable", {"healthy": healthy})

    return respond


def serve_status(_: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
    return respond_json(start_response, "200 OK", statusz.answer_request())


def as_json(content: object) -> bytes:
    """Serialise a response as JSON. Raise `TypeError` or `ValueError` if that is not possible.

    orjson is ten times as fast as the standard library. What it refuses, such as a very large number, is left to that.
    Times and dataclasses are refused by both: each response decides itself how it writes them.
    """
    try:
        return orjson.dumps(content, option=orjson.OPT_PASSTHROUGH_DATETIME | orjson.OPT_PASSTHROUGH_DATACLASS)
    except TypeError:
        return json.dumps(content).encode()


def respond_json(start_response: StartResponse, status: str, content: object) -> Iterable[bytes]:
    body = as_json(content)
    start_response(status, [("Content-Type", "application/json"), ("Content-Length", str(len(body)))])
    return [body]


def serve(host: str, port: int, routes: dict[str, Application]) -> Server:
    """Start the HTTP server in the background. It serves `routes` (by path prefix), `/metrics` and `/statusz`, until
    `stop()` is called."""
    table = {"/metrics": make_wsgi_app(), statusz.PATH: serve_status, **routes}

    def dispatch(environ: dict[str, Any], start_response: StartResponse) -> Iterable[bytes]:
        path = environ.get("PATH_INFO", "")
        application = table.get(path) or table.get(path[: path.rfind("/") + 1])
        if application is None:
            return respond_json(start_response, "404 Not Found", {"error": "not found"})
        return application(environ, start_response)

    server = make_server(host, port, dispatch, server_class=Server, handler_class=_Handler)
    server.start()
    return server
