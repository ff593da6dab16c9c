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

from contracts import topology

LOOK_SECONDS = 5
QUIET_LOOKS = 18
LAG_LOOKS = 6
"""After how many counts the broker's numbers are surely up to date. Until then they may be older than the first count,
or date from before a restart of the broker."""

WORK_SECONDS = 6 * topology.ACKNOWLEDGE_SECONDS
"""How long a queue must be at work before the second rule holds. The broker may take an event back five times within
this time."""

MARK_SECONDS = 60
"""How many seconds of work lie between two positions that are remembered for the second rule."""


@dataclass(frozen=True, slots=True)
class Waiting:
    """The numbers of a queue's events at one moment: not delivered yet (`ready`), delivered but not acknowledged
    (`in_hand`), in its retry queues, and among its dead letters. The `total` leaves out dead letters."""

    ready: int = 0
    in_hand: int = 0
    retrying: int = 0
    dead: int = 0

    @property
    def total(self) -> int:
        return self.ready + self.in_hand + self.retrying


@dataclass(frozen=True, slots=True)
class Mark:
    """How far a queue has surely been handled: all events up to `position`, except perhaps the last `except_last` of
    them."""

    position: int
    except_last: int


class Handled:
    """Remembers the counts of one queue, and finds out from them how far it has been handled."""

    def __init__(self) -> None:
        self._looks: deque[tuple[int, Waiting]] = deque(maxlen=QUIET_LOOKS + 1)
        self._marks: deque[tuple[int, Mark]] = deque()
        self._worked = self._dead = 0
        self._is_in_order = False

    def look(self, position: int, waiting: Waiting) -> Mark | None:
        """Add a new count of the events that wait in the queue. `position` is that of the last event published before
        the count. If the queue has surely been handled further than was known before, return how far. The dead letters
        that it has now are not handled."""
        if waiting.dead < self._dead:
            # a dead letter that was put back may be in no number yet, because each of them has its own age
            self.lose_sight()
        self._dead = waiting.dead
        self._looks.append((position, waiting))
        if waiting.retrying:
            self._is_in_order = False
            self._marks.clear()
        if waiting.in_hand:
            self._worked += LOOK_SECONDS
        if len(self._looks) > QUIET_LOOKS and not any(seen.total for _, seen in self._looks):
            self._is_in_order = True
            self._marks.clear()
            return Mark(self._looks[0][0], 0)
        return self._by_order()

    def lose_sight(self) -> None:
        """Forget all earlier counts. This is needed if the broker did not say how many events wait, or if the queue is
        being filled again."""
        self._looks.clear()
        self._marks.clear()
        self._is_in_order = False

    def _by_order(self) -> Mark | None:
        if not self._is_in_order or len(self._looks) <= LAG_LOOKS:
            return None
        recent = list(self._looks)[-LAG_LOOKS - 1 :]
        newest = Mark(recent[0][0], max(seen.total for _, seen in recent))
        if not self._marks or self._worked - self._marks[-1][0] >= MARK_SECONDS:
            self._marks.append((self._worked, newest))
        old = None
        while self._marks and self._worked - self._marks[0][0] >= WORK_SECONDS:
            old = self._marks.popleft()[1]
        return old
