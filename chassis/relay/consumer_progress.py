"""Consumer progress (a low watermark): finds out up to which event a queue has surely been handled, by polling how many
events wait in it.

The broker reports how many events wait, but not which ones. This module finds a position in the event history before
which no event can be waiting. If the queue is lost, it is filled again from there. In doubt it gets too many events
again, never too few, because subscribers drop repeated events by their ids.

Two things are known about an event that waits:

1. At every moment it is in its queue, with a consumer or in a retry queue. A count can miss it only while it moves
   between them, because the broker's numbers are up to 5 s old. This cannot last long: each stay of 10 s or more is
   seen, and between the first delivery and the stay of 30 s in the third retry queue there are at most five shorter
   stays. So if all counts for a minute and a half found no event, everything that was published before them is done. A
   queue that keeps up reaches this state sooner or later.
2. If it was never delivered, all later events wait too. So we find it if we count the waiting events back from the last
   one. If it was delivered, it is with a consumer, or it was returned and will be delivered first. The broker takes an
   event back after `ACKNOWLEDGE_SECONDS`, and this may happen to the same event several times. So the events that wait
   after `WORK_SECONDS` in which the queue was at work had not been delivered before, and we find them if we count back
   from that time. Events that return from retry queues or dead letters stand behind younger ones. While there are any,
   only the first rule holds.

Dead letters are counted separately, because they may wait for months. `chassis.relay.dead_letter_positions` finds out
which events they are.
"""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass

from onehall.contracts import topology

POLL_SECONDS = 5
QUIET_POLLS = 18
LAG_POLLS = 6
"""After how many counts the broker's numbers are surely up to date. Until then they may be older than the first count,
or date from before a restart of the broker."""

WORK_SECONDS = 6 * topology.ACKNOWLEDGE_SECONDS
"""How long a queue must be at work before the second rule holds. The broker may take an event back five times within
this time."""

MARK_SECONDS = 60
"""How many seconds of work lie between two positions that are remembered for the second rule."""


@dataclass(frozen=True, slots=True)
class QueueCounts:
    """The numbers of a queue's events at one moment: not delivered yet (`ready`), delivered but not acknowledged
    (`unacked`), in its retry queues, and among its dead letters. The `total` leaves out dead letters."""

    ready: int = 0
    unacked: int = 0
    retrying: int = 0
    dead: int = 0

    @property
    def total(self) -> int:
        return self.ready + self.unacked + self.retrying


@dataclass(frozen=True, slots=True)
class Watermark:
    """How far a queue has surely been handled: all events up to `position`, except perhaps the last `except_last` of
    them."""

    position: int
    except_last: int


class ConsumerProgress:
    """Remembers the counts of one queue, and finds out from them how far it has been handled."""

    def __init__(self) -> None:
        self._samples: deque[tuple[int, QueueCounts]] = deque(maxlen=QUIET_POLLS + 1)
        self._marks: deque[tuple[int, Watermark]] = deque()
        self._worked = self._dead = 0
        self._is_in_order = False

    def observe(self, position: int, waiting: QueueCounts) -> Watermark | None:
        """Add a new count of the events that wait in the queue. `position` is that of the last event published before
        the count. If the queue has surely been handled further than was known before, return how far. The dead letters
        that it has now are not handled."""
        if waiting.dead < self._dead:
            # a dead letter that was put back may be in no number yet, because each of them has its own age
            self.reset()
        self._dead = waiting.dead
        self._samples.append((position, waiting))
        if waiting.retrying:
            self._is_in_order = False
            self._marks.clear()
        if waiting.unacked:
            self._worked += POLL_SECONDS
        if len(self._samples) > QUIET_POLLS and not any(seen.total for _, seen in self._samples):
            self._is_in_order = True
            self._marks.clear()
            return Watermark(self._samples[0][0], 0)
        return self._by_order()

    def reset(self) -> None:
        """Forget all earlier counts. This is needed if the broker did not say how many events wait, or if the queue is
        being filled again."""
        self._samples.clear()
        self._marks.clear()
        self._is_in_order = False

    def _by_order(self) -> Watermark | None:
        if not self._is_in_order or len(self._samples) <= LAG_POLLS:
            return None
        recent = list(self._samples)[-LAG_POLLS - 1 :]
        newest = Watermark(recent[0][0], max(seen.total for _, seen in recent))
        if not self._marks or self._worked - self._marks[-1][0] >= MARK_SECONDS:
            self._marks.append((self._worked, newest))
        old = None
        while self._marks and self._worked - self._marks[0][0] >= WORK_SECONDS:
            old = self._marks.popleft()[1]
        return old
