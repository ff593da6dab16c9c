"""`make bench` ends on any machine: what cannot be measured is a line of its table."""

import threading
from collections.abc import Iterator

import pytest

from bench.support.results_table import Figure, Table, reason
from tests.support.servers.processes import wait_until


def test_a_part_that_fails_is_a_line_and_the_rest_goes_on(capsys: pytest.CaptureFixture[str]) -> None:
    def fails_in_the_middle() -> Iterator[Figure]:
        yield Figure("first", "1 s")
        raise LookupError("no such queue")

    table = Table()
    table.fill("broken", 5, fails_in_the_middle)
    table.fill("whole", 5, lambda: [Figure("second", "2 s", "3 s")])

    _, *lines = capsys.readouterr().out.splitlines()
    assert [line.split() for line in lines] == [
        ["first", "1", "s", "-"],
        ["broken", "FAILED", "-"],
        ["LookupError:", "no", "such", "queue"],
        ["second", "2", "s", "3", "s"],
    ]
    assert table.has_failures


def test_a_part_that_waits_for_ever_is_ended(capsys: pytest.CaptureFixture[str]) -> None:
    def wait() -> Iterator[Figure]:
        threading.Event().wait()
        yield Figure("never", "0 s")

    Table().fill("stuck", 1, wait)

    assert "TookTooLong: not done within 1 s" in capsys.readouterr().out


def test_of_several_errors_the_first_is_told() -> None:
    assert reason(ExceptionGroup("two", [ValueError("first"), OSError("second")])) == "ValueError: first"


def test_a_long_part_says_that_it_goes_on(capsys: pytest.CaptureFixture[str]) -> None:
    table = Table()
    said: list[str] = []

    def measure() -> list[Figure]:
        wait_until("it says so twice", lambda: said.extend(capsys.readouterr().out.splitlines()) or len(said) > 2, 5)
        return [Figure("a figure", "1")]

    with table.never_silent(longest=0.01):
        table.fill("a long part", 5, measure)
    assert said[-1].endswith("min: a long part")
