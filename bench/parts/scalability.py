"""The benchmarks that compare many cases, guides or ratings with few."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from bench import large_database, long_history, long_work, many_guides, rating_statistics, upgrade_time
from bench.support.platforms import PORT, start_all, start_servers
from bench.support.results_table import Result, Table
from tests.support.servers.platforms import fresh


def report_scale(table: Table, state: Path, cases: int = large_database.MANY) -> None:
    table.fill(f"{cases:,} cases", 3600, lambda: scale_results(state, cases))
    report_history(table, state)


def report_history(table: Table, state: Path) -> None:
    table.fill("a long history", 900, lambda: history_results(state))


def report_guides(table: Table, state: Path, guides: Path | None = None) -> None:
    with fresh(state / "bench", PORT) as demo, fresh(state / "bench-guides", PORT + 100) as city:
        table.fill("service guides", 1800, lambda: many_guides.measure(demo, city, guides))


def report_long_work(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("long work", 900, lambda: long_work.measure(platform))


def report_ratings(table: Table, state: Path) -> None:
    table.fill("a million ratings", 1800, lambda: rating_results(state))


def report_upgrade(table: Table, state: Path, cases: int = large_database.MANY) -> None:
    table.fill(f"the upgrade of {cases:,} cases", 3 * 3600, lambda: upgrade_results(state, cases))


def upgrade_results(state: Path, cases: int) -> Iterator[Result]:
    with fresh(state / "bench", PORT) as platform:
        start_servers(platform)
        measured = upgrade_time.measure(platform, cases)
    yield Result.at_most(
        f"the upgrade of {cases:,} plain cases, seconds", measured.seconds, upgrade_time.MAX_SECONDS, "{:,.0f}"
    )
    yield Result.at_most("its peak memory, MB", measured.megabytes, None, "{:,.0f}")


def scale_results(state: Path, cases: int) -> Iterator[Result]:
    measured = large_database.measure(state, PORT, cases)
    for name, (before, after) in measured.reads.items():
        label = f"{name}, {cases:,} cases over {large_database.FEW:,} ({after:.1f}/{before:.1f} ms)"
        yield Result.at_most(label, after / before, large_database.TARGETS.get(name))
    figures, report = measured.report
    yield Result.at_most(
        f"the leaders' report over a department's figures, {cases:,} cases ({report:.1f}/{figures:.1f} ms)",
        report / figures,
        large_database.REPORT_TARGET,
    )
    none, many = measured.filings
    yield Result.at_least(f"filings, {cases:,} cases over none ({many:,.0f}/{none:,.0f} a second)", many / none, 1.00)


def history_results(state: Path) -> Iterator[Result]:
    with fresh(state / "bench", PORT) as platform:
        platform.up_servers()
        platform.migrate()
        measured = long_history.measure(platform.environment["ONEHALL_CASES_DATABASE_URL"])
    for name, (few, many) in measured.items():
        yield Result.at_most(f"{name} ({many:.1f}/{few:.1f} ms)", many / few, long_history.TARGET)


def rating_results(state: Path) -> Iterator[Result]:
    with fresh(state / "bench", PORT) as platform:
        platform.up_servers()
        measured = rating_statistics.measure(platform)
    for name, (few, many) in measured.items():
        yield Result.at_most(f"{name}, 1,000,000 ratings over 1,000 ({many:.1f}/{few:.1f} ms)", many / few, 1.10)
