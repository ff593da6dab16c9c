"""The measurements for each version, and the load that each of them needs. Only one load runs at a time."""

from __future__ import annotations

import asyncio
import json
import statistics
import time
import uuid
from collections.abc import Callable, Iterator
from functools import cache

import httpx2

from bench import citizen_pages
from bench.released.ratios import Quantity
from bench.released.users import CITIZENS, example_form, log_in, token_of
from bench.released.versions import Version
from bench.startup_and_idle import cpu_shares
from bench.support import resource_usage
from bench.support.filings import filing
from bench.support.http_load import Connection, Request, send
from bench.support.mailbox import Mails

FILINGS, CONNECTIONS = 240, 16
"""With fewer filings in a turn, the pauses before the last email would weigh more than the work."""
READS, LOGINS = 12, 2
"""How often each thing is done in one turn."""
API_READS, LISTED = 400, 20
_FILLED: set[str] = set()
"""The names of the versions in which many cases have been filed. Their worklists are no longer compared, because a page
has 20 cases in some versions, and 50 in others."""
SETTLING = 60
"""For this many seconds after its start, a new platform still does work that is done only once."""
IDLE_TIMEOUT, IDLE_CPU_SHARE = 30, 0.25
"""After a load, a version counts as idle again when its processes use less than the share `IDLE_CPU_SHARE` of one core.
It also does after `IDLE_TIMEOUT` seconds."""

Measured = Iterator[tuple[Quantity, float]]
Measure = Callable[[Version], Measured]

START = Quantity("start of a machine that is set up", "s")
MEMORY = Quantity("memory of the idle platform", "MB")
OWN_MEMORY = Quantity("the same without database and broker", "MB", aim=0.8)
MAIL = Quantity("from a filing to its mail when idle", "ms")
LOGIN = Quantity("login at a relying party, signed in", "ms")
LOGIN_WITH_PASSWORD = Quantity("the same with the password", "ms")
CPU = Quantity("a filing with its mail, CPU of all processes", "ms")

WITH_UUIDS = Quantity("filings a second, mails out, keys are UUIDs", "", more_is_better=True, aim=1 / 1.35)
WITH_OTHER_KEYS = Quantity("the same, other keys", "", more_is_better=True, aim=1 / 1.35)
KEYS: dict[Quantity, Callable[[], str]] = {
    WITH_UUIDS: lambda: str(uuid.uuid4()),
    WITH_OTHER_KEYS: lambda: f"filing-{uuid.uuid4().hex}",
}
"""Maps each kind of filing to the function that makes its idempotency keys."""

CASE_READS = Quantity("reads of a case over the API, a second", "", more_is_better=True, aim=1 / 1.55)
LIST_READS = Quantity("lists of 20 of a person's cases, a second", "", more_is_better=True, aim=1 / 1.7)

PAGE_AIM = 0.75
WORKLIST = Quantity("worklist of an officer", "ms", aim=PAGE_AIM)
PAGES = {
    Quantity("first page of a citizen", "ms"): ("citizen", "/"),
    Quantity("my applications", "ms", aim=PAGE_AIM): ("citizen", "/cases"),
    Quantity("a case, for the citizen", "ms", aim=PAGE_AIM): ("citizen", "/cases/{number}"),
    WORKLIST: ("officer", "/work"),
    Quantity("a case, for the officer", "ms", aim=PAGE_AIM): ("officer", "/cases/{number}"),
}
"""Maps each page that is measured to the person who reads it, and to its path. Every version has these paths."""


def measure_start(version: Version) -> Measured:
    version.down()
    yield START, version.up()


def measure_memory(version: Version) -> Measured:
    running = resource_usage.processes(version.state)
    time.sleep(max(0, running[0].create_time() + SETTLING - time.time()))
    yield MEMORY, resource_usage.memory(version.state)
    yield OWN_MEMORY, resource_usage.own_memory(version.state)


def measure_mail(version: Version) -> Measured:
    """Measure how long a single email takes: file a case, and wait for the email about it."""
    token = token_of(version.base, CITIZENS[0])
    form = example_form(version.base, token)
    # the sign-in causes work, too, such as a notice to the citizen
    wait_until_idle(version)
    mails, begun = Mails(version.state), time.time()
    asyncio.run(send(version.port, lambda _: filing(token, form), count=1, connections=1, expect=201))
    yield MAIL, 1000 * (mails.wait_for(1) - begun)


def measure_pages(version: Version) -> Measured:
    number, cookies = _visit(version.base, version.port)
    for quantity, (reader, path) in PAGES.items():
        if quantity == WORKLIST and version.name in _FILLED:
            continue
        page_path = path.format(number=number)
        sent = cookies[reader]
        if number in page_path:
            sent = _open_case(version.base + page_path, sent)
        yield quantity, asyncio.run(citizen_pages.read(version.port, page_path, sent, READS))


