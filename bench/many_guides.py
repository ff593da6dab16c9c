"""Compares the demo with a demo that has also imported and opened thousands of service guides.

Both platforms run side by side and take turns, so that other load on the machine slows them alike. Requests and starts
are compared by CPU time, which such load changes least.
"""

from __future__ import annotations

import asyncio
import os
import re
import resource
import statistics
import subprocess
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime
from functools import partial
from itertools import cycle
from pathlib import Path
from urllib.parse import urlencode

import httpx2
import psutil  # type: ignore[import-untyped]
from sqlalchemy import text

from bench import capacity, catalogue_search, citizen_pages, item_saves
from bench.filing_cost import cpu_by_process
from bench.support import guide_list
from bench.support.filings import filing, own_filing, prepare, token_at_counter
from bench.support.http_load import Request, send
from bench.support.results_table import Result
from chassis.db.database import Database
from cli.local.platform import Platform
from services.cases.catalogue import store
from services.cases.catalogue.source import publishing
from services.cases.catalogue.subject_question import SUBJECT
from services.cases.item_editing.linking import commands as linking
from tests.support.servers.processes import wait_until

ROUNDS, REQUESTS = 10, 25
_TIMEOUT = 600
_CLIENT = httpx2.Client(timeout=_TIMEOUT, headers={"Connection": "close"})
_SERVING = re.compile(r"(gateway|cases)(-\d+)?|database, for cases")

_GUIDES = "published_items JOIN item_versions USING (code, version) WHERE published_at >= :since"
_LIST = text(
    f"SELECT code, content #>> '{{name,zh-Hans}}' AS name, content -> 'documents' -> 0 IS NOT NULL AS has_documents"  # noqa: S608
    f" FROM {_GUIDES} ORDER BY code"
)
# a guide that needs no upload, like the demo's filing
_LINKED = text(
    f"""
    SELECT code FROM {_GUIDES} AND content ->> 'audience' <> 'company'
        AND jsonb_path_exists(content, '$.documents[*] ? (@.is_own_id == true).proofs[0]')
        AND NOT jsonb_path_exists(content, '$.documents[*] ? (@.required == true && !exists(@.is_own_id))')
    ORDER BY code LIMIT 1
    """  # noqa: S608
)
_NEWEST = text("SELECT code, version FROM item_versions ORDER BY published_at DESC, version DESC, code LIMIT 1")
# five more imports would take five times as long, and end in the same rows
_COPY = text(
    f"""
    WITH added AS (
        INSERT INTO item_versions (code, version, origin, content, digest, published_at)
        SELECT code || n, version, origin, content - 'official_code' || jsonb_build_object(
            'code', code || n, 'region', '5117' || n || substr(content ->> 'region', 4, 1), 'promised_days', n,
            'guide', coalesce(content -> 'guide', '{{}}') || jsonb_build_object(
                'place', jsonb_build_object('zh-Hans', concat(n, content #>> '{{guide,place,zh-Hans}}')))
        ), digest, published_at FROM generate_series(1, 5) AS n, {_GUIDES}
        RETURNING code, version
    )
    INSERT INTO published_items (code, version) SELECT code, version FROM added
    """  # noqa: S608
)


