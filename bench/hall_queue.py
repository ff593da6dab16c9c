"""Measures "next" and the board late on a busy day, while phones follow their tickets.

Forty counters have a ticket each. One clerk presses for all of them, more often than they would together.
"""

from __future__ import annotations

import itertools
import json
import re
import statistics
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from threading import Event

import httpx2
import psycopg2

from bench.support.filings import filing, prepare
from bench.support.results_table import Result
from chassis.domain.working_days import day_of
from chassis.util import clock
from cli.local.platform import Platform
from tests.support.browsers.page_client import browsing

ROUNDS = 20
PHONES, PHONE_SECONDS, THREADS = 500, 15, 10
BOARD = "/halls/civic-centre/board"
_SEED = """
    INSERT INTO tickets (id, hall, day, line, number, state, counter, arrived_at, called_at)
    SELECT gen_random_uuid(), 'civic-centre', %(day)s, line, line || to_char(n / 3 %% 999 + 1, 'FM000'),
           CASE WHEN n < 40 THEN 'serving' WHEN n < 40 + %(phones)s THEN 'waiting' ELSE 'served' END,
           CASE WHEN n < 40 THEN n END, now() - n * interval '1 second', CASE WHEN n < 40 THEN now() END
    FROM generate_series(1, 5000) n, chr(65 + n %% 3) line;
    INSERT INTO counters (hall, day, number, clerk, lines, ticket)
    SELECT hall, day, counter, id::text, ARRAY[line], id FROM tickets WHERE state = 'serving';
    ANALYZE tickets;
    SELECT id::text FROM tickets WHERE state = 'waiting'
"""


def measure(platform: Platform) -> Iterator[Result]:
    base, (token, form) = platform.environment["ONEHALL_BASE_URL"], prepare(platform)
    filed = httpx2.post(
        f"{base}/api/v1/cases", json=json.loads(filing(token, form).body), headers={"Authorization": f"Bearer {token}"}
    )
    case, done = f"/cases/{filed.raise_for_status().json()['number']}", Event()
    with (
        browsing(base, "clerk", "/hall/") as clerk,
        browsing(base, "officer") as officer,
        ThreadPoolExecutor(THREADS) as pool,
    ):
        clerk.post("/hall/queue", data={"action": "counter", "counter": "40", "lines": list("ABC")}).raise_for_status()
        interval = float(re.findall('data-seconds="([^"]+)', officer.get(BOARD).text)[0])
        waiting, begun = _seed(platform), time.monotonic()
        phones = [pool.submit(_follow, base, waiting, thread, done) for thread in range(THREADS)]
        try:
            presses, views, delays = zip(*_rounds(clerk, officer, case), strict=True)
        finally:
            done.set()
        rate = sum(each.result() for each in phones) / (time.monotonic() - begun)
    press, view = statistics.median(presses) * 1000, statistics.median(views) * 1000
    offered = PHONES / PHONE_SECONDS
    name = f"ticket pages served over the offered load ({rate:.0f}/{offered:.0f} a second)"
    yield Result.at_least(name, rate / offered, 1.00)
    yield Result.at_most(f"'next' with its page, over a case's page ({press:.0f}/{view:.0f} ms)", press / view, 2.00)
    # the worst case: the board's cache was just filled, and one poll just misses the call; the next must show it
    worst = max(delays) + interval
    name = f"call to board at worst, over its poll interval ({worst:.1f}/{interval:.1f} s)"
    yield Result.at_most(name, worst / interval, 2.00)


def _rounds(clerk: httpx2.Client, officer: httpx2.Client, case: str) -> Iterator[tuple[float, float, float]]:
    """Yield the seconds of a press, of a case's page, and until the board shows the call. Its cache is filled first."""
    ticket = ""
    for _ in range(ROUNDS):
        officer.get(BOARD).raise_for_status()
        view = officer.get(case).raise_for_status().elapsed.total_seconds()
        begun = time.monotonic()
        page = clerk.post("/hall/queue", data={"action": "next", "ticket": ticket}).raise_for_status().text
        press = time.monotonic() - begun
        ticket = re.findall('name="ticket" value="([^"]+)', page)[0]
        number = re.findall(r'id="called"[^>]*>\s*(\w+)', page)[0]
        while f'data-call="{number} 40 ' not in officer.get(BOARD).raise_for_status().text:
            time.sleep(0.1)
        yield press, view, time.monotonic() - begun


def _follow(base: str, waiting: list[str], thread: int, done: Event) -> int:
    pause, begun, count = PHONE_SECONDS / PHONES, time.monotonic(), 0
    tickets = itertools.cycle(waiting[thread::THREADS])
    with httpx2.Client(base_url=base, timeout=60) as phone:
        while not done.wait(begun + (count * THREADS + thread) * pause - time.monotonic()):
            phone.get(f"/tickets/{next(tickets)}").raise_for_status()
            count += 1
    return count


def _seed(platform: Platform) -> list[str]:
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(_SEED, {"day": day_of(clock.now()), "phones": PHONES})
        return [row[0] for row in cursor]
