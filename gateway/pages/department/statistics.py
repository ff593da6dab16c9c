"""Statistics of a department's cases as key figures, a chart and tables."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from functools import partial
from typing import Annotated
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import Response

from chassis.formats.xlsx.workbooks import MEDIA_TYPE
from gateway.files.download_names import attachment, build_file_name
from gateway.http.lazy_routes import Router
from gateway.pages.cases.case_lists import is_staff
from gateway.pages.department import statistics_rows, statistics_summary, statistics_xlsx
from gateway.rpc.methods import cases
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput, ServiceUnavailable

router = Router(prefix="/work/statistics")

MINUTE, DAY = 60, 86_400


@router.get("")
async def show_statistics(
    page: ThisPage,
    since: Annotated[SearchText, Query(alias="from")] = "",
    until: SearchText = "",
    department: Annotated[str | None, Query(max_length=64)] = None,
    region: Annotated[str | None, Query(max_length=64)] = None,
) -> Response:
    args = (department or None, None)
    errors: dict[str, str] = {}
    try:
        stats = await page.call(cases.get_case_statistics, *args, since or None, until or None, region or None)
    except InvalidInput as error:
        errors = {
            field_error["pointer"].strip("/"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        stats = await page.call(cases.get_case_statistics, *args, None, None, region or None)
    period_params = {"from": since or stats["from"], "until": until or stats["until"]}
    now = datetime.fromisoformat(stats["as_of"]).astimezone(page.state.zone)
    is_partial = stats["until"] >= f"{now:%Y-%m}"
    return page.render(
        "department/statistics.html",
        422 if errors else 200,
        figures=stats,
        is_partial=is_partial,
        key_figures=statistics_summary.key_figures(stats, is_partial=is_partial),
        chart=statistics_summary.chart(stats["months"]),
        faults=errors,
        period=period_params,
        department=department,
        region=region,
        everywhere=_url(department, period_params) if region else "",
        region_url=lambda code: _url(department, period_params, code),
        department_url=lambda code: _url(code, period_params, region or ""),
        regions=stats["subregions"],
        name_item=partial(statistics_rows.name_item, translate=page.translate),
        name_region=partial(statistics_rows.name_region, translate=page.translate),
        name_department=partial(statistics_rows.name_department, translate=page.translate),
        cases_of=partial(_cases_of, stats["region"]) if is_staff(page) else None,
        workbook=_url(department, {name: stats[name] for name in period_params}, region or "", ".xlsx"),
        percent=_percent,
        lasted=partial(_format_duration, page),
    )


@router.get(".xlsx", dependencies=[MayBeSaved])
async def download_statistics(
    page: ThisPage,
    since: Annotated[SearchText, Query(alias="from")] = "",
    until: SearchText = "",
    department: Annotated[str | None, Query(max_length=64)] = None,
    region: Annotated[str | None, Query(max_length=64)] = None,
) -> Response:
    """Return the tables of the page as an Excel workbook."""
    args = (department or None, None, since or None, until or None, region or None)
    stats = await page.call(cases.get_case_statistics, *args)
    if stats.get("is_counting"):
        # a file is passed on, and stays incomplete for good
        raise ServiceUnavailable("cases")
    period = (stats["from"], stats["until"])
    disposition = attachment(
        build_file_name(page.translate("figures.title"), *period, extension="xlsx"), f"{'-'.join(period)}.xlsx"
    )
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    return Response(await statistics_xlsx.to_xlsx(stats, page.translate), media_type=MEDIA_TYPE, headers=headers)


def _url(department: str | None, period_params: Mapping[str, str], region: str = "", extension: str = "") -> str:
    """Return the URL of this page with the statistics of one region, or of all regions if none is named. With an
    `extension`, it is the URL of the file with the same statistics."""
    query = {"department": department, "region": region, **period_params}
    return f"/work/statistics{extension}?{urlencode({name: value for name, value in query.items() if value})}"


def _cases_of(region: str | None, **filters: str | None) -> str:
    """Return the URL of the list of cases behind a number. It has the same region and filters as the number, because
    the reader may be allowed to see more cases than were counted."""
    chosen = {**filters, "region": region}
    return f"/cases?{urlencode({name: value for name, value in chosen.items() if value})}"


def _format_duration(page: Page, seconds: int | None) -> str:
    """Return a duration in words. It is in minutes, hours or days, depending on what is easiest to read."""
    if seconds is None:
        return "–"
    for words, length, limit in (("figures.in-minutes", MINUTE, 60), ("figures.in-hours", 60 * MINUTE, 48)):
        if seconds < limit * length:
            # show at least 1, since no answer takes no time at all
            return page.translate(words, count=max(1, round(seconds / length)))
    return page.translate("figures.in-days", count=round(seconds / DAY))


def _percent(share: float | None) -> str:
    if share is None:
        return "–"
    # one late case among thousands must not read as none
    shown = min(max(share, 0.001), 0.999) if 0 < share < 1 else share
    return f"{shown * 100:.1f} %"
