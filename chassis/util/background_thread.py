"""A daemon thread whose end can be awaited for a limited time, with or without eventlet."""

from __future__ import annotations

import threading
from collections.abc import Callable


class BackgroundThread(threading.Thread):
    def __init__(self, name: str, work: Callable[[], object]) -> None:
        super().__init__(target=work, name=name, daemon=True)
        self._has_ended = threading.Event()

    def run(self) -> None:
        try:
            super().run()
        finally:
            self._has_ended.set()

    def wait(self, seconds: float) -> bool:
        """Return whether the work has ended in time. Under eventlet, `join` would raise its `Timeout` instead."""
        return self._has_ended.wait(seconds)
