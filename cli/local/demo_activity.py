"""What `make run` does behind the demo's first page: it invents a year of cases once, and runs a department's
subscriber. `make up` does neither, because tests and benchmarks expect an empty, idle platform."""

from __future__ import annotations

import logging
import os
import subprocess
import sys
import threading
from collections.abc import Callable
from contextlib import ExitStack
from typing import Final, Self

from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.local.console import Failure
from cli.local.platform import Platform
from cli.local.state import ROOT
from onehall.contracts.envelope import Envelope
from onehall.departments.errors import BusError
from onehall.departments.subscriber import Subscriber
from services.identity.demo import CLIENT_SECRET

DEPARTMENT: Final = "civil-affairs"
SUBSCRIPTION: Final = "demo"

_RETRY_SECONDS: Final = 3

log = logging.getLogger("departments")


class DemoActivity:
    """A context for a platform that is up. It does nothing unless this is the demo, on databases of its own."""

    def __init__(self, platform: Platform) -> None:
        self._platform = platform
        self._state = platform.state
        self._cleanup = ExitStack()
        self._stopping = threading.Event()
        self._subscriber: Subscriber | None = None
        self._filling: threading.Thread | None = None

    def __enter__(self) -> Self:
        if self._platform.is_demo and self._platform.has_own_databases:
            self._log_to_file()
            _start_thread(self._subscribe)
            if not self._state.filled.exists() and not self._platform.has_real_providers:
                self._start_fill()
        return self

    def __exit__(self, *_: object) -> None:
        self._stopping.set()
        if self._subscriber:
            self._subscriber.stop()
        self._cleanup.close()

    def wait(self) -> None:
        """Return when the demo is filled. Raise `Failure` if that has failed."""
        if self._filling:
            self._filling.join()
        if not self._state.filled.exists():
            raise self._describe_failure()

    def _log_to_file(self) -> None:
        """Otherwise the library would report each outage of the broker on the terminal."""
        handler = logging.FileHandler(self._state.log / "demo-subscriber.log", encoding="utf-8")
        handler.setFormatter(logging.Formatter("%(asctime)s %(message)s"))
        log.addHandler(handler)
        self._cleanup.callback(handler.close)
        self._cleanup.callback(log.removeHandler, handler)

    def _start_fill(self) -> None:
        with (self._state.log / "demo-year.log").open("wb") as output:
            fill = subprocess.Popen(
                [sys.executable, "-m", "cli", "demo", "year", "--first-run"],
                cwd=ROOT,
                env=dict(os.environ) | self._platform.environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                # Ctrl-C must reach us first, or the end of the fill would look like a failure
                process_group=0,
            )
        self._filling = _start_thread(lambda: self._await_fill(fill))
        self._cleanup.callback(self._filling.join)
        self._cleanup.callback(fill.kill)

    def _await_fill(self, fill: subprocess.Popen[bytes]) -> None:
        if fill.wait() == 0:
            self._state.filled.touch()
        elif not self._stopping.is_set():
            self._platform.print_line(self._describe_failure().translated())

    def _describe_failure(self) -> Failure:
        return Failure(
            "the demo's sample cases are incomplete; read {log}, and run `onehall demo year`",
            log=self._state.log / "demo-year.log",
        )

    def _subscribe(self) -> None:
        environment = self._platform.environment
        program = Program(DEPARTMENT, environment["ONEHALL_BASE_URL"], environment[BROKER_VARIABLE], CLIENT_SECRET)
        while not self._stopping.is_set():
            try:
                self._subscriber = program.subscribe(SUBSCRIPTION)
                if not self._stopping.is_set():
                    self._subscriber.run(self._save_event)
            except BusError as error:
                # the relay makes the queue a moment after the subscription
                log.warning("%s; trying again", error)
                self._stopping.wait(_RETRY_SECONDS)

    def _save_event(self, event: Envelope) -> None:
        with self._state.received_events.open("a", encoding="utf-8") as file:
            print(event.to_json(), file=file)


def _start_thread(work: Callable[[], None]) -> threading.Thread:
    thread = threading.Thread(target=work, daemon=True)
    thread.start()
    return thread
