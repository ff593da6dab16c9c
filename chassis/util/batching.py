"""Batching: collects work into batches when there is much of it.

Work that arrives after a pause is handed over at once. Work that arrives soon after that is collected for the next
batch. So nobody waits on a quiet day, and a busy day costs less.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence

WINDOW_SECONDS = 0.05
"""For how many seconds work is collected after a batch was handed over."""


class Batcher[WorkT]:
    """Hands over work to `handle`, in batches if there is much of it. A batch has at most `max_size` pieces of work, in
    the order of their arrival. `handle` must return before they are done. `spawn` runs a function in the background."""

    def __init__(
        self, handle: Callable[[Sequence[WorkT]], None], max_size: int, spawn: Callable[[Callable[[], None]], object]
    ) -> None:
        self._handle = handle
        self._max_size = max_size
        self._spawn = spawn
        self._waiting: list[WorkT] = []
        self._is_running = False
        self._is_full = threading.Event()

    def add(self, work: WorkT) -> None:
        self._waiting.append(work)
        if len(self._waiting) >= self._max_size:
            self._is_full.set()
        if not self._is_running:
            self._is_running = True
            self._spawn(self._work)

    def _work(self) -> None:
        try:
            while self._waiting:
                batch, self._waiting = self._waiting[: self._max_size], self._waiting[self._max_size :]
                if len(self._waiting) < self._max_size:
                    self._is_full.clear()
                self._handle(batch)
                self._is_full.wait(WINDOW_SECONDS)
        finally:
            self._is_running = False
