"""Case files: an officer downloads one, and a supervisor those of a period, batch by batch."""

from __future__ import annotations

from datetime import timedelta
from functools import partial
from typing import Annotated, Any, Final

from fastapi import Query
from starlette.responses import Response

from chassis.domain.working_days import day_of
from chassis.util import clock
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases
from gateway.usecases.archive.download import Download, list_first_and_last
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.page_jobs.description import list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

HERE: Final = "/department/archive"
router = Router()

Parameter = Annotated[str, Query(max_length=200)]


@router.get("/cases/{number:code}/package", dependencies=[MayBeSaved])
async def download_package(page: ThisPage, number: str, internal: bool = False) -> Response:
    return await Download(page.request, page.actor, with_internal=internal).send_case(number)


@router.get(HERE)
async def show_batch(
    page: ThisPage, ended_from: Parameter = "", ended_until: Parameter = "", cursor: Parameter = ""
) -> Response:
    if not ended_from and not ended_until:
        end_of_last_month = day_of(clock.now()).replace(day=1) - timedelta(days=1)
        ended_from = end_of_last_month.replace(day=1).isoformat()
        ended_until = end_of_last_month.isoformat()
    try:
        batch = await page.call(cases.list_ended_cases, ended_from or None, ended_until or None, None, cursor or None)
    except InvalidInput as invalid:
        return _show_error(page, ended_from, ended_until, invalid)
    return _show(page, ended_from, ended_until, batch=batch, cursor=cursor, errors={}, jobs=await list_jobs(page, HERE))


@router.get(f"{HERE}/batch", dependencies=[MayBeSaved])
async def download_batch(
    page: ThisPage,
    ended_from: Parameter = "",
    ended_until: Parameter = "",
    cursor: Parameter = "",
    last: Parameter = "",
    internal: bool = False,
) -> Response:
    try:
        batch = await page.call(
            cases.list_ended_cases, ended_from or None, ended_until or None, None, cursor or None, last or None
        )
    except InvalidInput as invalid:
        return _show_error(page, ended_from, ended_until, invalid)
    job = PageJob(page, "archive", HERE, " – ".join(list_first_and_last(batch)))
    job.begin_stage("collecting", len(batch["items"]))
    download = Download(page.request, page.actor, with_internal=internal)
    return await job.respond(partial(download.send_batch, batch, job.advance))


def _show_error(page: Page, ended_from: str, ended_until: str, invalid: InvalidInput) -> Response:
    fault = invalid.faults[0]
    field = "ended_until" if fault["pointer"] == "/ended_until" else "ended_from"
    return _show(page, ended_from, ended_until, 422, batch=None, errors={field: describe_error(fault, page.translate)})


def _show(page: Page, ended_from: str, ended_until: str, status: int = 200, **context: Any) -> Response:
    period = {"ended_from": ended_from, "ended_until": ended_until}
    return page.render("archive/batch.html", status, period=period, **context)
