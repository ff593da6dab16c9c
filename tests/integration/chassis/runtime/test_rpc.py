"""RPCs over the broker. They use the same service as `test_event_handlers.py`."""

import asyncio
import contextlib
from collections.abc import AsyncIterator
from contextlib import closing

import pika
import pytest

from chassis.messaging import broker_topology
from cli.local import health_check
from gateway.rpc.broker import Broker
from gateway.rpc.calls import Call, InternalError, result_of
from gateway.rpc.http_fallback import HttpTransport
from onehall.contracts import topology
from onehall.contracts.errors import ServiceUnavailable
from tests.support.servers.processes import SLOW, running, wait_until


@pytest.fixture(scope="module")
def rating(servers, amqp_uri):
    with closing(pika.BlockingConnection(pika.URLParameters(amqp_uri))) as connection:
        broker_topology.declare(connection.channel(), [topology.service_queue("rating", "cases")])
    port = str(servers.ports["rating"])
    with running(
        ["tests.support.messaging.run_failing_rating"], servers.environment, ONEHALL_HTTP_PORT=port
    ) as process:
        # otherwise the first call would have to outlast the start
        wait_until("it runs", lambda: health_check.is_ok(int(port), "/healthz"))
        yield process


@contextlib.asynccontextmanager
async def connected(amqp_uri: str) -> AsyncIterator[Broker]:
    client = Broker(amqp_uri, seconds=SLOW)
    connecting = asyncio.create_task(client.keep_connected())
    async with asyncio.timeout(SLOW):
        while not client.is_connected:
            await asyncio.sleep(0.05)
    yield client
    connecting.cancel()
    await client.close()


@pytest.mark.slow
def test_a_result_too_large_for_the_broker_is_an_error_and_blocks_no_later_call(amqp_uri, rating):
    async def call() -> None:
        async with connected(amqp_uri) as client:
            assert result_of(await client.call(Call("rating", "get_letters", (2,), {}))) == "xx"
            with pytest.raises(InternalError):
                result_of(await client.call(Call("rating", "get_letters", (17_000_000,), {})))
            assert result_of(await client.call(Call("rating", "get_letters", (2,), {}))) == "xx"

    asyncio.run(call())


@pytest.mark.slow
def test_a_service_that_restarts_its_consumer_loses_no_call(amqp_uri, rating):
    """A service restarts its consumer after a silence, because the broker may have another queue for it by then."""

    async def call() -> None:
        async with connected(amqp_uri) as client:
            for number in range(200):
                pair = (client.call(Call("rating", "get_letters", (length,), {})) for length in (number, 1))
                assert [result_of(each) for each in await asyncio.gather(*pair)] == ["x" * number, "x"]

    asyncio.run(call())


@pytest.mark.slow
def test_a_call_without_a_queue_fails_at_once_and_the_next_one_works(amqp_uri, rating):
    async def call() -> None:
        async with connected(amqp_uri) as client:
            with pytest.raises(ServiceUnavailable) as raised:
                await client.call(Call("nobody", "get_letters", (2,), {}))
            assert not isinstance(raised.value.__cause__, TimeoutError)
            assert result_of(await client.call(Call("rating", "get_letters", (2,), {}))) == "xx"

    asyncio.run(call())


@pytest.mark.slow
def test_more_calls_than_a_service_has_workers_all_get_their_own_reply(amqp_uri, rating):
    async def call() -> None:
        async with connected(amqp_uri) as client:
            calls = (client.call(Call("rating", "get_letters", (100 * n,), {})) for n in range(300))
            assert [len(result_of(reply)) for reply in await asyncio.gather(*calls)] == list(range(0, 30_000, 100))

    asyncio.run(call())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("call", "reason"),
    [
        (Call("rating", "get_digits", (2,), {}), "MethodNotFound"),
        (Call("rating", "get_letters", (2,), {"upper": True}), "IncorrectSignature"),
        (Call("rating", "get_letters", ("two",), {}), "TypeError"),
    ],
)
def test_both_transports_name_the_reason_of_an_internal_error(servers, amqp_uri, rating, call, reason):
    async def get_replies() -> list[dict]:
        urls = {"rating": f"http://127.0.0.1:{servers.ports['rating']}"}
        http = HttpTransport(urls, servers.environment["ONEHALL_RPC_SECRET"], SLOW)
        async with connected(amqp_uri) as broker:
            replies = [await broker.call(call), await http.call(call)]
        await http.close()
        return replies

    for reply in asyncio.run(get_replies()):
        with pytest.raises(InternalError, match=reason):
            result_of(reply)
