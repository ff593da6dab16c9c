"""pika's AMQP connection and channel, with methods to await instead of callbacks.

Under load, pika needs a fifth of aio-pika's processor time for a call: it starts no task for a message, and writes all
messages of one turn of the event loop at once.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from pika.adapters.asyncio_connection import AsyncioConnection
from pika.adapters.utils.connection_workflow import (
    AMQPConnectionWorkflowFailed,
    AMQPConnectorException,
    AMQPConnectorStackTimeout,
)
from pika.exceptions import AMQPConnectionError, AMQPError

from chassis.net.pika_url import parse_amqp_uri

FAILURES = (OSError, AMQPError, AMQPConnectorException)
"""What is raised if the broker refuses something, or cannot be reached. `TimeoutError` is an `OSError`."""

HEARTBEAT = 5
CONNECT_SECONDS = 5.0
CLOSE_SECONDS = 1.0


class _Closable:
    """A connection or a channel. Whatever waits for the broker's response fails when it closes."""

    def __init__(self) -> None:
        self.closed = asyncio.Event()
        self.on_closed: Callable[[], None] = lambda: None
        self._waiting: set[asyncio.Future[Any]] = set()

    async def _await_callback(self, begin: Callable[[Callable[[Any], None]], object]) -> Any:
        response = asyncio.get_running_loop().create_future()

        def respond(result: Any) -> None:
            if not response.done():
                response.set_result(result)

        self._waiting.add(response)
        try:
            begin(respond)
            return await response
        finally:
            self._waiting.discard(response)

    def _note_closed(self, _: object, reason: BaseException) -> None:
        self.closed.set()
        for response in self._waiting:
            if not response.done():
                response.set_exception(reason)
        self.on_closed()


class Channel(_Closable):
    """`plain` is pika's channel, for what needs no response."""

    plain: Any

    async def open(self, connection: AsyncioConnection) -> None:
        def begin(on_open: Callable[[Any], None]) -> None:
            self.plain = connection.channel(on_open_callback=on_open)
            self.plain.add_on_close_callback(self._note_closed)

        await self._await_callback(begin)

    async def request(self, method: str, *args: Any, **kwargs: Any) -> None:
        """Call a method of pika's channel, such as `queue_declare`, and wait for the broker's response."""
        send = getattr(self.plain, method)
        await self._await_callback(lambda respond: send(*args, **kwargs, callback=respond))

    async def consume(self, queue: str, on_message: Callable[[Any, bytes], None]) -> None:
        """Pass the properties and the body of each message to `on_message`. Messages need no acknowledgement."""

        def deliver(_channel: object, _method: object, properties: Any, body: bytes) -> None:
            on_message(properties, body)

        await self.request("basic_consume", queue, deliver, auto_ack=True)

    def close(self) -> None:
        if self.plain.is_open:
            self.plain.close()


class Connection(_Closable):
    """`on_blocked` is called when the broker begins (`True`) or stops to block messages because of an alarm."""

    def __init__(self) -> None:
        super().__init__()
        self.on_blocked: Callable[[bool], None] = lambda _: None
        self._plain: Any = None

    async def open(self, uri: str) -> None:
        parameters = parse_amqp_uri(uri)
        parameters.heartbeat = HEARTBEAT
        parameters.socket_timeout = parameters.stack_timeout = CONNECT_SECONDS

        def begin(on_open: Callable[[Any], None]) -> None:
            self._plain = AsyncioConnection(parameters, on_open, self._note_closed, self._note_closed)

        try:
            await self._await_callback(begin)
        except AMQPConnectionError as error:
            raise _find_cause(error) from None
        self._plain.add_on_connection_blocked_callback(lambda *_: self.on_blocked(True))
        self._plain.add_on_connection_unblocked_callback(lambda *_: self.on_blocked(False))

    @property
    def server_version(self) -> str:
        return str(self._plain.server_properties.get("version", ""))

    async def open_channel(self) -> Channel:
        channel = Channel()
        await channel.open(self._plain)
        return channel

    async def close(self) -> None:
        if self._plain is None or self._plain.is_closed:
            return
        if not self._plain.is_closing:
            self._plain.close()
        with suppress(TimeoutError):
            async with asyncio.timeout(CLOSE_SECONDS):
                await self.closed.wait()
                return
        # a broker that is frozen, or that has an alarm, does not respond, and pika would keep the socket open
        self._plain._terminate_stream(TimeoutError())


def _find_cause(error: AMQPConnectionError) -> Exception:
    """Return the socket's own error, which pika wraps three times. Its kind tells the operator what to check."""
    if not error.args or not isinstance(error.args[0], AMQPConnectionWorkflowFailed):
        return error
    attempt = error.args[0].exceptions[-1]
    if isinstance(attempt, AMQPConnectorStackTimeout):
        return TimeoutError()
    cause = getattr(attempt, "exception", None)
    return cause if isinstance(cause, OSError) else error
