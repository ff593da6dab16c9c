"""`make bench` ends on any machine: what cannot be measured is a line of its table."""

import threading
from collections.abc import Iterator

import pytest

from bench.support.results_table import Result, Table, reason
from tests.support.servers.processes import wait_until


def test_failing_benchmark_is_reported_as_a_row_and_the_rest_still_run(capsys: pytest.CaptureFixture[str]) -> None:
    def fails_in_the_middle() -> Iterator[Result]:
        yield Result("first", "1 s")
        raise LookupError("no such queue")

    table = Table()
    table.fill("broken", 5, fails_in_the_middle)
    table.fill("whole", 5, lambda: [Result("second", "2 s", "3 s")])

    _, *lines = capsys.readouterr().out.splitlines()
    assert [line.split() for line in lines] == [
        ["first", "1", "s", "-"],
        ["broken", "FAILED", "-"],
        ["LookupError:", "no", "such", "queue"],
        ["second", "2", "s", "3", "s"],
    ]
    assert table.has_failures


@pytest.mark.slow
def test_hanging_benchmark_times_out(capsys: pytest.CaptureFixture[str]) -> None:
    def wait() -> Iterator[Result]:
        threading.Event().wait()
        yield Result("never", "0 s")

    Table().fill("stuck", 1, wait)

    assert "TimedOut: not done within 1 s" in capsys.readouterr().out


def test_first_error_of_an_exception_group_is_reported() -> None:
    assert reason(ExceptionGroup("two", [ValueError("first"), OSError("second")])) == "ValueError: first"


def test_long_benchmark_prints_progress(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()
    output: list[str] = []

    def measure() -> list[Result]:
        wait_until(
            "it says so twice", lambda: output.extend(capsys.readouterr().out.splitlines()) or len(output) > 2, 5
        )
        return [Result("a figure", "1")]

    with table.showing_progress(interval=0.01):
        table.fill("a long part", 5, measure)
    assert output[-1].endswith("min: a long part")


def test_only_a_result_that_misses_its_aim_by_over_a_tenth_is_marked(capsys: pytest.CaptureFixture[str]) -> None:
    results = [
        Result.at_most("quick", 21, 20),
        Result.at_most("slow", 23, 20, "{:.0f} ms"),
        Result.at_most("without an aim", 23, None),
        Result.at_least("enough", 0.46, 0.5),
        Result.at_least("few", 0.44, 0.5),
    ]

    Table().fill("all", 5, lambda: results)

    missed = [" ".join(line.split()) for line in capsys.readouterr().out.splitlines() if "MISSED" in line]
    assert missed == ["slow 23 ms <= 20 ms MISSED", "few 0.44 >= 0.50 MISSED"]