def _open_case(url: str, cookies: str) -> str:
    """Open a case once, and return the cookies that a browser has then. So the views that are measured have no news.
    The first view after a change costs one more RPC, which marks the news as read."""
    response = httpx2.get(url, headers={"Accept": "text/html", "Cookie": cookies}, timeout=60).raise_for_status()
    kept = dict(cookie.split("=", 1) for cookie in cookies.split("; "))
    kept.update(response.cookies)
    return "; ".join(f"{name}={value}" for name, value in kept.items())


def measure_api(version: Version) -> Measured:
    number = _fill_list(version.base, version.port)
    headers = (f"Authorization: Bearer {token_of(version.base, CITIZENS[-1])}",)
    yield CASE_READS, _measure_rate(version, Request(f"/api/v1/cases/{number}", headers=headers))
    yield LIST_READS, _measure_rate(version, Request(f"/api/v1/cases?limit={LISTED}", headers=headers))


def _measure_rate(version: Version, request: Request) -> float:
    reading = send(version.port, lambda _: request, count=API_READS, connections=CONNECTIONS, expect=200)
    return API_READS / asyncio.run(reading)


@cache
def _fill_list(base: str, port: int) -> str:
    """File more than a page of cases for the last citizen, and return the number of one."""
    token = token_of(base, CITIZENS[-1])
    form = example_form(base, token)
    asyncio.run(send(port, lambda _: filing(token, form), count=LISTED, connections=1, expect=201))
    return asyncio.run(_file_one(port, filing(token, form)))


def measure_logins(version: Version) -> Measured:
    with httpx2.Client(timeout=60) as browser:

        def log_in_with_password() -> None:
            browser.cookies.clear()
            log_in(version.base, browser)

        log_in_with_password()
        yield LOGIN, _median_milliseconds(lambda: log_in(version.base, browser), LOGINS)
        yield LOGIN_WITH_PASSWORD, _median_milliseconds(log_in_with_password, LOGINS)


def measure_filings(version: Version) -> Measured:
    tokens = [token_of(version.base, name) for name in CITIZENS]
    form = example_form(version.base, tokens[0])
    wait_until_idle(version)
    _FILLED.add(version.name)
    before = _cpu_seconds(version)
    for quantity, make_key in KEYS.items():
        yield quantity, FILINGS / _file_many(version, tokens, form, FILINGS, make_key)
    wait_until_idle(version)
    yield CPU, 1000 * (_cpu_seconds(version) - before) / (FILINGS * len(KEYS))


@cache
def _visit(base: str, port: int) -> tuple[str, dict[str, str]]:
    """File a case, and sign its readers in. Return its number, and the cookies of each reader. This is done only once,
    because it takes longer than reading the pages."""
    token = token_of(base, "citizen")
    number = asyncio.run(_file_one(port, filing(token, example_form(base, token))))
    return number, {name: citizen_pages.sign_in(base, name) for name in ("citizen", "officer")}


MEASURES: dict[str, tuple[int, Measure]] = {
    "start": (900, measure_start),
    "memory": (180, measure_memory),
    "mail": (300, measure_mail),
    "pages": (300, measure_pages),
    "api": (300, measure_api),
    "logins": (300, measure_logins),
    "filings": (900, measure_filings),
}
"""Maps each part to its timeout in seconds, and to the function that measures it.

`filings` comes last, because it causes the most load, and the parts before it need an idle platform.
"""

TURNS = {"mail": 10, "pages": 20, "api": 8, "logins": 10, "filings": 3}
"""How often each version has its turn in one round, if it is more than once.

A machine may become twice as slow from one second to the next. So each version does a little, and then it is the next
one's turn.
"""


def wait_until_idle(version: Version) -> None:
    """Wait until the version has finished the work that the last load has caused. Otherwise it would disturb the
    version that is measured next."""
    deadline = time.monotonic() + IDLE_TIMEOUT
    while cpu_shares([resource_usage.processes(version.state)], 1)[0] > IDLE_CPU_SHARE and time.monotonic() < deadline:
        pass


def _file_many(
    version: Version, tokens: list[str], form: dict[str, object], amount: int, key: Callable[[], str]
) -> float:
    """File `amount` cases, and return how many seconds pass until the last email about them is sent."""
    mails, begun = Mails(version.state), time.time()

    def make(number: int) -> Request:
        return filing(tokens[number % len(tokens)], form, key())

    asyncio.run(send(version.port, make, count=amount, connections=CONNECTIONS, expect=201))
    return mails.wait_for(amount) - begun


async def _file_one(port: int, request: Request) -> str:
    connection = await Connection.open(port)
    response = json.loads(await connection.send(request, 201))
    connection.close()
    return str(response["number"])


def _median_milliseconds(action: Callable[[], None], times: int) -> float:
    spent = []
    for _ in range(times):
        begun = time.perf_counter()
        action()
        spent.append(1000 * (time.perf_counter() - begun))
    return statistics.median(spent)


def _cpu_seconds(version: Version) -> float:
    return sum(map(resource_usage.cpu_seconds, resource_usage.processes(version.state)))
