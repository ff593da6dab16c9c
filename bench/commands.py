"""Measures how long each command that only looks takes after Python has started. The unit is the signed-in home page,
which is read before each run of a command, because the machine's speed changes."""

from __future__ import annotations

import asyncio
import os
import shlex
import statistics
import subprocess
import sys
import time
import uuid
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

import httpx2

from bench import citizen_pages
from bench.support import filings
from bench.support.http_load import RESPONSE_TIMEOUT
from bench.support.platforms import PORT, start_all
from bench.support.results_table import Result, Table
from cli.demo.stories import ITEM
from cli.local.platform import Platform
from cli.local.status import list_exports
from tests.support.servers.platforms import fresh

AIM: Final = 200
RUNS: Final = 3
_READS: Final = 30
_SOMETHING_IS_WRONG: Final = 1
"""The exit code of a check that has worked, and has found something."""

COMMANDS: Final = (
    "onehall --help",
    "onehall status",
    "onehall env",
    "onehall logs gateway",
    "onehall demo mails",
    "onehall doctor",
    "onehall doctor --hardening",
    "onehall changes",
    "onehall case show {case}",
    "onehall events list-dead",
    "onehall events show --subscriber notify",
    "onehall events queues",
    "onehall events list-replays",
    "onehall events list-conflicts",
    "onehall events list-parked",
    "onehall delivery list --failed",
    "onehall delivery list --case {case}",
    "onehall city export",
    "onehall catalogue templates",
    "onehall catalogue lists",
    "onehall catalogue links",
    "onehall catalogue families",
    f"onehall catalogue export {ITEM}",
    "onehall user list",
    "onehall user show citizen",
    "onehall upstream list",
    "onehall upstream kinds",
    "onehall audit list --account citizen",
    "onehall key list",
    "onehall client list",
    "onehall subscription list",
    "onehall agreement list",
    "onehall registry list",
    "onehall registry types",
    "onehall registry record-types",
    "onehall source list",
    "onehall partner list",
    "onehall size --people 300000",
    "onehall upgrade --status",
    "onehall-dead list",
)


def report_commands(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("commands", 900, lambda: measure(platform))


def measure(platform: Platform) -> Iterator[Result]:
    base = platform.environment["ONEHALL_BASE_URL"]
    port = int(platform.environment["ONEHALL_PORT"])
    cookies = citizen_pages.sign_in(base, "citizen")
    case = _file_case(platform)
    environment = {**os.environ, **platform.environment, "ONEHALL_STATE": str(platform.state.folder)}
    # what `eval "$(onehall env)"` gives a department
    for line in list_exports(platform):
        name, _, value = shlex.split(line)[1].partition("=")
        environment[name] = value
    for command in COMMANDS:
        program, *arguments = command.format(case=case).split()
        ratios = []
        for _ in range(RUNS):
            page = asyncio.run(citizen_pages.read(port, "/", cookies, _READS))
            python = _time([sys.executable, "-c", ""], environment)
            whole = _time([str(Path(sys.executable).with_name(program)), *arguments], environment)
            ratios.append((whole - python) / page)
        shown = command.format(case="NUMBER")
        yield Result.at_most(f"{shown}, in home pages", statistics.median(ratios), AIM, "{:.0f}")


def _file_case(platform: Platform) -> str:
    token, form = filings.prepare(platform)
    response = httpx2.post(
        f"{platform.environment['ONEHALL_BASE_URL']}/api/v1/cases",
        headers={"Authorization": f"Bearer {token}", "Idempotency-Key": str(uuid.uuid4())},
        json={"item": ITEM, "form": form},
        timeout=RESPONSE_TIMEOUT,
    )
    return str(response.raise_for_status().json()["number"])


def _time(command: Sequence[str], environment: dict[str, str]) -> float:
    """Run a command, and return its milliseconds. Raise `RuntimeError` if it fails."""
    begun = time.perf_counter()
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    spent = 1000 * (time.perf_counter() - begun)
    if done.returncode > _SOMETHING_IS_WRONG or "Traceback" in done.stderr:
        raise RuntimeError(f"{' '.join(command[1:])}: {done.stderr[-150:]}")
    return spent
