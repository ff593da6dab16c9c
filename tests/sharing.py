"""Decides which process of `make test` runs which tests. Some tests need servers or a whole platform. These are slow to
start, and each process starts its own."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping
from functools import cache, cached_property
from pathlib import Path
from typing import Any

from xdist.scheduler import LoadScopeScheduling

NEEDS = {"integration": "servers", "e2e": "platform", "chaos": "platform"}
"""What the tests in a folder need to run. Tests in other folders need neither, so a process runs them when it has
nothing else to do."""

WHOLE = "tests/chaos"
"""The folder whose tests must all run in one process. They count over the whole folder what was lost."""


def number_of(worker: str) -> int:
    """Return the number in the name that xdist gives to a worker: 0 for `gw0`."""
    return int(worker.removeprefix("gw"))


MANY = 10
"""If more files than this wait for servers or a platform, it pays that one more process starts its own."""


def choose(
    waiting: Mapping[str | None, int], own: Collection[str | None], others: Collection[str | None]
) -> list[str | None]:
    """Return what the next file of a process may need, the best first. `waiting` counts the files by what they need.
    The process has started `own`, and the other processes have started `others`."""
    needs = [need for need in dict.fromkeys(NEEDS.values()) if waiting.get(need)]
    return [
        *(need for need in needs if need in own),
        # these files take longest, so they must not be left for the end
        *(need for need in needs if need not in others),
        *([None] if waiting.get(None) else []),
        *(need for need in needs if waiting[need] > MANY),
    ]


class ByWhatTheyNeed(LoadScopeScheduling):  # type: ignore[misc]
    """Gives the test files to the processes, one after the other. One process starts the servers, and another one a
    platform. Whichever is done first takes the files that need neither, and then helps the other."""

    @cached_property
    def _started(self) -> defaultdict[Any, set[str | None]]:
        return defaultdict(set)

    def _split_scope(self, nodeid: str) -> str:
        file = nodeid.split("::")[0]
        return WHOLE if file.startswith(f"{WHOLE}/") else file

    def _assign_work_unit(self, node: Any) -> None:
        others = [other for other in self.nodes if other is not node and not other.shutting_down]
        started = {need for other in others for need in self._started[other]}
        needs = choose(Counter(map(_need, self.workqueue)), self._started[node], started)
        if not needs:
            node.shutdown()
            return
        self._started[node].add(needs[0])
        self.workqueue.move_to_end(next(scope for scope in self.workqueue if _need(scope) == needs[0]), last=False)
        # forget the files that are done, because xdist counts through all files of a process after each test
        self.assigned_work[node] = {
            scope: tests for scope, tests in self.assigned_work[node].items() if not all(tests.values())
        }
        super()._assign_work_unit(node)


@cache
def _need(scope: str) -> str | None:
    return NEEDS.get(Path(scope).parts[1])
