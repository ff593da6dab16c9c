"""Nameko's RPC protocol over AMQP, for asyncio.

A call is a message to the topic exchange `nameko-rpc` with the routing key `service.method`. Its reply arrives in a
queue of this process. `mandatory`, together with publisher confirms, reports an unknown service at once.

Calls use classic queues. A quorum queue would write each call to the disks of several nodes, although a call is useless
as soon as its caller has stopped waiting. The disadvantage is that a classic queue is lost with its node, and must then
be created again on another one.

Calls and replies go through aiormq, on which aio-pika is built. aio-pika would copy each message into an object of its
own, and start one more task for each reply.

With quorum queues an RPC took 12 ms instead of 4 (three nodes of RabbitMQ 4.3 on two shared cores).
"""

from __future__ import annotations

import asyncio
import json
import logging
import uuid
from contextlib import suppress
from typing import Any, cast

import aio_pika
from aio_pika.abc import AbstractChannel, AbstractConnection
from aiormq import Channel, spec
from aiormq.abc import DeliveredMessage

from chassis.net.amqp_tls import aio_pika_context
from chassis.observability import dependency_health, statusz
from gateway.rpc.broker_probe import CONFIRM_SECONDS, POLL_SECONDS, Blocked, BrokerProbe
from gateway.rpc.calls import Call, ConnectionLost
from onehall.contracts.broker_accounts import REPLY_PREFIX, REPLY_QUEUE_PREFIX, RPC_EXCHANGE, rpc_queue
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.topology import SERVICES

REPLY_QUEUE_TTL = 300_000
HEARTBEAT = 5
CONNECT_SECONDS = 5.0
BEGIN_SECONDS = 20.0
"""How many seconds the gateway may take to connect to the broker and declare all queues. A broker that is just starting
may accept the login and then stop responding."""
LOST_SECONDS = 2.0
"""How many seconds declaring a queue may take. RabbitMQ 4 finds a queue at once, unless it was on a node that is lost:
then it looks for a minute."""
SILENCE_SECONDS = 1.0
"""If calls wait for replies, and the broker has accepted nothing for this time, the gateway probes whether it still
does. The replies may be stuck."""
FIRST_BACKOFF, MAX_BACKOFF = 0.2, 1.0
VERSION_ENTRY = "broker_version"
"""The entry at `/statusz` with the version of RabbitMQ at the last connection."""

# aiormq raises RuntimeError for a connection that closes while it is used; TimeoutError is an OSError
_FAILURES = (OSError, aio_pika.exceptions.AMQPError, RuntimeError)

log = logging.getLogger(__name__)
# aiormq logs every failed attempt to connect as an error. `keep_connected` logs the first one, and its consequences
logging.getLogger("aiormq.connection").setLevel(logging.CRITICAL)


