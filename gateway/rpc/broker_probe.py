"""Probes whether the broker accepts messages.

While the broker has a memory or disk alarm, everybody can connect to it, but it reads no messages. It reports the alarm
on a connection only after a message was sent on it, and this message is then stuck. So this message must not be a call.
This module sends test messages that nobody receives.
"""

from __future__ import annotations

import asyncio

import aio_pika
from aio_pika.abc import AbstractChannel, AbstractConnection, AbstractExchange, AbstractQueue

CONFIRM_SECONDS = 4.0
"""How many seconds the broker may take to accept a message. If it needs longer, it is frozen, and the gateway treats it
as down."""

POLL_SECONDS = 0.25
"""How many seconds may pass until an alarm is noticed that blocks messages on their way."""

FRESH_SECONDS = 0.1
"""For how many seconds after an accepted message no probe is sent, so that a busy gateway sends none. The cost: a call
that is not idempotent may fail with 503 for this long after an alarm begins, like one that is already in flight."""

_NOBODY = "nobody"


class Blocked(ConnectionError):
    """The broker accepts no messages, because it has a memory or disk alarm."""


class BrokerProbe:
    """Sends messages to the exchange `exchange`, from which they go nowhere. `accepted_at` is the time on the event
    loop's clock at which the broker has last accepted a message."""

    def __init__(self, connection: AbstractConnection, exchange: AbstractExchange) -> None:
        self._connection = connection
        self._exchange = exchange
        self._attempt: asyncio.Task[None] | None = None
        self.accepted_at = float("-inf")

    @classmethod
    async def prepare(
        cls, connection: AbstractConnection, channel: AbstractChannel, queue: AbstractQueue
    ) -> BrokerProbe:
        """Declare an exchange for the test messages. `queue` is a queue that is deleted when the connection ends. It is
        bound to the exchange only so that the exchange is deleted then, too."""
        exchange = await channel.declare_exchange(
            queue.name, aio_pika.ExchangeType.DIRECT, durable=False, auto_delete=True
        )
        await queue.bind(exchange, queue.name)
        return cls(connection, exchange)

    async def is_blocked(self) -> bool:
        transport = self._connection.transport
        if transport is None:
            return False
        try:
            async with asyncio.timeout(0):
                await transport.ready()
        except TimeoutError:
            return True
        return False

    async def require_acceptance(self) -> None:
        """Return if the broker accepts messages now. Otherwise raise `Blocked`, or `TimeoutError` if it does not
        respond."""
        if self._now() - self.accepted_at < FRESH_SECONDS:
            return
        if self._attempt is None or self._attempt.done():
            self._attempt = asyncio.create_task(self._send_probe())
            # nobody may be waiting any more when it fails
            self._attempt.add_done_callback(lambda attempt: attempt.cancelled() or attempt.exception())
        # several callers wait for the same probe, and one of them may stop waiting
        await asyncio.shield(self._attempt)

    async def _send_probe(self) -> None:
        # a message without a body would be accepted even if the next one is not
        message = aio_pika.Message(b"?", delivery_mode=aio_pika.DeliveryMode.NOT_PERSISTENT)
        sending = asyncio.ensure_future(self._exchange.publish(message, _NOBODY, mandatory=False))
        try:
            async with asyncio.timeout(CONFIRM_SECONDS):
                while not (await asyncio.wait({sending}, timeout=POLL_SECONDS))[0]:
                    if await self.is_blocked():
                        raise Blocked
            if sending.cancelled():
                # the connection has closed since. A cancellation would end the request that waits for this probe
                raise ConnectionResetError
            sending.result()
        finally:
            sending.cancel()
        self.accepted_at = self._now()

    def _now(self) -> float:
        return asyncio.get_running_loop().time()
