"""The benchmarks for capacity planning (`onehall size`)."""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import asdict
from pathlib import Path
from typing import Any

from bench import action_costs, costs_file, peak_hour, restore_time
from bench.support import cpu_contention
from bench.support.platforms import PORT, start_all
from bench.support.results_table import Result, Table
from cli.local.platform import Platform
from cli.local.state import State
from tests.support.servers.platforms import fresh


def report_size(table: Table, state: Path) -> None:
    """Measure what `onehall size` computes with, and write it into a file that the command can read.

    The file is written only if every part worked, because a wrong cost makes a city order the wrong machines.
    """
    costs: dict[str, Any] = {}
    if _has_costs(table, state, costs):
        costs_file.write(state / "costs.yaml", costs)
        print(f"{state / 'costs.yaml'} has the costs, for `onehall size --costs`")
    else:
        print("no costs were written")


def _has_costs(table: Table, state: Path, costs: dict[str, Any]) -> bool:
    """Measure the costs, and return whether every part worked. The busiest hour comes last, because it is computed from
    all costs."""
    if not (
        table.fill("a quiet machine", 60, lambda: require_quiet_machine(State(state / "bench")))
        and table.fill("restores", 3600, lambda: restore_results(state, costs))
    ):
        return False
    with fresh(state / "bench", PORT) as platform:
        return (
            table.fill("platform", 600, lambda: start_all(platform))
            and table.fill("acts", 900, lambda: action_results(platform, costs))
            and table.fill("busiest hour", 900, lambda: peak_results(platform, costs))
        )


def require_quiet_machine(state: State) -> tuple[Result, ...]:
    """Check briefly that the machine is otherwise idle, before much is measured in vain."""
    with cpu_contention.require_no_contention(state):
        time.sleep(5)
    return ()


def action_results(platform: Platform, costs: dict[str, Any]) -> Iterator[Result]:
    with cpu_contention.require_no_contention(platform.state):
        costs |= action_costs.measure(platform)
    for action, spent in costs["milliseconds"].items():
        yield Result(f"{action}, CPU of all processes", f"{sum(spent.values()):.0f} ms")


def peak_results(platform: Platform, costs: dict[str, Any]) -> Iterator[Result]:
    people, enough, half = peak_hour.measure(platform, costs)
    yield Result(
        f"answered within a second, {people:,} people, {peak_hour.CORES} cores as computed", f"{enough:.0%}", ">= 95%"
    )
    yield Result("the same with half of the cores, which are too few", f"{half:.0%}")


def restore_results(state: Path, costs: dict[str, Any]) -> Iterator[Result]:
    costs["restored"] = {}
    for cases, restored in restore_time.measure(state, PORT):
        costs["restored"][cases] = asdict(restored)
        seconds = restored.databases + restored.files + restored.start
        yield Result(f"{cases:,} cases with documents restored and started", f"{seconds:.0f} s")
