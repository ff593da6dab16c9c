"""Measures how much CPU time and memory the processes of a platform use.

It only needs the platform's state folder, so it also works for platforms of older releases.
"""

from __future__ import annotations

from contextlib import suppress
from pathlib import Path

import psutil  # type: ignore[import-untyped]

from cli.local.state import State
from cli.local.supervision import supervisor_process


def processes(state: State) -> list[psutil.Process]:
    supervisor = supervisor_process(state)
    return [supervisor, *supervisor.children(recursive=True)] if supervisor else []


def cpu_seconds(process: psutil.Process) -> float:
    """Return the CPU seconds of the process, and of its children that have ended.

    Children that still run are counted as processes of their own, so the sum over all processes of a platform is
    complete.
    """
    with suppress(psutil.NoSuchProcess):  # a worker of PostgreSQL may end, and its parent has its seconds
        times = process.cpu_times()
        return float(times.user + times.system + times.children_user + times.children_system)
    return 0.0


def memory(state: State) -> float:
    """Return how many megabytes of memory all processes of the platform use. On Linux, memory that they share is
    counted once."""
    return sum(map(_megabytes, processes(state)))


def own_memory(state: State) -> float:
    """Return the same for the Python processes: all but the database and the broker."""
    used = 0.0
    for process in processes(state):
        with suppress(psutil.NoSuchProcess):
            if Path(process.exe()).name.startswith("python"):
                used += _megabytes(process)
    return used


def _megabytes(process: psutil.Process) -> float:
    with suppress(psutil.NoSuchProcess):
        info = process.memory_full_info()
        return float(getattr(info, "pss", info.uss)) / 1e6
    return 0.0
