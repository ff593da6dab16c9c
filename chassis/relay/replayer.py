"""Replays events from the history to queues. This is needed when a queue is new or was lost, and when somebody asks for
a part of the history again.

A new or lost queue gets the history from some position on, and then all new events, without gaps, duplicates or events
in the wrong order. At first it is bound to nothing, and gets almost all events of the history. Then publishing stops
for a moment. The queue gets the rest and is bound (it "goes live"), and publishing continues.

The position is saved after each batch. After a crash the next leader unbinds the queue and continues from the saved
position. It may send some events a second time, and subscribers recognise them by their ids.
"""

from __future__ import annotations

import logging
import time
from dataclasses import replace
from typing import Any

from chassis.messaging import broker_topology
from chassis.observability import metrics
from chassis.relay.dead_letter_positions import DeadLetterPositions
from chassis.relay.outbox_model import Row
from chassis.relay.publisher import Publisher
from chassis.relay.replay_channel import QueueLost
from chassis.relay.replay_store import Replay, ReplayStore
from chassis.util import failpoints
from onehall.contracts import topology

log = logging.getLogger(__name__)

BATCH = 200
"""How many events from the history are sent to a queue at a time. New events wait while such a batch is written, for
some milliseconds."""

NEAR = 1000
"""How many positions of the history may still be missing in a queue when publishing stops for it. The queue gets the
rest during this stop."""

BUSY_SHARE = 3
"""How long a replay pauses after each batch while more new events arrive than can be published: this many times as long
as the batch took."""

TIMEOUT_SECONDS = 60.0


