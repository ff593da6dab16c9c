"""Measures how long a citizen with a thousand cases waits for their own pages. The time is compared with an empty call
through the gateway."""

from __future__ import annotations

import asyncio
import statistics
import time
from contextlib import closing

import httpx2
import psycopg2

from bench.support import seed_cases
from bench.support.backfills import run_backfills
from bench.support.filings import measure_empty_call
from bench.support.http_load import RESPONSE_TIMEOUT, Connection, Request
from cli.demo.stories import ITEM, PASSWORD
from cli.local.platform import Platform
from services.cases.catalogue.yaml_loader import shipped

USERNAME = "citizen2"
"""The citizen who gets the thousand cases. Other measurements file nothing for this citizen."""
CASES = 1_000
READS = 300
PAGES = {"my cases": "/cases", "the first page": "/"}


def measure(platform: Platform) -> tuple[float, dict[str, float]]:
    """Return the time of an empty call through the gateway, and the time of each page. All are medians in
    milliseconds."""
    _fill(
        platform.environment["ONEHALL_CASES_DATABASE_URL"],
        platform.environment["ONEHALL_CASES_KEY"],
        account_of(platform, USERNAME),
    )
    run_backfills(platform)
    empty = measure_empty_call(platform)
    cookies = sign_in(platform.environment["ONEHALL_BASE_URL"], USERNAME)
    port = int(platform.environment["ONEHALL_PORT"])
    return empty, {name: asyncio.run(read(port, path, cookies)) for name, path in PAGES.items()}


def _fill(url: str, key: str, citizen: str) -> None:
    """Give the citizen a thousand cases.

    They belong to a service item that exists, because the pages use its texts to say what is missing.
    """
    seed_cases.fill(url, citizen, 1, CASES, own=CASES)
    seed_cases.encrypt_forms(url, key)
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        values = {"item": ITEM, "version": shipped().get(ITEM).version, "citizen": citizen}
        cursor.execute(
            "UPDATE cases SET item = %(item)s, item_version = %(version)s WHERE applicant = %(citizen)s", values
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
