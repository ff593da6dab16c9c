"""Somebody else, who opens the signed-in home page again and again while long work runs."""

from __future__ import annotations

import asyncio
import statistics
import time
from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from bench.citizen_pages import read, sign_in
from bench.many_guides import serving_cpu
from bench.support.http_load import Connection, Request
from cli.local.platform import Platform

_SHARE: Final = 1 / 10
"""The share of the time in which an idle platform is busy with these pages."""
_IDLE_SECONDS: Final = 2


@dataclass(frozen=True, slots=True)
class Observed:
    """Seconds: of the work, of CPU time for it, and of a mean home page beside it and without it."""

    work: float
    cpu: float
    busy_page: float
    idle_page: float

    @property
    def units(self) -> float:
        return self.work / self.idle_page

    @property
    def slowdown(self) -> float:
        return self.busy_page / self.idle_page


class Bystander:
    def __init__(self, platform: Platform) -> None:
        self._platform = platform
        cookies = sign_in(platform.environment["ONEHALL_BASE_URL"], "citizen2")
        self._request = Request("/", headers=("Accept: text/html", f"Cookie: {cookies}"))
        self._port = int(platform.environment["ONEHALL_PORT"])
        self._interval = asyncio.run(read(self._port, "/", cookies, 30)) / 1000 / _SHARE

    def observe(self, work: Callable[[], object]) -> Observed:
        before = self._read_idle()
        # the handling of events is left out, because it lags behind, and would count for long work only
        used = serving_cpu(self._platform)
        begun = time.perf_counter()
        busy = asyncio.run(self._read_beside(work))
        seconds = time.perf_counter() - begun
        cpu = serving_cpu(self._platform) - used
        return Observed(seconds, cpu, statistics.mean(busy), statistics.mean(before + self._read_idle()))

    def _read_idle(self) -> list[float]:
        return asyncio.run(self._read_beside(lambda: time.sleep(_IDLE_SECONDS)))

    async def _read_beside(self, work: Callable[[], object]) -> list[float]:
        """The requests are an open loop. Otherwise a stall of a second would delay only one of them."""
        spent: list[float] = []
        idle: list[Connection] = []

        async def open_page() -> None:
            begun = time.perf_counter()
            if not idle:
                idle.append(await Connection.open(self._port))
            connection = idle.pop()
            await connection.send(self._request, 200)
            spent.append(time.perf_counter() - begun)
            # the oldest is used next, so that none is idle for so long that the gateway closes it
            idle.insert(0, connection)

        async with asyncio.TaskGroup() as group:
            working = group.create_task(asyncio.to_thread(work))
            while not working.done():
                group.create_task(open_page())
                await asyncio.sleep(self._interval)
        for connection in idle:
            connection.close()
        return spent
