"""Scalability benchmark: compares a platform with 10,000 cases in its database with one that has 1,000,000, or a given
number.

It measures how long people wait for their own cases, for one case, and for a department's worklist. It also measures
how many cases can be filed in a second, with no other cases and with all of these. Both platforms run at the same time
and are queried in turn, so that other work of the machine slows both.
"""

from __future__ import annotations

import asyncio
import statistics
import time
from contextlib import ExitStack, closing
from dataclasses import dataclass
from pathlib import Path

import psycopg2

from bench import citizen_pages
from bench.capacity import share
from bench.support import seed_cases, seed_city
from bench.support.backfills import run_backfills
from bench.support.filings import filing, prepare
from bench.support.http_load import Connection, Request, send
from cli.demo.oidc_client import Client, sign_in
from cli.demo.stories import PASSWORD
from cli.local import database
from cli.local.platform import Platform
from services.cases.rules.case_number import is_case_number
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

FEW, MANY = 10_000, 1_000_000
TARGETS = {
    "my cases": 1.3,
    "one case": 1.3,
    "a department's worklist": 1.3,
    "a department's figures": 1.2,
    # The aim is the measured ratio. With few cases there is hardly a finding. With many, the page also reads what
    # became of each finding's cases, which `MAX_OUTCOMES` limits.
    "what to mend": 1.6,
}
"""How many times as long each kind of read may take with `MANY` cases as with `FEW`. Other reads have no target."""
REPORT_TARGET = 3.0
"""How many times as long as a department's figures the leaders' report may take to open."""
READS = 600
READS_TIMEOUT = 45
"""The timeout for each kind of read, in seconds. A slow machine makes fewer than `READS` reads in this time."""
ROUNDS = 5
SECONDS_A_ROUND = 4
CONNECTIONS = 8


@dataclass(frozen=True, slots=True)
class Measured:
    """The results for both platforms. In each pair, the value of the platform with few cases comes first.

    `reads` maps the name of what was read to the 95th percentiles of the waiting time in milliseconds. `filings` are
    the cases filed in a second; for them, the first platform has no other cases. `report` is a pair of another
    kind: with many cases, the 95th percentiles of a department's figures and of the leaders' report.
    """

    reads: dict[str, tuple[float, float]]
    filings: tuple[float, float]
    report: tuple[float, float]


