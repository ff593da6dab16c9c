"""Finds out which events of the history are dead letters of a queue.

Dead letters may wait for months until somebody looks at them. So they are counted separately: a queue has handled
everything up to some position, except these events (`chassis.relay.consumer_progress`). If the queue is lost with its
dead letters, they are sent to it again, and besides them only what was not handled.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from pika.exceptions import ChannelClosedByBroker

from chassis.messaging.dead_letters import MAX_READ
from chassis.relay.consumer_progress import QueueCounts
from chassis.relay.replay_store import DeadLetter, ReplayStore
from chassis.util.poll_intervals import scaled
from onehall.contracts import topology
from onehall.contracts.dead_letters import take
from onehall.contracts.envelope import Envelope, UnreadableEvent

log = logging.getLogger(__name__)

READ_SECONDS = 300.0
"""The least number of seconds between two readings of the same dead letters. Each reading counts as a delivery, and
during it the owner does not see them."""


@dataclass(frozen=True, slots=True)
class _Reading:
    """The result of reading a queue's dead letters: how many there were, which events they were, up to which position
    all other events were handled, and when they were read."""

    count: int
    events: frozenset[int]
    position: int
    at: float


class DeadLetterPositions:
    """Reads the dead letters of queues while this relay is the leader, and leaves them where they are."""

    def __init__(self, connection: Any, store: ReplayStore) -> None:
        self._connection = connection
        self._store = store
        self._readings: dict[str, _Reading] = {}

    def find(self, queue: topology.Queue, waiting: QueueCounts, position: int) -> list[int] | None:
        """Return the positions of a queue's dead letters in the history. `position` says how far the queue's other
        events were handled. Return None if they were read a short time ago, or if not all of them can be read now."""
        last, now = self._readings.get(queue.name), time.monotonic()
        is_known = last is not None and last.count == waiting.dead
        is_recent = last is not None and (last.position == position or now - last.at < scaled(READ_SECONDS))
        if waiting.dead > MAX_READ or (is_known and is_recent):
            return None
        bodies = self._take(queue)
        if bodies is not None and len(bodies) != waiting.dead:
            # somebody else is reading some of them, or the number is too old. The next poll may find all
            return None
        if bodies is None:
            self._readings[queue.name] = _Reading(waiting.dead, frozenset(), position, now)
            return None
        events = self._positions(bodies)
        self._readings[queue.name] = _Reading(waiting.dead, frozenset(events), position, now)
        # if others have taken the place of letters that were put back, these may be in no number yet
        return None if is_known and last and not last.events.issubset(events) else events

    def read(self, queue: topology.Queue) -> list[int]:
        """Return the positions of the dead letters that a queue has now, as far as they can be read."""
        return self._positions(self._take(queue) or ())

    def _positions(self, bodies: Iterable[bytes]) -> list[int]:
        return self._store.positions_of([letter for body in bodies if (letter := _read(body))])

    def _take(self, queue: topology.Queue) -> list[bytes] | None:
        """Read the dead letters of a queue, and return them to it. Return None if the broker does not allow it, or if
        they were just lost."""
        channel = self._connection.channel()
        try:
            bodies = [body for _, _, body in take(channel, queue.dead, MAX_READ)]
            # this returns the letters
            channel.close()
        except ChannelClosedByBroker as error:
            log.warning(
                "the dead letters of %s cannot be read (%r); a lost queue may get more again", queue.name, error
            )
            # pika raises the same error again when it processes the connection's next events
            with suppress(ChannelClosedByBroker):
                self._connection.process_data_events()
            return None
        return bodies

    def forget(self, queue: topology.Queue) -> None:
        self._readings.pop(queue.name, None)


def _read(body: bytes) -> DeadLetter | None:
    """Return the fields by which a message's event is found in the history, or None if the message is no readable
    event."""
    try:
        event = Envelope.from_json(body)
    except UnreadableEvent:
        return None
    return DeadLetter(event.id, event.subject, event.sequence)