class Broker:
    """Calls services over the broker. The connection is kept up in the background, so the gateway also starts and works
    without a broker."""

    def __init__(self, uri: str, seconds: float = 10.0) -> None:
        self._uri = uri
        self._seconds = seconds
        self._reply_to = ""
        self._channel: Channel | None = None
        self._probe: BrokerProbe | None = None
        self._publishing: set[asyncio.Timeout] = set()
        self._connection: AbstractConnection | None = None
        self._lost = asyncio.Event()
        self._pending: dict[str, asyncio.Future[dict[str, Any]]] = {}

    @property
    def is_connected(self) -> bool:
        """Whether calls can go over the broker. They cannot while an alarm blocks messages."""
        return self._channel is not None

    async def accepts_messages(self) -> bool:
        """Whether the broker accepts messages now. Ask this before a call that is not idempotent: if it were stuck at
        the broker, nobody would know whether it is carried out."""
        probe = self._probe
        if probe is None or not self.is_connected:
            return False
        try:
            await probe.require_acceptance()
        except _FAILURES:
            # the gateway may have connected again in the meantime, and the new connection works
            if self._probe is probe:
                self._drop_connection()
            return False
        return self.is_connected

    async def keep_connected(self) -> None:
        """Connect to the broker, and connect again whenever the connection is lost, until this task is cancelled."""
        pause = FIRST_BACKOFF
        while True:
            try:
                async with asyncio.timeout(BEGIN_SECONDS):
                    channel, self._probe = await self._connect()
                await self._wait_for_acceptance(self._probe)
                self._channel = channel
                dependency_health.mark_up(dependency_health.BROKER)
                pause = FIRST_BACKOFF
                await self._watch(self._probe)
                dependency_health.mark_down(dependency_health.BROKER, "connection-lost")
                log.warning("the connection to the broker is lost, so services are called over HTTP")
            except _FAILURES as error:
                # a warning for the first failed attempt only, since the next ones say the same
                level = logging.WARNING if pause == FIRST_BACKOFF else logging.DEBUG
                log.log(
                    level, "the broker cannot be reached (%s), so services are called over HTTP", type(error).__name__
                )
                dependency_health.mark_down(dependency_health.BROKER, dependency_health.error_code_of(error))
                self._drop_connection()
            await self._close()
            await asyncio.sleep(pause)
            pause = min(pause * 2, MAX_BACKOFF)

    async def _wait_for_acceptance(self, probe: BrokerProbe) -> None:
        """Wait until the broker accepts messages. Raise `ConnectionError` if the connection is lost before."""
        try:
            await probe.require_acceptance()
        except Blocked:
            log.warning("the broker accepts no messages (memory or disk alarm), so services are called over HTTP")
            while await probe.is_blocked():
                dependency_health.mark_down(dependency_health.BROKER, dependency_health.BLOCKED)
                if await self._is_lost_within(POLL_SECONDS):
                    raise ConnectionError from None
            await probe.require_acceptance()

    async def _watch(self, probe: BrokerProbe) -> None:
        """Return when the connection is lost. If an alarm begins, drop the connection, because calls may be stuck in
        it: when the alarm ends, the broker would carry them out, although their callers have stopped waiting."""
        while not await self._is_lost_within(POLL_SECONDS):
            silence = asyncio.get_running_loop().time() - probe.accepted_at
            if await probe.is_blocked():
                self._drop_connection()
            elif self._pending and silence > SILENCE_SECONDS:
                await self.accepts_messages()

    async def _is_lost_within(self, seconds: float) -> bool:
        with suppress(TimeoutError):
            async with asyncio.timeout(seconds):
                await self._lost.wait()
        return self._lost.is_set()

    async def close(self) -> None:
        self._drop_connection()
        await self._close()

    async def open_channel(self) -> AbstractChannel:
        """Open a new channel at the broker. It is separate from the one for calls, so that its errors do not affect
        them. Raise `ConnectionLost` if there is no connection."""
        if self._connection is None or not self.is_connected:
            raise ConnectionLost
        async with asyncio.timeout(CONNECT_SECONDS):
            return await self._connection.channel(publisher_confirms=False)

    async def call(self, call: Call) -> dict[str, Any]:
        """Send a call to a service, and return the body of its reply.

        Raise `ConnectionLost` if the connection breaks, or `ServiceUnavailable` for a service that is unknown or does
        not reply. Use this method only while `is_connected` is true.
        """
        reply: asyncio.Future[dict[str, Any]] = asyncio.get_running_loop().create_future()
        self._pending[call.id] = reply
        try:
            await self._publish(call)
            async with asyncio.timeout(self._seconds):
                return await reply
        except TimeoutError as error:
            raise ServiceUnavailable(call.service) from error
        finally:
            self._pending.pop(call.id, None)
            _forget(reply)

    async def _publish(self, call: Call) -> None:
        channel, probe, body, properties = self._channel, self._probe, call.to_json(), self._properties(call)
        if channel is None or probe is None:
            raise ConnectionLost
        try:
            async with asyncio.timeout(CONFIRM_SECONDS) as limit:
                self._publishing.add(limit)
                try:
                    # `wait` is for the socket's buffer. The confirmation, which comes later, says more
                    confirmation = await channel.basic_publish(
                        body,
                        exchange=RPC_EXCHANGE,
                        routing_key=call.name,
                        properties=properties,
                        mandatory=True,
                        wait=False,
                    )
                finally:
                    # here, because `_drop_connection` cannot end a timeout that is over
                    self._publishing.discard(limit)
        except _FAILURES as error:
            self._drop_connection()
            raise ConnectionLost from error
        probe.accepted_at = asyncio.get_running_loop().time()
        # without on_return_raises, a message that found no queue is returned as the result
        if isinstance(confirmation, DeliveredMessage):
            await self._restore()
            raise ServiceUnavailable(call.service)

    async def _restore(self) -> None:
        """Declare the queue of a service again after it was lost with its node. The service waits until it exists, and
        later calls wait in it."""
        if self._connection is None:
            return
        try:
            async with asyncio.timeout(CONFIRM_SECONDS):
                await _declare_services(self._connection)
        except _FAILURES:
            self._drop_connection()

    def _properties(self, call: Call) -> spec.Basic.Properties:
        return spec.Basic.Properties(
            content_type="application/json",
            content_encoding="utf-8",
            delivery_mode=aio_pika.DeliveryMode.NOT_PERSISTENT,
            correlation_id=call.id,
            message_id=call.id,
            reply_to=self._reply_to,
            # the caller stops waiting then, so a service that comes back later must not carry out this call
            expiration=str(round(self._seconds * 1000)),
            headers={f"nameko.{name}": value for name, value in call.context.items() if value is not None}
            | {"nameko.call_id_stack": [f"gateway.{call.method}.{call.id}"]},
        )

    async def _connect(self) -> tuple[Channel, BrokerProbe]:
        self._lost.clear()
        self._connection = await aio_pika.connect(
            self._uri, heartbeat=HEARTBEAT, timeout=CONNECT_SECONDS, ssl_context=aio_pika_context(self._uri)
        )
        connection = self._connection

        def on_closed(*_: object) -> None:
            # a previous connection may report late that it was closed, which does not affect the present one
            if self._connection is connection:
                self._drop_connection()

        connection.close_callbacks.add(on_closed)
        channel = await connection.channel(publisher_confirms=True, on_return_raises=False)
        channel.close_callbacks.add(on_closed)
        exchange = await channel.declare_exchange(RPC_EXCHANGE, aio_pika.ExchangeType.TOPIC, durable=True)
        await _declare_services(connection)
        own = str(uuid.uuid4())
        self._reply_to = f"{REPLY_PREFIX}{own}"
        replies = await channel.declare_queue(
            f"{REPLY_QUEUE_PREFIX}{own}", exclusive=True, arguments={"x-expires": REPLY_QUEUE_TTL}
        )
        await replies.bind(exchange, self._reply_to)
        plain = cast("Channel", await channel.get_underlay_channel())
        await plain.basic_consume(replies.name, self._on_reply, no_ack=True)
        log.info("connected to the broker")
        version = str(plain.connection.server_properties.get("version", ""))
        statusz.add_entry(VERSION_ENTRY, lambda: version)
        return plain, await BrokerProbe.prepare(connection, channel, replies)

    async def _close(self) -> None:
        connection, self._connection = self._connection, None
        if connection is None:
            return
        try:
            async with asyncio.timeout(1):
                await connection.close()
        except _FAILURES:
            log.debug("the connection was closed already")

    async def _on_reply(self, message: DeliveredMessage) -> None:
        reply = self._pending.get(message.header.properties.correlation_id or "")
        if reply is None or reply.done():
            return
        try:
            reply.set_result(json.loads(message.body))
        except ValueError as error:
            reply.set_exception(error)

    def _drop_connection(self) -> None:
        """Treat the connection as lost. All calls that wait for a reply fail at once, and `keep_connected` connects
        again."""
        self._channel = None
        self._lost.set()
        for limit in self._publishing:
            if not limit.expired():
                limit.reschedule(asyncio.get_running_loop().time())
        for reply in self._pending.values():
            if not reply.done():
                reply.set_exception(ConnectionLost())


