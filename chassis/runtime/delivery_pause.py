"""The pause of a delivery worker after it has taken messages. All that arrive during it share the next transaction."""

from __future__ import annotations

import math
import time

RUSH_SHARE = 0.1
RUSH_GAP_SECONDS = 1.0
"""A rush lasts until no message has come for `RUSH_GAP_SECONDS`. The pause grows by `RUSH_SHARE` of the time that it
has lasted. So a long rush is sent in large batches, and the last message of a short one does not wait long."""


class Pause:
    """It lasts `seconds_each` for each message that was taken, and at most `max_seconds`."""

    def __init__(self, max_seconds: float, seconds_each: float) -> None:
        self._max_seconds = max_seconds
        self._seconds_each = seconds_each
        self._rush_began = 0.0
        self._last_taken = -math.inf
        self._ends = 0.0

    def begin(self, taken: int, taken_at: float) -> None:
        """`taken_at` is on the monotonic clock."""
        if taken_at - self._last_taken > RUSH_GAP_SECONDS:
            self._rush_began = taken_at
        self._last_taken = taken_at
        allowed_by_rush = self._seconds_each + RUSH_SHARE * (taken_at - self._rush_began)
        self._ends = taken_at + min(self._max_seconds, taken * self._seconds_each, allowed_by_rush)

    @property
    def seconds_left(self) -> float:
        return max(0.0, self._ends - time.monotonic())
