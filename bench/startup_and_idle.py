"""Measures how long the platform takes to start, and how much CPU time and memory it needs while nobody uses it."""

from __future__ import annotations

import time
from dataclasses import dataclass

import psutil  # type: ignore[import-untyped]

from bench.support.resource_usage import memory, processes
from cli.local.platform import Platform
from cli.local.state import State

SETTLING = 120
"""How many seconds to wait after the start of a new platform before measuring it.

During this time the platform still does work that is done only once, and its relays poll the queues more often.
"""

SECONDS = 30


@dataclass(frozen=True, slots=True)
class Measured:
    """What the idle platform needs.

    `cpu` is the share of one core that all processes use, and `notify_cpu` the share that the service `notify` uses.
    `memory` is in megabytes.
    """

    cpu: float
    notify_cpu: float
    memory: float


def measure_starts(platform: Platform) -> tuple[float, float]:
    """Return the seconds of the first start, which creates the databases, and of the second.

    `platform` must be new: everything that it needs is installed, but it has never run.
    """
    first_start = _start(platform)
    platform.down()
    return first_start, _start(platform)


def measure_settled(state: State) -> Measured:
    running = processes(state)
    cpu, notify_cpu = cpu_shares([running, [each for each in running if _is_of_notify(each)]], SECONDS)
    return Measured(cpu, notify_cpu, memory(state))


def cpu_shares(groups: list[list[psutil.Process]], seconds: float) -> list[float]:
    """Return for each group of processes the share of one core that they use together."""
    begun, before = time.monotonic(), [_cpu_seconds(group) for group in groups]
    time.sleep(seconds)
    passed = time.monotonic() - begun
    return [(_cpu_seconds(group) - used) / passed for group, used in zip(groups, before, strict=True)]


def _is_of_notify(process: psutil.Process) -> bool:
    return any(part.startswith("services.notify") for part in process.cmdline())


def _start(platform: Platform) -> float:
    begun = time.monotonic()
    platform.up()
    return time.monotonic() - begun


def _cpu_seconds(processes: list[psutil.Process]) -> float:
    """Return the CPU seconds of these processes. Those that have ended since the list was made are not counted."""
    total = 0.0
    for process in processes:
        if process.is_running():
            times = process.cpu_times()
            total += times.user + times.system
    return total
