"""Readiness checks: waits until the processes of a starting platform can work. If a process is in a crash loop, it
stops waiting early."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Any, Protocol

from supervisor.states import ProcessStates

from cli.local.console import Failure
from cli.local.supervisor_config import Program


class Watched(Protocol):
    """The interface through which `await_ready` sees a platform that is starting."""

    def is_ready(self, program: Program) -> bool: ...

    def states(self) -> dict[str, dict[str, Any]]:
        """Return the state of each program, as supervisor reports it, by the program's name."""

    def log_of(self, program: Program) -> Path: ...


START_TIMEOUT = 300
"""How many seconds a start may take. This is long enough for a slow and busy machine. If a program cannot start at all,
this is noticed much earlier."""

POLL_SECONDS = 1
"""How many seconds pass before supervisor is polled again for the states of the programs. Each request takes processor
time from the processes that are starting."""

MAX_STARTS = 4
"""After so many starts of the same program, waiting ends with an error."""


def await_ready(platform: Watched, programs: Iterable[Program]) -> None:
    """Wait until all these programs can work. If one cannot start, raise a `Failure` that names the program and its log
    file."""
    waiting = list(programs)
    starts: defaultdict[str, set[int]] = defaultdict(set)
    begun = polled = time.monotonic()
    while waiting := [program for program in waiting if not platform.is_ready(program)]:
        now = time.monotonic()
        if now - polled > POLL_SECONDS:
            polled = now
            _require_no_crash_loop(platform, waiting, starts)
        if now - begun > START_TIMEOUT:
            raise Failure(
                "{name} is not ready after {seconds} s; read {log}",
                name=waiting[0].name,
                seconds=START_TIMEOUT,
                log=_advice(platform, waiting[0]),
            )
        time.sleep(0.1)


def _require_no_crash_loop(platform: Watched, waiting: list[Program], starts: dict[str, set[int]]) -> None:
    states = platform.states()
    for program in waiting:
        info = states[program.name]
        starts[program.name].add(info["start"])
        if info["state"] == ProcessStates.FATAL or len(starts[program.name]) >= MAX_STARTS:
            raise Failure("{name} keeps stopping; read {log}", name=program.name, log=_advice(platform, program))


def _advice(platform: Watched, program: Program) -> str:
    """Return the path of the program's log. If its last line says that a setting is wrong, which keeps the process from
    starting, that line follows."""
    log = platform.log_of(program)
    last = log.read_text(errors="replace").rstrip().rpartition("\n")[2] if log.exists() else ""
    return f"{log}\n{last}" if last.startswith("settings: ") else str(log)
