"""Console output and errors while a local platform starts and stops."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from cli.common.i18n import translate

LinePrinter = Callable[[str], None]


class Failure(Exception):
    """Something went wrong that a person has to fix. The text is one line that says what to do.

    It has placeholders in braces for the `values`, so that `translated` can look up its translation before they are
    filled in.
    """

    def __init__(self, text: str, **values: object) -> None:
        super().__init__(text)
        self._text, self._values = text, values

    def __str__(self) -> str:
        # always English, because set-up prints it before the package is installed that reads translations
        return self._text.format(**self._values)

    def translated(self) -> str:
        """Return the text in the language of the environment."""
        return translate(self._text).format(**self._values)


class Stopwatch:
    """Measures the phases of a start, and prints each with the seconds that it took."""

    def __init__(self, print_line: LinePrinter) -> None:
        self._print_line = print_line
        self.seconds: dict[str, float] = {}

    @contextmanager
    def phase(self, name: str) -> Iterator[None]:
        begun = time.monotonic()
        yield
        self.seconds[name] = time.monotonic() - begun
        self._print_line(f"[{self.seconds[name]:5.1f} s] {translate(name)}")


def silent(_line: str) -> None:
    """Print nothing. Callers who do not want any output pass this function instead of one that prints."""


def wait_until(condition: Callable[[], bool], seconds: float, otherwise: Failure) -> None:
    """Wait until `condition` returns true. If this takes longer than `seconds`, raise `otherwise`."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise otherwise
        time.sleep(0.05)
