"""A pytest plugin: `--resume` leaves out what the same command has already passed on this commit.

A group of tests (`sharding.get_group`) is recorded in pytest's cache as soon as its last test has passed, so even a
killed run keeps its results. A group with a failed, skipped or unfinished test runs again as a whole.
"""

from __future__ import annotations

import hashlib
from collections import defaultdict
from collections.abc import Generator
from pathlib import Path
from typing import Any

import pytest

from tests.harness.checkout import get_clean_commit
from tests.harness.sharding import get_group


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--resume", action="store_true", help="leave out the files that have passed on this commit")


def pytest_configure(config: pytest.Config) -> None:
    if not config.getoption("resume"):
        return
    commit = get_clean_commit(config.rootpath)
    if commit is None:
        raise pytest.UsageError("--resume needs a git checkout without changed or untracked files: see `git status`")
    config.pluginmanager.register(Resumption(config, commit))


class Resumption:
    """With xdist, each worker records the groups that it runs. The controller collects nothing, and only reports."""

    def __init__(self, config: pytest.Config, commit: str) -> None:
        self._config = config
        self._commit = commit
        self._folder = config.cache.mkdir(f"passed-{commit}")
        self._records: dict[str, Path] = {}
        self._pending: dict[str, set[str]] = {}
        self._called: set[str] = set()
        self._reused = 0
        self._has_tree_changed = False

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> Generator[None]:
        yield
        groups: defaultdict[str, set[str]] = defaultdict(set)
        for item in items:
            groups[get_group(item.nodeid)].add(item.nodeid)
        for group, tests in groups.items():
            # A record must not stand for other tests of the file, or for the same tests with other options.
            key = repr((self._config.invocation_params.args, sorted(tests)))
            self._records[group] = self._folder / hashlib.sha256(key.encode()).hexdigest()
            if self._records[group].exists():
                self._reused += len(tests)
            else:
                self._pending[group] = tests
        items[:] = [item for item in items if get_group(item.nodeid) in self._pending]

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        group = get_group(report.nodeid)
        if group not in self._pending:
            return
        is_expected_failure = report.skipped and hasattr(report, "wasxfail")
        if not report.passed and not is_expected_failure:
            del self._pending[group]
        elif report.when == "call":
            self._called.add(report.nodeid)
        elif report.when == "teardown" and report.nodeid in self._called:
            self._pending[group].discard(report.nodeid)
            if not self._pending[group]:
                self._check_tree()
                if not self._has_tree_changed:
                    self._records[group].touch()

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        output = getattr(node, "workeroutput", {})
        self._reused = output.get("reused", self._reused)
        self._has_tree_changed |= output.get("has_tree_changed", False)

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        self._check_tree()
        if hasattr(self._config, "workeroutput"):
            self._config.workeroutput.update(reused=self._reused, has_tree_changed=self._has_tree_changed)
        elif self._has_tree_changed:
            session.exitstatus = pytest.ExitCode.INTERRUPTED
        elif self._reused and session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.OK

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        terminalreporter.line(f"{self._reused} tests had already passed on {self._commit[:9]}")
        if self._has_tree_changed:
            terminalreporter.line("The tree has changed during the run, so later results do not count", red=True)

    def _check_tree(self) -> None:
        """Undoing a change does not help, because a running process may have loaded it."""
        if get_clean_commit(self._config.rootpath) != self._commit:
            self._has_tree_changed = True
