"""Calls the Nameko services over AMQP, from asyncio.

A call is a message to the topic exchange `nameko-rpc` with the routing key `service.method`. Its reply arrives in a
queue of this process. The broker returns a call for which there is no queue at once (`mandatory`).
"""

from __future__ import annotations

import asyncio
import logging
import time
import uuid
from contextlib import suppress
from typing import Any

from pika import BasicProperties

from chassis.observability import dependency_health, statusz
from chassis.util.json_parsing import parse_json
from gateway.rpc.amqp import CONNECT_SECONDS, FAILURES, Channel, Connection
from gateway.rpc.calls import Call, ConnectionLost
from gateway.rpc.publisher import CONFIRM_SECONDS, Blocked, Publisher
from gateway.rpc.service_queues import declare_services
from onehall.contracts.broker_accounts import REPLY_PREFIX, REPLY_QUEUE_PREFIX, RPC_EXCHANGE
from onehall.contracts.errors import ServiceUnavailable

REPLY_QUEUE_TTL = 300_000
BEGIN_SECONDS = 20.0
"""How many seconds the gateway may take to connect to the broker and declare all queues. A broker that is just starting
may accept the login and then stop responding."""
POLL_SECONDS = 0.25
"""How many seconds may pass until an alarm is noticed that blocks messages on their way."""
SILENCE_SECONDS = 1.0
"""If calls wait for replies, and the broker has accepted nothing for this time, the gateway probes whether it still
does. The replies may be stuck."""
FIRST_BACKOFF, MAX_BACKOFF = 0.2, 1.0
VERSION_ENTRY = "broker_version"
"""The entry at `/statusz` with the version of RabbitMQ at the last connection."""

log = logging.getLogger(__name__)


class _NoQueue(Exception):
    """The broker has returned a call, because its service has no queue."""


