"""Timer entrypoints, for periodic and scheduled work. `@timer(interval=seconds)` runs a method at this interval, in
each replica. With `wakes_on="table"` it also runs as soon as that table has a new row. `@on_due(name)` runs scheduled
events.

A method returns True if it has work left. It then runs again after some seconds.

`ends_things=True` marks a method that ends or deletes expired data. Like scheduled events, it does not run while this
machine's clock differs from the database's (`chassis.util.clock`).
"""

from __future__ import annotations

import functools
import logging
import random
import threading
import time
from collections.abc import Callable
from typing import Any

from nameko import timer as nameko_timer
from nameko.extensions import SharedExtension

from chassis.db import job_scheduler
from chassis.runtime.extensions import ServiceDatabase
from chassis.runtime.timer_wakeup import Waker
from chassis.util import clock
from chassis.util.poll_intervals import scaled
from onehall.contracts.errors import ServiceError

log = logging.getLogger(__name__)

_POLL_SECONDS = 1.0
_IDLE_POLL_SECONDS = 5.0
"""The longest delay with which a scheduled event is found, if it was scheduled long ago or by another process."""

_MORE_SECONDS = 5.0
"""After how many seconds a method that has work left runs again."""

_DUE_SECONDS = 60.0
"""How often scheduled events are run even if nothing has shown that any are due."""


class ScheduleWatch(SharedExtension):
    """Polls the schedule for all timers of a service, and wakes those that have events that are due. It does so once a
    second while something is due or expected soon, and otherwise less often."""

    database = ServiceDatabase()

    def __init__(self) -> None:
        super().__init__()
        self._sleepers: dict[str, Callable[[], None]] = {}

    def register(self, name: str, wake: Callable[[], None]) -> None:
        self._sleepers[name] = wake

    def start(self) -> None:
        if self._sleepers:
            self._thread = self.container.spawn_managed_thread(self._poll, identifier="schedule")

    def stop(self) -> None:
        if self._sleepers:
            self._thread.kill()

    def _poll(self) -> None:
        is_any_due = True
        while True:
            if is_any_due or job_scheduler.is_any_near():
                time.sleep(scaled(_POLL_SECONDS))
            else:
                job_scheduler.wait_for_near(scaled(_IDLE_POLL_SECONDS))
            service = self.container.service_name
            try:
                due = job_scheduler.find_due(self.database.database, service, self._sleepers, clock.now())
                is_any_due = bool(due)
                for name in due:
                    self._sleepers[name]()
            except ServiceError as error:
                log.info("the schedule cannot be read (%s); trying again", error)
            except Exception:
                # an error that leaves this thread would end the whole service
                log.exception("the schedule cannot be read, so scheduled events wait; trying again")


class Timer(nameko_timer.Timer):
    """A timer like Nameko's own, which can also be woken before its time. An expected error, such as a database that is
    down, is logged without a stack trace."""

    waker = Waker()
    schedule = ScheduleWatch()

    def __init__(
        self, interval: float, wakes_on: str | None = None, is_due: str | None = None, *, ends_things: bool = False
    ) -> None:
        super().__init__(interval, expected_exceptions=ServiceError)
        self._needs_synced_clock = ends_things or is_due is not None
        self._table = wakes_on
        self._scheduled = is_due
        self._is_stopping = False
        self._has_more = False

    def setup(self) -> None:
        self._woken = threading.Event()
        if self._table:
            self.waker.register(self._table, self._woken.set)
        if self._scheduled:
            self.schedule.register(self._scheduled, self._woken.set)

    def stop(self) -> None:
        self._is_stopping = True
        self._woken.set()
        self.gt.wait()

    def _run(self) -> None:
        # start at a random time. Otherwise timers with the same interval would always run together, and each would open
        # a connection that its pool then keeps
        wait = self.interval * random.uniform(0.5, 1)  # noqa: S311
        while True:
            self._woken.wait(wait)
            wait = self.interval
            if self._is_stopping:
                return
            # clear it before the work, so that a row that comes during the work wakes the timer again
            self._woken.clear()
            if self._needs_synced_clock and not clock.is_in_sync():
                continue
            self.handle_timer_tick()
            self.worker_complete.wait()
            self.worker_complete.reset()
            if self._has_more:
                wait = min(wait, _MORE_SECONDS)

    def handle_result(self, worker_ctx: Any, result: Any, exc_info: Any) -> Any:
        self._has_more = result is True
        return super().handle_result(worker_ctx, result, exc_info)


timer = Timer.decorator


def on_due(name: str) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Decorate a method `method(self, session, due)`, so that it runs the events that were scheduled under this name
    (`chassis.db.job_scheduler.at`). Each one runs in one transaction."""

    def decorate(method: Callable[..., None]) -> Callable[..., None]:
        @functools.wraps(method)
        def run_due(self: Any) -> None:
            handler = functools.partial(method, self)
            job_scheduler.run_due(self.database, self.name, name, handler, clock.now())

        entrypoint: Callable[..., None] = timer(interval=_DUE_SECONDS, is_due=name)(run_due)
        return entrypoint

    return decorate