def measure(state: Path, port: int, count: int = MANY) -> Measured:
    """Start both platforms, measure them and remove them. One has `FEW` cases, and the other has `count`.

    `port` is the port of the platform with few cases. The port of the other one is higher by a hundred.
    """
    with ExitStack() as stack:
        few = stack.enter_context(fresh(state / "bench-few", port))
        many = stack.enter_context(fresh(state / "bench-many", port + 100))
        for platform in (few, many):
            platform.up()
            seed_cases.publish_items(platform.environment["ONEHALL_CASES_DATABASE_URL"])
        _fill(many, count)
        filings = _filings(few, many)
        _fill(few, FEW)
        reads = _reads(few, many)
        seed_city.add_ratings(many, count // seed_cases.YEARS)
        _checkpoint(many)
        return Measured(reads, filings, measure_report(many))


def measure_report(platform: Platform) -> tuple[float, float]:
    leader = citizen_pages.sign_in(platform.environment["ONEHALL_BASE_URL"], "leader")
    figures = Request("/api/v1/statistics/cases", headers=_signed_in(platform, "officer"))
    report = Request("/report", headers=("Accept: text/html", f"Cookie: {leader}"))
    return _p95([(platform, figures), (platform, report)])


def _fill(platform: Platform, count: int) -> None:
    seed_cases.fill(platform.environment["ONEHALL_CASES_DATABASE_URL"], citizen_pages.account_of(platform), 1, count)
    _renew_items(platform)
    run_backfills(platform)
    _checkpoint(platform)


def _renew_items(platform: Platform) -> None:
    """Let the service items have a new version in the last year. The page of monthly findings then compares the cases
    before and after it, and needs the statistics of a whole year."""
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        # the database refuses to change what was published
        cursor.execute("ALTER TABLE item_versions DISABLE TRIGGER USER")
        cursor.execute("UPDATE item_versions SET published_at = now() - interval '7 months'")
        cursor.execute("ALTER TABLE item_versions ENABLE TRIGGER USER")


def _signed_in(platform: Platform, name: str) -> tuple[str, ...]:
    """Sign this person in, and return the request headers with their access token."""
    base = platform.environment["ONEHALL_BASE_URL"]
    with closing(sign_in(base, Client("app", "http://127.0.0.1:9777/callback"), name, PASSWORD)) as client:
        return (f"Authorization: Bearer {client.token['access_token']}",)


def _requests(platform: Platform) -> dict[str, Request]:
    number = _one_of(platform.environment["ONEHALL_CASES_DATABASE_URL"])
    department = "/api/v1/cases?handler=civil-affairs&sort=limit"
    mine, staff = _signed_in(platform, "citizen"), _signed_in(platform, "officer")
    supervisor = citizen_pages.sign_in(platform.environment["ONEHALL_BASE_URL"], "supervisor")
    return {
        "my cases": Request("/api/v1/cases", headers=mine),
        "one case": Request(f"/api/v1/cases/{number}", headers=staff),
        "a department's worklist": Request(department, headers=staff),
        "a department's cases, filtered": Request("/api/v1/cases?status=refused&channel=kiosk", headers=staff),
        "a department's figures": Request("/api/v1/statistics/cases", headers=staff),
        "what to mend": Request("/work/mend", headers=("Accept: text/html", f"Cookie: {supervisor}")),
    }


def _checkpoint(platform: Platform) -> None:
    """Make the database server write the new rows to disk now. Otherwise it would do so while people file, and slow
    them down."""
    with closing(database.connect(platform.ports["database"], platform.secret["database"])) as connection:
        connection.autocommit = True
        connection.cursor().execute("CHECKPOINT")


def _reads(few: Platform, many: Platform) -> dict[str, tuple[float, float]]:
    of_few, of_many = _requests(few), _requests(many)
    return {name: _p95([(few, of_few[name]), (many, of_many[name])]) for name in of_few}


def _p95(requests: list[tuple[Platform, Request]]) -> tuple[float, float]:
    few, many = (statistics.quantiles(spent, n=20)[18] for spent in asyncio.run(_send_alternately(requests)))
    return few, many


async def _send_alternately(requests: list[tuple[Platform, Request]]) -> list[list[float]]:
    """Send each request repeatedly, always one after the other, and return the latencies in milliseconds.

    The result has one list for each of the requests.
    """
    connections = [await Connection.open(_port(platform)) for platform, _ in requests]
    spent: list[list[float]] = [[] for _ in requests]
    deadline = time.monotonic() + READS_TIMEOUT
    while len(spent[0]) < READS and time.monotonic() < deadline:
        for connection, (_, request), times in zip(connections, requests, spent, strict=True):
            begun = time.perf_counter()
            await connection.send(request, 200)
            times.append((time.perf_counter() - begun) * 1000)
    for connection in connections:
        connection.close()
    return spent


def _filings(few: Platform, many: Platform) -> tuple[float, float]:
    """Return how many cases can be filed in a second on each platform, as the median of several rounds.

    The rounds alternate between the platforms. The emails about the cases are sent between the rounds. A second citizen
    files these cases, so that the citizen whose cases are read gets no more of them.
    """
    count = share(few, 1, SECONDS_A_ROUND).count
    rounds = [[_filed(platform, count) for platform in (few, many)] for _ in range(ROUNDS)]
    to_none, to_many = (statistics.median(speeds) for speeds in zip(*rounds, strict=True))
    return to_none, to_many


def _filed(platform: Platform, count: int) -> float:
    _wait_for_mails(platform)
    token, form = prepare(platform, "citizen2")
    filings = send(_port(platform), lambda _: filing(token, form), count=count, connections=CONNECTIONS, expect=201)
    return count / asyncio.run(filings)


def _wait_for_mails(platform: Platform) -> None:
    with psycopg2.connect(platform.environment["ONEHALL_NOTIFY_DATABASE_URL"]) as connection:
        connection.autocommit = True

        # the list of cases that are late is sent in the morning, so it stays pending
        def is_quiet() -> bool:
            with connection.cursor() as cursor:
                cursor.execute("SELECT count(*) FROM deliveries WHERE status = 'pending' AND next_attempt_at <= now()")
                return int(cursor.fetchone()[0]) == 0

        wait_until("every mail is out", is_quiet, 120)


def _one_of(url: str) -> str:
    """Return the number of a closed case from the middle of the department's cases."""
    with psycopg2.connect(url) as connection, connection.cursor() as cursor:
        cursor.execute(
            "SELECT number FROM cases WHERE department = 'civil-affairs' AND status = 'closed'"
            " AND number < to_char(current_date - 700, 'YYYYMMDD') ORDER BY number DESC LIMIT 1"
        )
        number = str(cursor.fetchone()[0])
    if not is_case_number(number):
        raise ValueError(number)
    return number


def _port(platform: Platform) -> int:
    return int(platform.environment["ONEHALL_PORT"])
