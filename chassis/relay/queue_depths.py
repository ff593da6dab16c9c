"""Queue depths: remembers how many events were waiting in each queue, so that operators see which queue grows and since
when."""

from __future__ import annotations

from collections import deque
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from chassis.relay.consumer_progress import QueueCounts
from chassis.util import clock

WINDOW = timedelta(minutes=10)


@dataclass(slots=True)
class _Depth:
    waiting: QueueCounts
    filled_since: datetime | None = None
    oldest_at: datetime | None = None
    position: int = -1
    is_untouched: bool = False
    before: deque[tuple[datetime, int]] = field(default_factory=deque)


class Depths:
    """How many events were waiting in each queue while this relay was the leading one. The numbers are forgotten when
    it does not lead any more."""

    def __init__(self) -> None:
        self._queues: dict[str, _Depth] = {}

    def record(self, queue: str, waiting: QueueCounts, now: datetime | None = None) -> None:
        now = now or clock.now()
        depth = self._queues.setdefault(queue, _Depth(waiting))
        count = waiting.total
        depth.is_untouched = _is_untouched(depth.waiting, waiting)
        depth.waiting = waiting
        depth.filled_since = (depth.filled_since or now) if count else None
        depth.oldest_at = depth.oldest_at if count else None
        depth.before.append((now, count))
        while now - depth.before[0][0] > WINDOW:
            depth.before.popleft()

    def date_oldest(self, queue: str, counted: datetime | None, position: int) -> datetime | None:
        """Save since when the oldest event in a queue has been waiting, and return it. `counted` is the time of the
        event that was found by counting back from `position`. It is None if that event is too far back.

        The broker's numbers are up to 5 s old, so counting back finds too recent an event while others are being
        published. But if no consumer has taken an event since the last count, the oldest one is still the same.
        """
        depth = self._queues[queue]
        before, is_exact = depth.oldest_at, counted is not None and position == depth.position
        depth.position = position
        if before and depth.is_untouched and not is_exact:
            counted = min(before, counted or before)
        depth.oldest_at = counted
        return counted

    def forget(self, queue: str) -> None:
        self._queues.pop(queue, None)

    def snapshot(self) -> list[dict[str, Any]]:
        return [_view(name, depth) for name, depth in sorted(self._queues.items())]


def _view(name: str, depth: _Depth) -> dict[str, Any]:
    """Return what operators see about a queue.

    `since` is the time of the oldest waiting event. If it is unknown, `since` is when the queue was first seen with
    events. `grown` compares the number of waiting events with that of `WINDOW` ago, or with that when this relay
    began to lead.
    """
    waiting, since = depth.waiting, depth.oldest_at or depth.filled_since
    count = waiting.total
    return {
        "queue": name,
        "waiting": count,
        "in_hand": waiting.unacked,
        "dead": waiting.dead,
        "since": since.isoformat(timespec="seconds") if since and count else None,
        "grown": count - depth.before[0][1],
    }


def _is_untouched(before: QueueCounts, now: QueueCounts) -> bool:
    """Whether no consumer has taken an event from a queue between two counts. A consumer that is reading has
    unacknowledged events."""
    return 0 < before.total <= now.total and not (before.unacked or now.unacked or before.retrying or now.retrying)
