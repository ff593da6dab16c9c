"""Sharding: divides the test files between pytest's workers, and orders them.

Files that share a worker's servers or platform can see each other's rows. So their division depends only on which tests
were collected and on `durations.json`, never on timing. The other files share no server: they go to whichever worker is
free, the longest first, which evens out the end of the run. Changed and last failed files come before both.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cached_property
from pathlib import PurePosixPath
from typing import Any

from xdist.scheduler import LoadScopeScheduling

from tests.harness import checkout, durations

SHARED_SERVERS = ("tests/integration/", "tests/e2e/")
"""The folders whose files share servers, in the order in which they are divided."""

JOURNEYS = "tests/e2e/test_journeys.py"
OWN_PLATFORM = (
    JOURNEYS,
    "tests/e2e/test_demo_activity.py",
    "tests/e2e/test_newcomer.py",
    "tests/e2e/operations/test_your_city.py",
)
"""The files of those folders that share nothing."""

CHAOS = "tests/chaos/"
ALERTS = "tests/chaos/test_alerts.py"
"""These tests mostly wait, on a platform of their own, so they can run beside the other chaos tests."""

DEPLOYMENT = ("tests/installed/", "tests/kubernetes/")
"""These need the machine for themselves, so they follow the chaos tests on the same worker."""


def number_of(worker: str) -> int:
    """Return the number in the name that xdist gives to a worker: 0 for `gw0`."""
    return int(worker.removeprefix("gw"))


def get_group(test: str) -> str:
    """Return the name of the tests that must run together with this one, which is usually its file.

    The chaos tests are one group, because they count over the whole folder what was lost. Each half of the long
    journeys is a group, so that two workers can share them.
    """
    file = test.partition("::")[0]
    if file.startswith(CHAOS) and file != ALERTS:
        return CHAOS
    if test.startswith(f"{JOURNEYS}::test_long_journey"):
        return test.partition("[")[0]
    return file


def divide(seconds: Mapping[str, float], workers: int) -> list[list[str]]:
    """Return the files with shared servers that each worker runs.

    Servers take a minute to start, and cost CPU time while idle. So each worker gets one whole folder, if the files
    that share nothing can make up the difference. Otherwise it gets consecutive files of about the same duration.
    """
    shared = sorted(file for file in seconds if not file.startswith(OWN_PLATFORM))
    folders = [[file for file in shared if file.startswith(folder)] for folder in SHARED_SERVERS]
    longest = max(sum(seconds[file] for file in folder) for folder in folders)
    if workers == len(folders) and longest <= sum(seconds.values()) / workers:
        return folders
    files = [file for folder in folders for file in folder]
    share = sum(seconds[file] for file in files) / workers
    shards: list[list[str]] = [[] for _ in range(workers)]
    before = 0.0
    for file in files:
        shards[int((before + seconds[file] / 2) / share)].append(file)
        before += seconds[file]
    return shards


def find_suspects(groups: Collection[str], changed: Collection[str], failed: Collection[str]) -> set[str]:
    """Return the groups that have failed last time, have changed, or are named after a changed module."""
    touched = {get_group(name) for name in (*changed, *failed)}
    names = {f"test_{PurePosixPath(file).name}" for file in changed}
    suspects = set()
    for group in groups:
        file = group.partition("::")[0]
        if group in touched or file in touched or PurePosixPath(file).name in names:
            suspects.add(group)
    return suspects


def plan(seconds: Mapping[str, float], suspects: Collection[str], workers: int) -> list[list[str]]:
    """Return the groups that each worker may take, in order. A group that shares no server is in every list."""
    shards = divide(seconds, workers)
    free = sorted(set(seconds).difference(*shards), key=lambda group: (-seconds[group], group))
    return [sorted([*shard, *free], key=lambda group: group not in suspects) for shard in shards]


class ShardScheduling(LoadScopeScheduling):  # type: ignore[misc]
    """Gives each worker the next group of its plan that no other has taken."""

    def _split_scope(self, nodeid: str) -> str:
        return CHAOS if nodeid.startswith(DEPLOYMENT) else get_group(nodeid)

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
        for scope in self._plans.get(node, ()):
            if scope in self.workqueue:
                return scope
        # what a crashed worker has left is free for the others
        working = [other for other in self.nodes if not other.shutting_down]
        reserved = {scope for other in working for scope in self._plans.get(other, ())}
        return next((scope for scope in self.workqueue if scope not in reserved), None)

    @cached_property
    def _plans(self) -> dict[Any, list[str]]:
        measured = durations.load()
        seconds = {}
        for scope, tests in self.workqueue.items():
            seconds[scope] = sum(durations.estimate(test, measured) for test in tests)
        failed = self.config.cache.get("cache/lastfailed", {}) if hasattr(self.config, "cache") else {}
        suspects = find_suspects(seconds, checkout.list_changed_files(self.config.rootpath), failed)
        nodes = sorted(self.nodes, key=lambda node: number_of(node.gateway.id))
        return dict(zip(nodes, plan(seconds, suspects, len(nodes)), strict=True))
