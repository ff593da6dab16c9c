"""Progress indicator: shows on standard error what a long command is doing. A short one shows nothing."""

from __future__ import annotations

import sys
import threading
import time
from typing import Self

import click

INTERVAL = 5.0
"""Seconds between two lines in a log. A terminal has one line, which changes five times as often."""


class Progress:
    """Repeats `text` while its block runs. A thread does this, because some steps are one long call."""

    def __init__(self, text: str) -> None:
        self.text = text
        self._subject = text
        self._is_terminal = sys.stderr.isatty()
        self._has_written = False
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._show, daemon=True)

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._stop.set()
        self._thread.join()
        if self._has_written and self._is_terminal:
            click.echo("\r\x1b[K", err=True, nl=False)

    def count(self, done: int, total: int | None = None) -> None:
        self.text = f"{self._subject}: {done:,}"
        if total is not None:
            self.text += f" of {total:,}"

    def end_log(self, result: str) -> None:
        """Add the result to a log with lines of progress, which would otherwise read like that of an aborted run."""
        if self._has_written and not self._is_terminal:
            click.echo(result, err=True)

    def _show(self) -> None:
        start = time.monotonic()
        while not self._stop.wait(INTERVAL / 5 if self._is_terminal else INTERVAL):
            line = f"{self.text} ({time.monotonic() - start:.0f} s)"
            self._has_written = True
            click.echo(f"\x1b[K{line}\r" if self._is_terminal else line, err=True, nl=not self._is_terminal)
