"""Benchmarks the catalogue with all service items of a district: the search, the import, and the check of proofs with
10,000 items."""

from __future__ import annotations

import gc
import random
import statistics
import time
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx2

from chassis.db.database import Database
from chassis.util.chinese_scripts import to_pinyin, to_traditional
from cli.local.platform import Platform
from services.cases.catalogue import document_kinds, listing, yaml_loader
from services.cases.catalogue.data_import import importer
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.publishing import apply, plan_import
from services.cases.catalogue.validation import circular_and_strange_proofs
from services.cases.catalogue.validation.circular_and_strange_proofs import ProofGraph
from tests.support.factories.official_lists import as_csv, rows
from tests.support.factories.proof_graphs import crossed, ring
from tests.support.servers.processes import wait_until

REAL_LIST = Path("../shared/data/service-items-guangan.csv")
MADE = 1_135
SEARCHES = 1_000
PROOFS = 10_000


def measure_search() -> tuple[float, float]:
    """Return how long `cases` works on one search (95th percentile in milliseconds), among a tenth of a district's
    items and among all."""
    items = [*yaml_loader.shipped().all(), *(ServiceItem(source | {"version": 1}) for source in _imported())]
    typed = list(_queries())
    return _search(Catalogue(items[::10]), typed), _search(Catalogue(items), typed)


def _search(catalogue: Catalogue, typed: list[str]) -> float:
    _ = catalogue.index
    spent = []
    for q in typed:
        begin = time.perf_counter()
        listing.list_items(catalogue, q, Filter(), None, None, with_facets=True)
        spent.append(time.perf_counter() - begin)
    return _p95_ms(spent)


def measure_import(platform: Platform) -> float:
    """Return the milliseconds for each item that the import of a district's list takes, from the file to the commit."""
    database = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    begin = time.perf_counter()
    sources = _sources()
    plan = plan_import(database, sources)
    with database.transaction() as session:
        apply(session, plan, datetime.now(UTC))
    return (time.perf_counter() - begin) * 1_000 / len(sources)


def measure_requests(platform: Platform) -> float:
    """Return how long a client waits for one search over the API (95th percentile in milliseconds).

    The queries are those of `measure_search`, and the list of the district is imported already.
    """
    with httpx2.Client(base_url=platform.environment["ONEHALL_BASE_URL"]) as client:
        wait_until("what was imported is found", lambda: _total(client) > MADE - 10, 30)
        spent = []
        for q in _queries():
            begin = time.perf_counter()
            client.get("/api/v1/items", params={"q": q}).raise_for_status()
            spent.append(time.perf_counter() - begin)
    return _p95_ms(spent)


def measure_proofs() -> dict[str, tuple[float, float]]:
    """Return the milliseconds of CPU time that the check of proofs takes for few and for many items, in two catalogues.

    In the first one each item needs three others, and in the second one all items form one cycle.
    """
    return {
        "proofs checked": (_check(crossed(PROOFS // 10), cycles=0), _check(crossed(PROOFS), cycles=0)),
        "proofs in one circle": (_check(ring(PROOFS // 10), cycles=1), _check(ring(PROOFS), cycles=1)),
    }


def _check(items: list[dict[str, Any]], cycles: int) -> float:
    # otherwise a full collection, which takes longer than the small check, falls into one measurement by chance
    gc.collect()
    begin = time.process_time()
    found = len(
        list(circular_and_strange_proofs.errors_of(ProofGraph.of(items, document_kinds.document_kinds_of(items))))
    )
    spent = (time.process_time() - begin) * 1_000
    if found != cycles:
        raise RuntimeError(f"{found} circles were found where {cycles} are")
    return spent


def _sources() -> list[dict[str, Any]]:
    content = REAL_LIST.read_bytes() if REAL_LIST.is_file() else as_csv(rows(MADE))
    shipped = {each.code: each.description for each in yaml_loader.shipped().all()}
    read = importer.ListReader().read([("list", content)], shipped.values())
    return [each for each in read.sources if each["code"] not in shipped]


def _imported() -> list[dict[str, Any]]:
    return [each for source in _sources() for each in compile_source(source, online=False)]


def _queries() -> Iterator[str]:
    return queries([each["name"]["zh-Hans"] for each in _imported()])


def queries(names: list[str]) -> Iterator[str]:
    """Yield queries as people type them: parts of the items' names in both scripts, in pinyin, as initials or with a
    typo, and everyday words."""
    chosen = random.Random(1)
    words = (
        "居住证",
        "上户口",
        "开店",
        "怎么办理居住证",
        "孩子生了怎么给他办户口",
        "失业了怎么领钱",
        "how can I get my money back from the hospital",
        "residence permit",
        "residense permit",
        "elderly",
        "证",
        "登记",
    )
    for number in range(SEARCHES):
        name = chosen.choice(names)
        begin = chosen.randrange(max(1, len(name) - 6))
        part = name[begin : begin + chosen.randint(2, 8)]
        typo = part[:1] + part[2:3] + part[1:2] + part[3:]
        syllables = to_pinyin(part)
        initials = "".join(syllable[:1] for syllable in syllables)
        kinds = (part, name, to_traditional(part), "".join(syllables), initials, typo, chosen.choice(words))
        yield kinds[number % len(kinds)]


def _total(client: httpx2.Client) -> int:
    return int(client.get("/api/v1/items", params={"limit": 1}).json()["total"])


def _p95_ms(spent: list[float]) -> float:
    return statistics.quantiles(spent, n=20)[18] * 1_000
