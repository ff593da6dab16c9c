"""Measures how long a citizen with a thousand cases waits for their own pages. The time is compared with that of a
citizen who has just enough cases to fill the pages."""

from __future__ import annotations

import asyncio
import statistics
import time
from collections.abc import Iterator
from contextlib import closing
from dataclasses import dataclass

import httpx2
import psycopg2

from bench.support import seed_cases
from bench.support.backfills import run_backfills
from bench.support.http_load import RESPONSE_TIMEOUT, Connection, Request
from cli.demo.stories import ITEM, PASSWORD
from cli.local.platform import Platform
from services.cases.catalogue.yaml_loader import shipped

USERNAME = "citizen2"
"""The citizen who gets the thousand cases. Other measurements file nothing for this citizen."""
CASES = 1_000
FEW = 40
FEW_USERNAME = "owner"
TURNS = 10
READS = 300
PAGES = {"my cases": "/cases", "the first page": "/"}


@dataclass(frozen=True, slots=True)
class PageTimes:
    """Medians in milliseconds."""

    name: str
    with_many: float
    with_few: float


def measure(platform: Platform) -> Iterator[PageTimes]:
    """The two citizens take turns, so that other load on the machine slows them alike."""
    _fill(platform)
    run_backfills(platform)
    base = platform.environment["ONEHALL_BASE_URL"]
    port = int(platform.environment["ONEHALL_PORT"])
    of_many = sign_in(base, USERNAME)
    of_few = sign_in(base, FEW_USERNAME)
    for name, path in PAGES.items():
        with_many = []
        with_few = []
        for _ in range(TURNS):
            with_many.append(asyncio.run(read(port, path, of_many, READS // TURNS)))
            with_few.append(asyncio.run(read(port, path, of_few, READS // TURNS)))
        yield PageTimes(name, statistics.median(with_many), statistics.median(with_few))


def _fill(platform: Platform) -> None:
    """Give both citizens their cases, with the same mix of ages and states.

    They belong to a service item that exists, because the pages use its texts to say what is missing.
    """
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    citizen = account_of(platform, USERNAME)
    seed_cases.fill(url, citizen, 1, CASES + FEW, own=CASES + FEW)
    seed_cases.encrypt_forms(url, platform.environment["ONEHALL_CASES_KEY"])
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        values = {"item": ITEM, "version": shipped().get(ITEM).version, "citizen": citizen}
        cursor.execute(
            "UPDATE cases SET item = %(item)s, item_version = %(version)s WHERE applicant = %(citizen)s", values
        )
        cursor.execute("SELECT number FROM cases WHERE applicant = %s ORDER BY number DESC", (citizen,))
        numbers = [number for (number,) in cursor.fetchall()]
        sample = numbers[:: len(numbers) // FEW][:FEW]
        cursor.execute(
            "UPDATE cases SET applicant = %s WHERE number = ANY (%s)", (account_of(platform, FEW_USERNAME), sample)
        )


def account_of(platform: Platform, username: str = "citizen") -> str:
    url = platform.environment["ONEHALL_IDENTITY_DATABASE_URL"]
    with psycopg2.connect(url) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT subject FROM accounts WHERE username = %s", (username,))
        return str(cursor.fetchone()[0])


def sign_in(base: str, username: str) -> str:
    """Sign this person in with a browser, and return the browser's cookies."""
    browser = httpx2.Client(
        base_url=base, follow_redirects=True, headers={"Accept": "text/html"}, timeout=RESPONSE_TIMEOUT
    )
    with browser:
        login = browser.get("/login/start").raise_for_status()
        browser.post(login.url, data={"username": username, "password": PASSWORD}).raise_for_status()
        return "; ".join(f"{cookie.name}={cookie.value}" for cookie in browser.cookies.jar)


async def read(port: int, path: str, cookies: str, count: int = READS) -> float:
    """Return how long the page takes to load, as a median in milliseconds."""
    request = Request(path, headers=("Accept: text/html", f"Cookie: {cookies}"))
    connection, spent = await Connection.open(port), []
    for _ in range(count):
        begun = time.perf_counter()
        await connection.send(request, 200)
        spent.append((time.perf_counter() - begun) * 1000)
    connection.close()
    return statistics.median(spent)
