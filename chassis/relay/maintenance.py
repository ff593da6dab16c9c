"""Maintenance: everything that the leading relay does besides publishing: it starts, changes and ends subscriptions,
settles their dead letters, sends the history to queues, watches the queues, and applies the retention of the history.

This is one thread with its own connections to the broker and the database, so that it never delays publishing.
"""

from __future__ import annotations

import logging
import threading
import time
from contextlib import suppress

import httpx2
import pika
from pika.exceptions import AMQPError

from chassis.messaging import broker_topology
from chassis.observability import dependency_health, metrics, statusz
from chassis.relay.consumer_progress import QUIET_POLLS
from chassis.relay.dead_letter_requests import QueueRequestHandler
from chassis.relay.event_loop import connection_parameters
from chassis.relay.management_api import Management
from chassis.relay.publisher import Publisher
from chassis.relay.rebinder import Rebinder
from chassis.relay.replay_store import ReplayStore
from chassis.relay.replayer import Replayer
from chassis.relay.retention import Retention
from chassis.relay.topology_repair import QueueMonitor
from chassis.util.poll_intervals import scaled
from onehall.contracts import topology

log = logging.getLogger(__name__)

POLL_SECONDS = 3.0
"""The longest pause of this thread. A request for a replay wakes it earlier. After each pause it also sends the
heartbeats of its connection, which are due every 5 s."""

CHANGE_SECONDS = 0.02
"""The pause of this thread while a queue's filter is to be changed, but earlier events are not published yet."""

CHECK_SECONDS = 5.0
IDLE_CHECK_SECONDS = 30.0
"""How many seconds pass between two checks of the queues while nothing is published and nothing waits. More checks
would be most of the work of an idle broker."""

RETENTION_SECONDS = 600.0


