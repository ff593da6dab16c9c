"""How much of a request the server buffers while nobody reads it, and what it does with an `Upgrade` header."""

from __future__ import annotations

import asyncio
import socket
from itertools import chain, repeat
from typing import Any

import pytest
import uvloop
from uvicorn.config import Config
from uvicorn.server import ServerState

from gateway.http.uvicorn_protocol import ENDLESS, MAX_NON_BODY_BYTES, BoundedProtocol
from gateway.web.csrf_and_security_headers import MAX_HEADERS
from tests.support.servers.asyncio_servers import close

REQUEST_START = b"POST / HTTP/1.1\r\nHost: hall.example\r\n"
CHUNKED = REQUEST_START + b"Transfer-Encoding: chunked\r\n\r\n"
SECONDS = 30
"""How many seconds a test waits for the server at most. Only a server that hangs takes so long."""
PIECE = b"x" * 8_000


async def count_body(_: Any, receive: Any, send: Any) -> None:
    size, has_more = 0, True
    while has_more:
        message = await receive()
        size += len(message.get("body", b""))
        has_more = message.get("more_body", False)
    body = str(size).encode()
    headers = [(b"content-length", str(len(body)).encode())]
    await send({"type": "http.response.start", "status": 200, "headers": headers})
    await send({"type": "http.response.body", "body": body})


async def end(server: asyncio.Server, state: ServerState, writer: asyncio.StreamWriter) -> None:
    server.close()
    for connection in state.connections:
        connection.transport.abort()
    await close(writer)


def send_request(*pieces: bytes, max_bytes: int = 16_384) -> bytes:
    """Send a request to the server in several pieces. Return its response, which may come before the last piece. It is
    empty if the connection was cut. If `max_bytes` is -1, read until the server closes the connection."""
    return asyncio.run(_send_request(pieces, max_bytes))


async def _send_request(pieces: tuple[bytes, ...], max_bytes: int) -> bytes:
    loop = asyncio.get_running_loop()
    config, state = Config(count_body, log_config=None), ServerState()
    config.load()
    server = await loop.create_server(lambda: BoundedProtocol(config, state, {}), "127.0.0.1", 0)
    reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
    try:
        for piece in pieces:
            writer.write(piece)
            await writer.drain()
        async with asyncio.timeout(SECONDS):
            return await reader.read(max_bytes)
    except ConnectionError:
        return b""
    finally:
        await end(server, state, writer)


@pytest.mark.parametrize(
    "pieces",
    [
        [REQUEST_START, b"Cookie: ", *repeat(PIECE, 40)],
        [REQUEST_START, *repeat(b"X-Filler: " + b"x" * 100 + b"\r\n", 3_000)],
        [b"GET /", *repeat(PIECE, 40)],
        [CHUNKED, b"0\r\nX-Trailer: ", *repeat(PIECE, 40)],
        [CHUNKED, *chain.from_iterable(repeat((b"1;" + PIECE + b"\r\n", b"x\r\n"), 40))],
    ],
    ids=["a header", "headers", "a request line", "a trailer", "chunk extensions"],
)
def test_request_line_headers_trailers_and_chunk_extensions_are_bounded(pieces: list[bytes]) -> None:
    # if the client still sends, the connection may be reset before the client reads the response
    assert send_request(*pieces)[:12] in (b"HTTP/1.1 431", b"")


def test_too_long_url_that_arrives_whole_is_rejected_with_the_limit() -> None:
    assert b"64 KB" in send_request(b"GET /?q=%s HTTP/1.1\r\n\r\n" % (b"x" * MAX_NON_BODY_BYTES))
    assert send_request(b"\0\r\n\r\n").startswith(b"HTTP/1.1 400 ")


def test_a_body_is_not_counted() -> None:
    piece = b"%x\r\n%s\r\n" % (len(PIECE), PIECE)
    response = send_request(CHUNKED, *repeat(piece, 100), b"0\r\n\r\n")
    assert response.startswith(b"HTTP/1.1 200 ")
    assert b"800000" in response


def test_headers_just_over_the_application_limit_reach_the_application() -> None:
    assert MAX_HEADERS < MAX_NON_BODY_BYTES
    response = send_request(REQUEST_START, b"Cookie: ", b"x" * (MAX_HEADERS + 1_000), b"\r\nContent-Length: 0\r\n\r\n")
    assert response.startswith(b"HTTP/1.1 200 ")


def test_a_body_in_many_small_chunks_is_read_whole() -> None:
    """The headers of all chunks together are longer than everything that a request may have beside its body."""
    chunks = MAX_NON_BODY_BYTES // 3
    response = send_request(CHUNKED, *repeat(b"14\r\n" + b"x" * 20 + b"\r\n", chunks), b"0\r\n\r\n")
    assert str(20 * chunks).encode() in response


UPGRADE_HEADERS = {
    "Java": b"Connection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABkAAQCAAAAAAIAAAAA\r\n",
    "TLS": b"Upgrade: TLS/1.2\r\nconnection: keep-alive, upgrade\r\n",
    "a web socket": b"Connection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\n",
}


