"""Serves the demo's second site. Its libraries are imported at the first request, so that the start does not wait."""

from __future__ import annotations

from collections.abc import Iterable
from socketserver import ThreadingMixIn
from threading import Lock
from typing import Any
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment


class _Handler(WSGIRequestHandler):
    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
        """Log nothing, because the URLs contain authorization codes."""


class LibraryServer(ThreadingMixIn, WSGIServer):
    daemon_threads = True

    def __init__(self, host: str, port: int, issuer: str, client_id: str, secret: str) -> None:
        super().__init__((host, port), _Handler)
        self._settings = (f"http://{host}:{self.server_port}", issuer, client_id, secret)
        self._library: WSGIApplication | None = None
        self._loading = Lock()
        self.set_app(self._respond)

    def _respond(self, environment: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        with self._loading:
            if self._library is None:
                from werkzeug import Request

                from cli.local.fakes.library import Library

                self._library = Request.application(Library(*self._settings).respond)
        return self._library(environment, start_response)
