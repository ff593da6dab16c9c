"""Runs an endpoint for webhooks. Its certificate is from a CA that only the tests know. It can also use plain HTTP."""

from __future__ import annotations

import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import trustme

HOST = "127.0.0.1"


@dataclass(frozen=True, slots=True)
class Received:
    """A request that the endpoint has received. The names of its headers are in lower case."""

    path: str
    headers: dict[str, str]
    body: bytes

    @property
    def id(self) -> str:
        return self.headers["webhook-id"]


@dataclass(frozen=True, slots=True)
class StubResponse:
    status: int = 200
    headers: dict[str, str] = field(default_factory=dict)
    body: bytes = b""


class Endpoint:
    """A server that records the requests that it receives, in their order. The function `response` returns its response
    to each. Each request has a thread of its own, so a slow response does not delay others."""

    def __init__(self, ca: trustme.CA | None, host: str = HOST) -> None:
        self.received: list[Received] = []
        self.answer: Callable[[Received], StubResponse] = lambda _: StubResponse()
        endpoint = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def handle(self) -> None:
                # a sender that gives up leaves its connection at any point
                with suppress(ConnectionError):
                    super().handle()

            def do_POST(self) -> None:
                length = int(self.headers["content-length"])
                body = self.rfile.read(length)
                if len(body) < length:
                    # the sender was killed before it had sent everything, so this does not count as a request
                    self.close_connection = True
                    return
                headers = {name.lower(): value for name, value in self.headers.items()}
                received = Received(self.path, headers, body)
                endpoint.received.append(received)
                self._answer(endpoint.answer(received))

            def do_GET(self) -> None:
                """Record a GET. Our senders only send posts, so this means that they have followed a redirect."""
                endpoint.received.append(Received(self.path, {"webhook-id": "GET"}, b""))
                self._answer(StubResponse())

            def _answer(self, response: StubResponse) -> None:
                try:
                    self.send_response(response.status)
                    for name, value in {"content-length": str(len(response.body)), **response.headers}.items():
                        self.send_header(name, value)
                    self.end_headers()
                    self.wfile.write(response.body)
                except OSError:
                    self.close_connection = True  # the client did not wait for the whole response

            def log_message(self, *_: Any) -> None:
                """Stay silent."""

        self._server = ThreadingHTTPServer((HOST, 0), Handler)
        self._server.daemon_threads = True
        scheme = "http" if ca is None else self._speak_tls(ca, host)
        self.port: int = self._server.server_address[1]
        self.url = f"{scheme}://{host}:{self.port}/hook"
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()

    def _speak_tls(self, ca: trustme.CA, host: str) -> str:
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        ca.issue_cert(host).configure_cert(context)
        # the thread of the connection makes the handshake, so that a slow one delays no others
        self._server.socket = context.wrap_socket(self._server.socket, server_side=True, do_handshake_on_connect=False)
        return "https"

    @property
    def ids(self) -> list[str]:
        return [received.id for received in list(self.received)]

    def close(self) -> None:
        self._server.shutdown()
        self._server.server_close()


@contextmanager
def listening(ca: trustme.CA | None, host: str = HOST) -> Iterator[Endpoint]:
    endpoint = Endpoint(ca, host)
    try:
        yield endpoint
    finally:
        endpoint.close()
