"""Repairs the broker's topology: compares the queues and bindings at the broker with those that should exist, restores
what was lost, and measures every queue.

When an event is published, the broker reports only if it reached no queue at all. It does not report that one of
several queues or bindings is lost, so we check for it here. What is lost is restored by sending the queue a part of the
history again, and then new events. A lost queue begins at the position up to which it was surely handled
(`chassis.relay.consumer_progress`). A queue that has only missed events begins at the position where it was last
complete.

If only some bindings are lost, the remaining bindings keep delivering for up to 5 seconds. A case's later events can
then arrive before the missed events. A service's inbox restores the order.

The cost: the subscriber gets some events twice. At worst, the replay starts at the last time that the queue stayed
empty for 90 seconds. If the queue is never empty for so long, up to a day of events is replayed.
"""

from __future__ import annotations

import logging
import math
from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Any

import httpx2
from pika.exceptions import AMQPConnectionError

from chassis.messaging import broker_topology
from chassis.observability import metrics, statusz
from chassis.relay.consumer_progress import ConsumerProgress, QueueCounts, Watermark
from chassis.relay.dead_letter_positions import DeadLetterPositions
from chassis.relay.management_api import BrokerState, Depth, Management
from chassis.relay.publisher import Publisher
from chassis.relay.queue_depths import Depths
from chassis.relay.replay_store import QueueState, ReplayStore
from chassis.relay.replayer import Replayer
from chassis.relay.subscription_traffic import SubscriptionTraffic
from chassis.util import clock
from onehall.contracts import topology

log = logging.getLogger(__name__)

COUNT_SECONDS = 5
"""How many seconds old the broker's numbers of waiting messages may be."""


