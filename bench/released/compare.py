"""Measures today's version and the previous release in turn. Nothing may miss its aim by more than a tenth."""

from __future__ import annotations

import threading
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path

from bench.released.measurements import MEASURES, TURNS, Measure, wait_until_idle
from bench.released.ratios import AIMS_AGAINST, Quantity, Rounds, Turn
from bench.released.users import NEW_CITIZENS
from bench.released.versions import RELEASED, SET_UP_TIMEOUT, STOP_TIMEOUT, TODAY, Version, all_versions
from bench.support.results_table import Result, Table

ROUNDS = 5
PROGRESS_INTERVAL = 30
"""While a part runs, its name is printed after every period of this many seconds."""


def report_released(
    table: Table,
    state: Path,
    port: int,
    rounds: int = ROUNDS,
    only: Sequence[str] | None = None,
    against: str = RELEASED[-1],
) -> None:
    """Measure both versions in several rounds, and print the comparison.

    `port` is the port of today's gateway. The release's gateway has a higher one. `only` limits the run to some of
    `MEASURES`, and `against` is the release's commit.
    """
    measures = {name: measure for name, measure in MEASURES.items() if not only or name in only}
    chosen = [version for version in all_versions(state, port) if version.name in (TODAY, against)]
    measured: dict[Quantity, Rounds] = {}
    with ExitStack() as stack:
        versions = [version for version in chosen if _prepare(table, version, stack)]
        if versions != chosen:
            return
        for number in range(rounds):
            _measure_round(table, versions, number, measures, measured)
    compare(table, measured.values(), against)


def compare(table: Table, measured: Collection[Rounds], release: str) -> None:
    """Print for each quantity how today's version compares with the release. If one misses its aim by more than a
    tenth, the last line is `slower`."""
    results = list[Result]()

    def result(rounds: Rounds) -> Iterator[Result]:
        ratio = rounds.ratio(TODAY, release)
        medians = "/".join(format_value(rounds.median(name)) for name in (TODAY, release))
        named = f"{rounds.quantity.name} ({medians} {rounds.quantity.unit}".rstrip() + ")"
        aim = rounds.quantity.aim if release == AIMS_AGAINST else 1.0
        results.append(Result.at_most(named, ratio, aim))
        yield results[-1]

    print(f"\nthe cost of today's version over that of {release}, less is better", flush=True)
    for rounds in measured:
        table.fill(rounds.quantity.name, 10, partial(result, rounds))
    if any(compared.is_missed for compared in results):
        table.fail("slower")


def format_value(value: float) -> str:
    return f"{value:,.0f}" if value >= 100 else f"{value:.1f}"


def _prepare(table: Table, version: Version, stack: ExitStack) -> bool:
    """Set a version up, start it and add its citizens. Return whether this has worked."""
    ready = []

    def prepare() -> Iterator[Result]:
        version.set_up()
        version.reset()
        stack.callback(_fill, table, f"{version.name}: stop", STOP_TIMEOUT, partial(_stop, version))
        version.up()
        version.add_citizens(NEW_CITIZENS)
        ready.append(version)
        yield Result(f"{version.name}: set up", "yes")

    _fill(table, f"{version.name}: set-up", SET_UP_TIMEOUT, prepare)
    return bool(ready)


def _stop(version: Version) -> Iterator[Result]:
    version.down()
    yield Result(f"{version.name}: stopped", "yes")


def _measure_round(
    table: Table,
    versions: list[Version],
    number: int,
    measures: Mapping[str, tuple[int, Measure]],
    measured: dict[Quantity, Rounds],
) -> None:
    # let each version be the first one in some rounds, because the machine may be faster or slower at the beginning of
    # a round
    first = number % len(versions) if versions else 0
    for part, (seconds, measure) in measures.items():
        turns = TURNS.get(part, 1)
        for turn in range(turns):
            for version in versions[first:] + versions[:first]:
                results = partial(_measure, version, (number, turn), measure, measured, is_last=turn == turns - 1)
                _fill(table, f"round {number + 1}, {version.name}: {part}", seconds, results)


def _measure(
    version: Version, turn: Turn, measure: Measure, measured: dict[Quantity, Rounds], *, is_last: bool
) -> Iterator[Result]:
    for quantity, value in measure(version):
        rounds = measured.setdefault(quantity, Rounds(quantity))
        rounds.note(version.name, turn, value)
        if is_last:
            name = f"round {turn[0] + 1}, {version.name}: {quantity.name}"
            yield Result(name, f"{format_value(rounds.median(version.name, turn[0]))} {quantity.unit}".rstrip())
    if is_last:
        wait_until_idle(version)


def _fill(table: Table, part: str, seconds: int, results: Callable[[], Iterable[Result]]) -> None:
    with _showing_progress(part):
        table.fill(part, seconds, results)


@contextmanager
def _showing_progress(part: str) -> Iterator[None]:
    """While the block runs, print now and then that this part is still running."""
    is_done = threading.Event()

    def print_progress() -> None:
        while not is_done.wait(PROGRESS_INTERVAL):
            print(f"  still at it: {part}", flush=True)

    thread = threading.Thread(target=print_progress, daemon=True)
    thread.start()
    try:
        yield
    finally:
        is_done.set()
        thread.join()