class Maintenance:
    """The thread that does the leading relay's work besides publishing. It starts when this object is made, before
    anything is published, and runs until `stop()`. An error in it also ends publishing."""

    def __init__(
        self,
        source: str,
        amqp_uri: str,
        store: ReplayStore,
        publisher: Publisher,
        management: Management,
        retention: Retention,
    ) -> None:
        self._source = source
        self._store = store
        self._publisher = publisher
        self._retention = retention
        self._connection = pika.BlockingConnection(connection_parameters(amqp_uri))
        self._channel = self._connection.channel()
        self._replayer = Replayer(self._channel, store, publisher)
        self._rebinder = Rebinder(self._channel, store, publisher)
        self._request_handler = QueueRequestHandler(self._connection, store)
        self._management = management
        self._monitor = QueueMonitor(self._channel, store, publisher, self._replayer, management)
        self._stopped = threading.Event()
        self._checked_at = self._refreshed_at = self._retention_at = float("-inf")
        self._seen_position = -1
        self._quiet_checks = 0
        self._thread = threading.Thread(target=self._run, name="upkeep", daemon=True)
        self._discard_outdated(management)
        broker_topology.declare_exchange(self._channel, source)
        self._replayer.unbind()
        self._rebinder.restore()

    def _discard_outdated(self, management: Management) -> None:
        """Delete queues that were declared with other arguments, because these arguments cannot be changed. Such a
        queue is then declared and filled again, like a lost one.

        Dead letters stay, because they are stored nowhere else.
        """
        try:
            found = management.poll().arguments
        except httpx2.HTTPError as error:
            log.warning(
                "the broker does not say whether it has queues of an earlier version (%r); they stay as they are", error
            )
            return
        for queue in self._store.queues().values():
            for name, arguments in queue.declared.items():
                if name != queue.dead and found.get(name, arguments) != arguments:
                    log.warning(
                        "the queue %s was created by an earlier version; it is deleted, and then created and "
                        "filled again",
                        name,
                    )
                    self._channel.queue_delete(name)

    def start(self) -> None:
        self._thread.start()

    def stop(self, seconds: float | None) -> None:
        """Stop this thread. Call this after the publisher has ended. It waits at most `seconds` for the work that is
        being done, or until it is done if `seconds` is None."""
        self._stopped.set()
        self._publisher.ready.set()
        self._thread.join(seconds)
        if not self._thread.is_alive() and self._connection.is_open:
            # while this thread waits for the database it sends no heartbeats, so the broker may have dropped the
            # connection. That error must not replace the database's
            with suppress(AMQPError):
                self._connection.close()

    def _run(self) -> None:
        self._publisher.ready.wait()
        try:
            while not self._stopped.is_set():
                seconds = self._step()
                if seconds and self._store.wait(seconds):
                    # whoever has asked for something now watches the queue's numbers
                    self._quiet_checks = 0
        except Exception as error:
            self._publisher.fail(error)

    def _step(self) -> float:
        """Do everything that is due, and send one batch of past events for a replay. Return for how many seconds the
        thread can pause now."""
        self._connection.process_data_events(0)
        self._remove_ended()
        # first, because new events wait for it
        has_changed = self._rebinder.step()
        has_more = self._request_handler.step()
        self._check_when_due()
        self._refresh_while_watched()
        self._apply_retention_when_due()
        if not has_changed:
            return CHANGE_SECONDS
        return 0 if self._replayer.step() or has_more else scaled(POLL_SECONDS)

    def _remove_ended(self) -> None:
        for subscription, queue in self._store.ended():
            for name in queue.parts:
                self._channel.queue_delete(name)
            self._channel.exchange_delete(queue.back)
            self._store.forget(subscription, queue)
            self._replayer.forget(queue)
            self._monitor.forget(queue)
            metrics.remove_queue_metrics(queue.name)
            log.info("the subscription of %s has ended, and the queue was removed", queue.name)

    def _check_when_due(self) -> None:
        position = self._publisher.position
        # a queue is surely empty only after so many polls (`chassis.relay.consumer_progress`)
        is_quiet = self._quiet_checks > QUIET_POLLS and position == self._seen_position
        if time.monotonic() - self._checked_at < scaled(IDLE_CHECK_SECONDS if is_quiet else CHECK_SECONDS):
            return
        self._measure_replays()
        try:
            self._record_alarms()
            is_empty = self._monitor.check(self._store.queues().values(), topology.queues_from_outside(self._source))
        except httpx2.HTTPError as error:
            self._quiet_checks = 0
            dependency_health.mark_down(dependency_health.BROKER_MANAGEMENT, type(error).__name__)
            log.warning("the queues at the broker cannot be checked (%r); trying again", error)
        else:
            self._quiet_checks = self._quiet_checks + 1 if is_empty and position == self._seen_position else 0
            self._seen_position = position
            dependency_health.mark_up(dependency_health.BROKER_MANAGEMENT)
            metrics.relay_looked.labels(self._source).set_to_current_time()
        # counted from the end of the check, because a check that takes long must leave time for replays
        self._checked_at = time.monotonic()

    def _refresh_while_watched(self) -> None:
        age = time.monotonic() - max(self._checked_at, self._refreshed_at)
        if statusz.is_watched() and age >= statusz.FRESH_SECONDS:
            # the next check reports a plugin that does not respond
            with suppress(httpx2.HTTPError):
                self._monitor.refresh_depths()
            self._refreshed_at = time.monotonic()

    def _record_alarms(self) -> None:
        alarms = self._management.alarms()
        for resource in {"memory", "disk", *alarms}:
            metrics.broker_alarm.labels(resource).set(resource in alarms)
        if alarms:
            dependency_health.mark_down(
                dependency_health.BROKER_RESOURCES, " and ".join(f"{resource}-alarm" for resource in alarms)
            )
        else:
            dependency_health.mark_up(dependency_health.BROKER_RESOURCES)

    def _measure_replays(self) -> None:
        replays = self._store.open_replays()
        ends = [(replay.until or self._publisher.position) - replay.position for replay in replays]
        metrics.replays_open.labels(self._source).set(len(replays))
        metrics.replays_remaining.labels(self._source).set(sum(ends))

    def _apply_retention_when_due(self) -> None:
        if time.monotonic() - self._retention_at > RETENTION_SECONDS:
            self._retention_at = time.monotonic()
            self._retention.maintain()
            self._retention.prune_requests()
