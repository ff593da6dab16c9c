"""Forces a run of `long` tests, which CI leaves out, when one of their inputs changes.

A run in which all tests of a stamp pass writes the hash of the inputs to the stamp's file, which is committed.
`tests/unit/harness/test_stamps.py` fails while that file is stale. This module is a pytest plugin (`pyproject.toml`).
"""

from __future__ import annotations

import hashlib
from collections.abc import Generator, Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from tests.support.repository import ROOT


@dataclass(frozen=True)
class Stamp:
    """The `long` tests in the files `tests` must pass again when these files or the `inputs` change.

    All paths are relative to `root`, and `inputs` are glob patterns.
    """

    file: str
    tests: tuple[str, ...]
    inputs: tuple[str, ...]
    root: Path = ROOT

    @property
    def command(self) -> str:
        return f'make test-long ARGS="{" ".join(self.tests)}"'

    def digest(self) -> str:
        digest = hashlib.sha256()
        for file in sorted({file for pattern in (*self.tests, *self.inputs) for file in self._files(pattern)}):
            content = file.read_bytes()
            digest.update(f"{file.relative_to(self.root)} {len(content)}\n".encode() + content)
        return digest.hexdigest()

    def is_current(self) -> bool:
        file = self.root / self.file
        return file.exists() and file.read_text().strip() == self.digest()

    def _files(self, pattern: str) -> list[Path]:
        return [file for file in self.root.glob(pattern) if file.is_file() and "__pycache__" not in file.parts]

    def unmatched(self) -> list[str]:
        """Return the patterns that match no file. After a rename they would no longer force anything."""
        return [pattern for pattern in (*self.tests, *self.inputs) if not self._files(pattern)]


STAMPS = [
    Stamp(
        file="tests/contract/alerts.stamp",
        tests=("tests/contract/test_alerts.py",),
        inputs=(
            "deploy/prometheus/alerts.yml",
            "onehall/contracts/topology.py",
            "tests/support/factories/alert_metrics.py",
        ),
    ),
]


class Stamping:
    """Writes the stamps whose tests have all passed. A test that was skipped or not selected has not passed."""

    def __init__(self, stamps: Iterable[Stamp]) -> None:
        self._digests = {stamp: stamp.digest() for stamp in stamps}
        self._files = {stamp.root / name: name for stamp in self._digests for name in stamp.tests}
        self._required: dict[str, list[str]] = {}
        self._passed: set[str] = set()
        self._not_passed: set[str] = set()
        self._written: list[str] = []

    # the innermost wrapper sees all tests of a file, before `-k`, `--last-failed` or a test's id selects some
    @pytest.hookimpl(wrapper=True, trylast=True)
    def pytest_make_collect_report(self, collector: pytest.Collector) -> Generator[None, Any, Any]:
        report = yield
        if isinstance(collector, pytest.Module) and collector.path in self._files:
            tests = [node.nodeid for node in report.result if node.get_closest_marker("long")]
            self._required[self._files[collector.path]] = tests
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if not report.passed:
            self._not_passed.add(report.nodeid)
        elif report.when == "teardown":
            self._passed.add(report.nodeid)

    @pytest.hookimpl(optionalhook=True)
    def pytest_testnodedown(self, node: Any) -> None:
        """With xdist only the workers collect tests, and only the controller gets all results."""
        self._required |= getattr(node, "workeroutput", {}).get("stamped_tests", {})

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workeroutput"):
            session.config.workeroutput["stamped_tests"] = self._required
            return
        if any(session.config.getoption(name) for name in ("setuponly", "setupplan")):
            return
        for stamp, digest in self._digests.items():
            # an input that was edited during the run may not have been tested
            if all(map(self._has_passed, stamp.tests)) and stamp.digest() == digest and not stamp.is_current():
                (stamp.root / stamp.file).write_text(f"{digest}\n")
                self._written.append(stamp.file)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        for file in self._written:
            terminalreporter.write_line(f"{file} is updated: commit it")

    def _has_passed(self, file: str) -> bool:
        required = set(self._required.get(file, ()))
        return bool(required) and required <= self._passed - self._not_passed


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(Stamping(STAMPS))
