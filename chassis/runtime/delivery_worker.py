"""The base class of delivery workers: processes that send messages to addresses outside the platform.

Each message is a row first. It is taken in one transaction, sent outside of any transaction, and its result is written
in another one. So any number of these processes may run, and each row is taken by one of them.

Requests run at the same time on asyncio's loop. The database has a thread of its own.
"""

from __future__ import annotations

import asyncio
import logging
import signal
import time
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from typing import Any

from chassis.db.database import Database, Session
from chassis.db.postgres import error_code_of
from chassis.observability import dependency_health, http_server
from chassis.runtime.delivery_pause import Pause
from chassis.util import clock
from chassis.util.async_wait import wait_with_timeout
from chassis.util.poll_intervals import scaled
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

POLL_SECONDS = 5.0
"""How often the worker polls the database for messages to send. Usually new rows wake it (`chassis.db.pg_listener`),
but a notification may be lost, and a process that has died may have left rows behind."""

MEASURE_SECONDS = 10.0
TURN_SECONDS = 0.05
"""The longest pause after messages were taken from the database, unless something is urgent. Everything that arrives
during the pause shares the next transaction."""

SECONDS_EACH = 0.05
"""How long the pause after taking messages is for each of them. So if there are few messages, the pause is short, even
with a longer `TURN_SECONDS`."""

MAX_UNWRITTEN = 10
"""How many results of sent messages may wait to be written. Then they are written at once, because their messages would
be sent again if the process died."""

_STALLED_SECONDS = 60.0
"""After how many seconds without polling for messages a process counts as unhealthy."""

Clock = Callable[[], datetime]


