"""Prints the results table of `make bench`, with one line for each result.

A result that misses its aim is marked. If a part fails, this is a line, too, and the other parts are still measured.
While a part runs for long, its name is printed now and then.
"""

from __future__ import annotations

import signal
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from types import FrameType
from typing import NoReturn

MAX_REASON_LENGTH = 200
PROGRESS_INTERVAL = 30.0
"""After this many seconds without any output, the name of the running part is printed."""
TOLERANCE = 0.1
"""By this share a result may be worse than its aim, because two runs on one machine differ as much."""


@dataclass(frozen=True, slots=True)
class Result:
    name: str
    measured: str
    target: str = "-"
    is_missed: bool = False

    @classmethod
    def at_most(cls, name: str, value: float, aim: float | None, template: str = "{:.2f}") -> Result:
        if aim is None:
            return cls(name, template.format(value))
        return cls(name, template.format(value), f"<= {template.format(aim)}", value > aim * (1 + TOLERANCE))

    @classmethod
    def at_least(cls, name: str, value: float, aim: float, template: str = "{:.2f}") -> Result:
        return cls(name, template.format(value), f">= {template.format(aim)}", value < aim * (1 - TOLERANCE))


class TimedOut(Exception):
    """A part was stopped by its timeout. The argument is the number of seconds that it had."""

    def __str__(self) -> str:
        return f"not done within {self.args[0]} s"


class Table:
    def __init__(self) -> None:
        self.has_failures = False
        self._part = "start"
        self._printed_at = time.monotonic()
        self._add(Result("figure", "measured", "aim"))

    @contextmanager
    def showing_progress(self, interval: float = PROGRESS_INTERVAL) -> Iterator[None]:
        """While the block runs, print the name of the running part whenever nothing was printed for `interval`
        seconds."""
        begun, ended = time.monotonic(), threading.Event()

        def print_progress() -> None:
            while not ended.wait(max(0.0, self._printed_at + interval - time.monotonic())):
                if time.monotonic() - self._printed_at >= interval:
                    self._print(f"  {(time.monotonic() - begun) / 60:.1f} min: {self._part}")

        thread = threading.Thread(target=print_progress, name="progress", daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    def fill(self, part: str, seconds: int, measure: Callable[[], Iterable[Result]]) -> bool:
        """Call `measure` and print its results. If it fails, print why. It is interrupted after `seconds`. Return
        whether it worked."""
        self._part = part
        try:
            with timeout(seconds):
                for result in measure():
                    self._add(result)
        except Exception as error:
            self._add(Result(part, "FAILED"))
            self.fail(f"  {reason(error)}")
            return False
        return True

    def fail(self, text: str) -> None:
        """Print what is wrong. The other parts are still measured, but the run ends with status 1."""
        self.has_failures = True
        self._print(text)

    def _add(self, result: Result) -> None:
        verdict = "  MISSED" if result.is_missed else ""
        self._print(f"{result.name:<68}{result.measured:>10}{result.target:>12}{verdict}")

    def _print(self, text: str) -> None:
        self._printed_at = time.monotonic()
        print(text, flush=True)


def reason(error: BaseException) -> str:
    """Return the reason for an error in one line. If several errors happened at once, this is the first one."""
    while isinstance(error, BaseExceptionGroup):
        error = error.exceptions[0]
    return " ".join(f"{type(error).__name__}: {error}".split())[:MAX_REASON_LENGTH]


@contextmanager
def timeout(seconds: int) -> Iterator[None]:
    """Raise `TimedOut` in the main thread if the block takes longer than `seconds`, whatever the thread waits
    for."""

    def end(_number: int, _frame: FrameType | None) -> NoReturn:
        raise TimedOut(seconds)

    previous = signal.signal(signal.SIGALRM, end)
    signal.alarm(seconds)
    try:
        yield
    finally:
        signal.alarm(0)
        signal.signal(signal.SIGALRM, previous)
