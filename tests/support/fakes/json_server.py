"""A local JSON server that stands in for providers on the internet."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl

Responder = Callable[[str, Any], tuple[int, Any] | tuple[int, Any, dict[str, str]]]


class _Server(ThreadingHTTPServer):
    # a hundred people may come at once. With the default of five, some would be let in only seconds later
    request_queue_size = 128


class JsonServer:
    """A server whose responses come from the function `answer`. This function gets the path with its query, and the
    body of the request: JSON, the fields of a form, or `None`. It returns the status, the content (JSON or bytes), and
    perhaps headers."""

    def __init__(self, answer: Responder) -> None:
        self._server = _Server(("127.0.0.1", 0), _handler_of(answer))
        self.url = f"http://127.0.0.1:{self._server.server_port}"
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()

    def stop(self) -> None:
        self._server.shutdown()
        self._server.server_close()


def _handler_of(answer: Responder) -> type[BaseHTTPRequestHandler]:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self._answer(None)

        def do_POST(self) -> None:
            body = self.rfile.read(int(self.headers["Content-Length"]))
            is_form = "form" in self.headers.get("Content-Type", "")
            self._answer(dict(parse_qsl(body.decode())) if is_form else json.loads(body))

        def _answer(self, given: Any) -> None:
            status, content, *more = answer(self.path, given)
            sent = content if isinstance(content, bytes) else json.dumps(content).encode()
            self.send_response(status)
            for name, value in {"Content-Length": str(len(sent)), **(more[0] if more else {})}.items():
                self.send_header(name, value)
            # some tests kill the client, or let it time out
            with suppress(ConnectionError):
                self.end_headers()
                self.wfile.write(sent)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing."""

    return Handler