async def _declare_services(connection: AbstractConnection) -> None:
    """Declare the queue of each service, in the same way as Nameko does. The services cannot always do this themselves,
    since the broker may not allow them to declare anything."""
    await asyncio.gather(*(_declare(connection, service) for service in SERVICES))


async def _declare(connection: AbstractConnection, service: str) -> None:
    name = rpc_queue(service)
    try:
        async with asyncio.timeout(LOST_SECONDS):
            await _declare_on(await connection.channel(publisher_confirms=False), name, service)
    except (TimeoutError, aio_pika.exceptions.ChannelNotFoundEntity) as error:
        # use another channel: the broker has closed the first one, or is still looking for the queue there
        channel = await connection.channel(publisher_confirms=False)
        try:
            # if the broker is only slow, the queue may still have calls for a service that is restarting
            await channel.queue_delete(name, if_unused=True, if_empty=isinstance(error, TimeoutError))
            log.warning("the queue %s was lost with its node, and is created again", name)
        except aio_pika.exceptions.ChannelPreconditionFailed:
            # the queue is in use: the broker is only slow, or another gateway has already created the queue again
            channel = await connection.channel(publisher_confirms=False)
        await _declare_on(channel, name, service)


async def _declare_on(channel: AbstractChannel, name: str, service: str) -> None:
    queue = await channel.declare_queue(name, durable=True)
    await queue.bind(RPC_EXCHANGE, f"{service}.*")
    await channel.close()


def _forget(reply: asyncio.Future[dict[str, Any]]) -> None:
    """Mark the error of an unused reply as read. Otherwise asyncio would log a warning about it."""
    if not reply.cancel() and not reply.cancelled():
        reply.exception()
