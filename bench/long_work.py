"""Runs the longest work of the pages on an input and on a tenth of it, while somebody else opens the home page."""

from __future__ import annotations

import re
import statistics
import time
import uuid
from collections.abc import Callable, Iterator
from datetime import timedelta
from functools import partial
from typing import Any, Final

import httpx2
from sqlalchemy import text

from bench.support import guide_list
from bench.support.bystander import Bystander
from bench.support.case_copies import copy_case
from bench.support.results_table import Result
from chassis.db.database import Database
from chassis.domain.responses.offers import MAX_ROWS
from chassis.domain.working_days import day_of
from chassis.util import clock
from chassis.util.pagination import encode
from cli.demo import offers
from cli.demo.stories import ITEM
from cli.local.platform import Platform
from services.cases.archive.ended_cases import MAX_CASES
from services.cases.core.encryption import ciphers_of
from tests.support.browsers.page_client import browsing
from tests.support.factories import city_workbooks
from tests.support.factories.demo_users import People
from tests.support.factories.id_numbers import new_id_number

MAX_SLOWDOWN: Final = 3
_GROWTH: Final = 10
_CASES: Final = 10_000
_DAYS: Final = 20
_OFFERS: Final = 5_000
_MAX_UNITS: Final = 10
_STAFF: Final = 5_000
_BROWSER: Final = {"User-Agent": "Mozilla/5.0"}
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
        yield _time_list_page(pages)
    with browsing(base, "operator") as pages:
        name = f"a dry run of {guide_list.GUIDES:,} guides"
        yield from _compare(bystander, name, partial(_check_guides, pages), guide_list.GUIDES)
        yield from _compare(
            bystander, f"a city's workbook with {_STAFF:,} staff", partial(_import_staff, pages), _STAFF
        )


def _compare(bystander: Bystander, name: str, work: Callable[[int], object], size: int) -> Iterator[Result]:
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
    _download(pages, "/department/archive/batch", batch)


def _export(pages: httpx2.Client, days: int) -> None:
    today = day_of(clock.now())
    asked = {"item": ITEM, "from": str(today - timedelta(days=days)), "until": str(today - timedelta(days=1))}
    _download(pages, "/work/granted/export.xlsx", asked)


def _time_list_page(pages: httpx2.Client) -> Result:
    url = _upload_offers(pages, MAX_ROWS)
    views = []
    homes = []
    for line in range(0, MAX_ROWS, MAX_ROWS // 20):
        views.append(pages.get(url, params={"line": line}).raise_for_status().elapsed.total_seconds())
        homes.append(pages.get("/").raise_for_status().elapsed.total_seconds())
    units = statistics.median(views) / statistics.median(homes)
    return Result.at_most(f"the page of a list of {MAX_ROWS:,} offers, in home pages", units, _MAX_UNITS, "{:.1f}")


def _upload_offers(pages: httpx2.Client, count: int) -> str:
    """Return the URL of the list."""
    sheet = "姓名,身份证号,补贴金额\n" + "".join(f"陈大山,{new_id_number()},600\n" for _ in range(count))
    typed = {"title": "冬季", "last_day": str(day_of(clock.now()) + timedelta(days=30)), "key": str(uuid.uuid4())}
    files = {"file": ("list.csv", sheet.encode())}
    return str(_wait_for(pages, "POST", f"/department/offers/new/{offers.ITEM}", data=typed, files=files).url)


def _check_guides(pages: httpx2.Client, count: int) -> None:
    files = {"files": ("guides.csv", guide_list.generate(count))}
    shown = _wait_for(pages, "POST", "/operator/imports", files=files)
    if 'name="_version"' not in shown.text:
        raise RuntimeError("the dry run has not ended with a preview")


def _import_staff(pages: httpx2.Client, count: int) -> None:
    # without contacts, so that no invitations are sent beside later measurements
    staff = [[f"陈{chr(0x4E00 + number)}", "审批人员", "民政局", f"chen-{count}-{number}"] for number in range(count)]
    content = city_workbooks.workbook(人员=[["姓名", "角色", "部门", "用户名"], *staff])
    preview = _wait_for(pages, "POST", "/operator/city/workbook", files={"workbook": ("city.xlsx", content)})
    [sealed] = re.findall(r'name="sealed" value="([^"]+)"', preview.text)
    shown = _wait_for(pages, "POST", "/operator/city/workbook/import", files={"sealed": (None, sealed)})
    if "done" not in shown.url.params:
        raise RuntimeError("the workbook was not imported")


def _download(pages: httpx2.Client, url: str, query: dict[str, str]) -> None:
    shown = _wait_for(pages, "GET", url, params=query)
    if "content-disposition" not in shown.headers:
        pages.get(f"{shown.url}/file", timeout=_TIMEOUT).raise_for_status()


def _wait_for(pages: httpx2.Client, method: str, url: str, **sent: Any) -> httpx2.Response:
    """Begin the work as a browser does, and reload its progress page until it has ended."""
    shown = pages.request(method, url, headers=_BROWSER, timeout=_TIMEOUT, **sent).raise_for_status()
    while "refresh" in shown.headers:
        time.sleep(_REFRESH_SECONDS)
        shown = pages.get(shown.url, timeout=_TIMEOUT).raise_for_status()
    return shown
