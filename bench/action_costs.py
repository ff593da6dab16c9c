"""Benchmarks what users' actions cost: the CPU time of each process, and disk space. From these costs `onehall size`
computes how large a platform must be."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from collections.abc import Callable
from contextlib import closing
from typing import Any

import psutil  # type: ignore[import-untyped]
import psycopg2

from bench import citizen_pages
from bench.filing_cost import cpu_by_process, file_and_wait
from cli.demo.stories import ITEM
from cli.local.platform import Platform
from onehall.contracts import topology

WARM_UP, FILINGS, PAGES, SIGN_INS = 100, 400, 150, 40
READ = ("/", "/cases", f"/items/{ITEM}")

_STORED = """
SELECT sum(pg_total_relation_size(oid)) FROM pg_class
WHERE relkind IN ('r', 'm') AND relnamespace NOT IN ('pg_catalog'::regnamespace, 'information_schema'::regnamespace)
"""


def measure(platform: Platform) -> dict[str, Any]:
    """Return the costs as `cli/sizing/costs.yaml` has them. The platform must run, and nobody else may use it."""
    file_and_wait(platform, WARM_UP)
    costs: dict[str, Any] = {"milliseconds": {}, "stored": {}, "logged": {}}
    for action, (count, do) in _actions(platform).items():
        stored, logged = _stored(platform), _logged(platform)
        spent = {name: round(1000 * seconds / count, 1) for name, seconds in _cpu_used(platform, do).items()}
        costs["milliseconds"][action] = {
            name: spent[name] for name in sorted(spent, key=spent.__getitem__, reverse=True)
        }
        costs["stored"][action] = max(0, round((_stored(platform) - stored) / count))
        costs["logged"][action] = round((_logged(platform) - logged) / count)
    return costs | {"megabytes": {name: round(_memory(platform, name)) for name in _names()}}


def _actions(platform: Platform) -> dict[str, tuple[int, Callable[[], None]]]:
    """Map each action to a count, and to a function that performs it that many times."""
    base, port = platform.environment["ONEHALL_BASE_URL"], int(platform.environment["ONEHALL_PORT"])
    cookies = citizen_pages.sign_in(base, "citizen")

    def read() -> None:
        for path in READ:
            asyncio.run(citizen_pages.read(port, path, cookies, PAGES // len(READ)))

    def sign_in() -> None:
        for _ in range(SIGN_INS):
            citizen_pages.sign_in(base, "citizen")

    return {
        "page": (PAGES, read),
        "sign-in": (SIGN_INS, sign_in),
        "filing": (FILINGS, lambda: file_and_wait(platform, FILINGS)),
    }


def _cpu_used(platform: Platform, do: Callable[[], None]) -> dict[str, float]:
    """Return the CPU seconds that each process, the database and the broker have used for something."""
    before = cpu_by_process(platform)
    do()
    spent: defaultdict[str, float] = defaultdict(float)
    ours = _names()
    for name, seconds in cpu_by_process(platform).items():
        component = name.partition(",")[0]
        if component in ours or component in ("database", "broker"):
            spent[component] += seconds - before.get(name, 0)
    return dict(spent)


def _stored(platform: Platform) -> int:
    total = 0
    for service in topology.SERVICES:
        url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
        with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
            cursor.execute(_STORED)
            total += int(cursor.fetchone()[0])
    return total


def _logged(platform: Platform) -> int:
    return sum((platform.state.log / f"{name}.log").stat().st_size for name in _names())


def _memory(platform: Platform, name: str) -> float:
    """Return how many megabytes a process and its children use after all this work. What they share counts for each,
    because replicas run on different machines."""
    process = psutil.Process(platform.states()[name]["pid"])
    return sum(each.memory_info().rss for each in (process, *process.children(recursive=True))) / 1e6


def _names() -> list[str]:
    return [process.name for process in topology.processes() if not process.is_optional]
