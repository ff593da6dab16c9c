"""The report on a month for the leaders of a city or district: a page, and the same as a PDF and a workbook."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from functools import partial
from typing import Annotated, Final
from urllib.parse import urlencode
from zoneinfo import ZoneInfo

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.formats.xlsx import workbooks
from gateway.files.download_names import attachment, build_file_name
from gateway.http.lazy_routes import Router
from gateway.pages.report.content import name_report, write_content
from gateway.pages.report.pdf import to_pdf
from gateway.pages.report.queries import Report, load_report
from gateway.pages.report.xlsx import to_xlsx
from gateway.web.download_fallback import MayBeSaved
from gateway.web.layout.navigation import REPORT
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput, NotFound, ServiceUnavailable
from onehall.contracts.region_code import RegionCode

router = Router(prefix=REPORT)

Region = Annotated[str, Query(max_length=64)]

_MEDIA_TYPES: Final = {"pdf": "application/pdf", "xlsx": workbooks.MEDIA_TYPE}


@router.get("")
async def show_report(page: ThisPage, month: SearchText = "", region: Region = "") -> Response:
    """Show a month, by default the last complete one."""
    faults = {}
    try:
        report = await _load(page, month, region)
    except InvalidInput as error:
        faults["month"] = describe_error(error.faults[0], page.translate)
        report = await _load(page, "", region)
    return page.render(
        "report/leader_report.html",
        422 if faults else 200,
        report=report,
        content=write_content(report, page.state.zone),
        faults=faults,
        month=month if faults else report.month,
        region=region,
        is_part=bool(region) and region != page.actor.leader_region,
        url=partial(_url, month=report.month, region=region),
    )


@router.get(".pdf", dependencies=[MayBeSaved])
async def download_report_pdf(page: ThisPage, month: SearchText = "", region: Region = "") -> Response:
    return await _download(page, month, region, "pdf", to_pdf)


@router.get(".xlsx", dependencies=[MayBeSaved])
async def download_report_workbook(page: ThisPage, month: SearchText = "", region: Region = "") -> Response:
    return await _download(page, month, region, "xlsx", to_xlsx)


async def _download(
    page: Page, month: str, region: str, extension: str, make: Callable[[Report, ZoneInfo], Awaitable[bytes]]
) -> Response:
    try:
        report = await _load(page, month, region)
    except InvalidInput:
        # the page says what to enter
        return RedirectResponse(_url(month=month, region=region), 303)
    if report.ratings is None or report.cases["is_counting"]:
        # a file is passed on, and stays incomplete for good
        raise ServiceUnavailable("rating" if report.ratings is None else "cases")
    name = build_file_name(name_report(report), report.month, extension=extension)
    headers = {
        "Content-Disposition": attachment(name, f"report-{report.month}.{extension}"),
        "Cache-Control": "no-store",
    }
    content = await make(report, page.state.zone)
    return Response(content, media_type=_MEDIA_TYPES[extension], headers=headers)


async def _load(page: Page, month: str, region: str) -> Report:
    """Raise `InvalidInput` only for the month, because nobody types a region."""
    rpc = page.rpc.by(page.actor)
    where = RegionCode(region).short or None
    if where is None and page.actor.is_leader:
        where = page.actor.leader_region
    try:
        return await load_report(rpc, month.strip(), where, page.translate, page.state.zone)
    except InvalidInput as error:
        if error.faults[0]["pointer"] == "/region":
            raise NotFound("region") from None
        raise


def _url(extension: str = "", *, month: str, region: str) -> str:
    query = {name: value for name, value in (("month", month), ("region", region)) if value}
    return f"{REPORT}{extension}?{urlencode(query)}"
