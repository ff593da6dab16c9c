"""The RPC client: whether calls go over the broker or over HTTP, and what the caller gets back."""

from __future__ import annotations

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from types import SimpleNamespace
from typing import Any

import pytest
from pamqp import commands, frame
from pika import BasicProperties
from pika.spec import Basic

from chassis.util import request_context
from gateway.rpc import Call, ConnectionLost, InternalError, Rpc
from gateway.rpc import broker as broker_module
from gateway.rpc import publisher as publisher_module
from gateway.rpc.broker import Broker
from gateway.rpc.calls import result_of
from gateway.rpc.http_fallback import HttpTransport
from gateway.rpc.methods import cases
from gateway.rpc.publisher import Blocked, Publisher
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ERROR_OF_PATH, InvalidInput, NotFound, ServiceUnavailable
from tests.support.servers.asyncio_servers import serving

ACTOR = Actor("sub-1", "app", "app", ("officer",), "civil-affairs", ("cases",))
DONE = {"result": "done", "error": None}
UNREACHABLE_URL = "http://127.0.0.1:1"


class FakeBroker:
    def __init__(self, reply: Any, *, is_connected: bool = True) -> None:
        self.reply = reply
        self.is_connected = is_connected
        self.calls: list[Call] = []

    async def call(self, call: Call) -> dict[str, Any]:
        self.calls.append(call)
        if isinstance(self.reply, Exception):
            raise self.reply
        return self.reply

    async def accepts_messages(self) -> bool:
        return self.is_connected


class FakeDirect(FakeBroker):
    async def is_alive(self, service: str) -> bool:
        return self.is_connected


def call(broker: FakeBroker, direct: FakeDirect, name: str, *args: Any) -> Any:
    return asyncio.run(Rpc(broker, direct).by(ACTOR).call(name, *args))  # type: ignore[arg-type]


def test_a_call_goes_over_the_broker() -> None:
    broker, direct = FakeBroker(DONE), FakeDirect(DONE)
    assert call(broker, direct, "cases.act_on_case", "OH-1", "accept") == "done"
    assert (len(broker.calls), len(direct.calls)) == (1, 0)
    assert broker.calls[0].args == ("OH-1", "accept")


def test_without_a_broker_every_call_goes_over_http() -> None:
    broker, direct = FakeBroker(DONE, is_connected=False), FakeDirect(DONE)
    assert call(broker, direct, "cases.act_on_case", "OH-1", "accept") == "done"
    assert (len(broker.calls), len(direct.calls)) == (0, 1)


IDEMPOTENT = [
    ("cases.submit_application", ("item", {}, "key")),
    ("cases.submit_joint_application", ("item", {}, "key")),
    ("cases.get_case", ("OH-1",)),
    ("notify.list_inbox", (None, 20)),
    ("identity.answer_protocol", ("jwks", "GET", "", {}, "")),
]
NOT_IDEMPOTENT = [
    ("cases.act_on_case", ("OH-1", "accept")),
    ("rating.rate_encounter", ({}, None, {"score": 5})),
    ("identity.sign_in", ("a", "b", "web")),
    ("identity.answer_protocol", ("token", "POST", "", {}, "")),
]


@pytest.mark.parametrize(("name", "args"), IDEMPOTENT)
def test_idempotent_call_is_retried_over_http_when_the_broker_connection_is_lost(
    name: str, args: tuple[Any, ...]
) -> None:
    broker, direct = FakeBroker(ConnectionLost()), FakeDirect(DONE)
    assert call(broker, direct, name, *args) == "done"
    assert direct.calls == broker.calls


@pytest.mark.parametrize(("name", "args"), NOT_IDEMPOTENT)
def test_non_idempotent_call_is_not_retried(name: str, args: tuple[Any, ...]) -> None:
    broker, direct = FakeBroker(ConnectionLost()), FakeDirect(DONE)
    with pytest.raises(ServiceUnavailable):
        call(broker, direct, name, *args)
    assert not direct.calls


