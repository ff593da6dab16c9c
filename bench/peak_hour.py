"""Load test: checks whether the processor cores that `onehall size` computes are enough for the peak hour, and whether
half of them are too few.

The whole platform may use two cores. How many people it is then made for follows from what their actions cost on this
machine, so no speed is expected.
"""

from __future__ import annotations

import asyncio
import os
import time
from collections.abc import Awaitable, Callable, Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

import httpx2

from bench import citizen_pages
from bench.action_costs import READ
from bench.support.cpu_contention import require_no_contention
from bench.support.filings import filing, prepare
from bench.support.http_load import Connection, Request, UnexpectedResponse
from bench.support.resource_usage import processes
from cli.local.platform import Platform
from cli.sizing.command import BUSY, Use, compute

CORES = 2
SECONDS = 60
PROMPT_SECONDS = 1.0
"""How many seconds people wait without noticing it much."""

Action = Callable[[int], Awaitable[object]]
"""Does something as one person would. The argument counts how often it was done."""


def measure(platform: Platform, costs: Mapping[str, Any]) -> tuple[int, float, float]:
    """Return for how many people two cores are enough as computed. Return also which share of their actions gets a
    response promptly in the peak hour, with these two cores and with one."""
    cores = sorted(os.sched_getaffinity(0))[:CORES]
    if len(cores) < CORES:
        raise RuntimeError(f"this needs {CORES} processor cores")
    million = compute(1_000_000, Use(), costs)
    people = round(1_000_000 * CORES * BUSY / sum(million.cores.values()))
    rates = compute(people, Use(), costs).acts
    shares = []
    for given in (cores, cores[:1]):
        _pin(platform, given)
        with require_no_contention(platform.state):
            shares.append(asyncio.run(_answered_promptly(_actions(platform), rates)))
    return people, shares[0], shares[1]


def _pin(platform: Platform, cores: Collection[int]) -> None:
    """Set the CPU affinity of all processes of the platform to these cores. Processes that they start later inherit
    it."""
    for process in processes(platform.state):
        with suppress(FileNotFoundError):  # it has ended
            for thread in Path(f"/proc/{process.pid}/task").iterdir():
                with suppress(ProcessLookupError):
                    os.sched_setaffinity(int(thread.name), cores)


def _actions(platform: Platform) -> dict[str, Action]:
    base, port = platform.environment["ONEHALL_BASE_URL"], int(platform.environment["ONEHALL_PORT"])
    cookies = citizen_pages.sign_in(base, "citizen")
    token, form = prepare(platform)
    pages = [Request(path, headers=("Accept: text/html", f"Cookie: {cookies}")) for path in READ]
    idle: list[Connection] = []

    async def send(request: Request, expect: int) -> None:
        connection = idle.pop() if idle else await Connection.open(port)
        await connection.send(request, expect)
        idle.append(connection)

    return {
        "filing": lambda _: send(filing(token, form), 201),
        "page": lambda number: send(pages[number % len(pages)], 200),
        "sign-in": lambda _: asyncio.to_thread(citizen_pages.sign_in, base, "citizen"),
    }


async def _answered_promptly(actions: Mapping[str, Action], rates: Mapping[str, float]) -> float:
    """Perform each action at its rate, however long the responses take, and return the share that got a prompt
    response."""
    begun = time.monotonic()

    async def one(action: Action, number: int, rate: float) -> bool:
        await asyncio.sleep(begun + number / rate - time.monotonic())
        sent_at = time.monotonic()
        try:
            await action(number)
        except TimeoutError, httpx2.TimeoutException:
            return False
        except (UnexpectedResponse, httpx2.HTTPStatusError) as error:
            if "503" not in str(error):
                raise
            return False
        return time.monotonic() - sent_at <= PROMPT_SECONDS

    each = [one(actions[name], number, rate) for name, rate in rates.items() for number in range(round(rate * SECONDS))]
    answered = await asyncio.gather(*each)
    return sum(answered) / len(answered)