def measure(demo: Platform, city: Platform, guides: Path | None) -> Iterator[Result]:
    """Both platforms must be new. `city` gets the list `guides`, or a generated one."""
    for platform in (demo, city):
        platform.up()
    if guides is None:
        guides = city.state.folder / "guides.csv"
        guides.write_bytes(guide_list.generate())
    database = Database(city.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    _wait_for_catalogue(city, database)
    since = {"since": datetime.now(UTC)}

    yield from _beside_filings("import", partial(_import, city, guides), demo, city, database)
    with database.transaction() as session:
        rows = session.execute(_LIST, since).all()
    codes = [row.code for row in rows if row.has_documents]
    name = f"opening {len(codes):,} of {len(rows):,} guides"
    yield from _beside_filings(name, partial(_open, database, codes), demo, city, database)
    confirm = partial(linking.confirm_all_sure, database, "bench")
    yield from _beside_filings("confirming all sure links", confirm, demo, city, database)

    yield from _requests(demo, city, list(catalogue_search.queries([row.name for row in rows])))
    yield _linked_filing(city, database, since)
    # six districts may cost as much as a second process. The first gets half, because the others share its texts
    yield _memory_ratio("one district", _memory(city), _memory(demo), 1.50)
    yield from item_saves.measure(city)
    yield _ratio("start up to the first search", _start(city), _start(demo), "s", 1.30)
    baseline = _memory(demo)
    demo.down()
    # the restart has closed the pooled connection
    database.dispose()

    with database.transaction() as session:
        session.execute(_COPY, since)
        store.increment_revision(session)
    _wait_for_catalogue(city, database)
    yield _memory_ratio("six districts", _memory(city), baseline, 2.00)


def measure_import(platform: Platform) -> Iterator[Result]:
    """Time the import of a generated list on an otherwise idle platform, until the API lists all its guides."""
    guides = platform.state.folder / "guides.csv"
    guides.write_bytes(guide_list.generate())
    database = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    before = _total(platform)
    begun = time.monotonic()
    _import(platform, guides)
    _wait_for_catalogue(platform, database)
    seconds = time.monotonic() - begun
    count = _total(platform) - before
    yield Result(f"import of {count:,} guides", f"{seconds:.0f} s")
    yield _over_filing(seconds / count, 1 / capacity.capacity(platform))


def _import(platform: Platform, guides: Path) -> None:
    command = [sys.executable, "-m", "cli", "catalogue", "import", str(guides)]
    done = subprocess.run(command, env=os.environ | platform.environment, capture_output=True, text=True, check=False)
    if done.returncode:
        raise RuntimeError(done.stderr[-500:])


def _open(database: Database, codes: Sequence[str]) -> None:
    """Do what `onehall catalogue open --all` does, without needing an officer for each department."""
    plan = publishing.plan_opening(database, codes, online=True)
    with database.transaction() as session:
        publishing.apply(session, plan, datetime.now(UTC))


def _beside_filings(
    name: str, change: Callable[[], object], demo: Platform, city: Platform, database: Database
) -> Iterator[Result]:
    """Time a change until people find it, and file cases on both platforms meanwhile."""

    def work() -> None:
        change()
        _wait_for_catalogue(city, database)

    filings = {platform: partial(filing, *prepare(platform)) for platform in (demo, city)}
    spent: dict[Platform, list[float]] = {platform: [] for platform in filings}
    for platform, make in filings.items():
        _send(platform, make, 1)
    begun, used = time.monotonic(), _own_cpu()
    with ThreadPoolExecutor(1) as pool:
        done = pool.submit(work)
        while not done.done():
            for platform, make in filings.items():
                spent[platform].append(_send(platform, make, 1))
            time.sleep(0.5)
        done.result()
    seconds = time.monotonic() - begun
    yield Result(f"{name} ({_own_cpu() - used:.0f} s of CPU)", f"{seconds:.0f} s")
    yield _over_filing(seconds / (_total(city) - _total(demo)), statistics.median(spent[demo]))
    yield Result(f"  the slowest filing meanwhile (the demo's: {max(spent[demo]):.2f} s)", f"{max(spent[city]):.2f} s")


def _requests(demo: Platform, city: Platform, queries: Sequence[str]) -> Iterator[Result]:
    makers = {platform: _makers(platform, queries) for platform in (demo, city)}
    for name, aim in makers[demo]:
        of_demo, of_city = _cpu_in_turns((demo, makers[demo][name, aim]), (city, makers[city][name, aim]))
        yield _ratio(name, of_city, of_demo, "ms", aim)


def _linked_filing(city: Platform, database: Database, since: Mapping[str, datetime]) -> Result:
    """Compare the filing of an imported service that has linked documents with that of the demo's service."""
    with database.transaction() as session:
        code = session.execute(_LINKED, since).scalar_one()
    # at a counter the clerk has read the ID card, so it is waived
    token = token_at_counter(city)
    _, form = prepare(city)
    url = f"{city.environment['ONEHALL_BASE_URL']}/api/v1/items/{code}/known-answers"
    known = _CLIENT.get(url, headers={"Authorization": f"Bearer {token}"}).raise_for_status().json()
    example = _CLIENT.get(url.removesuffix("/known-answers")).raise_for_status().json()["example"]
    subject = {SUBJECT: example[SUBJECT]} if SUBJECT in example else {}
    linked = partial(own_filing, token, code, known["answers"] | subject)
    of_demo, of_linked = _cpu_in_turns((city, partial(filing, token, form)), (city, linked))
    return _ratio("filing a linked guide", of_linked, of_demo, "ms", 1.00)


def _cpu_in_turns(*loads: tuple[Platform, Callable[[], Request]]) -> list[float]:
    """Return the milliseconds of CPU time that a request of each load takes."""
    spent: list[list[float]] = [[] for _ in loads]
    for _ in range(1 + ROUNDS):
        for (platform, make), rounds in zip(loads, spent, strict=True):
            before = serving_cpu(platform)
            _send(platform, make, REQUESTS)
            rounds.append((serving_cpu(platform) - before) * 1000 / REQUESTS)
    # the first round warms up
    return [statistics.mean(rounds[1:]) for rounds in spent]


def _makers(platform: Platform, queries: Sequence[str]) -> dict[tuple[str, float], Callable[[], Request]]:
    """Return what makes each kind of request, by its name and aim."""
    cookies = citizen_pages.sign_in(platform.environment["ONEHALL_BASE_URL"], "citizen")
    page = partial(Request, headers=("Accept: text/html", f"Cookie: {cookies}"))
    typed = cycle(urlencode({"q": q}) for q in queries)
    return {
        ("a filing", 1.15): partial(filing, *prepare(platform)),
        ("a list of cases", 1.15): partial(page, "/cases"),
        ("the home page", 1.15): partial(page, "/"),
        ("a search on the page", 2.00): lambda: page(f"/?{next(typed)}"),
        ("a search over the API", 2.00): lambda: Request(f"/api/v1/items?{next(typed)}"),
    }


def _send(platform: Platform, make: Callable[[], Request], count: int) -> float:
    requests, port = [make() for _ in range(count)], int(platform.environment["ONEHALL_PORT"])
    status = 201 if requests[0].method == "POST" else 200
    return asyncio.run(send(port, requests.__getitem__, count=count, connections=1, expect=status))


def _start(platform: Platform) -> float:
    platform.down()
    platform.up()
    wait_until("a search is answered", lambda: _total(platform, q="居住证") > 0, _TIMEOUT)
    return sum(cpu_by_process(platform).values())


def _wait_for_catalogue(platform: Platform, database: Database) -> None:
    # `cases` publishes the shipped items when it first loads the catalogue, so an earlier count would lack them
    wait_until("the catalogue is loaded", lambda: _total(platform), _TIMEOUT)
    with database.transaction() as session:
        versions = store.load_published_versions(session).values()
        newest = session.execute(_NEWEST).one()
    expected = len(versions), sum(each.is_online for each in versions)
    wait_until(
        "all items are listed", lambda: (_total(platform), _total(platform, online="true")) == expected, _TIMEOUT
    )
    # links change neither count
    url = f"{platform.environment['ONEHALL_BASE_URL']}/api/v1/items/{newest.code}"
    wait_until("the last change is shown", lambda: _CLIENT.get(url).json().get("version") == newest.version, _TIMEOUT)


def _total(platform: Platform, **filters: str) -> int:
    url = f"{platform.environment['ONEHALL_BASE_URL']}/api/v1/items"
    return int(_CLIENT.get(url, params=filters | {"limit": "1"}).json().get("total", 0))


def serving_cpu(platform: Platform) -> float:
    spent = cpu_by_process(platform)
    return sum(seconds for name, seconds in spent.items() if _SERVING.fullmatch(name))


def _own_cpu() -> float:
    return sum(sum(resource.getrusage(who)[:2]) for who in (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))


def _memory(platform: Platform) -> float:
    return float(psutil.Process(platform.pids("cases")[0]).memory_info().rss / 1e6)


def _over_filing(guide_seconds: float, filing_seconds: float) -> Result:
    """A change validates and stores each guide once, as a filing does with its form, so it may take as long."""
    name = f"  each guide of the list over a filing ({guide_seconds * 1000:.1f}/{filing_seconds * 1000:.1f} ms)"
    return Result.at_most(name, guide_seconds / filing_seconds, 1.00)


def _memory_ratio(name: str, city: float, demo: float, aim: float) -> Result:
    return Result.at_most(f"memory of cases, {name} over the demo ({city:.0f}/{demo:.0f} MB)", city / demo, aim)


def _ratio(name: str, city: float, demo: float, unit: str, aim: float) -> Result:
    return Result.at_most(f"{name}, CPU over the demo's ({city:.1f}/{demo:.1f} {unit})", city / demo, aim)
