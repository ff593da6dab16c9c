"""Times requests in units of the signed-in home page, which is asked by turns with them."""

from __future__ import annotations

import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from http import HTTPStatus
from typing import Final

import httpx2
import psutil  # type: ignore[import-untyped]

from cli.local.platform import Platform
from onehall.contracts.topology import process_of

ROUNDS: Final = 3
_RECENT_UNITS: Final = 30
_SERVING: Final = ("gateway", "identity", "cases", "notify", "rating", "database")


@dataclass(frozen=True, slots=True)
class Cost:
    """`cpu` is that of the gateway, the services and the database. Other work of the machine changes it least."""

    time: float
    cpu: float


class Stopwatch:
    """Takes the least of several rounds, because other work only ever adds to a request's time."""

    def __init__(self, platform: Platform, citizen: httpx2.Client) -> None:
        self._citizen = citizen
        self._processes = []
        for name, state in platform.states().items():
            if process_of(name) in _SERVING:
                self._processes.append(psutil.Process(state["pid"]))
        self._pids: list[int] = []
        self._units: list[Cost] = []
        self.find_connections()
        for _ in range(_RECENT_UNITS):
            self._time_unit()

    @property
    def unit(self) -> Cost:
        """In seconds."""
        return find_least(self._units[-_RECENT_UNITS:])

    def find_connections(self) -> None:
        """The database has a process for each connection."""
        self._pids = []
        for process in self._processes:
            for each in (process, *process.children()):
                self._pids.append(each.pid)

    def measure(self, request: Callable[[], httpx2.Response], rounds: int = ROUNDS) -> Cost:
        """Return the cost in units."""
        self._time_unit()
        least = find_least([self._time(request) for _ in range(rounds)])
        return Cost(least.time / self.unit.time, least.cpu / self.unit.cpu)

    def _time_unit(self) -> None:
        self._units.append(self._time(lambda: self._citizen.get("/")))

    def _time(self, request: Callable[[], httpx2.Response]) -> Cost:
        before = self._read_cpu()
        response = request()
        after = self._read_cpu()
        if response.status_code == HTTPStatus.TOO_MANY_REQUESTS:
            # the channels together download one result more often than a person may in a minute
            time.sleep(int(response.headers["Retry-After"]))
            return self._time(request)
        if response.is_error:
            response.raise_for_status()
        cpu = 0.0
        for pid in before.keys() & after:
            cpu += after[pid] - before[pid]
        return Cost(response.elapsed.total_seconds(), cpu)

    def _read_cpu(self) -> dict[int, float]:
        seconds = {}
        for pid in self._pids:
            with suppress(OSError):
                # This is the clock of clock_getcpuclockid(3). psutil counts only in hundredths of a second.
                seconds[pid] = time.clock_gettime(~pid << 3 | 2)
        return seconds


def find_least(costs: list[Cost]) -> Cost:
    return Cost(min(cost.time for cost in costs), min(cost.cpu for cost in costs))
