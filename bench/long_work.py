"""Runs the longest work of the pages on an input and on a tenth of it, while somebody else opens the home page."""

from __future__ import annotations

import time
import uuid
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import partial
from typing import Final

import httpx2
from sqlalchemy import text

from bench.support import guide_list
from bench.support.bystander import Bystander
from bench.support.case_copies import copy_case
from bench.support.results_table import Result
from chassis.db.database import Database
from chassis.domain.working_days import day_of
from chassis.util import clock
from chassis.util.pagination import encode
from cli.demo import offers
from cli.demo.stories import ITEM
from cli.local.platform import Platform
from services.cases.archive.ended_cases import MAX_CASES
from services.cases.core.encryption import ciphers_of
from tests.support.browsers.page_client import browsing
from tests.support.factories.demo_users import People
from tests.support.factories.id_numbers import new_id_number

MAX_SLOWDOWN: Final = 3
_GROWTH: Final = 10
_CASES: Final = 10_000
_DAYS: Final = 20
_OFFERS: Final = 5_000
_TIMEOUT: Final = 600
_REFRESH_SECONDS: Final = 0.5

_COPIES: Final = text(
    "SELECT number FROM cases WHERE applicant = md5(number) ORDER BY number OFFSET :offset LIMIT :limit"
)


def measure(platform: Platform) -> Iterator[Result]:
    """The platform must be a new demo."""
    base = platform.environment["ONEHALL_BASE_URL"]
    database = Database(platform.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    _add_granted_cases(platform, database)
    bystander = Bystander(platform)
    with browsing(base, "supervisor") as pages:
        download = partial(_download_batch, pages, database)
        yield from _compare(bystander, f"a batch of {MAX_CASES} case files", download, MAX_CASES)
        yield from _compare(bystander, f"a workbook of {_CASES:,} granted cases", partial(_export, pages), _DAYS)
    with browsing(base, "editor") as pages:
        yield from _compare(bystander, f"a list of {_OFFERS:,} offers", partial(_upload_offers, pages), _OFFERS)
    with browsing(base, "operator") as pages:
        name = f"a dry run of {guide_list.GUIDES:,} guides"
        yield from _compare(bystander, name, partial(_check_guides, pages), guide_list.GUIDES)


def _compare(bystander: Bystander, name: str, work: Callable[[int], None], size: int) -> Iterator[Result]:
    # the first run loads modules, templates and fonts
    work(1)
    small = bystander.observe(partial(work, size // _GROWTH))
    large = bystander.observe(partial(work, size))
    yield Result(f"{name}, in home pages", f"{large.units:,.0f}")
    label = f"  CPU over that of a tenth of it ({large.cpu:.1f}/{small.cpu:.1f} s)"
    yield Result.at_most(label, large.cpu / small.cpu, _GROWTH, "{:.1f}")
    label = f"  the home page beside it over without ({large.busy_page * 1000:.1f}/{large.idle_page * 1000:.1f} ms)"
    yield Result.at_most(label, large.slowdown, MAX_SLOWDOWN, "{:.1f}")


def _add_granted_cases(platform: Platform, database: Database) -> None:
    people = People(platform)
    number = people.file_with_photo()
    people.close(number)
    people.leave()
    ciphers = ciphers_of(platform.environment["ONEHALL_CASES_KEY"], None)
    with database.transaction() as session:
        copy_case(session, ciphers, number, _CASES, days=_DAYS, varied="full_name", is_same_holder=False)
        session.execute(text("ANALYZE"))


def _download_batch(pages: httpx2.Client, database: Database, count: int) -> None:
    # each size has other cases, because Typst caches what it has laid out
    with database.transaction() as session:
        numbers = session.execute(_COPIES, {"offset": 2 * count, "limit": count + 1}).scalars().all()
    batch = {"cursor": encode(numbers[0]), "last": encode(numbers[-1])}
    pages.get("/department/archive/batch", params=batch, timeout=_TIMEOUT).raise_for_status()


def _export(pages: httpx2.Client, days: int) -> None:
    today = day_of(clock.now())
    asked = {"item": ITEM, "from": str(today - timedelta(days=days)), "until": str(today - timedelta(days=1))}
    pages.get("/work/granted/export.xlsx", params=asked, timeout=_TIMEOUT).raise_for_status()


def _upload_offers(pages: httpx2.Client, count: int) -> None:
    sheet = "姓名,身份证号,补贴金额\n" + "".join(f"陈大山,{new_id_number()},600\n" for _ in range(count))
    typed = {"title": "冬季", "last_day": str(day_of(clock.now()) + timedelta(days=30)), "key": str(uuid.uuid4())}
    files = {"file": ("list.csv", sheet.encode())}
    pages.post(f"/department/offers/new/{offers.ITEM}", data=typed, files=files, timeout=_TIMEOUT).raise_for_status()


def _check_guides(pages: httpx2.Client, count: int) -> None:
    files = {"files": ("guides.csv", guide_list.generate(count))}
    shown = pages.post("/operator/imports", files=files, timeout=_TIMEOUT).raise_for_status()
    while "refresh" in shown.headers:
        time.sleep(_REFRESH_SECONDS)
        shown = pages.get(shown.url, timeout=_TIMEOUT).raise_for_status()
    if 'name="_version"' not in shown.text:
        raise RuntimeError("the dry run has not ended with a preview")
