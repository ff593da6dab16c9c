"""Runs the commands of the set-up, several in parallel.

It prints a line when a command starts, and writes the command's output to a log of its own. No command is left running
at the end.
"""

from __future__ import annotations

import asyncio
import os
import signal
import subprocess
import time
from asyncio.subprocess import Process
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import IO

from cli.local.console import Failure

PROGRESS_INTERVAL = 20
"""After every period of this many seconds, the names of the running steps are printed."""

STOP_GRACE_SECONDS = 2
"""How many seconds a step may take to end after SIGTERM. After that, a line says that we wait for it."""

LAST_LINES = 5


class StepFailed(Failure):
    """A step has failed. The arguments are what it was doing, and the path of its log."""

    def __init__(self, step: str, log: Path) -> None:
        super().__init__("this did not work: {step}; read {log}", step=step, log=log)
        self.log = log

    @property
    def log_tail(self) -> str:
        return "\n".join(self.log.read_text(errors="replace").splitlines()[-LAST_LINES:])


class Steps:
    """Runs the steps of the set-up. The output of the step `name` goes into `setup-<name>.log`."""

    def __init__(self, logs: Path) -> None:
        self._logs = logs
        self._begun = time.monotonic()
        self._running: list[str] = []
        self.any = False

    def print_line(self, line: str) -> None:
        print(f"[{time.monotonic() - self._begun:4.0f} s] {line}", flush=True)

    async def run(
        self, name: str, text: str, *command: str, extra_environment: Mapping[str, str] | None = None
    ) -> None:
        """Run one step. Raise `StepFailed` if it fails.

        `extra_environment` is added to the environment variables of its command.
        """
        self.any = True
        self.print_line(text)
        self._logs.mkdir(parents=True, exist_ok=True)
        log = self._logs / f"setup-{name}.log"
        with self._noted(name), log.open("wb") as output:
            try:
                process = await _start(command, output, os.environ | (extra_environment or {}))
            except OSError as error:
                output.write(f"{error}\n".encode())
                raise StepFailed(text, log) from None
            try:
                await process.wait()
            finally:
                await self._end(process, text)
        if process.returncode:
            raise StepFailed(text, log)

    async def show_progress(self) -> None:
        while True:
            await asyncio.sleep(PROGRESS_INTERVAL)
            if self._running:
                self.print_line(f"  still at it: {', '.join(self._running)}")

    @contextmanager
    def _noted(self, name: str) -> Iterator[None]:
        self._running.append(name)
        try:
            yield
        finally:
            self._running.remove(name)

    async def _end(self, process: Process, text: str) -> None:
        """End the process if it still runs.

        A process that `sudo` has started cannot be ended from here, so the function waits for it.
        """
        if process.returncode is not None:
            return
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(process.pid, signal.SIGTERM)
        try:
            await asyncio.wait_for(process.wait(), STOP_GRACE_SECONDS)
        except TimeoutError:
            self.print_line(f"  waiting for the end of: {text}")
            await process.wait()
        # npm outlives its parent after SIGTERM, and would write into the folder that the next set-up clears
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(process.pid, signal.SIGKILL)


async def _start(command: Sequence[str], output: IO[bytes], environment: Mapping[str, str]) -> Process:
    """Start the command in a process group of its own, so that its children can be ended with it."""
    return await asyncio.create_subprocess_exec(
        *command,
        stdin=subprocess.DEVNULL,
        stdout=output,
        stderr=subprocess.STDOUT,
        env=environment,
        process_group=0,
    )