class Broker:
    """Calls services over the broker. The connection is kept up in the background, so the gateway also starts and works
    without a broker."""

    def __init__(self, uri: str, seconds: float = 10.0) -> None:
        self._uri = uri
        self._seconds = seconds
        self._reply_to = ""
        self._connection: Connection | None = None
        self._publisher: Publisher | None = None
        """It is set while calls can go over the broker."""
        self._lost = asyncio.Event()
        self._pending: dict[str, asyncio.Future[bytes]] = {}

    @property
    def is_connected(self) -> bool:
        """Whether calls can go over the broker. They cannot while an alarm blocks messages."""
        return self._publisher is not None

    async def accepts_messages(self) -> bool:
        """Whether the broker accepts messages now. Ask this before a call that is not idempotent: if it were stuck at
        the broker, nobody would know whether it is carried out."""
        publisher = self._publisher
        if publisher is None:
            return False
        try:
            await publisher.require_acceptance()
        except FAILURES:
            # the gateway may have connected again in the meantime, and the new connection works
            if self._publisher is publisher:
                self._drop_connection()
            return False
        return self.is_connected

    async def keep_connected(self) -> None:
        """Connect to the broker, and connect again whenever the connection is lost, until this task is cancelled."""
        # pika logs every failed attempt to connect as several errors. This method logs the first one
        logging.getLogger("pika").setLevel(logging.CRITICAL)
        pause = FIRST_BACKOFF
        while True:
            try:
                async with asyncio.timeout(BEGIN_SECONDS):
                    publisher = await self._connect()
                await self._wait_for_acceptance(publisher)
                self._publisher = publisher
                dependency_health.mark_up(dependency_health.BROKER)
                pause = FIRST_BACKOFF
                await self._watch(publisher)
                dependency_health.mark_down(dependency_health.BROKER, "connection-lost")
                log.warning("the connection to the broker is lost, so services are called over HTTP")
            except FAILURES as error:
                # a warning for the first failed attempt only, since the next ones say the same
                level = logging.WARNING if pause == FIRST_BACKOFF else logging.DEBUG
                log.log(
                    level, "the broker cannot be reached (%s), so services are called over HTTP", type(error).__name__
                )
                dependency_health.mark_down(dependency_health.BROKER, dependency_health.error_code_of(error))
            await self.close()
            await asyncio.sleep(pause)
            pause = min(pause * 2, MAX_BACKOFF)

    async def _wait_for_acceptance(self, publisher: Publisher) -> None:
        """Wait until the broker accepts messages. Raise `ConnectionError` if the connection is lost before."""
        try:
            await publisher.require_acceptance()
        except Blocked:
            log.warning("the broker accepts no messages (memory or disk alarm), so services are called over HTTP")
            while publisher.is_blocked:
                dependency_health.mark_down(dependency_health.BROKER, dependency_health.BLOCKED)
                if await self._is_lost_within(POLL_SECONDS):
                    raise ConnectionError from None
            await publisher.require_acceptance()

    async def _watch(self, publisher: Publisher) -> None:
        """Return when the connection is lost. If an alarm begins, drop the connection, because calls may be stuck in
        it: when the alarm ends, the broker would carry them out, although their callers have stopped waiting."""
        while not await self._is_lost_within(POLL_SECONDS):
            if publisher.is_stuck:
                self._drop_connection()
            elif self._pending and time.monotonic() - publisher.accepted_at > SILENCE_SECONDS:
                await self.accepts_messages()

    async def _is_lost_within(self, seconds: float) -> bool:
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._lost.wait()
        return self._lost.is_set()

    async def close(self) -> None:
        self._drop_connection()
        connection, self._connection = self._connection, None
        if connection is not None:
            await connection.close()

    async def open_channel(self) -> Channel:
        """Open a new channel at the broker. It is separate from the one for calls, so that its errors do not affect
        them. Raise `ConnectionLost` if there is no connection."""
        if self._connection is None or not self.is_connected:
            raise ConnectionLost
        async with asyncio.timeout(CONNECT_SECONDS):
            return await self._connection.open_channel()

    async def call(self, call: Call) -> dict[str, Any]:
        """Send a call to a service, and return the body of its reply.

        Raise `ConnectionLost` if the connection breaks, or `ServiceUnavailable` for a service that is unknown or does
        not reply. Use this method only while `is_connected` is true.
        """
        self._publish(call)
        reply = self._pending[call.id] = asyncio.get_running_loop().create_future()
        try:
            async with asyncio.timeout(self._seconds):
                body: dict[str, Any] = parse_json(await reply)
                return body
        except TimeoutError as error:
            raise ServiceUnavailable(call.service) from error
        except _NoQueue:
            await self._restore()
            raise ServiceUnavailable(call.service) from None
        finally:
            self._pending.pop(call.id, None)

    def _publish(self, call: Call) -> None:
        if self._publisher is None:
            raise ConnectionLost
        properties = BasicProperties(
            correlation_id=call.id,
            reply_to=self._reply_to,
            # the caller stops waiting then, so a service that comes back later must not carry out this call
            expiration=str(round(self._seconds * 1000)),
        )
        try:
            self._publisher.publish(RPC_EXCHANGE, call.name, call.to_json(), properties, mandatory=True)
        except FAILURES as error:
            self._drop_connection()
            raise ConnectionLost from error

    async def _restore(self) -> None:
        """Declare the queue of a service again after it was lost with its node. The service waits until it exists, and
        later calls wait in it."""
        if self._connection is None:
            return
        try:
            async with asyncio.timeout(CONFIRM_SECONDS):
                await declare_services(self._connection)
        except FAILURES:
            self._drop_connection()

    async def _connect(self) -> Publisher:
        self._lost.clear()
        connection = self._connection = Connection()
        await connection.open(self._uri)
        channel = await connection.open_channel()
        own = str(uuid.uuid4())
        self._reply_to = f"{REPLY_PREFIX}{own}"
        replies = f"{REPLY_QUEUE_PREFIX}{own}"
        publisher = Publisher(channel, probe_exchange=replies)

        def on_closed() -> None:
            publisher.fail()
            # a previous connection may report late that it was closed, which does not affect the present one
            if self._connection is connection:
                self._drop_connection()

        # a connection that ends closes its channels
        channel.on_closed = on_closed
        connection.on_blocked = publisher.on_blocked
        channel.plain.add_on_return_callback(self._on_return)
        await channel.request("confirm_delivery", publisher.on_confirmation)
        await channel.request("exchange_declare", RPC_EXCHANGE, "topic", durable=True)
        await declare_services(connection)
        await channel.request("queue_declare", replies, exclusive=True, arguments={"x-expires": REPLY_QUEUE_TTL})
        await channel.request("queue_bind", replies, RPC_EXCHANGE, self._reply_to)
        # the queue is bound to the exchange for probes only so that both are deleted when the connection ends
        await channel.request("exchange_declare", replies, "direct", auto_delete=True)
        await channel.request("queue_bind", replies, replies, replies)
        await channel.consume(replies, self._on_reply)
        log.info("connected to the broker")
        version = connection.server_version
        statusz.add_entry(VERSION_ENTRY, lambda: version)
        return publisher

    def _on_reply(self, properties: BasicProperties, body: bytes) -> None:
        reply = self._pending.get(str(properties.correlation_id))
        if reply is not None and not reply.done():
            reply.set_result(body)

    def _on_return(self, _channel: object, _method: object, properties: BasicProperties, _body: bytes) -> None:
        reply = self._pending.get(str(properties.correlation_id))
        if reply is not None and not reply.done():
            reply.set_exception(_NoQueue())

    def _drop_connection(self) -> None:
        """Treat the connection as lost. All calls that wait for a reply fail at once, and `keep_connected` connects
        again."""
        publisher, self._publisher = self._publisher, None
        if publisher is not None:
            publisher.fail()
        self._lost.set()
        for reply in self._pending.values():
            if not reply.done():
                reply.set_exception(ConnectionLost())
