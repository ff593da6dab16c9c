"""A process that consecutive tests of a module share, because its start takes longer than most of these tests."""

from __future__ import annotations

import signal
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager

from tests.support.servers.processes import running


class SharedProcess:
    def __init__(self) -> None:
        self._running = ExitStack()
        self._started_with: tuple[list[str], Mapping[str, str]] | None = None

    def start(self, arguments: list[str], environment: Mapping[str, str]) -> None:
        """Run `python -m <arguments>` in place of the present process, unless that one was started in the same way."""
        if self._started_with != (arguments, environment):
            self.stop()
            self._process = self._running.enter_context(running(arguments, environment))
            self._started_with = (arguments, environment)

    @contextmanager
    def paused(self) -> Iterator[None]:
        """Freeze the process during the block, so that it sees several changes as one."""
        self._process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self._process.send_signal(signal.SIGCONT)

    def stop(self) -> None:
        self._running.close()
        self._started_with = None
