"""Starts processes of ours beside those of the platform, and waits for what they do."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import IO

SLOW = 120
"""The timeout in seconds of every wait that expects success. It is generous, because it costs nothing when the test
passes, and a busy machine is slow."""


@contextmanager
def running(
    arguments: list[str],
    environment: Mapping[str, str],
    output: IO[bytes] | None = None,
    log: IO[bytes] | None = None,
    **more: str,
) -> Iterator[subprocess.Popen[bytes]]:
    """Run `python -m <arguments>` with the settings of the platform. The process is killed when the block ends."""
    command = [sys.executable, "-m", *arguments]
    process = subprocess.Popen(command, env=os.environ | environment | more, stdout=output, stderr=log)
    try:
        yield process
    finally:
        kill(process)


def kill(process: subprocess.Popen[bytes]) -> None:
    """Kill a process with SIGKILL. This also ends a process that has stopped itself."""
    if process.poll() is None:
        os.kill(process.pid, signal.SIGKILL)
        process.wait()


def wait_until[T](what: str, holds: Callable[[], T], seconds: float = SLOW) -> T:
    """Poll the function `holds` until its result is true, and return that result. On a timeout, raise an error. `what`
    is the text that the error shows."""
    deadline = time.monotonic() + seconds
    while not (result := holds()):
        if time.monotonic() > deadline:
            raise AssertionError(f"not within {seconds} s: {what}")
        time.sleep(0.05)  # poll again soon, and do not guess how long it takes
    return result


class Failpoint:
    """A named point in our code at which a process stops itself, so that a test can kill it there
    (`chassis.util.failpoints`)."""

    def __init__(self, name: str, folder: Path) -> None:
        self._file = folder / name
        self.environment = {"ONEHALL_FAILPOINT": f"{name}:{self._file}"}

    @property
    def is_reached(self) -> bool:
        return self._file.exists()

    def wait(self) -> None:
        """Wait until the process has stopped at this failpoint."""
        wait_until(f"{self._file.name} reached", lambda: self.is_reached, SLOW)


@contextmanager
def running_server(command: Sequence[str | Path], folder: Path, is_up: Callable[[], bool]) -> Iterator[None]:
    """Run a server in `folder` as the present user, and kill it after the block."""
    log = folder / "output.log"
    with log.open("wb") as output, subprocess.Popen(command, cwd=folder, stdout=output, stderr=output) as process:
        try:
            wait_until(f"{command[0]} answers", lambda: process.poll() is not None or is_up())
            assert process.poll() is None, log.read_text()
            yield
        finally:
            process.kill()
