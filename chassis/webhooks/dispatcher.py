"""The webhook dispatcher, which sends events to webhooks while this process is the leader.

In a loop, it saves the events that have arrived and the results of finished requests, and starts the requests that are
due. This is called a cycle, and everything that happens during a cycle is written by the next one, in a single
transaction.

Requests run at the same time on asyncio's loop. The database has a thread of its own, and does one cycle at a time.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import TypeVar

import psycopg2.errors

from chassis.crypto.encryption import Seal, SealedOtherwise
from chassis.observability import dependency_health, metrics
from chassis.util import clock, failpoints
from chassis.util.async_wait import wait_at_most
from chassis.util.poll_intervals import scaled
from chassis.webhooks.queue_consumer import Intake, Received, acknowledge
from chassis.webhooks.retry_policy import Result
from chassis.webhooks.sender import MOST_CONNECTIONS, UNREADABLE_SECRET, Request, Sender
from chassis.webhooks.store import Delivery, Endpoint, WebhookStore

log = logging.getLogger(__name__)

T = TypeVar("T")

MOST_EACH = 8
"""How many requests may run at the same time for one webhook. If its last request failed, only one may run."""

BATCH = 500
"""How many events that have arrived are saved in one transaction."""

POLL_SECONDS = 1.0
"""How many seconds it may take until the process sees that a request has to be retried, that there is a new
subscription, or that somebody wants an event again."""

QUIET_POLL_SECONDS = 5.0
"""The same as `POLL_SECONDS`, but for the time when nobody has a webhook. Then there is nothing to retry, and only a
new subscription can appear."""


class Dispatcher:
    def __init__(self, store: WebhookStore, sender: Sender, seal: Seal, amqp_uri: str) -> None:
        self._store = store
        self._sender = sender
        self._seal = seal
        self._intake = Intake(amqp_uri, self._on_received)
        self._received: deque[Received] = deque()
        self._finished: list[tuple[Delivery, Result]] = []
        self._under_way: dict[asyncio.Task[None], Delivery] = {}
        self._woken = asyncio.Event()
        self._stopping = False
        self._has_endpoints = True
        self._database = ThreadPoolExecutor(1, thread_name_prefix="database")
        self.answered = time.monotonic()
        """The time at which the database last responded."""

    async def run(self) -> None:
        """Send events to webhooks until `stop` is called, or until the database fails. After a failure, raise the
        error. Requests that were running are then sent again by the next leader."""
        reading = asyncio.create_task(self._intake.run())
        try:
            while not self._stopping:
                await self._turn(MOST_CONNECTIONS)
                await self._rest()
            await self._finish()
        finally:
            for task in (reading, *self._under_way):
                task.cancel()
            await asyncio.gather(reading, *self._under_way, return_exceptions=True)
            self._database.shutdown()

    def stop(self) -> None:
        """Send no more events. `run` returns when the running requests have ended and their results are written."""
        self._stopping = True
        self._woken.set()

    async def _finish(self) -> None:
        if self._under_way:
            await asyncio.wait(self._under_way)
        await self._turn(most=0)

    def _on_received(self, received: Received) -> None:
        self._received.append(received)
        self._woken.set()

    async def _rest(self) -> None:
        """Wait until something happens, such as the arrival of an event. Work that becomes due by time needs no
        wake-up: the wait ends after `POLL_SECONDS` at the latest."""
        if not self._received:
            await wait_at_most(self._woken, scaled(POLL_SECONDS if self._has_endpoints else QUIET_POLL_SECONDS))

    async def _turn(self, most: int) -> None:
        self._woken.clear()
        received = [self._received.popleft() for _ in range(min(BATCH, len(self._received)))]
        finished, self._finished = self._finished, []
        if finished:
            failpoints.reach("webhooks.sent")
        arrived = [each.arrival for each in received]
        under_way = list(self._under_way.values())
        now = clock.now()
        turn = await self._when_there_is_room(self._store.turn, arrived, finished, under_way, most, MOST_EACH, now)
        if received:
            failpoints.reach("webhooks.saved")
        for delivery in turn.due:
            self._start(delivery, turn.endpoints[delivery.subscription])
        await acknowledge(received)
        for outcome in turn.outcomes:
            metrics.webhook_attempts.labels(outcome).inc()
        self._has_endpoints = bool(turn.endpoints)
        self._intake.follow({(each.queue, each.subscription) for each in turn.endpoints.values()})

    def _start(self, delivery: Delivery, endpoint: Endpoint) -> None:
        task = asyncio.create_task(self._send(delivery, endpoint))
        self._under_way[task] = delivery
        task.add_done_callback(self._on_sent)

    def _on_sent(self, task: asyncio.Task[None]) -> None:
        del self._under_way[task]

    async def _send(self, delivery: Delivery, endpoint: Endpoint) -> None:
        if secrets := self._open(endpoint):
            request = Request(endpoint.url, secrets, delivery.event_id, delivery.replay, delivery.body, endpoint.owner)
            result = await self._sender.send(request)
        else:
            result = Result(clock.now(), 0, error=UNREADABLE_SECRET)
        self._finished.append((delivery, result))
        self._woken.set()

    def _open(self, endpoint: Endpoint) -> tuple[bytes, ...]:
        """Decrypt the secrets with which the requests to a webhook are signed, and return them. A secret that was
        encrypted with another key cannot be used and is left out."""
        secrets = []
        for sealed in endpoint.secrets:
            try:
                secrets.append(self._seal.open(sealed))
            except SealedOtherwise:
                log.warning(
                    "a secret of the webhook %s was encrypted with another ONEHALL_WEBHOOK_KEY: set that one as "
                    "ONEHALL_OTHER_WEBHOOK_KEY",
                    endpoint.queue,
                )
        return tuple(secrets)

    async def _when_there_is_room(self, work: Callable[..., T], *arguments: object) -> T:
        """Do work in the database. While its disk is full, wait and try again, and keep the events that have arrived.

        If the process stopped leading instead, these events would return to the broker, which counts that as a
        delivery.
        """
        is_told = False
        while True:
            try:
                return await self._in_database(work, *arguments)
            except psycopg2.errors.DiskFull as error:
                if self._stopping:
                    raise
                if not is_told:
                    is_told = True
                    log.warning(
                        "the disk of the database is full (%s); waiting until there is room", str(error).strip()
                    )
                self.answered = time.monotonic()
                await asyncio.sleep(POLL_SECONDS)

    async def _in_database(self, work: Callable[..., T], *arguments: object) -> T:
        answer = await asyncio.get_running_loop().run_in_executor(self._database, work, *arguments)
        dependency_health.works(dependency_health.DATABASE)
        self.answered = time.monotonic()
        return answer