@pytest.mark.parametrize("error", list(ERROR_OF_PATH.values()), ids=lambda error: error.__name__)
def test_remote_error_is_raised_with_its_own_type(error: type[Exception]) -> None:
    path = f"contracts.errors.{error.__qualname__}"
    with pytest.raises(error) as raised:
        result_of({"result": None, "error": {"exc_path": path, "exc_args": ["a", "b"]}})
    assert raised.value.args == ("a", "b")


def test_unknown_remote_error_becomes_an_internal_error() -> None:
    with pytest.raises(InternalError, match="sqlalchemy"):
        result_of({"result": None, "error": {"exc_path": "sqlalchemy.exc.DBAPIError", "exc_args": [], "value": ""}})


def test_ready_if_either_transport_reaches_the_services() -> None:
    for connected, alive in ((True, False), (False, True), (False, False)):
        rpc = Rpc(FakeBroker(DONE, is_connected=connected), FakeDirect(DONE, is_connected=alive))  # type: ignore[arg-type]
        assert asyncio.run(rpc.can_reach_services()) == (connected or alive)


@asynccontextmanager
async def service(status: int, reply: Any) -> AsyncIterator[tuple[str, list[bytes]]]:
    """Run a service that sends the same response to every HTTP request. Yield its URL, and the requests that it got."""
    requests: list[bytes] = []

    async def handle(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        head = await reader.readuntil(b"\r\n\r\n")
        length = next(
            (int(line[16:]) for line in head.lower().split(b"\r\n") if line.startswith(b"content-length: ")), 0
        )
        requests.append(head + await reader.readexactly(length))
        body = json.dumps(reply).encode()
        writer.write(f"HTTP/1.1 {status} X\r\nContent-Length: {len(body)}\r\nConnection: close\r\n\r\n".encode() + body)
        await writer.drain()
        writer.close()

    async with serving(handle) as port:
        yield f"http://127.0.0.1:{port}", requests


async def call_directly(status: int, reply: Any) -> tuple[Any, list[bytes]]:
    async with service(status, reply) as (url, requests):
        direct = HttpTransport({"cases": url}, "shared")
        rpc = Rpc(FakeBroker(DONE, is_connected=False), direct)  # type: ignore[arg-type]
        try:
            return await rpc.by(ACTOR).call(cases.get_case, "OH-1"), requests
        finally:
            await direct.close()


def test_a_call_over_http_carries_its_secret_actor_and_request() -> None:
    request_context.enter("request-1", None)
    result, (request,) = asyncio.run(call_directly(200, DONE))
    head, _, body = request.partition(b"\r\n\r\n")
    sent = json.loads(body)
    assert result == "done"
    assert head.startswith(b"POST /rpc/get_case ")
    assert b"authorization: bearer shared" in head.lower()
    assert (sent["args"], sent["kwargs"]) == (["OH-1"], {})
    assert Actor.from_dict(sent["context"]["actor"]) == ACTOR
    assert sent["context"]["correlation_id"] == "request-1"


def test_errors_over_http_are_the_same() -> None:
    error = {"exc_path": InvalidInput.path(), "exc_args": [[{"pointer": "/form", "rule": "type", "value": "object"}]]}
    with pytest.raises(InvalidInput) as raised:
        asyncio.run(call_directly(200, {"result": None, "error": error}))
    assert raised.value.faults[0]["pointer"] == "/form"
    with pytest.raises(NotFound):
        asyncio.run(call_directly(200, {"error": {"exc_path": NotFound.path(), "exc_args": ["case", "1"]}}))


def test_unreachable_service_raises_service_unavailable() -> None:
    with pytest.raises(ServiceUnavailable):
        asyncio.run(call_directly(503, {}))

    async def call_nowhere() -> None:
        direct = HttpTransport({"cases": UNREACHABLE_URL}, "shared")
        try:
            assert not await direct.is_alive("cases")
            await direct.call(Call("cases", "get_case", (), {}))
        finally:
            await direct.close()

    with pytest.raises(ServiceUnavailable):
        asyncio.run(call_nowhere())


def test_the_gateway_lives_without_a_broker() -> None:
    async def start_and_stop() -> None:
        rpc = Rpc(
            Broker("amqp://guest:guest@127.0.0.1:1//"),
            HttpTransport({"identity": UNREACHABLE_URL, "cases": UNREACHABLE_URL}, "shared"),
        )
        rpc.start()
        assert not await rpc.can_reach_services()
        with pytest.raises(ServiceUnavailable):
            await rpc.call(cases.get_case, "OH-1")
        await rpc.stop()

    asyncio.run(start_and_stop())


@pytest.mark.slow
def test_broker_that_stalls_after_the_handshake_is_reconnected(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(broker_module, "BEGIN_SECONDS", 0.5)
    known = dict.fromkeys(("publisher_confirms", "basic.nack", "consumer_cancel_notify", "connection.blocked"), True)
    greeting = (
        commands.Connection.Start(server_properties={"capabilities": known}, mechanisms="PLAIN", locales="en_US"),
        commands.Connection.Tune(100, 131_072, 5),
        commands.Connection.OpenOk(),
    )

    async def scenario() -> None:
        attempts: asyncio.Queue[None] = asyncio.Queue()

        async def begin(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            for method in greeting:
                await reader.read(4_096)
                writer.write(frame.marshal(method, 0))
            attempts.put_nowait(None)
            await reader.read()
            writer.close()

        async with serving(begin) as port:
            broker = Broker(f"amqp://a:b@127.0.0.1:{port}//")
            task = asyncio.create_task(broker.keep_connected())
            async with asyncio.timeout(30):
                await attempts.get()
                await attempts.get()
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)
            await broker.close()

    asyncio.run(scenario())


def test_a_refused_connection_is_reported_as_such() -> None:
    with pytest.raises(ConnectionRefusedError):
        asyncio.run(Broker("amqp://nobody:secret@127.0.0.1:1//")._connect())


def make_publisher(publish=lambda *_: None) -> Publisher:
    return Publisher(SimpleNamespace(plain=SimpleNamespace(basic_publish=publish)), "probes")


def test_failed_publish_fails_all_pending_calls_at_once() -> None:
    def fail(*_: Any) -> None:
        raise ConnectionResetError

    async def scenario() -> None:
        broker = Broker("amqp://nobody@127.0.0.1:1//")
        broker._publisher = make_publisher(fail)
        waiting = broker._pending["another call"] = asyncio.get_running_loop().create_future()
        with pytest.raises(ConnectionLost):
            await broker.call(Call("cases", "get_case", ("OH-1",), {}))
        assert isinstance(waiting.exception(), ConnectionLost)

    asyncio.run(scenario())


def test_connection_closed_during_a_probe_does_not_cancel_the_request() -> None:
    """The request that asked for the probe must go on by another transport."""

    async def scenario() -> None:
        broker = Broker("amqp://nobody@127.0.0.1:1//")
        broker._publisher = make_publisher(lambda *_: asyncio.get_running_loop().call_soon(broker._drop_connection))
        assert await broker.accepts_messages() is False

    asyncio.run(scenario())


def test_a_probe_finds_an_alarm() -> None:
    async def scenario() -> None:
        publisher = make_publisher(lambda *_: asyncio.get_running_loop().call_soon(publisher.on_blocked, True))
        with pytest.raises(Blocked):
            await publisher.require_acceptance()

    asyncio.run(scenario())


@pytest.mark.parametrize(
    ("confirmations", "is_stuck"),
    [
        ([Basic.Ack(3, multiple=True)], False),
        ([Basic.Ack(3), Basic.Ack(1), Basic.Ack(2)], False),
        ([Basic.Ack(3), Basic.Ack(2)], True),
        ([Basic.Ack(2, multiple=True)], True),
        ([Basic.Nack(3, multiple=True)], True),
    ],
)
def test_a_call_that_the_broker_does_not_confirm_in_time_is_stuck(monkeypatch, confirmations, is_stuck) -> None:
    publisher = make_publisher()
    for _ in range(3):
        publisher.publish("calls", "cases.get_case", b"{}", BasicProperties(), mandatory=True)
    assert not publisher.is_stuck
    for confirmation in confirmations:
        publisher.on_confirmation(SimpleNamespace(method=confirmation))
    monkeypatch.setattr(publisher_module, "CONFIRM_SECONDS", 1e-9)
    assert publisher.is_stuck == is_stuck
