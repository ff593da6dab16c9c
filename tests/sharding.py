"""Sharding: divides the test files between pytest's workers.

Files that share a worker's servers or platform can see each other's rows. So their division and their order depend only
on which tests were collected, never on timing, and a failure that another file causes comes in every run. The other
files share no server: they go to whichever worker is free, which evens out the end of the run.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from xdist.scheduler import LoadScopeScheduling

SECONDS_PER_TEST = {"integration": 0.28, "chaos": 30.0, "e2e": 2.8}
"""The folders whose tests share servers, in the order in which they are divided, and what an average test takes there.
Only the ratios matter. `.ci/run` prints the times."""

SECONDS_PER_TEST_OF_FILE = {"tests/e2e/test_journeys.py": 4.0}
"""Files whose tests take longer than the average of their folder. The journeys start a platform of their own."""

WHOLE_FOLDER_THRESHOLD = 0.85

CHAOS = "tests/chaos"
"""This folder stays in one piece, because its tests count over the whole folder what was lost."""


def number_of(worker: str) -> int:
    """Return the number in the name that xdist gives to a worker: 0 for `gw0`."""
    return int(worker.removeprefix("gw"))


def divide(counts: Mapping[str, int], workers: int) -> list[list[str]]:
    """Return the files with shared servers that each worker runs, in order. `counts` has the number of tests by file.

    Each worker gets consecutive files of about the same cost. A worker that gets most of a folder gets all of it,
    because starting the folder's servers a second time costs more than a few files take.
    """
    folders = [
        {
            file: counts[file] * SECONDS_PER_TEST_OF_FILE.get(file, seconds)
            for file in sorted(counts)
            if Path(file).parts[1:2] == (folder,)
        }
        for folder, seconds in SECONDS_PER_TEST.items()
    ]
    share, before = sum(sum(costs.values()) for costs in folders) / workers, 0.0
    shards: list[list[str]] = [[] for _ in range(workers)]
    for costs in filter(None, folders):
        parts: defaultdict[int, dict[str, float]] = defaultdict(dict)
        for file, cost in costs.items():
            parts[int((before + cost / 2) / share)][file] = cost
            before += cost
        largest, main_worker = max((sum(part.values()), worker) for worker, part in parts.items())
        is_whole = largest >= WHOLE_FOLDER_THRESHOLD * sum(costs.values())
        for worker, part in parts.items():
            shards[main_worker if is_whole else worker].extend(part)
    return shards


class ShardScheduling(LoadScopeScheduling):  # type: ignore[misc]
    """Gives each worker the files of its shard, and then files that belong to no shard."""

    _shards: dict[Any, list[str]] | None = None

    def _split_scope(self, nodeid: str) -> str:
        file = nodeid.split("::")[0]
        return CHAOS if file.startswith(f"{CHAOS}/") else file

    def _assign_work_unit(self, node: Any) -> None:
        scope = self._next_scope(node)
        if scope is None:
            node.shutdown()
            return
        self.workqueue.move_to_end(scope, last=False)
        # forget the files that are done, because xdist counts through all files of a worker after each test
        self.assigned_work[node] = {
            scope: tests for scope, tests in self.assigned_work[node].items() if not all(tests.values())
        }
        super()._assign_work_unit(node)

    def _next_scope(self, node: Any) -> str | None:
        if self._shards is None:
            nodes = sorted(self.nodes, key=lambda each: number_of(each.gateway.id))
            counts = {scope: len(tests) for scope, tests in self.workqueue.items()}
            self._shards = dict(zip(nodes, divide(counts, len(nodes)), strict=True))
        # the shard of a worker that has crashed is free for the others
        reserved = {scope for other in self.nodes for scope in self._shards.get(other, ())}
        own = (scope for scope in self._shards.get(node, ()) if scope in self.workqueue)
        free = (scope for scope in self.workqueue if scope not in reserved)
        return next(own, None) or next(free, None)