@pytest.mark.parametrize("offer", UPGRADE_HEADERS.values(), ids=UPGRADE_HEADERS)
@pytest.mark.parametrize("size", [1, 700, 100_000], ids=["byte by byte", "in pieces", "at once"])
def test_upgrade_header_is_ignored(offer: bytes, size: int) -> None:
    """The body arrives, and the next requests on the same connection are answered, too."""
    body = PIECE if size > 1 else b"typed"
    with_length = REQUEST_START + offer + b"Content-Length: %d\r\n\r\n" % len(body) + body
    in_chunks = REQUEST_START + offer + b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n" % (len(body), body)
    without = REQUEST_START.replace(b"POST", b"GET") + offer + b"\r\n"
    last = REQUEST_START + offer + b"Connection: close\r\nContent-Length: 3\r\n\r\nend"
    sent = with_length + without + in_chunks + last
    responses = send_request(*(sent[start : start + size] for start in range(0, len(sent), size)), max_bytes=-1)
    bodies = [response.rpartition(b"\r\n\r\n")[2] for response in responses.split(b"HTTP/1.1 ")[1:]]
    assert bodies == [b"%d" % length for length in (len(body), 0, len(body), 3)]


def test_upgrade_header_does_not_lift_the_limit() -> None:
    offered = UPGRADE_HEADERS["Java"] + b"Transfer-Encoding: chunked\r\n\r\n0\r\nX-Trailer: "
    assert send_request(REQUEST_START, offered, *repeat(PIECE, 40))[:12] in (b"HTTP/1.1 431", b"")


@pytest.mark.parametrize("offer", [b"", UPGRADE_HEADERS["Java"]], ids=["plain", "with an upgrade"])
def test_a_request_with_two_hosts_is_refused(offer: bytes) -> None:
    assert send_request(REQUEST_START + offer + b"Host: other.example\r\n\r\n").startswith(b"HTTP/1.1 400 ")


def test_what_follows_a_connect_is_not_read_as_a_request() -> None:
    connect = b"CONNECT / HTTP/1.1\r\nHost: hall.example\r\n\r\n"
    responses = send_request(connect + REQUEST_START + b"Content-Length: 3\r\n\r\nend", max_bytes=-1)
    assert responses.count(b"HTTP/1.1 ") == 1


def test_shutdown_ends_an_endless_response() -> None:
    async def endless_app(scope: Any, receive: Any, send: Any) -> None:
        scope[ENDLESS] = True
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": b":", "more_body": True})
        while (await receive())["type"] != "http.disconnect":
            pass

    async def play() -> None:
        loop = asyncio.get_running_loop()
        config, state = Config(endless_app, log_config=None), ServerState()
        config.load()
        server = await loop.create_server(lambda: BoundedProtocol(config, state, {}), "127.0.0.1", 0)
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(b"GET / HTTP/1.1\r\nHost: hall.example\r\n\r\n")
        async with asyncio.timeout(SECONDS):
            await reader.readuntil(b":\r\n")
            for connection in list(state.connections):
                connection.shutdown()
            await reader.read()
            await asyncio.gather(*state.tasks)
        await end(server, state, writer)

    asyncio.run(play())


def test_response_head_and_body_are_sent_in_one_write(monkeypatch: pytest.MonkeyPatch) -> None:
    written, send = [], socket.socket.send
    monkeypatch.setattr(socket.socket, "send", lambda self, data: written.append(bytes(data)) or send(self, data))
    send_request(REQUEST_START + b"Content-Length: 3\r\n\r\nabc")
    (response,) = (each for each in written if each.startswith(b"HTTP/1.1 200"))
    assert response.endswith(b"\r\n\r\n3")


def test_response_head_does_not_wait_for_a_late_body() -> None:
    async def play() -> None:
        has_head = asyncio.Event()

        async def respond_late(_: Any, __: Any, send: Any) -> None:
            await send({"type": "http.response.start", "status": 200, "headers": [(b"content-length", b"4")]})
            await has_head.wait()
            await send({"type": "http.response.body", "body": b"late"})

        config, state = Config(respond_late, log_config=None), ServerState()
        config.load()
        loop = asyncio.get_running_loop()
        server = await loop.create_server(lambda: BoundedProtocol(config, state, {}), "127.0.0.1", 0)
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(b"GET / HTTP/1.1\r\nHost: hall.example\r\n\r\n")
        async with asyncio.timeout(SECONDS):
            await reader.readuntil(b"\r\n\r\n")
            has_head.set()
            assert await reader.readexactly(4) == b"late"
        await end(server, state, writer)

    asyncio.run(play())


@pytest.mark.parametrize("new_loop", [asyncio.new_event_loop, uvloop.new_event_loop], ids=["asyncio", "uvloop"])
@pytest.mark.parametrize("does_server_stop", [False, True], ids=["the client leaves", "the server stops"])
def test_endless_response_ends_although_a_pipelined_request_waits(new_loop: Any, does_server_stop: bool) -> None:
    async def endless_app(scope: Any, receive: Any, send: Any) -> None:
        scope[ENDLESS] = True
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body", "body": b":", "more_body": True})
        while (await receive())["type"] != "http.disconnect":
            pass

    async def play() -> None:
        config, state = Config(endless_app, log_config=None), ServerState()
        config.load()
        loop = asyncio.get_running_loop()
        server = await loop.create_server(lambda: BoundedProtocol(config, state, {}), "127.0.0.1", 0)
        reader, writer = await asyncio.open_connection(*server.sockets[0].getsockname())
        writer.write(b"GET / HTTP/1.1\r\nHost: hall.example\r\n\r\n" * 2)
        async with asyncio.timeout(SECONDS):
            await reader.readuntil(b":\r\n")
            (connection,), (task,) = state.connections, state.tasks
            if does_server_stop:
                connection.shutdown()
            else:
                writer.close()
            await asyncio.wait({task})
        await end(server, state, writer)

    with asyncio.Runner(loop_factory=new_loop) as runner:
        runner.run(play())
