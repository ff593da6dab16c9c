"""The pages on which officers review, cancel and download their department's lists."""

from __future__ import annotations

import asyncio
from functools import partial
from typing import Annotated, Final

from fastapi import Path, Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.offers import Ticks
from gateway.http.lazy_routes import Router
from gateway.pages.department.item_opening import PageNumber
from gateway.pages.offers.export import ListWorkbook, send_workbook
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.confirm_page import Confirmation, is_confirmed, render_confirmation
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.page_jobs.description import list_jobs
from gateway.web.page_jobs.runner import PageJob
from onehall.contracts.errors import ActionNotAllowed, NotFound

HERE: Final = "/department/offers"
router = Router(prefix=HERE)

Line = Annotated[int, Path(ge=1, lt=10**9)]


@router.get("")
async def show_offer_lists(page: ThisPage, number: PageNumber = 1) -> Response:
    found = await page.call(cases.get_offer_lists, number)
    return page.render("offers/lists.html", found=found, number=number, jobs=await list_jobs(page, HERE))


@router.get("/{offer_list:code}")
async def show_offer_list(
    page: ThisPage, offer_list: str, line: Annotated[str, Query(max_length=9)] = "", number: PageNumber = 1
) -> Response:
    return await _show(page, offer_list, int(line) if line.isdecimal() else 0, unread_page=number)


@router.post("/{offer_list:code}")
async def approve_offer_list(page: ThisPage, offer_list: str) -> Response:
    posted = await page.form()
    ticks: Ticks = {"seen_at": text_in(posted, "seen_at"), "groups": [str(tick) for tick in posted.getlist("tick")]}
    try:
        await page.call(cases.approve_offer_list, offer_list, await account_of(page.rpc, page.actor), ticks)
    except ActionNotAllowed as error:
        obstacle = error.args[1]
        if obstacle == "changed":
            await page.call(cases.check_offer_list, offer_list)
        return await _show(page, offer_list, obstacle=obstacle)
    return RedirectResponse(f"{HERE}/{offer_list}", 303)


@router.post("/{offer_list:code}/check")
async def check_offer_list(page: ThisPage, offer_list: str) -> Response:
    await page.form()
    await page.call(cases.check_offer_list, offer_list)
    return RedirectResponse(f"{HERE}/{offer_list}#check", 303)


@router.get("/{offer_list:code}/cancel")
async def ask_to_cancel_list(page: ThisPage, offer_list: str) -> Response:
    found = await page.call(cases.get_offer_list, offer_list)
    return _ask(page, offer_list, found["title"], page.translate("list-offer.cancel-list"))


@router.post("/{offer_list:code}/cancel")
async def cancel_offer_list(page: ThisPage, offer_list: str) -> Response:
    if not is_confirmed(await page.form()):
        return await ask_to_cancel_list(page, offer_list)
    await page.call(cases.cancel_offer_list, offer_list)
    return RedirectResponse(f"{HERE}/{offer_list}", 303)


@router.get("/{offer_list:code}/cancel/{line:id}")
async def ask_to_cancel_offer(page: ThisPage, offer_list: str, line: Line) -> Response:
    rows = (await page.call(cases.get_offer_list, offer_list, line))["rows"]
    if not rows or rows[0]["line"] != line:
        raise NotFound("offer", str(line))
    return _ask(page, offer_list, rows[0]["name"], page.translate("list-offer.cancel-line", line=line))


@router.post("/{offer_list:code}/cancel/{line:id}")
async def cancel_offer(page: ThisPage, offer_list: str, line: Line) -> Response:
    if not is_confirmed(await page.form()):
        return await ask_to_cancel_offer(page, offer_list, line)
    try:
        await page.call(cases.cancel_offer, offer_list, line)
    except ActionNotAllowed as error:
        return await _show(page, offer_list, line, error.args[1])
    return RedirectResponse(f"{HERE}/{offer_list}?line={line}#rows", 303)


@router.get("/{offer_list:code}/export.xlsx", dependencies=[MayBeSaved])
async def export_offer_list(page: ThisPage, offer_list: str) -> Response:
    found = await page.call(cases.get_offer_list_summary, offer_list)
    job = PageJob(page, "offers-export", f"{HERE}/{offer_list}", found["title"])
    job.begin_stage("collecting", found["row_count"])
    return await job.respond(partial(_export, page, job, offer_list))


async def _export(page: Page, job: PageJob, offer_list: str) -> Response:
    book = ListWorkbook(page.translate)
    line = 0
    while rows := await page.call(cases.get_offer_export, offer_list, line):
        await asyncio.to_thread(book.add, rows)
        job.advance(len(rows))
        line = rows[-1]["line"] + 1
    sheets = await asyncio.to_thread(book.to_sheets)
    return await send_workbook(page, *sheets)


def _ask(page: Page, offer_list: str, about: str, action: str) -> Response:
    question = Confirmation(
        about=about,
        title=action,
        ends=[page.translate("list-offer.cancel-effect")],
        button=action,
        keep=page.translate("list-offer.keep"),
        action_url=page.request.url.path,
        page=f"{HERE}/{offer_list}",
    )
    return render_confirmation(page, question)


async def _show(page: Page, offer_list: str, line: int = 0, obstacle: str = "", unread_page: int = 1) -> Response:
    found = await page.call(cases.get_offer_list, offer_list, line)
    review = await page.call(cases.get_offer_list_review, offer_list, line, unread_page)
    granted_before = {number for group in review["earlier"] or () for number in group["lines"]}
    repeated = {number for overlap in review["overlaps"] or () for number in overlap["lines"]}
    other_names = {name["line"]: name for name in review["other_names"]}
    return page.render(
        "offers/list.html",
        409 if obstacle else 200,
        found=found,
        review=review,
        granted_before=granted_before,
        repeated=repeated,
        other_names=other_names,
        line=line,
        obstacle=obstacle,
        jobs=await list_jobs(page, f"{HERE}/{offer_list}"),
    )
