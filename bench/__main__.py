"""Runs all benchmarks on platforms of its own, and prints a table of the results.

The run ends on any machine: each load is a share of what the machine can do, each part has a timeout, and a part that
fails is a line of the table. It should take less than half an hour on two idle cores, so a new benchmark should share
data and rounds with others.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Callable, Iterator
from dataclasses import asdict
from functools import partial
from pathlib import Path
from typing import Any

import trustme
from psycopg2.extensions import set_wait_callback
from psycopg2.extras import wait_select

from bench import (
    action_costs,
    automatic_filing,
    capacity,
    catalogue_search,
    citizen_pages,
    consumer_throughput,
    costs_file,
    event_latency,
    filing_cost,
    form_prints,
    hall_queue,
    large_database,
    logins,
    many_guides,
    notifications,
    peak_hour,
    rating_statistics,
    relay_throughput,
    restore_time,
    startup_and_idle,
    subscriber_backlog,
    throughput,
    token_verification,
    webhook_latency,
)
from bench.released.compare import ROUNDS, report_released
from bench.released.measurements import MEASURES
from bench.released.start import report_start
from bench.released.versions import RELEASED
from bench.support import cpu_contention
from bench.support.results_table import Result, Table
from cli.local.platform import Platform
from cli.local.state import State
from tests.support.servers.platforms import fresh

PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 11_000

STEADY = 1 / 3
"""The load while we measure how fast departments get events: cases are filed at this share of the machine's capacity.
It represents a busy day."""


def main() -> None:
    parser = argparse.ArgumentParser(prog="make bench", description=__doc__)
    parser.add_argument("parts", nargs="*", help=f"only these parts: {', '.join(PARTS)}")
    parser.add_argument("--rounds", type=int, default=ROUNDS, help="the rounds of `released` and `start` (%(default)s)")
    parser.add_argument(
        "--cases", type=int, default=large_database.MANY, help="how many cases `scale` has (%(default)s)"
    )
    parser.add_argument(
        "--only", choices=MEASURES, action="append", help="measure only this in `released`; may be repeated"
    )
    parser.add_argument("--against", choices=RELEASED, help="compare only with this release in `released`")
    parser.add_argument("--guides", type=Path, help="the list that `guides` imports, instead of a generated one")
    arguments = parser.parse_args()
    parts = arguments.parts or [name for name in PARTS if name not in ON_REQUEST]
    if unknown := set(parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(sorted(unknown))}")
    if arguments.rounds < 1:
        parser.error("at least one round is needed")
    if arguments.cases < large_database.FEW:
        parser.error(f"at least {large_database.FEW} cases are needed")
    if arguments.guides and not arguments.guides.is_file():
        parser.error(f"no such file: {arguments.guides}")
    reports = PARTS | {
        "start": partial(report_start, port=PORT, rounds=arguments.rounds),
        "guides": partial(report_guides, guides=arguments.guides),
        "scale": partial(report_scale, cases=arguments.cases),
        "released": partial(
            report_released, port=PORT, rounds=arguments.rounds, only=arguments.only, against=arguments.against
        ),
    }
    state = Path(os.environ.get("ONEHALL_STATE", "var"))
    state.mkdir(parents=True, exist_ok=True)
    # otherwise the measured emails would wait for the morning in China
    os.environ["ONEHALL_NIGHT_HOURS"] = "never"
    # without this a query waits in C code, where no timeout can interrupt it
    set_wait_callback(wait_select)
    table, begun = Table(), time.monotonic()
    with table.showing_progress():
        for part in parts:
            reports[part](table, state)
    print(f"{(time.monotonic() - begun) / 60:.0f} minutes")
    sys.exit(1 if table.has_failures else 0)


def report_rules(table: Table, state: Path) -> None:
    """Measure what needs no platform: the check of access tokens, the catalogue, and prints of forms."""
    table.fill("access tokens", 300, token_results)
    table.fill("catalogue", 300, catalogue_results)
    table.fill("prints", 300, form_prints.measure)


def report_platform(table: Table, state: Path) -> None:
    ca, ca_file = trustme.CA(), state / "bench-ca.pem"
    ca.cert_pem.write_to_path(str(ca_file))
    # set this first, because a platform reads its settings when it is created
    os.environ["ONEHALL_WEBHOOK_CA_FILE"] = str(ca_file)
    with fresh(state / "bench", PORT) as platform:
        table.fill("servers", 600, lambda: start_servers(platform))
        table.fill("relay", 900, lambda: relay_results(platform))
        table.fill("consumer", 2400, lambda: consumer_results(platform))
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("items", 300, lambda: item_results(platform))
        table.fill("capacity", 600, lambda: capacity_results(platform))
        table.fill("filings and logins", 900, lambda: throughput_results(platform))
        table.fill("messages", 900, lambda: notification_results(platform))
        table.fill("own pages", 300, lambda: page_results(platform))
        table.fill("commit to department", 600, lambda: latency_results(platform))
        table.fill("commit to ten subscribers", 600, lambda: subscriber_results(platform))
        table.fill("commit to department, another far behind", 1200, lambda: backlog_results(platform))
        table.fill("webhooks", 900, lambda: webhook_results(platform, ca))
        table.fill("automatic", 300, lambda: automatic_filing.measure(platform.environment["ONEHALL_BASE_URL"]))


def report_figures(table: Table, state: Path) -> None:
    """Measure the figures of docs/operate/figures.md."""
    with fresh(state / "bench", PORT) as platform:
        table.fill("start", 900, lambda: start_results(platform))
        table.fill("capacity", 600, lambda: capacity_results(platform))
        table.fill("commit to department", 600, lambda: latency_results(platform))
        table.fill("import", 900, lambda: many_guides.measure_import(platform))


def report_scale(table: Table, state: Path, cases: int = large_database.MANY) -> None:
    table.fill(f"{cases:,} cases", 3600, lambda: scale_results(state, cases))


def report_guides(table: Table, state: Path, guides: Path | None = None) -> None:
    with fresh(state / "bench", PORT) as demo, fresh(state / "bench-guides", PORT + 100) as city:
        table.fill("service guides", 1800, lambda: many_guides.measure(demo, city, guides))


def report_ratings(table: Table, state: Path) -> None:
    table.fill("a million ratings", 1800, lambda: rating_results(state))


def report_hall(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("hall", 180, lambda: hall_queue.measure(platform))


def report_cost(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("cost", 900, lambda: cost_results(platform))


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


def token_results() -> Iterator[Result]:
    checked, cached = token_verification.measure()
    yield Result.at_least("access tokens checked in a second of one core", checked, 5_000, "{:,.0f}")
    yield Result("the same of tokens seen before", f"{cached:,.0f}")
    yield Result("one password hash (argon2id), CPU", f"{logins.measure_hash():.0f} ms")


def catalogue_results() -> Iterator[Result]:
    p95, count = catalogue_search.measure_search()
    yield Result.at_most(f"search among {count:,} service items, 95th percentile", p95, 20, "{:.1f} ms")
    right, circle = catalogue_search.measure_proofs()
    yield Result.at_most("proofs of 10,000 service items checked", right, 2, "{:.2f} s")
    yield Result.at_most("the same where they are one circle", circle, 2, "{:.2f} s")


def start_servers(platform: Platform) -> tuple[Result, ...]:
    platform.up_servers()
    platform.migrate()
    return ()


def start_all(platform: Platform) -> tuple[Result, ...]:
    platform.up()
    return ()


def start_results(platform: Platform) -> Iterator[Result]:
    first, later = startup_and_idle.measure_starts(platform)
    yield Result("make up on a machine that is set up", f"{later:.1f} s")
    yield Result("the same for the first time, which makes the databases", f"{first:.1f} s")


def relay_results(platform: Platform) -> Iterator[Result]:
    raw, relayed, burdened = relay_throughput.measure(platform)
    yield Result.at_least(f"relay over a raw pika publisher ({relayed:,.0f}/{raw:,.0f} a second)", relayed / raw, 0.70)
    yield Result.at_least("relay with 1,000,000 events of history over none", burdened / relayed, 0.95)


def consumer_results(platform: Platform) -> Iterator[Result]:
    handled, bare = consumer_throughput.measure(platform)
    name = f"consumer with inbox over a bare one ({handled:,.0f}/{bare:,.0f} a second)"
    yield Result.at_least(name, handled / bare, 0.50)


def item_results(platform: Platform) -> Iterator[Result]:
    yield Result.at_most(
        "a district's list of service items imported", catalogue_search.measure_import(platform), 5, "{:.1f} s"
    )
    yield Result.at_most(
        "search over the API, 95th percentile", catalogue_search.measure_requests(platform), 20, "{:.1f} ms"
    )


def capacity_results(platform: Platform) -> Iterator[Result]:
    yield Result("capacity: filings a second, mails out", f"{capacity.capacity(platform):,.0f}")


def throughput_results(platform: Platform) -> Iterator[Result]:
    measured = throughput.measure(platform, capacity.share(platform, 1, seconds=15).count)
    # Both aims are measured ratios, which guard against getting worse. An echo is one RPC without a database, but a
    # filing is committed, relayed, consumed and emailed, and a login has five requests and signs tokens.
    for name, rate, target in (
        ("filings, mails out,", measured.filings, 0.11),
        ("logins of five requests", measured.logins, 0.12),
    ):
        label = f"{name} over an echo RPC ({rate:,.0f}/{measured.echoes:,.0f} a second)"
        yield Result.at_least(label, rate / measured.echoes, target)


def notification_results(platform: Platform) -> Iterator[Result]:
    empty, mail, code = notifications.measure_single(platform)
    yield Result.at_most(
        f"event to mail server over an empty call ({mail:.0f}/{empty:.1f} ms)", mail / empty, 20, "{:.0f}"
    )
    yield Result.at_most(f"code to provider over an empty call ({code:.0f}/{empty:.1f} ms)", code / empty, 40, "{:.0f}")
    sent, bare = notifications.measure_mails(platform)
    name = f"mails over a smtplib loop with as many connections ({sent:,.0f}/{bare:,.0f} a second)"
    # the aim is the measured ratio: unlike the loop, the sender also renders each email, and records its outcome
    yield Result.at_least(name, sent / bare, 0.37)


def page_results(platform: Platform) -> Iterator[Result]:
    empty, pages = citizen_pages.measure(platform)
    for name, spent in pages.items():
        yield Result.at_most(
            f"{name} of a citizen with 1,000 over an empty call ({spent:.0f}/{empty:.1f} ms)",
            spent / empty,
            5,
            "{:.1f}",
        )


def latency_results(platform: Platform) -> Iterator[Result]:
    load = capacity.share(platform, STEADY, seconds=20)
    median, p99 = event_latency.measure(platform, load)
    yield Result.at_most(f"commit to department, median at {load.rate:.0f} filings a second", median, 10, "{:.1f} ms")
    yield Result.at_most("commit to department, 99th percentile", p99, 50, "{:.1f} ms")


def subscriber_results(platform: Platform) -> Iterator[Result]:
    median, p99 = event_latency.measure(platform, capacity.share(platform, STEADY, seconds=20), subscribers=10)
    # the aim is the measured time: the broker writes ten queues, on the two cores that also run their subscribers
    yield Result.at_most("the same with ten subscribers, median", median, 13.6, "{:.1f} ms")
    yield Result.at_most("the same with ten subscribers, 99th percentile", p99, 50, "{:.1f} ms")


def backlog_results(platform: Platform) -> Iterator[Result]:
    median, p99 = subscriber_backlog.measure(platform, capacity.share(platform, STEADY, seconds=20))
    yield Result.at_most("the same with another 100,000 events behind, over without", median, 1.10)
    yield Result.at_most("the same, 99th percentiles", p99, 1.50)


def webhook_results(platform: Platform, ca: trustme.CA) -> Iterator[Result]:
    rare, steady = (capacity.share(platform, part, seconds=20) for part in (1 / 40, 1 / 15))
    median, ratio = webhook_latency.measure(platform, ca, rare, steady)
    yield Result.at_most("commit to webhook, median when idle", median, 50, "{:.1f} ms")
    yield Result.at_most("95th percentile of nine webhooks, the tenth dead over alive", ratio, 1.10)


def cost_results(platform: Platform) -> Iterator[Result]:
    measured = filing_cost.measure(platform)
    yield Result("a filing with its mail, CPU of all processes", f"{sum(measured.cpu.values()):.1f} ms")
    for name, spent in sorted(measured.cpu.items(), key=lambda item: -item[1]):
        yield Result(f"  {name}", f"{spent:.1f} ms")
    yield Result("a filing with its mail, statements of all services", f"{sum(measured.statements.values()):.1f}")
    for name, count in sorted(measured.statements.items(), key=lambda item: -item[1]):
        yield Result(f"  {name}", f"{count:.1f}")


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


def rating_results(state: Path) -> Iterator[Result]:
    with fresh(state / "bench", PORT) as platform:
        platform.up_servers()
        measured = rating_statistics.measure(platform)
    for name, (few, many) in measured.items():
        yield Result.at_most(f"{name}, 1,000,000 ratings over 1,000 ({many:.1f}/{few:.1f} ms)", many / few, 1.10)


PARTS: dict[str, Callable[[Table, Path], None]] = {
    "rules": report_rules,
    "start": partial(report_start, port=PORT),
    "platform": report_platform,
    "scale": report_scale,
    "guides": report_guides,
    "ratings": report_ratings,
    "hall": report_hall,
    "figures": report_figures,
    "cost": report_cost,
    "size": report_size,
    "released": partial(report_released, port=PORT),
}

ON_REQUEST = {"figures", "cost", "size", "start", "released"}
"""The parts that are measured only if they are named. `figures` is a short selection, `cost` shows where time goes,
`size` is for `onehall size`, `start` downloads all packages again, and `released` takes hours."""


if __name__ == "__main__":
    main()
