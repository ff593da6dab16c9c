"""The webhook dispatcher, which sends events to webhooks while this process is the leader.

In a loop, it saves the events that have arrived and the results of finished requests, and starts the requests that are
due. This is called a cycle, and everything that happens during a cycle is written by the next one, in a single
transaction.

Requests run at the same time on asyncio's loop. The database has a thread of its own, and does one cycle at a time.

Concurrency is also limited for each owner, who could otherwise occupy all slots with many slow endpoints. One process
sends at most a few thousand deliveries a second, because it has one database connection.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import psycopg2.errors

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.observability import dependency_health, metrics, tracing
from chassis.util import clock, failpoints
from chassis.util.async_wait import wait_with_timeout
from chassis.util.poll_intervals import scaled
from chassis.webhooks.queue_consumer import Received, WebhookConsumer, acknowledge
from chassis.webhooks.retry_policy import Result
from chassis.webhooks.sender import MAX_CONNECTIONS, UNREADABLE_SECRET, Request, Sender, record_result
from chassis.webhooks.store import Delivery, Endpoint, WebhookStore

log = logging.getLogger(__name__)


MAX_PER_WEBHOOK = 8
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
    def __init__(self, store: WebhookStore, sender: Sender, cipher: DataCipher, amqp_uri: str) -> None:
        self._store = store
        self._sender = sender
        self._cipher = cipher
        self._consumer = WebhookConsumer(amqp_uri, self._on_received)
        self._received: deque[Received] = deque()
        self._finished: list[tuple[Delivery, Result]] = []
        self._in_flight: dict[asyncio.Task[None], Delivery] = {}
        self._woken = asyncio.Event()
        self._stopping = False
        self._has_endpoints = True
        self._database = ThreadPoolExecutor(1, thread_name_prefix="database")
        self.last_db_response = time.monotonic()
        """The time at which the database last responded."""

    async def run(self) -> None:
        """Send events to webhooks until `stop` is called, or until the database fails. After a failure, raise the
        error. Requests that were running are then sent again by the next leader."""
        reading = asyncio.create_task(self._consumer.run())
        try:
            while not self._stopping:
                await self._run_cycle(MAX_CONNECTIONS)
                await self._wait()
            await self._finish()
        finally:
            for task in (reading, *self._in_flight):
                task.cancel()
            await asyncio.gather(reading, *self._in_flight, return_exceptions=True)
            self._database.shutdown()

    def stop(self) -> None:
        """Send no more events. `run` returns when the running requests have ended and their results are written."""
        self._stopping = True
        self._woken.set()

    async def _finish(self) -> None:
        if self._in_flight:
            await asyncio.wait(self._in_flight)
        await self._run_cycle(limit=0)

    def _on_received(self, received: Received) -> None:
        self._received.append(received)
        self._woken.set()

    async def _wait(self) -> None:
        """Wait until something happens, such as the arrival of an event. Work that becomes due by time needs no
        wake-up: the wait ends after `POLL_SECONDS` at the latest."""
        if not self._received:
            await wait_with_timeout(self._woken, scaled(POLL_SECONDS if self._has_endpoints else QUIET_POLL_SECONDS))

    async def _run_cycle(self, limit: int) -> None:
        self._woken.clear()
        received = [self._received.popleft() for _ in range(min(BATCH, len(self._received)))]
        finished, self._finished = self._finished, []
        if finished:
            failpoints.reach("webhooks.sent")
        arrived = [each.arrival for each in received]
        in_flight = list(self._in_flight.values())
        now = clock.now()
        cycle = await self._retry_while_disk_full(
            self._store.run_cycle, arrived, finished, in_flight, limit, MAX_PER_WEBHOOK, now
        )
        if received:
            failpoints.reach("webhooks.saved")
        for delivery in cycle.due:
            self._start(delivery, cycle.endpoints[delivery.subscription])
        await acknowledge(received)
        for outcome in cycle.outcomes:
            metrics.webhook_attempts.labels(outcome).inc()
        self._has_endpoints = bool(cycle.endpoints)
        self._consumer.follow({(each.queue, each.subscription) for each in cycle.endpoints.values()})

    def _start(self, delivery: Delivery, endpoint: Endpoint) -> None:
        task = asyncio.create_task(self._send(delivery, endpoint))
        self._in_flight[task] = delivery
        task.add_done_callback(self._on_sent)

    def _on_sent(self, task: asyncio.Task[None]) -> None:
        del self._in_flight[task]

    async def _send(self, delivery: Delivery, endpoint: Endpoint) -> None:
        with tracing.start_event_span("send webhook", "CLIENT", delivery.body) as span:
            span.set_attributes({"onehall.owner": endpoint.owner, "onehall.attempt": delivery.attempts + 1})
            result = await self._post(delivery, endpoint)
            record_result(span, result)
        self._finished.append((delivery, result))
        self._woken.set()

    async def _post(self, delivery: Delivery, endpoint: Endpoint) -> Result:
        secrets = self._decrypt_secrets(endpoint)
        if not secrets:
            return Result(clock.now(), 0, error=UNREADABLE_SECRET)
        request = Request(endpoint.url, secrets, delivery.event_id, delivery.replay, delivery.body, endpoint.owner)
        return await self._sender.send(request)

    def _decrypt_secrets(self, endpoint: Endpoint) -> tuple[bytes, ...]:
        """Decrypt the secrets with which the requests to a webhook are signed, and return them. A secret that was
        encrypted with another key cannot be used and is left out."""
        secrets = []
        for ciphertext in endpoint.secrets:
            try:
                secrets.append(self._cipher.decrypt(ciphertext))
            except DecryptionError:
                log.warning(
                    "a secret of the webhook %s was encrypted with another ONEHALL_WEBHOOK_KEY: set that one as "
                    "ONEHALL_OTHER_WEBHOOK_KEY",
                    endpoint.queue,
                )
        return tuple(secrets)

    async def _retry_while_disk_full[T](self, work: Callable[..., T], *arguments: object) -> T:
        """Do work in the database. While its disk is full, wait and try again, and keep the events that have arrived.

        If the process stopped leading instead, these events would return to the broker, which counts that as a
        delivery.
        """
        is_logged = False
        while True:
            try:
                return await self._in_database(work, *arguments)
            except psycopg2.errors.DiskFull as error:
                if self._stopping:
                    raise
                if not is_logged:
                    is_logged = True
                    log.warning(
                        "the disk of the database is full (%s); waiting until there is room", str(error).strip()
                    )
                self.last_db_response = time.monotonic()
                await asyncio.sleep(POLL_SECONDS)

    async def _in_database[T](self, work: Callable[..., T], *arguments: object) -> T:
        result = await asyncio.get_running_loop().run_in_executor(self._database, work, *arguments)
        dependency_health.mark_up(dependency_health.DATABASE)
        self.last_db_response = time.monotonic()
        return result
