"""The auditors' pages for the audit log: whether the access log is complete, changes of staff, and citizens' reports
about accesses."""

from __future__ import annotations

from contextlib import suppress
from typing import Annotated, Any
from uuid import UUID

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.pages.account.access_log import client_name, describe_change
from gateway.pages.admin.authors import name_author
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import identity, rating
from gateway.web.input_limits import MAX_ANSWER
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, ServiceUnavailable

router = Router(prefix="/auditor")

PAGE_SIZE = 20
STATES = ("open", "answered")

Cursor = Annotated[str | None, Query(max_length=200)]


@router.get("")
async def to_auditor() -> Response:
    return RedirectResponse("/auditor/", 303)


@router.get("/")
async def show_overview(page: ThisPage) -> Response:
    shown = await page.call_as_oneself(identity.get_audit_overview)
    _describe_changes(page, shown["changes"])
    return page.render("admin/audit_log.html", **shown, bursts=await _count_bursts(page))


async def _count_bursts(page: Page) -> int | None:
    """Return how many bursts wait for the auditor. A burst is many ratings that have arrived at once. Return None if
    `rating` does not respond, so that the rest of the overview is still shown."""
    with suppress(ServiceUnavailable, InternalError):
        return int(await page.call_as_oneself(rating.count_bursts))
    return None


@router.get("/staff")
async def show_changes(page: ThisPage, cursor: Cursor = None) -> Response:
    changes = await page.call_as_oneself(identity.list_staff_changes, cursor, PAGE_SIZE)
    _describe_changes(page, changes)
    title = page.translate("auditor.changes")
    return page.render("admin/auditor_changes.html", changes=changes, title=title, url="/auditor/staff")


@router.get("/accounts")
async def show_counter_accounts(page: ThisPage, cursor: Cursor = None) -> Response:
    """Show the accounts that clerks have opened at the counter for people who had none."""
    changes = await page.call_as_oneself(identity.list_counter_accounts, cursor, PAGE_SIZE)
    _describe_changes(page, changes)
    title = page.translate("auditor.counter-accounts")
    return page.render("admin/auditor_changes.html", changes=changes, title=title, url="/auditor/accounts")


def _describe_changes(page: Page, changes: dict[str, Any]) -> None:
    for change in changes["items"]:
        change["said"] = describe_change(page.translate, change["detail"])
        change["by"] = name_author(page.translate, change["by"])


@router.get("/reports")
async def show_reports(
    page: ThisPage, state: Annotated[str, Query(max_length=20)] = STATES[0], cursor: Cursor = None
) -> Response:
    chosen = state if state in STATES else STATES[0]
    reports = await page.call_as_oneself(identity.list_look_reports, chosen, cursor, PAGE_SIZE)
    return page.render("admin/auditor_reports.html", reports=reports, chosen=chosen, states=STATES)


@router.get("/reports/{report:uuid}")
async def show_report(page: ThisPage, report: UUID) -> Response:
    return await _report_page(page, report)


@router.post("/reports/{report:uuid}")
async def answer_report(page: ThisPage, report: UUID) -> Response:
    answer = text_in(await page.form(), "answer")[: MAX_ANSWER + 1]
    try:
        await page.call_as_oneself(identity.answer_look_report, str(report), answer)
    except InvalidInput as invalid:
        return await _report_page(page, report, answer, describe_error(invalid.faults[0], page.translate))
    return RedirectResponse(f"/auditor/reports/{report}", 303)


async def _report_page(page: Page, report: UUID, answer: str = "", error: str = "") -> Response:
    shown = await page.call_as_oneself(identity.get_look_report, str(report))
    shown["client"] = client_name(page.translate, shown["client_id"], shown["client_id"])
    shown["change"] = describe_change(page.translate, shown["detail"])
    return page.render("admin/auditor_report.html", 422 if error else 200, report=shown, written=answer, fault=error)