class Replayer:
    """Sends events from the history to queues while this relay is the leader. It works in the thread and on the channel
    of `chassis.relay.maintenance`."""

    def __init__(self, channel: Any, store: ReplayStore, publisher: Publisher) -> None:
        self._channel = channel
        self._store = store
        self._publisher = publisher
        self._dead_positions = DeadLetterPositions(channel.connection, store)
        self._turns: dict[str, int] = {}
        self._unbound: set[str] = set()
        self._with_dead: set[str] = set()
        """The queues that have got their lost dead letters again."""
        self.down: frozenset[str] = frozenset()
        """The queues that did not run at the last check. To read one would end the connection, and so publishing."""

    def unbind(self) -> None:
        """Unbind all queues that are still getting the history, before anything is published. They must get no new
        events until they have caught up."""
        replays, queues = self._store.open_replays(), self._store.queues()
        for replay in replays:
            if replay.queue in queues and not replay.is_repeat:
                self._prepare(replay, queues[replay.queue])

    def step(self) -> bool:
        """Send one batch of past events, for the replay that has waited longest. Return False if there is no replay."""
        replay = self._next(self._store.open_replays())
        if replay is None:
            return False
        self._turns[replay.id] = max(self._turns.values(), default=0) + 1
        started = time.monotonic()
        # read the queues after the replay, because a replay is committed together with its subscription
        queue = self._store.queues().get(replay.queue)
        if queue is None:
            log.warning("the replay %s was ended, because no subscriber has the queue %s", replay.id, replay.queue)
            self._store.finish(replay, replay.position)
        else:
            self._advance(replay, queue)
        if self._publisher.is_busy:
            self._channel.connection.sleep(min(BUSY_SHARE * (time.monotonic() - started), 1))
        return True

    def forget(self, queue: topology.Queue) -> None:
        """Forget a queue that was removed for good. If another queue later has the same name, it begins from the
        start."""
        self._unbound.discard(queue.name)
        self._with_dead.discard(queue.name)

    def restore(self, queue: topology.Queue, position: int, reason: str) -> None:
        """Send a queue all events after `position` again, because a part of the queue was lost. After that, it gets new
        events. The log and a metric show this as an error."""
        log.error(
            "the queue %s is restored (%s): it gets all events after position %s again", queue.name, reason, position
        )
        metrics.queue_restored.labels(queue.name).inc()
        if not self._exists(queue):
            self._store.mark_dead_lost(queue.name)
        self._with_dead.discard(queue.name)
        self.begin(queue, position, reason)

    def begin(self, queue: topology.Queue, position: int, reason: str) -> None:
        """Send a queue all events after `position`, and then let it get new events. If this is already under way for
        the queue, it begins again from there."""
        dropped = self._store.dropped()
        if position < dropped:
            log.error(
                "%s needs events from position %s on; the history begins at %s, so the events between are lost to it",
                queue.name,
                position,
                dropped,
            )
        self._unbound.discard(queue.name)
        self._store.restore(queue.name, position, reason)

    def _next(self, replays: list[Replay]) -> Replay | None:
        """Return the replay that has waited longest for its next batch. If a queue is still getting the whole history,
        requests for parts of the history wait."""
        going_live = {replay.queue for replay in replays if not replay.is_repeat}
        open_ = [replay for replay in replays if not (replay.is_repeat and replay.queue in going_live)]
        self._turns = {replay.id: self._turns.get(replay.id, 0) for replay in open_}
        return min(open_, key=lambda replay: self._turns[replay.id], default=None)

    def _advance(self, replay: Replay, queue: topology.Queue) -> None:
        try:
            if replay.until is not None:
                self._repeat(replay, queue, replay.until)
            else:
                self._catch_up(replay, queue)
        except QueueLost:
            if replay.is_repeat:
                # the queue is lost, and the watch will restore it
                self._channel.connection.sleep(1)
            else:
                self.restore(queue, self._store.handled(queue), "lost while it went live")

    def _repeat(self, replay: Replay, queue: topology.Queue, until: int) -> None:
        position = self._send(replay, queue, until)
        if position >= until:
            self._store.finish(replay, position)

    def _catch_up(self, replay: Replay, queue: topology.Queue) -> None:
        replay = self._prepare(replay, queue)
        if queue.name not in self._with_dead:
            self._send_dead(replay, queue)
        last = self._publisher.position
        position = self._send(replay, queue, last)
        if last - position <= NEAR:
            self._go_live(replay, queue, position)

    def _send_dead(self, replay: Replay, queue: topology.Queue) -> None:
        """Send a queue the dead letters that were lost with it, or after they were put back. They are older than
        everything else that it gets, so they come first. If this queue is lost once more, it happens again."""
        if lost := self._store.lost_dead(queue.name):
            # if it is not known which ones are left, all are sent
            remaining = frozenset(() if queue.dead in self.down else self._dead_positions.read(queue))
            lost = self._store.with_later(queue, [position for position in lost if position not in remaining])
        for first in range(0, len(lost), BATCH):
            rows: list[Row] = []
            for position in lost[first : first + BATCH]:
                rows += self._store.read(replay, queue, position - 1, position, limit=1)[0]
            if rows:
                self._publisher.send(queue.name, rows, None).result(TIMEOUT_SECONDS)
            # there may be thousands, and without heartbeats the broker would close this connection
            self._channel.connection.process_data_events(0)
        self._with_dead.add(queue.name)

    def _go_live(self, replay: Replay, queue: topology.Queue, position: int) -> None:
        last = self._publisher.pause().result(TIMEOUT_SECONDS)
        try:
            while position < last:
                position = self._send(replay, queue, last, position)
            broker_topology.bind(self._channel, queue)
            failpoints.reach("replay.bound")
            self._store.finish(replay, last)
        finally:
            self._publisher.resume()
        self._store.save_positions({queue.name: 0}, last)
        self._unbound.discard(queue.name)
        log.info("%s is live: it gets new events after position %s (replay %s)", queue.name, last, replay.id)

    def _prepare(self, replay: Replay, queue: topology.Queue) -> Replay:
        """Prepare a queue for getting the history: declare it if it does not exist, and remove its bindings. This
        happens once for each leader. Return the replay. If the queue was lost, it goes back to the position up to which
        the queue was surely handled."""
        if queue.name in self._unbound:
            return replay
        if self._store.is_registered(queue.name) and not self._exists(queue):
            self.restore(queue, self._store.handled(queue), "lost while it went live")
            replay = replace(replay, position=min(replay.position, self._store.handled(queue)))
        broker_topology.declare_unbound(self._channel, queue)
        broker_topology.unbind(
            self._channel, replace(queue, patterns=tuple(self._store.filter_history.patterns(queue)))
        )
        self._store.register(queue.name, replay.position)
        self._unbound.add(queue.name)
        return replay

    def _exists(self, queue: topology.Queue) -> bool:
        return all(broker_topology.exists(self._channel.connection, name) for name in queue.parts)

    def _send(self, replay: Replay, queue: topology.Queue, until: int, after: int | None = None) -> int:
        """Send one batch of a replay's past events to its queue. Save and return the position that the replay has
        reached."""
        rows, position = self._store.read(replay, queue, replay.position if after is None else after, until, BATCH)
        if rows:
            replay_id = replay.id if replay.is_repeat else None
            self._publisher.send(queue.name, rows, replay_id).result(TIMEOUT_SECONDS)
        failpoints.reach("replay.published")
        self._store.advance(replay, position)
        return position
