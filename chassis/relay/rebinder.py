"""Rebinds a subscription's queue to another filter, so that no event is missing or comes twice.

A change of a filter is a row between the events of the outbox table (`filter_history`). All events that were committed
before it are published, and none that came after. Then publishing stops for a moment, and the queue's bindings are
changed. So the position at this moment separates the events that obey the previous filter from those that obey the new
one.

Replaying into the queue and binding it again would be simpler, but the queue could then get duplicates, events out of
order, or events that match only the previous filter. The relay falls back to a replay, with a warning, only if the
change is still pending ten seconds after all earlier events were published.

The cost: the events of all subscribers wait while the bindings change, usually for less than 0.1 s. So at most 50
bindings are changed at once, and changes share the rate limit of new subscriptions.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.messaging import broker_topology
from chassis.relay.filter_history import Change
from chassis.relay.publisher import Publisher
from chassis.relay.replay_store import ReplayStore
from chassis.relay.replayer import TIMEOUT_SECONDS
from chassis.util import failpoints
from onehall.contracts import topology


class Rebinder:
    """Changes the filters of queues while this relay is the leader. It works in the thread and on the channel of
    `chassis.relay.maintenance`."""

    def __init__(self, channel: Any, store: ReplayStore, publisher: Publisher) -> None:
        self._channel = channel
        self._store = store
        self._publisher = publisher

    def restore(self) -> None:
        """Bind queues by their previous filters again if a change of their filter was not finished. The last leader may
        have died in the middle of it. Call this before anything is published."""
        for change in self._store.changes():
            self._bind(change.after, change.before)

    def step(self) -> bool:
        """Make the changes of filters that can be made now. Return True if no change is left, so that new events need
        not wait for any."""
        for change in reversed(self._store.changes()):
            if not self._store.filter_history.is_due(change):
                return False
            self._apply(change)
        return True

    def _apply(self, change: Change) -> None:
        position = self._publisher.pause().result(TIMEOUT_SECONDS)
        try:
            self._bind(change.before, change.after)
            failpoints.reach("filter.bound")
            self._store.filter_history.settle(change, position)
        finally:
            self._publisher.resume()

    def _bind(self, previous: topology.Queue, queue: topology.Queue) -> None:
        """Replace the bindings of a queue: `previous` has the old patterns, and `queue` the new ones. Do nothing if the
        queue does not exist, and only remove bindings if it is still getting the history. It gets its new bindings
        after that."""
        if not broker_topology.exists(self._channel.connection, queue.name):
            return
        if not any(replay.queue == queue.name and not replay.is_repeat for replay in self._store.open_replays()):
            broker_topology.bind(self._channel, _without(queue, previous))
        broker_topology.unbind(self._channel, _without(previous, queue))


def _without(queue: topology.Queue, other: topology.Queue) -> topology.Queue:
    """Return `queue` with only those patterns that `other` does not have. So no binding is made or removed without
    need, because each takes the broker some time."""
    return replace(queue, patterns=tuple(pattern for pattern in queue.patterns if pattern not in other.patterns))
