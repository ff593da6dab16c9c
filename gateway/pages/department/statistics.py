"""Statistics of a department's cases as tables, with bars that show the same."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import APIRouter, Query
from starlette.responses import Response

from contracts.errors import InvalidInput
from gateway.exports.statistics import cases_xlsx
from gateway.files.download_names import attachment, name_with
from gateway.files.xlsx.workbooks import MEDIA_TYPE
from gateway.pages.cases.case_lists import is_staff
from gateway.problems import sentence
from gateway.rpc_methods import cases
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import Searched

router = APIRouter(prefix="/work/statistics")

MINUTE, DAY = 60, 86_400
BAR: Final = 100
"""The length of the longest bar in a table. All others are in proportion to it."""


@router.get("")
async def show_statistics(
    page: ThisPage,
    since: Annotated[Searched, Query(alias="from")] = "",
    until: Searched = "",
    department: Annotated[str | None, Query(max_length=64)] = None,
    region: Annotated[str | None, Query(max_length=64)] = None,
) -> Response:
    asked = (department or None, None)
    faults: dict[str, str] = {}
    try:
        figures = await page.call(cases.get_case_statistics, *asked, since or None, until or None, region or None)
    except InvalidInput as error:
        faults = {fault["pointer"].strip("/"): sentence(fault, page.say) for fault in error.faults}
        figures = await page.call(cases.get_case_statistics, *asked, None, None, region or None)
    said = {"from": since or figures["from"], "until": until or figures["until"]}
    return page.render(
        "department/statistics.html",
        422 if faults else 200,
        figures=figures,
        faults=faults,
        said=said,
        department=department,
        region=region,
        everywhere=_address(department, said) if region else "",
        region_address=lambda code: _address(department, said, code),
        cases_of=partial(_cases_of, figures["region"]) if is_staff(page) else None,
        workbook=_address(department, {name: figures[name] for name in said}, region or "", ".xlsx"),
        bars={name: _bars(figures[name]) for name in ("months", "regions", "channels", "items")},
        percent=_percent,
        lasted=partial(_lasted, page),
    )


@router.get(".xlsx", dependencies=[MayBeSaved])
async def download_statistics(
    page: ThisPage,
    since: Annotated[Searched, Query(alias="from")] = "",
    until: Searched = "",
    department: Annotated[str | None, Query(max_length=64)] = None,
    region: Annotated[str | None, Query(max_length=64)] = None,
) -> Response:
    """Return the tables of the page as an Excel workbook."""
    asked = (department or None, None, since or None, until or None, region or None)
    figures = await page.call(cases.get_case_statistics, *asked)
    period = (figures["from"], figures["until"])
    saved = attachment(name_with(page.say("figures.title"), *period, ending="xlsx"), f"{'-'.join(period)}.xlsx")
    headers = {"Content-Disposition": saved, "Cache-Control": "no-store"}
    return Response(await cases_xlsx.written(figures, page.say), media_type=MEDIA_TYPE, headers=headers)


def _address(department: str | None, said: Mapping[str, str], region: str = "", ending: str = "") -> str:
    """Return the URL of this page with the statistics of one region, or of all regions if none is named. With an
    `extension`, it is the URL of the file with the same statistics."""
    query = {"department": department, "region": region, **said}
    return f"/work/statistics{ending}?{urlencode({name: value for name, value in query.items() if value})}"


def _cases_of(region: str | None, **filters: str | None) -> str:
    """Return the URL of the list of cases behind a number. It has the same region and filters as the number, because
    the reader may be allowed to see more cases than were counted."""
    chosen = {**filters, "region": region}
    return f"/cases?{urlencode({name: value for name, value in chosen.items() if value})}"


def _bars(rows: Iterable[Mapping[str, Any]]) -> list[int]:
    """Return the length of the bar of each row, in proportion to the number of filings."""
    filed = [row["filed"] for row in rows]
    most = max(filed, default=0) or 1
    return [round(count * BAR / most) for count in filed]


def _lasted(page: Page, seconds: int | None) -> str:
    """Return a duration in words. It is in minutes, hours or days, depending on what is easiest to read."""
    if seconds is None:
        return "–"
    for words, length, most in (("figures.in-minutes", MINUTE, 60), ("figures.in-hours", 60 * MINUTE, 48)):
        if seconds < most * length:
            # show at least 1, since no answer takes no time at all
            return page.say(words, count=max(1, round(seconds / length)))
    return page.say("figures.in-days", count=round(seconds / DAY))


def _percent(share: float | None) -> str:
    return "–" if share is None else f"{share * 100:.1f} %"
