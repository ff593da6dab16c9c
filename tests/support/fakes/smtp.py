"""A real SMTP server for tests, which runs in a thread."""

from __future__ import annotations

from typing import Any

from aiosmtpd import controller
from aiosmtpd.smtp import SMTP


class Controller(controller.Controller):
    """Runs the server. When it stops, it closes every connection. Otherwise the connection of a client that has just
    connected would stay open."""

    def __init__(self, *args: Any, **settings: Any) -> None:
        super().__init__(*args, **settings)
        self._lines: list[SMTP] = []

    def factory(self) -> SMTP:
        self._lines.append(super().factory())
        return self._lines[-1]

    def cancel_tasks(self, stop_loop: bool = True) -> None:
        for line in self._lines:
            if line.transport is not None:
                line.transport.abort()
        super().cancel_tasks(stop_loop)