class DeliveryWorker[MessageT, ResultT](ABC):
    """The base class of workers that send messages. In a loop, it writes the results of messages that were sent, takes
    those that are due from the database, and sends them.

    - `concurrency`: how many requests run at the same time.
    - `now`: the clock that decides what is due.
    - `seconds_each`: how long it pauses for each message that it has taken. The pause is at most `turn_seconds`, and
      there is none if something is urgent.
    """

    def __init__(
        self,
        database: Database,
        concurrency: int,
        now: Clock = clock.now,
        turn_seconds: float = TURN_SECONDS,
        seconds_each: float = SECONDS_EACH,
    ) -> None:
        self._database = database
        self._concurrency = concurrency
        self._now = now
        self._pause = Pause(turn_seconds, seconds_each)
        self._in_flight: dict[asyncio.Task[None], str] = {}
        self._finished: list[tuple[MessageT, ResultT]] = []
        self._has_work = asyncio.Event()
        self._pause_interrupted = asyncio.Event()
        """This is set if the work cannot wait for the end of the pause: it is urgent, or many results are unwritten."""
        self._is_urgent = False
        self._stopping = False
        self._measured = -MEASURE_SECONDS
        self._thread = ThreadPoolExecutor(1, thread_name_prefix="database")
        self.last_poll = time.monotonic()
        """The time at which the worker last polled for messages to send."""

    @abstractmethod
    def owner_of(self, message: MessageT) -> str:
        """Return the owner of the address to which a message goes. Running requests are counted for each owner."""

    @abstractmethod
    async def send(self, message: MessageT) -> ResultT:
        """Make one attempt to send a message, outside of any transaction, and return its result. Never raise an error
        because of what the receiver does."""

    @abstractmethod
    def take_due(self, session: Session, busy: Mapping[str, int], limit: int, now: datetime) -> list[MessageT]:
        """Take the messages that should be sent now from the database, at most `limit`. If a process dies with a
        message, another one takes it later. `busy` is how many requests are running for each owner."""

    @abstractmethod
    def settle(
        self, session: Session, finished: Sequence[tuple[MessageT, ResultT]], now: datetime
    ) -> Callable[[], None]:
        """Save in the database what became of messages that were sent. Return a function that is called after the
        commit."""

    @abstractmethod
    def measure(self, session: Session, now: datetime) -> None:
        """Set the metrics of the messages that wait to be sent."""

    def has_backlog(self) -> bool:
        """Whether the last `take_due` may have left messages that are due. Then more are taken whenever results are
        written, even during a pause."""
        return True

    def poll_interval(self) -> float:
        """Return after how many seconds the worker polls if nothing wakes it."""
        return scaled(POLL_SECONDS)

    def measure_interval(self) -> float:
        """Return after how many seconds a poll calls `measure` again."""
        return MEASURE_SECONDS

    async def serve(
        self,
        host: str,
        port: int,
        routes: Mapping[str, http_server.Application] | None = None,
        beside: Sequence[DeliveryWorker[Any, Any]] = (),
    ) -> None:
        """Send messages until SIGTERM or SIGINT, and serve health probes concurrently. `routes` are other paths that
        the process serves. The workers `beside` run, stop and are probed together with this one."""
        workers = [self, *beside]

        def stop() -> None:
            for worker in workers:
                worker.stop()

        def is_polling() -> bool:
            return all(time.monotonic() - worker.last_poll < _STALLED_SECONDS for worker in workers)

        loop = asyncio.get_running_loop()
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, stop)
        healthy = http_server.check(is_polling)
        http_server.serve(host, port, {"/healthz": healthy, "/readyz": healthy, **(routes or {})})
        await asyncio.gather(*(worker.run() for worker in workers))

    async def run(self) -> None:
        """Send messages until `stop` is called. While the database is down, wait and keep the results of the
        attempts."""
        while not self._stopping:
            if self._only_results_wait():
                await self._write_results()
            else:
                await self._write_results_and_take_messages()
            await wait_with_timeout(self._has_work, self.poll_interval())
            await wait_with_timeout(self._pause_interrupted, self._pause.seconds_left)
        if self._in_flight:
            await asyncio.wait(self._in_flight)
        await self._write_results()
        self._thread.shutdown()

    def wake(self) -> None:
        """Poll for messages to send at once, without a pause."""
        self._is_urgent = True
        self._interrupt_pause()

    def wake_soon(self) -> None:
        """Poll for messages to send after a short pause, together with everything else that arrives in it."""
        self._has_work.set()

    def wake_in(self, seconds: float) -> None:
        """Poll for messages to send after this many seconds, because something becomes due then. Call this on the event
        loop."""
        asyncio.get_running_loop().call_later(seconds, self.wake)

    def stop(self) -> None:
        """Send no more messages. `run` returns when the running requests have ended and their results are written."""
        self._stopping = True
        self.wake()

    async def send_due(self) -> int:
        """Send all messages that are due now, and wait until they are sent. Return how many there were."""
        await self._poll(self._concurrency)
        sent = len(self._in_flight)
        if self._in_flight:
            await asyncio.wait(self._in_flight)
        await self._poll(limit=0)
        return sent

    def _interrupt_pause(self) -> None:
        self._pause_interrupted.set()
        self._has_work.set()

    def _only_results_wait(self) -> bool:
        """Whether the pause was interrupted just to write results. It then goes on, and no messages are taken."""
        if self._is_urgent or self.has_backlog():
            return False
        return self._pause_interrupted.is_set() and self._pause.seconds_left > 0

    async def _write_results(self) -> None:
        await self._try_poll(limit=0)

    async def _write_results_and_take_messages(self) -> None:
        self._has_work.clear()
        self._is_urgent = False
        await self._try_poll(self._concurrency)

    async def _try_poll(self, limit: int) -> None:
        self.last_poll = time.monotonic()
        self._pause_interrupted.clear()
        try:
            await self._poll(limit)
            dependency_health.mark_up(dependency_health.DATABASE)
        except ServiceUnavailable as error:
            dependency_health.mark_down(dependency_health.DATABASE, error_code_of(error))
            log.warning("the database cannot be used now (%s); trying again", error)

    async def _poll(self, limit: int) -> None:
        """Write the results of attempts to the database, take the messages that are due, and start to send them."""
        finished = list(self._finished)
        busy = Counter(self._in_flight.values())
        free_slots = max(0, limit - len(self._in_flight))
        loop = asyncio.get_running_loop()
        committed, due = await loop.run_in_executor(self._thread, self._work, finished, busy, free_slots)
        # remove them only after they are written: if the database were down, their results would be lost
        del self._finished[: len(finished)]
        committed()
        if len(self._finished) < MAX_UNWRITTEN and not self._is_urgent:
            # the results for which the pause was interrupted meanwhile are written now
            self._pause_interrupted.clear()
        if due:
            self._pause.begin(len(due), self.last_poll)
        for message in due:
            task = asyncio.create_task(self._send(message))
            self._in_flight[task] = self.owner_of(message)
            task.add_done_callback(self._in_flight.pop)

    def _work(
        self, finished: list[tuple[MessageT, ResultT]], busy: Counter[str], free_slots: int
    ) -> tuple[Callable[[], None], list[MessageT]]:
        now = self._now()
        with self._database.transaction() as session:
            committed = self.settle(session, finished, now)
            if time.monotonic() - self._measured >= self.measure_interval():
                self.measure(session, now)
                self._measured = time.monotonic()
            due = self.take_due(session, busy, free_slots, now) if free_slots else []
        return committed, due

    async def _send(self, message: MessageT) -> None:
        result = await self.send(message)
        self._finished.append((message, result))
        if len(self._finished) < MAX_UNWRITTEN:
            self.wake_soon()
        else:
            self._interrupt_pause()
