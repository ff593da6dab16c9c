"""Repairs the broker's topology: compares the queues and bindings at the broker with those that should exist, restores
what was lost, and measures every queue.

When an event is published, the broker reports only if it reached no queue at all. It does not report that one of
several queues or bindings is lost, so we check for it here. What is lost is restored by sending the queue a part of the
history again, and then new events. A lost queue begins at the position up to which it was surely handled
(`chassis.relay.consumer_progress`). A queue that has only missed events begins at the position where it was last
complete.
"""

from __future__ import annotations

import logging
import math
from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import Any

from pika.exceptions import AMQPConnectionError

from chassis.messaging import broker_topology
from chassis.observability import metrics, statusz
from chassis.relay.consumer_progress import Handled, Mark, Waiting
from chassis.relay.dead_letter_positions import DeadPositions
from chassis.relay.management_api import Broker, Depth, Management
from chassis.relay.publisher import Publisher
from chassis.relay.queue_depths import Depths
from chassis.relay.replay_store import Known, ReplayStore
from chassis.relay.replayer import Replayer
from chassis.util import clock
from contracts import topology

log = logging.getLogger(__name__)

COUNT_SECONDS = 5
"""How many seconds old the broker's numbers of waiting messages may be."""


class Watch:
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
        self._dead_positions = DeadPositions(channel.connection, store)
        self._handled: defaultdict[str, Handled] = defaultdict(Handled)
        self._has_looked = False
        self._has_saved_heard = False
        self._depths = Depths()
        statusz.tell("queues", self._depths.told)

    def look(self, queues: Collection[topology.Queue], from_outside: Iterable[topology.Queue] = ()) -> bool:
        """Check all queues, and restore those that are incomplete. Return True if every queue is complete and empty,
        except for dead letters. Raise `httpx2.HTTPError` if the broker's management plugin does not respond."""
        position = self._publisher.position
        seen = self._management.look()
        self._replayer.down = frozenset(name for name, depth in seen.queues.items() if depth is None)
        self._delete_stuck(queues, from_outside, seen)
        for queue in from_outside:
            self._keep(queue, seen)
        known = self._store.known()
        going_live = {replay.queue for replay in self._store.open_replays() if not replay.is_repeat}
        counted: list[tuple[topology.Queue, Waiting]] = []
        intact: dict[str, int] = {}
        dead: dict[str, int] = {}
        for queue in queues:
            waiting = self._measure(queue, seen, position)
            if waiting and queue.is_subscription:
                dead[queue.name] = waiting.dead
            if queue.name in going_live:
                self._look_at_filling(queue, seen, known)
            elif self._is_intact(queue, seen, known):
                intact[queue.name] = waiting.total if waiting else 0
                counted += [(queue, waiting)] if waiting else []
        self._store.save_looks(intact, position)
        self._save_marks(counted, position)
        if dead:
            self._store.save_dead(dead, seconds_old=COUNT_SECONDS)
        # new queues do not matter here: they get the whole history, or may not be made at all
        if not self._has_saved_heard and all(queue.name in intact for queue in queues if queue.name in known):
            self._store.save_heard()
            self._has_saved_heard = True
        self._has_looked = True
        return len(counted) == len(queues) and not any(waiting.total for _, waiting in counted)

    def _save_marks(self, counted: Iterable[tuple[topology.Queue, Waiting]], position: int) -> None:
        """Save how far queues have been handled, and which events are the dead letters of those that have any."""
        marks: dict[str, Mark] = {}
        for queue, waiting in counted:
            mark = self._handled[queue.name].look(position, waiting)
            if mark and not waiting.dead:
                marks[queue.name] = mark
            elif mark and (positions := self._dead_positions.find(queue, waiting, mark.position)) is not None:
                self._store.save_mark_with_dead(queue.name, mark, positions)
        self._store.save_marks(marks)

    def _delete_stuck(
        self, queues: Collection[topology.Queue], from_outside: Iterable[topology.Queue], seen: Broker
    ) -> None:
        """Delete queues that do not come up, and stop leading. The next leader restores them from the history. It also
        publishes again what the broker could not confirm because of them.

        Dead letters, messages from outside the platform, and events that were too old to be kept, are not in the
        history. Their queues stay, and `onehall doctor` names them: an operator may be able to save the files.
        """
        replaceable: set[str] = set()
        for queue in queues:
            if not seen.stuck.isdisjoint(queue.parts) and self._is_in_history(queue):
                replaceable |= {name for name in queue.parts if name != queue.dead}
        ours = {name for queue in (*queues, *from_outside) for name in queue.parts}
        stuck = sorted(seen.stuck & ours - replaceable)
        statusz.tell("stuck", lambda: stuck)
        if deleted := seen.stuck & replaceable:
            for queue in queues:
                if names := sorted(deleted.intersection(queue.parts)):
                    self._delete(queue, names, seen)
            raise AMQPConnectionError("queues that did not come up were deleted")

    def _delete(self, queue: topology.Queue, names: Collection[str], seen: Broker) -> None:
        """Delete these parts of a queue, and save from which position the queue is filled again."""
        for name in names:
            log.error("the queue %s does not come up; it is deleted, and then created and filled again", name)
            self._channel.queue_delete(name)
        handled = self._store.handled(queue) if self._store.knows(queue.name) else 0
        # saved first, because the queue exists again for a moment below. If this relay died then, the next one would
        # not know that the queue has lost its events
        self._restore(
            queue, self._before_new(queue, broker_topology.bindings(queue) - seen.bindings, handled), "lost queue"
        )
        for name in names:
            broker_topology.clear_name(self._channel, name, queue.declared[name])

    def _is_in_history(self, queue: topology.Queue) -> bool:
        """Whether the history still has everything that may wait in a queue."""
        return not self._store.knows(queue.name) or self._store.handled(queue) >= self._store.dropped()

    def _keep(self, queue: topology.Queue, seen: Broker) -> None:
        """Check a queue that is filled from outside the platform, and declare its missing parts again. Lost events
        cannot be restored here, only sent again by their senders."""
        if waiting := _count(queue, seen):
            self._show_depth(queue, waiting)
        if _is_whole(queue, seen):
            return
        if self._has_looked:
            log.error(
                "a part of the queue %s was lost and is created again; messages that waited in it may be lost",
                queue.name,
            )
            metrics.queue_restored.labels(queue.name).inc()
        if not broker_topology.try_to_declare(self._channel.connection, queue):
            _tell_refused(queue)

    def forget(self, queue: topology.Queue) -> None:
        """Forget what was seen of a queue, because it was removed for good. Another queue may later have the same
        name."""
        self._handled.pop(queue.name, None)
        self._dead_positions.forget(queue)
        self._depths.forget(queue.name)

    def _look_at_filling(self, queue: topology.Queue, seen: Broker, known: dict[str, Known]) -> None:
        """Check a queue that is still getting the history. If it was lost in the meantime, this begins again."""
        self._handled[queue.name].lose_sight()
        if queue.name in known and not _is_there(queue, seen):
            self._restore(queue, self._store.handled(queue), "lost while it went live")

    def _is_intact(self, queue: topology.Queue, seen: Broker, known: dict[str, Known]) -> bool:
        """Check a queue and its bindings. Return True if nothing is missing. Otherwise, restore what is missing and
        return False."""
        is_there = _is_there(queue, seen)
        missing = broker_topology.bindings(queue) - seen.bindings
        if queue.name not in known:
            self._meet(queue, is_there)
        elif not is_there:
            self._restore(queue, self._before_new(queue, missing, self._store.handled(queue)), "lost queue")
        elif missing:
            self._bind_again(queue, self._before_new(queue, missing, known[queue.name].intact))
        else:
            return True
        return False

    def _before_new(self, queue: topology.Queue, missing: Iterable[tuple[str, str, str]], position: int) -> int:
        """Return the position from which a queue needs the history again. This is `position`, or an earlier one if
        bindings are missing for event types that no queue gets yet.

        In an upgrade, the services are replaced first. Until the relay is replaced, too, it publishes their new events
        but has bound no queue to them. So these events reach no queue, although every queue looks complete to the old
        relay.
        """
        first = self._store.position_before([topology.type_of(pattern) for _, _, pattern in missing])
        if first is None or first >= position:
            return position
        # if the queue is lost before it is live, it begins from the same position again
        self._store.lower_mark(queue.name, first)
        return first

    def _bind_again(self, queue: topology.Queue, position: int) -> None:
        """Restore a missing binding: the queue gets all events after `position` again, and then new ones. At the first
        check by a new leader, this is no error, because the binding may only be new in this version."""
        if self._has_looked:
            self._restore(queue, position, "lost binding")
        else:
            log.warning(
                "the queue %s did not get some types of events; it gets all events after position %s again",
                queue.name,
                position,
            )
            self._replayer.begin(queue, position, "new binding")

    def _meet(self, queue: topology.Queue, is_there: bool) -> None:
        """Begin to watch a queue that was never seen before. If it exists, an earlier version has made it, and it stays
        as it is. A new queue gets the whole history."""
        if is_there:
            broker_topology.declare(self._channel, [queue])
            self._store.know(queue.name, 0)
        elif broker_topology.may_declare(self._channel.connection, queue):
            self._replayer.begin(queue, 0, "new queue")
        else:
            _tell_refused(queue)

    def _restore(self, queue: topology.Queue, position: int, reason: str) -> None:
        self._handled[queue.name].lose_sight()
        self._replayer.restore(queue, position, reason)

    def _measure(self, queue: topology.Queue, seen: Broker, position: int) -> Waiting | None:
        """Set the metrics of a queue, and return how many events wait in it. Return None if the broker does not know
        this."""
        waiting = _count(queue, seen)
        if waiting is None:
            self._handled[queue.name].lose_sight()
            return None
        self._show_depth(queue, waiting)
        metrics.queue_oldest_seconds.labels(queue.name).set(self._oldest_seconds(queue, waiting, position))
        return waiting

    def _show_depth(self, queue: topology.Queue, waiting: Waiting) -> None:
        metrics.queue_messages.labels(queue.name).set(waiting.ready + waiting.retrying)
        metrics.queue_in_hand.labels(queue.name).set(waiting.in_hand)
        metrics.dead_letters.labels(queue.name).set(waiting.dead)
        metrics.queue_restored.labels(queue.name)
        self._depths.note(queue.name, waiting)

    def _oldest_seconds(self, queue: topology.Queue, waiting: Waiting, position: int) -> float:
        """Return for how many seconds the oldest event in a queue has been waiting. This is infinite if the event is
        too far back to be found."""
        count = waiting.total
        if not count:
            return 0.0
        saved_at = self._depths.date_oldest(queue.name, self._store.saved_at(queue, position, count), position)
        return (clock.now() - saved_at).total_seconds() if saved_at else math.inf


def _tell_refused(queue: topology.Queue) -> None:
    """Log that the broker does not allow us to declare a queue. Events are published to the other queues all the
    same."""
    log.error(
        "the queue %s cannot be created: run `python -m chassis.broker_definitions apply` of this version", queue.name
    )


def _count(queue: topology.Queue, seen: Broker) -> Waiting | None:
    depths = [seen.queues.get(name, Depth(0, 0)) for name in queue.parts]
    if None in depths:
        return None
    (main, dead, *retries) = [depth for depth in depths if depth is not None]
    return Waiting(main.ready, main.in_hand, sum(depth.ready for depth in retries), dead.ready + dead.in_hand)


def _is_there(queue: topology.Queue, seen: Broker) -> bool:
    return seen.queues.keys() >= set(queue.parts)


def _is_whole(queue: topology.Queue, seen: Broker) -> bool:
    return _is_there(queue, seen) and seen.bindings >= broker_topology.bindings(queue)
