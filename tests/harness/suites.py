"""A pytest plugin that says which tests are quick, limits the time of long ones, and prints where the time went."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

# This plugin is loaded first, before anything has imported the package
pytest.register_assert_rewrite("tests.support")

QUICK = [Path(__file__).parents[2] / path for path in ("tests/unit", "tests/contract", "tests/e2e/test_story.py")]
"""Where the quick tests are. The story files, corrects, decides, notifies and rates on a whole platform."""
NOT_QUICK = [Path(__file__).parents[1] / path for path in ("unit/gateway/pages", "unit/cases/catalogue")]
"""These take as long as all other unit tests together, so they run in CI's second stage."""

LONG_TIMEOUT = 1_800


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--quick", action="store_true", help="run only the quick tests, as `make test` does")
    parser.addoption("--not-quick", action="store_true", help="leave out the quick tests")
    parser.addoption("--journey", action="append", metavar="ID", help="run this journey instead of the usual ones")
    parser.addoption(
        "--further-journeys",
        choices=("all", "1", "2", "3", "4", "5", "6"),
        help="which sixth of the long journeys beyond the pairs to run; by default the commit selects one",
    )
    parser.addoption("--replicas", type=int, choices=(1, 2), default=1, help="of each service on the shared platform")


def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> bool | None:
    """Do not import what has no quick test."""
    has_quick = _is_quick_path(collection_path) or any(path.is_relative_to(collection_path) for path in QUICK)
    return True if config.getoption("quick") and not has_quick else None


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    for item in items:
        if item.get_closest_marker("long") and not item.get_closest_marker("timeout"):
            item.add_marker(pytest.mark.timeout(LONG_TIMEOUT))
    if config.getoption("quick") or config.getoption("not_quick"):
        files = {file for file in {item.path for item in items} if _is_quick_path(file)}
        items[:] = [item for item in items if _is_quick(item, files) == config.getoption("quick")]


def _is_quick_path(path: Path) -> bool:
    return any(map(path.is_relative_to, QUICK)) and not any(map(path.is_relative_to, NOT_QUICK))


def _is_quick(item: pytest.Item, files: set[Path]) -> bool:
    return item.path in files and not any(marker.name in ("slow", "long") for marker in item.iter_markers())


def pytest_terminal_summary(terminalreporter: pytest.TerminalReporter, config: pytest.Config) -> None:
    """Add the time of each folder to what `--durations` prints."""
    if config.getoption("durations") is None:
        return
    seconds: Counter[str] = Counter()
    tests: Counter[str] = Counter()
    for reports in terminalreporter.stats.values():
        for report in reports:
            if isinstance(report, pytest.TestReport):
                folder = "/".join(report.nodeid.split("/")[:2])
                seconds[folder] += report.duration
                tests[folder] += report.when == "setup"
    terminalreporter.section("worker time by folder")
    for folder, total in seconds.most_common():
        terminalreporter.line(f"{total:6.0f} s {tests[folder]:6} tests  {folder}")
