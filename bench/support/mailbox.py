"""Waits for emails about new cases.

It watches the folder where a local platform puts them, so waiting causes no work for the platform.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from cli.demo.mailbox import read
from cli.local.state import State
from tests.support.servers.processes import wait_until

WAIT_TIMEOUT = 300
"""The longest time to wait for the emails, in seconds."""

CASE_NUMBER = re.compile(r"\d{18}")


class Mails:
    """The emails about cases that arrive after this object was created.

    Emails about sign-ins arrive in the same folder, and are not counted.
    """

    def __init__(self, state: State) -> None:
        self._folder = state.mail / "new"
        self._seen = self._list_names() if self._folder.exists() else set[str]()
        self._written: list[float] = []

    def wait_for(self, count: int) -> float:
        """Wait for `count` emails. Return when the last one was written, as a Unix timestamp."""
        wait_until(f"{count} mails are out", lambda: self._are_there(count), WAIT_TIMEOUT)
        return max(self._written)

    def _list_names(self) -> set[str]:
        return set(os.listdir(self._folder))  # noqa: PTH208 - making thousands of paths takes time from the platform

    def _are_there(self, count: int) -> bool:
        new = self._list_names() - self._seen
        # reading them takes time from the platform, so they are read only when they can be enough
        if len(new) < count - len(self._written):
            return False
        self._seen |= new
        paths = [self._folder / name for name in new]
        self._written += [path.stat().st_mtime for path in paths if _is_about_case(path)]
        return len(self._written) >= count


def _is_about_case(path: Path) -> bool:
    """Return whether the email contains the number of a case: in its text, or in the subject as with older versions."""
    mail = read(path)
    return bool(CASE_NUMBER.search(f"{mail.subject} {mail.text}"))