class QueueMonitor:
    """Checks the queues regularly while this relay is the leader. It works in the thread and on the channel of
    `chassis.relay.maintenance`."""

    def __init__(
        self, channel: Any, store: ReplayStore, publisher: Publisher, replayer: Replayer, management: Management
    ) -> None:
        self._channel = channel
        self._store = store
        self._publisher = publisher
        self._replayer = replayer
        self._management = management
        self._dead_positions = DeadLetterPositions(channel.connection, store)
        self._progress: defaultdict[str, ConsumerProgress] = defaultdict(ConsumerProgress)
        self._has_checked = False
        self._at_first_check: set[str] = set()
        self._depths = Depths()
        self._checked: list[topology.Queue] = []
        self._counted_at: datetime | None = None
        self._subscriptions: set[str] = set()
        self._webhooks: set[str] = set()
        self._lag_exempt: set[str] = set()

    def check(self, queues: Collection[topology.Queue], external: Iterable[topology.Queue] = ()) -> bool:
        """Check all queues, and restore those that are incomplete. Return True if every queue is complete and empty,
        except for dead letters. Raise `httpx2.HTTPError` if the broker's management plugin does not respond."""
        position = self._publisher.position
        state = self._management.poll()
        self._replayer.down = frozenset(name for name, depth in state.queues.items() if depth is None)
        self._delete_stuck(queues, external, state)
        for queue in external:
            self._check_external(queue, state)
        self._classify_subscriptions(queues)
        known = self._store.queue_states()
        going_live = {replay.queue for replay in self._store.open_replays() if not replay.is_repeat}
        counted: list[tuple[topology.Queue, QueueCounts]] = []
        intact: dict[str, int] = {}
        dead: dict[str, int] = {}
        for queue in queues:
            waiting = self._measure(queue, state, position)
            if waiting and queue.is_subscription:
                dead[queue.name] = waiting.dead
            if queue.name in going_live:
                self._check_filling(queue, state, known)
            elif self._is_intact(queue, state, known):
                intact[queue.name] = waiting.total if waiting else 0
                counted += [(queue, waiting)] if waiting else []
        self._store.save_positions(intact, position)
        self._save_marks(counted, position)
        if dead:
            self._store.save_dead(dead, seconds_old=COUNT_SECONDS)
        if not self._has_checked:
            self._at_first_check = {queue.name for queue in (*queues, *external)}
        self._has_checked = True
        self._checked = [*queues, *external]
        self._publisher.traffic = SubscriptionTraffic(queue for queue in queues if queue.name in intact)
        self._count_readers()
        self._counted_at = clock.now()
        self._show_queues()
        return len(counted) == len(queues) and not any(waiting.total for _, waiting in counted)

    def refresh_depths(self) -> None:
        """Show newer numbers at `/statusz` between two checks. Checks must not be more frequent themselves, because
        `chassis.relay.consumer_progress` tells the time by counting them. Raise `httpx2.HTTPError`."""
        if not self._has_checked:
            return
        state = BrokerState(self._management.depths(), {}, frozenset())
        for queue in self._checked:
            if _exists(queue, state) and (waiting := _count(queue, state)):
                self._depths.refresh(queue.name, waiting)
        self._counted_at = clock.now()
        self._show_queues()

    def _show_queues(self) -> None:
        if self._counted_at:
            queues = self._depths.snapshot(self._webhooks, self._lag_exempt)
            statusz.show_measurement(statusz.QUEUES, queues, self._counted_at)

    def _classify_subscriptions(self, queues: Iterable[topology.Queue]) -> None:
        # a subscription never changes its way of delivery or its creator, so only a new one costs statements
        subscriptions = {queue.name for queue in queues if queue.is_subscription}
        if not subscriptions <= self._subscriptions:
            self._webhooks = self._store.webhook_queues()
            self._lag_exempt = self._store.demo_queues()
        self._subscriptions = subscriptions

    def _count_readers(self) -> None:
        queues = self._subscriptions - self._webhooks
        if not queues:
            return
        try:
            readers = self._management.readers(queues)
        except httpx2.HTTPError:
            # only a page shows the number, so this must not fail the check
            readers = dict.fromkeys(queues)
        self._store.save_readers(readers)

    def _save_marks(self, counted: Iterable[tuple[topology.Queue, QueueCounts]], position: int) -> None:
        """Save how far queues have been handled, and which events are the dead letters of those that have any."""
        marks: dict[str, Watermark] = {}
        for queue, waiting in counted:
            mark = self._progress[queue.name].observe(position, waiting)
            if mark and not waiting.dead:
                marks[queue.name] = mark
            elif mark and (positions := self._dead_positions.find(queue, waiting, mark.position)) is not None:
                self._store.save_mark_with_dead(queue.name, mark, positions)
        self._store.save_marks(marks)

    def _delete_stuck(
        self, queues: Collection[topology.Queue], external: Iterable[topology.Queue], state: BrokerState
    ) -> None:
        """Delete queues that do not come up, and stop leading. The next leader restores them from the history. It also
        publishes again what the broker could not confirm because of them.

        Dead letters, messages from outside the platform, and events that were too old to be kept, are not in the
        history. Their queues stay, and `onehall doctor` names them: an operator may be able to save the files.
        """
        replaceable: set[str] = set()
        for queue in queues:
            if not state.stuck.isdisjoint(queue.parts) and self._is_in_history(queue):
                replaceable |= {name for name in queue.parts if name != queue.dead}
        ours = {name for queue in (*queues, *external) for name in queue.parts}
        stuck = sorted(state.stuck & ours - replaceable)
        statusz.add_entry("stuck", lambda: stuck)
        if deleted := state.stuck & replaceable:
            for queue in queues:
                if names := sorted(deleted.intersection(queue.parts)):
                    self._delete(queue, names)
            raise AMQPConnectionError("queues that did not come up were deleted")

    def _delete(self, queue: topology.Queue, names: Collection[str]) -> None:
        """Delete these parts of a queue, and save from which position the queue is filled again."""
        for name in names:
            log.error("the queue %s does not come up; it is deleted, and then created and filled again", name)
            self._channel.queue_delete(name)
        handled = self._store.handled(queue) if self._store.is_registered(queue.name) else 0
        # saved first, because the queue exists again for a moment below. If this relay died then, the next one would
        # not know that the queue has lost its events
        self._restore(queue, handled, "lost queue")
        for name in names:
            broker_topology.clear_name(self._channel, name, queue.declared[name])

    def _is_in_history(self, queue: topology.Queue) -> bool:
        """Whether the history still has everything that may wait in a queue."""
        return not self._store.is_registered(queue.name) or self._store.handled(queue) >= self._store.dropped()

    def _check_external(self, queue: topology.Queue, state: BrokerState) -> None:
        """Check a queue that is filled from outside the platform, and declare its missing parts again. Lost events
        cannot be restored here, only sent again by their senders."""
        if waiting := _count(queue, state):
            self._show_depth(queue, waiting)
        if _is_complete(queue, state):
            return
        if self._has_checked:
            log.error(
                "a part of the queue %s was lost and is created again; messages that waited in it may be lost",
                queue.name,
            )
            metrics.queue_restored.labels(queue.name).inc()
        if not broker_topology.try_to_declare(self._channel.connection, queue):
            _log_refused(queue)

    def forget(self, queue: topology.Queue) -> None:
        """Forget what was seen of a queue, because it was removed for good. Another queue may later have the same
        name."""
        self._progress.pop(queue.name, None)
        self._dead_positions.forget(queue)
        self._depths.forget(queue.name)
        self._subscriptions.discard(queue.name)
        self._show_queues()

    def _check_filling(self, queue: topology.Queue, state: BrokerState, known: dict[str, QueueState]) -> None:
        """Check a queue that is still getting the history. If it was lost in the meantime, this begins again."""
        self._progress[queue.name].reset()
        if queue.name in known and not _exists(queue, state):
            self._restore(queue, self._store.handled(queue), "lost while it went live")

    def _is_intact(self, queue: topology.Queue, state: BrokerState, known: dict[str, QueueState]) -> bool:
        """Check a queue and its bindings. Return True if nothing is missing. Otherwise, restore what is missing and
        return False."""
        exists = _exists(queue, state)
        missing = broker_topology.bindings(queue) - state.bindings
        if queue.name not in known:
            self._adopt(queue, exists)
        elif not exists:
            self._restore(queue, self._store.handled(queue), "lost queue")
        elif missing:
            self._bind_again(queue, known[queue.name].intact)
        else:
            return True
        return False

    def _bind_again(self, queue: topology.Queue, position: int) -> None:
        """Restore a missing binding: the queue gets all events after `position` again, and then new ones. At the first
        check by a new leader, this is no error, because the binding may only be new in this version."""
        if self._has_checked:
            self._restore(queue, position, "lost binding")
        else:
            log.warning(
                "the queue %s did not get some types of events; it gets all events after position %s again",
                queue.name,
                position,
            )
            self._replayer.begin(queue, position, "new binding")

    def _adopt(self, queue: topology.Queue, exists: bool) -> None:
        """Begin to watch a queue that was never seen before. If it exists, it stays as it is. A new queue gets the
        whole history."""
        if exists:
            broker_topology.declare(self._channel, [queue])
            self._store.register(queue.name, 0)
        elif broker_topology.may_declare(self._channel.connection, queue):
            self._replayer.begin(queue, 0, "new queue")
        else:
            _log_refused(queue)

    def _restore(self, queue: topology.Queue, position: int, reason: str) -> None:
        self._progress[queue.name].reset()
        self._replayer.restore(queue, position, reason)

    def _measure(self, queue: topology.Queue, state: BrokerState, position: int) -> QueueCounts | None:
        """Set the metrics of a queue, and return how many events wait in it. Return None if the broker does not know
        this."""
        waiting = _count(queue, state)
        if waiting is None:
            self._progress[queue.name].reset()
            return None
        self._show_depth(queue, waiting)
        oldest_seconds = self._oldest_seconds(queue, waiting, position)
        if queue.name not in self._lag_exempt:
            metrics.queue_oldest_seconds.labels(queue.name).set(oldest_seconds)
        return waiting

    def _show_depth(self, queue: topology.Queue, waiting: QueueCounts) -> None:
        metrics.queue_messages.labels(queue.name).set(waiting.ready + waiting.retrying)
        metrics.queue_in_hand.labels(queue.name).set(waiting.unacked)
        metrics.dead_letters.labels(queue.name).set(waiting.dead)
        metrics.queue_restored.labels(queue.name)
        is_new = self._has_checked and queue.name not in self._at_first_check
        self._depths.record(queue.name, waiting, is_new=is_new)

    def _oldest_seconds(self, queue: topology.Queue, waiting: QueueCounts, position: int) -> float:
        """Return for how many seconds the oldest event in a queue has been waiting. This is infinite if the event is
        too far back to be found, and this relay has never seen the queue empty."""
        count = waiting.total
        if not count:
            return 0.0
        saved_at = self._depths.date_oldest(queue.name, self._store.saved_at(queue, position, count), position)
        wait = self._depths.measure_wait(queue.name, saved_at)
        return math.inf if wait is None else wait.total_seconds()


def _log_refused(queue: topology.Queue) -> None:
    """Log that the broker does not allow us to declare a queue. Events are published to the other queues all the
    same."""
    log.error(
        "the queue %s cannot be created: run `python -m chassis.broker_definitions apply` of this version", queue.name
    )


def _count(queue: topology.Queue, state: BrokerState) -> QueueCounts | None:
    depths = [state.queues.get(name, Depth(0, 0)) for name in queue.parts]
    if None in depths:
        return None
    (main, dead, *retries) = [depth for depth in depths if depth is not None]
    return QueueCounts(main.ready, main.unacked, sum(depth.ready for depth in retries), dead.ready + dead.unacked)


def _exists(queue: topology.Queue, state: BrokerState) -> bool:
    return state.queues.keys() >= set(queue.parts)


def _is_complete(queue: topology.Queue, state: BrokerState) -> bool:
    return _exists(queue, state) and state.bindings >= broker_topology.bindings(queue)
