"""Tasks that come at nearly the same time are done in batches. A single task does not wait for others."""

from __future__ import annotations

import threading

import pytest

from chassis.util import batching
from chassis.util.batching import Batcher
from tests.support.servers.processes import wait_until


class Worker:
    """Collects pieces of work in batches as a service does, but in threads. A service uses greenlets."""

    def __init__(self, max_size: int = 10) -> None:
        self.batches: list[list[int]] = []
        self.threads: list[threading.Thread] = []
        self.together: Batcher[int] = Batcher(lambda batch: self.batches.append(list(batch)), max_size, self._spawn)

    def _spawn(self, function) -> None:
        self.threads.append(threading.Thread(target=function))
        self.threads[-1].start()

    def join(self) -> None:
        for thread in self.threads:
            thread.join(30)


def test_first_task_runs_at_once_and_the_next_ones_are_batched(monkeypatch: pytest.MonkeyPatch) -> None:
    worker = Worker(max_size=4)
    monkeypatch.setattr(batching, "WINDOW_SECONDS", 30)
    worker.together.add(0)
    wait_until("the first one is handled", lambda: worker.batches)
    for number in range(1, 5):
        worker.together.add(number)
    wait_until("the others are handled", lambda: len(worker.batches) == 2)
    assert worker.batches == [[0], [1, 2, 3, 4]]
    monkeypatch.setattr(batching, "WINDOW_SECONDS", 0)
    for number in range(5, 9):
        worker.together.add(number)
    worker.join()
    assert worker.batches == [[0], [1, 2, 3, 4], [5, 6, 7, 8]]


def test_task_after_a_pause_is_not_batched(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(batching, "WINDOW_SECONDS", 0)
    worker = Worker()
    for number in range(3):
        worker.together.add(number)
        worker.join()
    assert worker.batches == [[0], [1], [2]]
