"""Seeds a city, and turns what each role's routes cost into lines of the results table."""

from __future__ import annotations

import os
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, closing
from functools import partial
from http import HTTPStatus
from pathlib import Path
from typing import Final

from bench.features.actions import CHECK_PASSWORD, SIGN_SEVERAL, Actions
from bench.features.crawler import ROUTES, Crawler, find_reason_to_leave_out
from bench.features.roles import ROLES, Role, sign_in_on_web
from bench.features.samples import find_samples
from bench.features.stopwatch import Cost, Stopwatch
from bench.support import guide_list, seed_city
from bench.support.backfills import wait_until_idle
from bench.support.platforms import PORT
from bench.support.results_table import Result, Table
from cli.local.platform import Platform
from tests.support.servers.platforms import fresh

PEOPLE: Final = 300_000
MIN_PEOPLE: Final = 1_000
MAX_UNITS: Final = 10
MAX_UNITS_WITHOUT_PROGRESS: Final = 500
_IS_DOWNLOAD: Final = re.compile(r"\.(xlsx|csv|pdf|json)\b|/data/files")
_IS_STATISTICS: Final = re.compile(r"/work/statistics|/statistics/cases")
"""No journey opens these. Their exact medians read each request for evidence in the period, so they grow with them."""
_SEEDING_TIMEOUT: Final = 2 * 3600


def report_features(table: Table, state: Path, people: Sequence[int] = (PEOPLE,), guides: Path | None = None) -> None:
    """One city grows to each number of `people`. It imports the list `guides`, or a generated one."""
    with fresh(state / "bench", PORT) as platform:
        if not table.fill("the demo's year and the guides", 1800, partial(_prepare, platform, guides)):
            return
        for count in sorted(people):
            if table.fill(f"seeding {count:,} people", _SEEDING_TIMEOUT, partial(_grow, platform, count)):
                table.fill(f"the features with {count:,} people", 3600, partial(measure, platform))


def _prepare(platform: Platform, guides: Path | None) -> tuple[Result, ...]:
    platform.up()
    if guides is None:
        guides = platform.state.folder / "guides.csv"
        guides.write_bytes(guide_list.generate())
    for arguments in (("demo", "year"), ("demo", "play"), ("catalogue", "import", str(guides))):
        command = [sys.executable, "-m", "cli", *arguments]
        subprocess.run(command, env=os.environ | platform.environment, capture_output=True, check=True)
    return ()


def _grow(platform: Platform, people: int) -> Iterator[Result]:
    seed_city.grow(platform, people)
    wait_until_idle(platform)
    yield Result("people in the city", f"{people:,}")


def measure(platform: Platform) -> Iterator[Result]:
    base = platform.environment["ONEHALL_BASE_URL"]
    with ExitStack() as clients:
        stopwatch = Stopwatch(platform, clients.enter_context(closing(sign_in_on_web(base, "citizen"))))
        yield Result("the unit, a signed-in home page", f"{stopwatch.unit.time * 1000:.1f} ms")
        actions = Actions(base, platform.environment["ONEHALL_DEMO_LIBRARY_URL"], stopwatch, clients)
        for name, cost in actions.measure().items():
            yield _describe(name, cost)
        statuses: dict[str, int] = {}
        for role in ROLES:
            yield from _measure_role(platform, role, stopwatch, statuses)
    yield from _list_unopened(statuses)


def _measure_role(platform: Platform, role: Role, stopwatch: Stopwatch, statuses: dict[str, int]) -> Iterator[Result]:
    """Add to `statuses` the best response of each route."""
    samples = find_samples(platform, role.username)
    with closing(role.sign_in(platform.environment["ONEHALL_BASE_URL"], role.username)) as client:
        stopwatch.find_connections()
        crawler = Crawler(role, client, samples)
        for address in crawler.find_addresses():
            yield _describe(f"{role.name}: {address.view}", stopwatch.measure(partial(client.get, address.url)))
    for route, status in crawler.statuses.items():
        statuses[route] = min(status, statuses.get(route, status))


def _describe(name: str, cost: Cost) -> Result:
    return Result.at_most(f"{name} (CPU {cost.cpu:.1f})", cost.time, _choose_aim(name), "{:.1f}")


def _choose_aim(name: str) -> int | None:
    # A password's hash is slow on purpose.
    if name == CHECK_PASSWORD:
        return None
    if name == SIGN_SEVERAL or _IS_DOWNLOAD.search(name) or _IS_STATISTICS.search(name):
        return MAX_UNITS_WITHOUT_PROGRESS
    return MAX_UNITS


def _list_unopened(statuses: dict[str, int]) -> Iterator[Result]:
    by_reason = defaultdict(list)
    for route in dict.fromkeys(route.path_format for route in ROUTES):
        status = statuses.get(route)
        if reason := find_reason_to_leave_out(route):
            by_reason[reason].append(route)
        elif status is None:
            by_reason["no value for a parameter"].append(route)
        elif status >= HTTPStatus.MULTIPLE_CHOICES:
            by_reason[f"status {status}"].append(route)
    for reason, routes in sorted(by_reason.items()):
        yield Result(f"routes that were not timed: {reason}", str(len(routes)))
        for route in routes:
            yield Result(f"  {route}", "-")
