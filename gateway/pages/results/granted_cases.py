"""An officer downloads the granted cases of one service, for a range of completed days."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Mapping, Sequence
from typing import Annotated, Final

from fastapi import Query
from starlette.responses import Response, StreamingResponse

from chassis.domain.responses.granted_cases import BATCH_SIZE, OwnService
from chassis.formats.xlsx import workbooks
from gateway.files.download_names import attachment, build_file_name
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.results.granted_xlsx import GrantedWorkbook
from gateway.rpc.methods import cases
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.page_jobs.description import list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

HERE: Final = "/work/granted"
router = Router(prefix=HERE)

Parameter = Annotated[str, Query(max_length=200)]
FirstDay = Annotated[str, Query(alias="from", max_length=200)]


@router.get("")
async def show_granted_cases(page: ThisPage) -> Response:
    return await _show(page, 200, {})


@router.get("/export.xlsx", dependencies=[MayBeSaved])
async def export_granted_cases(
    page: ThisPage, item: Parameter = "", since: FirstDay = "", until: Parameter = ""
) -> Response:
    translate = page.translate
    try:
        found = await page.call(cases.list_granted_cases, item, since, until)
    except InvalidInput as invalid:
        errors = {fault["pointer"].strip("/"): describe_error(fault, translate) for fault in invalid.faults}
        return await _show(page, 422, errors)
    name = build_file_name(translate.pick(found["item_name"]), f"{since}_{until}", extension="xlsx")
    headers = {"Cache-Control": "no-store", "Content-Disposition": attachment(name)}
    job = PageJob(page, "granted", HERE, f"{translate.pick(found['item_name'])} · {since} – {until}")
    content = _stream_workbook(page, job, found["numbers"], since, until)
    return await job.send(StreamingResponse(content, media_type=workbooks.MEDIA_TYPE, headers=headers))


async def _stream_workbook(
    page: Page, job: PageJob, numbers: list[str], since: str, until: str
) -> AsyncIterator[bytes]:
    """Yield the workbook in one piece, because its columns depend on all rows.

    If an RPC fails, the download is aborted, so that nobody pays from a part of the table.
    """
    book = GrantedWorkbook(page.translate)
    job.begin_stage("collecting", len(numbers))
    for start in range(0, len(numbers), BATCH_SIZE):
        batch = await page.call(cases.list_granted_rows, numbers[start : start + BATCH_SIZE], since, until)
        await asyncio.to_thread(book.add, batch)
        job.advance(BATCH_SIZE)
    sheets = await asyncio.to_thread(book.to_sheets)
    yield await workbooks.workbook(*sheets)


async def _show(page: Page, status: int, errors: Mapping[str, str]) -> Response:
    found = await page.call(cases.list_granted_services)
    return page.render(
        "results/granted_cases.html",
        status,
        services=_list_options(found["services"], page.translate),
        last_completed=found["last_day"],
        max_days=found["max_days"],
        asked=page.request.query_params,
        errors=errors,
        jobs=await list_jobs(page, HERE),
    )


def _list_options(services: Sequence[OwnService], translate: Catalogue) -> list[tuple[str, str]]:
    counts = Counter(translate.pick(service["name"]) for service in services)
    options = []
    for service in services:
        label = translate.pick(service["name"])
        if counts[label] > 1:
            label += f" · {translate.pick(service['region_name'])} · {service['code']}"
        options.append((service["code"], label))
    return sorted(options, key=lambda option: option[1])
