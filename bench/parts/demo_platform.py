"""The benchmarks of throughput and latency on one demo platform."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path

import trustme

from bench import (
    automatic_filing,
    bare_steps,
    capacity,
    catalogue_search,
    citizen_pages,
    consumer_throughput,
    event_latency,
    filing_cost,
    hall_queue,
    many_guides,
    notifications,
    record_enquiries,
    relay_throughput,
    startup_and_idle,
    subscriber_backlog,
    throughput,
    webhook_latency,
)
from bench.support.filings import measure_empty_call
from bench.support.platforms import PORT, start_all, start_servers
from bench.support.results_table import Result, Table
from cli.local.platform import Platform
from tests.support.servers.platforms import fresh

STEADY = 1 / 3
"""The load while we measure how fast departments get events: cases are filed at this share of the machine's capacity.
It represents a busy day."""

READ_AIM = 5
"""How many empty calls a search may take."""
WEBHOOK_AIM = 20
"""How many empty calls an event may take to a webhook, which gets it from a sender that records it."""
STEPS_AIM = 2
"""The platform may add as much to the bare steps (`bench.bare_steps`) as these take themselves."""
QUEUE_AIM = STEPS_AIM / (1 - STEADY)
"""The same under the steady load. Work waits for a processor then, by the factor of a queue (M/M/1)."""
HISTORY_AIM = 2
"""A long history may add as much to a page as the page takes itself."""
CORES = 2
"""The smallest machine for which the aims hold."""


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


def report_hall(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("hall", 180, lambda: hall_queue.measure(platform))


def report_records(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("records", 600, lambda: record_enquiries.measure(platform))


def report_cost(table: Table, state: Path) -> None:
    with fresh(state / "bench", PORT) as platform:
        table.fill("platform", 600, lambda: start_all(platform))
        table.fill("cost", 900, lambda: cost_results(platform))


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
    # first, because `cases` builds its index after the import
    empty = measure_empty_call(platform)
    per_item = catalogue_search.measure_import(platform)
    # a bulk import must be faster than a request for each item could be
    yield _over_empty_call("import of a list, each item,", per_item, empty, 1)
    yield _over_empty_call("API search, 95th percentile,", catalogue_search.measure_requests(platform), empty, READ_AIM)


def capacity_results(platform: Platform) -> Iterator[Result]:
    yield Result("capacity: filings a second, mails out", f"{capacity.capacity(platform):,.0f}")


def throughput_results(platform: Platform) -> Iterator[Result]:
    measured = throughput.measure(platform, capacity.share(platform, 1, seconds=15).count)
    bare = 1000 / bare_steps.measure(platform, 0).filing(measure_empty_call(platform))
    name = f"filings, mails out, over bare steps in a row ({measured.filings:,.0f}/{bare:,.0f} a second)"
    # the bare steps keep one core busy, and the platform has all of them
    yield Result.at_least(name, measured.filings / bare, CORES / STEPS_AIM)
    name = f"logins of five requests over an echo RPC ({measured.logins:,.0f}/{measured.echoes:,.0f} a second)"
    # each of the five requests may take twice an echo, because it also reads the database or signs tokens
    yield Result.at_least(name, measured.logins / measured.echoes, 1 / (5 * 2))


def notification_results(platform: Platform) -> Iterator[Result]:
    single = notifications.measure_single(platform)
    steps = bare_steps.measure(platform, bare_steps.IDLE_SECONDS)
    yield _over_bare_steps("event to mail server", single.mail, steps.event_to_mail(single.lookup), STEPS_AIM)
    yield _over_empty_call("code to provider", single.code, measure_empty_call(platform), 40)
    sent, bare = notifications.measure_mails(platform)
    name = f"mails over a loop that sends and commits each ({sent:,.0f}/{bare:,.0f} a second)"
    yield Result.at_least(name, sent / bare, 1 / STEPS_AIM)


def page_results(platform: Platform) -> Iterator[Result]:
    for page in citizen_pages.measure(platform):
        name = f"{page.name}, 1,000 cases over {citizen_pages.FEW} ({page.with_many:.1f}/{page.with_few:.1f} ms)"
        yield Result.at_most(name, page.with_many / page.with_few, HISTORY_AIM)


def latency_results(platform: Platform) -> Iterator[Result]:
    load = capacity.share(platform, STEADY, seconds=20)
    median, p99 = event_latency.measure(platform, load)
    bare = bare_steps.measure(platform, bare_steps.IDLE_SECONDS).event
    yield Result(f"commit to department, median at {load.rate:.0f} filings a second", f"{median:.1f} ms")
    yield _over_bare_steps("  the median", median, bare, QUEUE_AIM)
    # in a queue with random arrivals (M/M/1), the 99th percentile is 6.6 times the median; an even load must do better
    yield _over_bare_steps("  the 99th percentile", p99, bare, 6 * QUEUE_AIM)


def subscriber_results(platform: Platform) -> Iterator[Result]:
    load = capacity.share(platform, STEADY, seconds=20)
    median_of_one, p99_of_one = event_latency.measure(platform, load)
    median, p99 = event_latency.measure(platform, load, subscribers=10)
    # the aims are measured ratios: the broker writes ten queues, on the two cores that also run their subscribers
    name = f"ten subscribers over one, medians ({median:.1f}/{median_of_one:.1f} ms)"
    yield Result.at_most(name, median / median_of_one, 1.6)
    yield Result.at_most(f"the same, 99th percentiles ({p99:.1f}/{p99_of_one:.1f} ms)", p99 / p99_of_one, 2.4)


def backlog_results(platform: Platform) -> Iterator[Result]:
    median, p99 = subscriber_backlog.measure(platform, capacity.share(platform, STEADY, seconds=20))
    yield Result.at_most("one subscriber with another 100,000 events behind, over without", median, 1.10)
    yield Result.at_most("the same, 99th percentiles", p99, 1.50)


def webhook_results(platform: Platform, ca: trustme.CA) -> Iterator[Result]:
    rare, steady = (capacity.share(platform, part, seconds=20) for part in (1 / 40, 1 / 15))
    empty = measure_empty_call(platform)
    median, ratio = webhook_latency.measure(platform, ca, rare, steady)
    yield _over_empty_call("commit to webhook, idle median,", median, empty, WEBHOOK_AIM)
    yield Result.at_most("95th percentile of nine webhooks, the tenth dead over alive", ratio, 1.10)


def cost_results(platform: Platform) -> Iterator[Result]:
    measured = filing_cost.measure(platform)
    yield Result("a filing with its mail, CPU of all processes", f"{sum(measured.cpu.values()):.1f} ms")
    for name, spent in sorted(measured.cpu.items(), key=lambda item: -item[1]):
        yield Result(f"  {name}", f"{spent:.1f} ms")
    yield Result("a filing with its mail, statements of all services", f"{sum(measured.statements.values()):.1f}")
    for name, count in sorted(measured.statements.items(), key=lambda item: -item[1]):
        yield Result(f"  {name}", f"{count:.1f}")


def _over_bare_steps(name: str, spent: float, bare: float, aim: float) -> Result:
    return Result.at_most(f"{name} over its bare steps ({spent:.1f}/{bare:.1f} ms)", spent / bare, aim, "{:.1f}")


def _over_empty_call(name: str, spent: float, empty: float, aim: float) -> Result:
    return Result.at_most(f"{name} over an empty call ({spent:.1f}/{empty:.1f} ms)", spent / empty, aim, "{:.1f}")
