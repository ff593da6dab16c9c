"""A pytest plugin that prints each failure at once, and says how to repeat the files of its worker in their order."""

from __future__ import annotations

import shlex
from collections import defaultdict

import pytest

from tests.harness.retry import first_error
from tests.harness.sharding import SHARED_SERVERS


def pytest_configure(config: pytest.Config) -> None:
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(FailureReport(config))


class FailureReport:
    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._files: defaultdict[str, dict[str, None]] = defaultdict(dict)
        self._until_failure: dict[str, list[str]] = {}

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if report.failed:
            terminal = self._config.get_terminal_writer()
            terminal.line(f"\nFAILED at {report.when}: {report.nodeid}\n{first_error(report)}", red=True)
            terminal.flush()
        worker = getattr(report, "worker_id", None)
        if worker and report.nodeid.startswith(SHARED_SERVERS):
            self._files[worker][report.fspath] = None
            if report.failed:
                self._until_failure[worker] = list(self._files[worker])

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
        if not hasattr(config, "cache"):
            return
        for worker, files in sorted(self._until_failure.items()):
            options = ["-m", config.getoption("markexpr"), f"--replicas={config.getoption('replicas')}"]
            if keyword := config.getoption("keyword"):
                options += ["-k", keyword]
            file = config.cache.mkdir("order") / f"{worker}.txt"
            file.write_text("\n".join([*options, *files]) + "\n")
            command = shlex.join([".venv/bin/python", "-m", "pytest", f"@{file}"])
            terminalreporter.line(f"To repeat the files of {worker} in the same order: {command}")
