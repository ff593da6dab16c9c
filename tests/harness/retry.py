"""CI's one retry. As a pytest plugin, this module writes the failures of a run into the file that `--failures` names.
`python -m tests.harness.retry FILE` then runs these tests again, in a new process and so on fresh servers. If all of
them pass, it ends with 0, and writes `FLAKY <id>` for each into `flaky.txt` beside that file, which `.ci/run` prints.

pytest-rerunfailures would repeat a test on the same servers, with the leftovers that are the most common cause.
"""

from __future__ import annotations

import inspect
import json
import re
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Generator
from dataclasses import asdict, dataclass
from pathlib import Path

import pytest

MAX_FLAKY = 5
"""How many tests may be retried in one run of CI, in all its stages together."""

NO_RETRY_MARKERS = {"no_retry", "attack"}
NO_RETRY_PATH = re.compile(r"/chaos/|access_matrix|who_may")
NO_RETRY_SOURCE = re.compile(
    r"\bledger\b|Failpoint\(|\brace\(|Barrier\(|ThreadPoolExecutor\(|\b40[13]\b|FORBIDDEN|UNAUTHORIZED|NotPermitted"
)
"""How a test of exactly-once delivery, of a race or of access rights is recognised. There a rare failure is the bug."""


@dataclass(frozen=True, slots=True)
class Failure:
    """The first error of a test, and the files that its worker had run before."""

    test: str
    error: str
    is_retryable: bool
    after: list[str]


@dataclass(frozen=True, slots=True)
class Run:
    """What a run of pytest has recorded. It is complete if it ran every test, and only tests have failed."""

    is_complete: bool
    passed: int
    failures: list[Failure]

    @classmethod
    def read(cls, file: Path) -> Run:
        if not file.exists():
            return cls(is_complete=False, passed=0, failures=[])
        fields = json.loads(file.read_text())
        return cls(**fields | {"failures": [Failure(**failure) for failure in fields["failures"]]})


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--failures", type=Path, metavar="FILE", help="record the failures for `python -m tests.harness.retry`"
    )


def pytest_configure(config: pytest.Config) -> None:
    file = config.getoption("failures")
    if file and not hasattr(config, "workerinput"):
        config.pluginmanager.register(Recorder(file))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
    report = yield
    if report.failed:
        # only the worker knows the test, and xdist sends a report's attributes along
        report.is_retryable = _is_retryable(item)
    return report


def _is_retryable(item: pytest.Item) -> bool:
    return (
        isinstance(item, pytest.Function)
        and NO_RETRY_MARKERS.isdisjoint(marker.name for marker in item.iter_markers())
        and not NO_RETRY_PATH.search(f"/{item.nodeid}")
        and not NO_RETRY_SOURCE.search(inspect.getsource(item.function))
    )


class Recorder:
    """Collects the reports of all workers, and writes a `Run`."""

    def __init__(self, file: Path) -> None:
        file.parent.mkdir(parents=True, exist_ok=True)
        file.unlink(missing_ok=True)
        self._file = file
        self._files: defaultdict[str, dict[str, None]] = defaultdict(dict)
        self._failures: dict[str, Failure] = {}
        self._passed = self._finished = 0
        self._is_collected = True

    def pytest_collectreport(self, report: pytest.CollectReport) -> None:
        self._is_collected &= not report.failed

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        files = self._files[getattr(report, "worker_id", "")]
        if report.failed and report.nodeid not in self._failures:
            # the report of a worker's crash has no such attribute
            is_retryable = getattr(report, "is_retryable", False)
            after = [file for file in files if file != report.fspath]
            self._failures[report.nodeid] = Failure(report.nodeid, first_error(report), is_retryable, after)
        files[report.fspath] = None
        self._passed += report.when == "call" and report.passed
        self._finished += report.when == "teardown"

    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        has_ended = exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED)
        is_complete = has_ended and self._is_collected and self._finished == session.testscollected
        self._file.write_text(json.dumps(asdict(Run(is_complete, self._passed, list(self._failures.values())))))


def first_error(report: pytest.TestReport) -> str:
    crash = getattr(report.longrepr, "reprcrash", None)
    return "\n".join(str(crash or report.longrepr).splitlines()[:10])


def refusal(run: Run, flaky_before: int) -> str | None:
    """Return why the failures of this run get no retry, or None if they get one."""
    if not run.is_complete or not run.failures:
        return "the run did not reach the end of its tests"
    if len(run.failures) + flaky_before > MAX_FLAKY:
        return f"more than {MAX_FLAKY} tests have failed"
    if strict := [failure.test for failure in run.failures if not failure.is_retryable]:
        return f"a rare failure is the bug in {', '.join(strict)}"
    return None


def passes_again(failures: list[Failure]) -> bool:
    """Run the tests in a new process. One that is skipped there has not passed."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / "retry.json"
        command = [sys.executable, "-m", "pytest", f"--failures={file}", *(failure.test for failure in failures)]
        return subprocess.run(command, check=False).returncode == 0 and Run.read(file).passed == len(failures)


def main(file: Path) -> str | None:
    """Retry what `file` has recorded, and add the flaky tests to `flaky.txt` beside it. Return why CI is red."""
    run, log = Run.read(file), file.with_name("flaky.txt")
    flaky_before = len(re.findall("^FLAKY ", log.read_text(), re.MULTILINE)) if log.exists() else 0
    if reason := refusal(run, flaky_before):
        return f"no retry: {reason}"
    if not passes_again(run.failures):
        return "the retry has failed, too"
    with log.open("a") as output:
        for failure in run.failures:
            lines = [*failure.error.splitlines(), f"its worker had run: {' '.join(failure.after) or 'nothing'}"]
            print("\n    ".join([f"FLAKY {failure.test}", *lines]), file=output)
    return None


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1])))
