"""Finds quorum queues that do not come up, although their nodes run.

After a full disk or a crash, the files of a queue may be damaged. The broker then knows the queue, but cannot start its
processes, and does not try again.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

STUCK_SECONDS = 60.0
"""A queue is stuck if it is down for so long, and no other queue has come up or gone down in this time. A node that
restarts brings up its queues one after the other, and a long one may take minutes."""

BLIND_SECONDS = 90.0
"""After this time without a check, nobody knows what has happened to the queues, and `STUCK_SECONDS` are counted again.
A relay does not check while another one leads, nor for a minute while it waits for a queue
(`replayer.TIMEOUT_SECONDS`)."""


class StuckQueueDetector:
    """Remembers which queues were down at the last checks. It is kept when the relay stops leading, because a queue
    that is down may make the relay stop each time it leads."""

    def __init__(self) -> None:
        self._down: frozenset[str] = frozenset()
        self._since = self._checked_at = float("-inf")

    def check(self, queues: Sequence[Mapping[str, Any]], now: float) -> frozenset[str]:
        """Return the names of the queues that are stuck. `queues` is what the management plugin reports about all
        queues, and `now` a time in seconds."""
        down = _down(queues)
        if down != self._down or now - self._checked_at > BLIND_SECONDS:
            self._down, self._since = down, now
        self._checked_at = now
        return down if now - self._since >= STUCK_SECONDS else frozenset()


def _down(queues: Sequence[Mapping[str, Any]]) -> frozenset[str]:
    """Return the queues without a majority of their replicas, although all their nodes run. A node surely runs if
    another queue is up there. If no queue is up there, the whole node has failed, or it is just starting."""
    quorum = [queue for queue in queues if queue.get("members")]
    running = {node for queue in quorum for node in queue.get("online") or ()}
    return frozenset(
        str(queue["name"])
        for queue in quorum
        if 2 * len(queue.get("online") or ()) <= len(queue["members"]) and running.issuperset(queue["members"])
    )
