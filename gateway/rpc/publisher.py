"""Publishes calls, and knows from the broker's confirmations whether it accepts messages.

While the broker has a memory or disk alarm, everybody can connect to it, but it reads no messages. It reports the alarm
on a connection only after a message was sent on it, and this message is then stuck. So this message must not be a call,
but a probe that nobody receives.
"""

from __future__ import annotations

import asyncio
import time
from typing import Any

from pika import BasicProperties
from pika.spec import Basic

from gateway.rpc.amqp import Channel

CONFIRM_SECONDS = 4.0
"""How many seconds the broker may take to accept a message. If it needs longer, it is frozen, and the gateway treats it
as down."""

FRESH_SECONDS = 0.1
"""For how many seconds after an accepted message no probe is sent, so that a busy gateway sends none. The cost: a call
that is not idempotent may fail with 503 for this long after an alarm begins, like one that is already in flight."""

_NOBODY = "nobody"


class Blocked(ConnectionError):
    """The broker accepts no messages, because it has a memory or disk alarm."""


class Publisher:
    """Probes go to the exchange `probe_exchange`, and from there nowhere. `accepted_at` is when the broker has last
    accepted a message, on the monotonic clock."""

    def __init__(self, channel: Channel, probe_exchange: str) -> None:
        self._channel = channel
        self._probe_exchange = probe_exchange
        self._published = 0
        self._unconfirmed: dict[int, float] = {}
        """When each message was sent, by its delivery tag. The oldest comes first."""
        self._news = asyncio.Event()
        self._has_failed = False
        self.is_blocked = False
        self.accepted_at = float("-inf")

    def publish(self, exchange: str, key: str, body: bytes, properties: BasicProperties, *, mandatory: bool) -> None:
        self._channel.plain.basic_publish(exchange, key, body, properties, mandatory)
        self._published += 1
        self._unconfirmed[self._published] = time.monotonic()

    @property
    def is_stuck(self) -> bool:
        """Whether a message may never arrive: the broker blocks or has refused it, or has not confirmed it in time."""
        now = time.monotonic()
        oldest = next(iter(self._unconfirmed.values()), now)
        return self.is_blocked or self._has_failed or now - oldest > CONFIRM_SECONDS

    async def require_acceptance(self) -> None:
        """Return if the broker accepts messages now. Otherwise raise `Blocked`, `TimeoutError` if it does not respond,
        or another `ConnectionError`."""
        if time.monotonic() - self.accepted_at < FRESH_SECONDS:
            return
        self._require_open()
        # the confirmation of any message will do as an answer
        if not self._unconfirmed:
            self._send_probe()
        self._news.clear()
        async with asyncio.timeout(CONFIRM_SECONDS):
            await self._news.wait()
        self._require_open()

    def _send_probe(self) -> None:
        # a message without a body would be accepted even if the next one is not
        self.publish(self._probe_exchange, _NOBODY, b"?", BasicProperties(), mandatory=False)

    def _require_open(self) -> None:
        if self._has_failed:
            raise ConnectionResetError
        if self.is_blocked:
            raise Blocked

    def on_confirmation(self, frame: Any) -> None:
        confirmation = frame.method
        if isinstance(confirmation, Basic.Nack):
            self.fail()
            return
        self._unconfirmed.pop(confirmation.delivery_tag, None)
        if confirmation.multiple:
            for tag in list(self._unconfirmed):
                if tag < confirmation.delivery_tag:
                    del self._unconfirmed[tag]
        self.accepted_at = time.monotonic()
        self._news.set()

    def on_blocked(self, is_blocked: bool) -> None:
        self.is_blocked = is_blocked
        if is_blocked:
            self._news.set()

    def fail(self) -> None:
        """End every wait for the broker's acceptance, now and later."""
        self._has_failed = True
        self._news.set()
