"""Detects CPU contention: other processes that use the CPU during a benchmark.

They make everything slower, so the results would overstate what the platform needs.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager

import psutil  # type: ignore[import-untyped]

from bench.support.resource_usage import cpu_seconds, processes
from cli.local.state import State

MAX_OTHER_CORES = 0.25
"""How many processor cores others may use. The system itself needs some of that to write files."""


class CpuContention(Exception):
    """Other processes have used the CPU during the benchmark. The argument is the number of cores."""

    def __str__(self) -> str:
        return f"other programs used {self.args[0]:.1f} cores meanwhile: measure on a machine that does nothing else"


@contextmanager
def require_no_contention(state: State) -> Iterator[None]:
    """Raise `CpuContention` after the block if processes other than this one and the platform's have used the CPU."""
    begun, before = time.monotonic(), _seconds_of_others(state)
    yield
    cores = (_seconds_of_others(state) - before) / (time.monotonic() - begun)
    if cores > MAX_OTHER_CORES:
        raise CpuContention(cores)


def _seconds_of_others(state: State) -> float:
    """Return for how many seconds the machine's cores have worked for others. This includes other virtual machines on
    the same hardware."""
    spent = psutil.cpu_times()
    worked = spent.user + spent.nice + spent.system
    worked += sum(getattr(spent, name, 0) for name in ("irq", "softirq", "steal"))
    return float(worked) - sum(map(cpu_seconds, (psutil.Process(), *processes(state))))
