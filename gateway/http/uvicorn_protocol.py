"""The HTTP protocol class for uvicorn. It limits what is buffered before the application reads the request, and handles
requests that offer a protocol upgrade."""

from __future__ import annotations

import asyncio
from typing import Any, cast

import httptools
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol, RequestResponseCycle

MAX_NON_BODY_BYTES = 65_536
"""The maximum number of bytes that a request may have besides its body: request line, headers, the framing of chunks,
and trailers. `gateway.web.csrf_and_security_headers.MAX_HEADERS` is lower, so that most requests are refused there,
with a translated error response."""

ENDLESS = "onehall.endless"
"""A key in the ASGI scope. It marks a request whose response does not end until the client leaves."""

_FRAME = 32
"""How many bytes are counted for the framing of each chunk: its length and two line breaks (RFC 9112, section 7.1)."""

_UPGRADE_HEADER = b"upgrade"
"""The header by which a client offers another protocol."""

_PROBLEM = (
    b'{"type": "urn:onehall:problem:headers-too-large", "title": "The request headers are too large", "status": 431,'
    b' "detail": "Request headers can have up to 32 KB, and up to 64 KB together with the address."}'
)
"""The problem is in English, because the language of the request has not been read."""
_REFUSAL = (
    b"HTTP/1.1 431 Request Header Fields Too Large\r\nContent-Type: application/problem+json\r\n"
    b"Content-Length: %d\r\nConnection: close\r\n\r\n%s" % (len(_PROBLEM), _PROBLEM)
)


class _Parser(httptools.HttpRequestParser):
    """Reads requests that offer another protocol, such as `Upgrade: h2c`, like any other.

    Java's HTTP client and `curl --http2` make this offer in each request. A server may ignore it (RFC 9110, section
    7.8), but httptools stops behind the headers and would lose the body. So it gets the request again without the
    offer.
    """

    def __init__(self, protocol: BoundedProtocol) -> None:
        super().__init__(protocol)
        self._protocol = protocol
        # as uvicorn does: a client may send the next request before it has read that the connection is being closed
        self.set_dangerous_leniencies(lenient_data_after_close=True)

    def feed_data(self, data: Any) -> None:
        while True:
            try:
                return super().feed_data(data)
            except httptools.HttpParserUpgrade as stopped:
                if not self._protocol.is_upgrade_offered:
                    raise
                data = self._protocol.head_without_upgrade() + data[stopped.args[0] :]
                # a parser that has read `Connection: close` reads no second request, so it is reset
                self.__init__(self._protocol)  # type: ignore[misc]


class _CoalescingTransport:
    """Sends the head of a response together with the beginning of its body.

    uvicorn writes them one after the other. Each response would be two packets, and would wake its reader twice. If the
    body is not ready yet, as in a stream of server-sent events, the head goes alone in the next iteration of the event
    loop.
    """

    def __init__(self, transport: asyncio.Transport, loop: asyncio.AbstractEventLoop) -> None:
        self._transport = transport
        self._loop = loop
        self._head: bytes | None = None

    def write(self, data: bytes) -> None:
        if self._head is None:
            self._head = data
            self._loop.call_soon(self._send)
        else:
            self._send(data)

    def _send(self, data: bytes = b"") -> None:
        head, self._head = self._head or b"", b""
        if (head or data) and not self._transport.is_closing():
            self._transport.write(head + data)

    def close(self) -> None:
        self._send()
        self._transport.close()

    def is_closing(self) -> bool:
        return self._transport.is_closing()


class BoundedProtocol(HttpToolsProtocol):
    """The protocol of the HTTP server, with a limit for the headers of a request. The library httptools has no limit,
    so a header that never ends would fill the memory."""

    url = b""
    _non_body_bytes = 0
    _current_cycle: RequestResponseCycle | None = None
    """The request that is being handled. uvicorn keeps only the one that came last, which may wait behind it."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.parser = _Parser(self)

    @property
    def is_upgrade_offered(self) -> bool:
        """Whether the request that is being read offers another protocol."""
        return self.parser.should_upgrade() and any(name == _UPGRADE_HEADER for name, _ in self.headers)

    def head_without_upgrade(self) -> bytes:
        line = b"%s %s HTTP/%s" % (self.parser.get_method(), self.url, self.parser.get_http_version().encode())
        header_lines = (b"%s: %s" % header for header in self.headers if header[0] != _UPGRADE_HEADER)
        return b"\r\n".join((line, *header_lines, b"", b""))

    def data_received(self, data: bytes | memoryview) -> None:
        self._non_body_bytes += len(data)
        super().data_received(data)
        if self._non_body_bytes > MAX_NON_BODY_BYTES and not self.transport.is_closing():
            self._refuse()

    def send_400_response(self, msg: str) -> None:
        # httptools takes a URL of this length for a malformed one
        if len(self.url) >= MAX_NON_BODY_BYTES:
            self._refuse()
        else:
            super().send_400_response(msg)

    def _refuse(self) -> None:
        self.transport.write(_REFUSAL)
        self.transport.close()

    def on_body(self, body: bytes) -> None:
        # the server does not keep the frame around each chunk, so it does not count
        self._non_body_bytes = max(0, self._non_body_bytes - len(body) - _FRAME)
        super().on_body(body)

    def on_headers_complete(self) -> None:
        if not self.is_upgrade_offered:
            super().on_headers_complete()

    def _start_asgi_task(self, cycle: RequestResponseCycle, app: Any) -> None:
        self._current_cycle = cycle
        if cycle.scope["method"] != "HEAD":
            cycle.transport = cast("asyncio.Transport", _CoalescingTransport(self.transport, self.loop))
        super()._start_asgi_task(cycle, app)

    def on_message_complete(self) -> None:
        if self.is_upgrade_offered:
            return
        self._non_body_bytes = 0
        super().on_message_complete()

    def connection_lost(self, exc: Exception | None) -> None:
        if self._current_cycle is not None and not self._current_cycle.response_complete:
            self._current_cycle.disconnected = True
            self._current_cycle.message_event.set()
        super().connection_lost(exc)

    def shutdown(self) -> None:
        """Close the connection if its response never ends by itself. Otherwise the server could not stop, since it
        waits for all responses to end."""
        if self._current_cycle is not None and self._current_cycle.scope.get(ENDLESS):
            self.transport.close()
        else:
            super().shutdown()
