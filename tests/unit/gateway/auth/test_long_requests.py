"""A download, an upload or an event stream ends when the access ends with which it began."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest
from starlette.requests import ClientDisconnect, Request
from starlette.responses import StreamingResponse

from gateway.auth.long_requests import EndedAccessMiddleware
from gateway.auth.tokens import Tokens
from gateway.web.live_updates.streams import HEARTBEAT, SESSION_ENDED
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import BASE, FakeRpc, make_token

TOKEN = make_token(jti="first.1")


def scope_of(path: str = "/", cookie: bytes = b"") -> dict[str, Any]:
    return {"type": "http", "method": "GET", "path": path, "query_string": b"", "headers": [(b"cookie", cookie)]}


async def announce(rpc: FakeRpc, tokens: Tokens, key: str) -> None:
    rpc.answers["identity.list_access_changes"] = {"keys": [key], "cursor": "1/2:2:", "after": None}
    await tokens.access_changes.refresh()


async def stay_connected() -> Any:
    await asyncio.Event().wait()


@pytest.mark.parametrize(("key", "parts"), [("family:first", [b"1"]), ("family:another", [b"1", b"2", b""])])
def test_a_download_breaks_off_when_its_session_ends(key: str, parts: list[bytes]) -> None:
    rpc = FakeRpc()
    tokens = Tokens(rpc, BASE)
    sent = []

    async def content() -> Any:
        yield b"1"
        await announce(rpc, tokens, key)
        yield b"2"

    async def app(*arguments: Any) -> None:
        await tokens.actor_of(TOKEN)
        await StreamingResponse(content())(*arguments)

    async def send(message: Any) -> None:
        if "body" in message:
            sent.append(message["body"])

    asyncio.run(EndedAccessMiddleware(app, tokens)(scope_of(), stay_connected, send))
    assert sent == parts


def test_a_body_that_arrives_after_the_end_is_not_read() -> None:
    rpc = FakeRpc()
    tokens = Tokens(rpc, BASE)

    async def app(scope: Any, receive: Any, _: Any) -> None:
        await tokens.actor_of(TOKEN)
        await Request(scope, receive).body()

    async def receive_late() -> Any:
        await announce(rpc, tokens, "family:first")
        return {"type": "http.request", "body": b"action=approve"}

    with pytest.raises(ClientDisconnect):
        asyncio.run(EndedAccessMiddleware(app, tokens)(scope_of(), receive_late, None))


def test_an_open_page_is_told_at_once_and_learns_of_no_further_change() -> None:
    answers = {"identity.get_web_session": session_of("web", jti="first.1"), "cases.get_version": 0}
    rpc, gateway = at(None, answers)
    sent = []

    async def send(message: Any) -> None:
        if message.get("body"):
            sent.append(message["body"])
        if sent == [HEARTBEAT] and message.get("body"):
            await announce(rpc, gateway.state.tokens, "family:first")
            gateway.state.listeners.notify("OH-1", 5)

    asyncio.run(gateway.app(scope_of("/cases/OH-1/news", b"onehall_web=s-1"), stay_connected, send))
    assert sent == [HEARTBEAT, SESSION_ENDED]
    assert not gateway.state.tokens.access_changes.watchers
