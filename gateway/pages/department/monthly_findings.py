"""Monthly findings: the page that shows the head of a department what to improve. It shows at most three findings of a
month: those that affect most people. Each has a count, and a link to the cases or texts behind it."""

from __future__ import annotations

import asyncio
from datetime import datetime
from functools import partial
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import APIRouter, Query
from starlette.responses import Response

from contracts.errors import InvalidInput, ServiceUnavailable
from gateway.files.download_names import attachment, name_with
from gateway.files.xlsx.workbooks import MEDIA_TYPE, Row, Sheet, workbook
from gateway.i18n import Catalogue
from gateway.problems import sentence
from gateway.rpc.calls import InternalError
from gateway.rpc_methods import cases, rating
from gateway.usecases.monthly_findings import DESCRIPTION, Finding, chosen, list_findings
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.search_params import Searched

router = APIRouter(prefix="/work/mend")

PAGE: Final = "/work/mend"
A_YEAR: Final = 12


@router.get("")
async def show_what_to_mend(
    page: ThisPage, month: Searched = "", department: Annotated[str | None, Query(max_length=64)] = None
) -> Response:
    """Show the findings of a month, by default of the last complete one. Operators may choose a department."""
    fault = ""
    try:
        found, said = await _ask(page, month or None, department or None)
    except InvalidInput as error:
        fault = sentence(error.faults[0], page.say)
        found, said = await _ask(page, None, department or None)
    shown = found["month"]
    findings = chosen(_findings(page, found, said))
    next_one, now = later(shown, 1), datetime.fromisoformat(found["as_of"]).astimezone(page.request.app.state.zone)
    return page.render(
        "department/monthly_findings.html",
        422 if fault else 200,
        found=found,
        findings=findings,
        has_description=any(each.change and each.change.text == DESCRIPTION for each in findings),
        told=partial(_told, page.say),
        said=said,
        fault=fault,
        former=later(shown, -1),
        year_before=later(shown, -A_YEAR),
        # the present month is not over yet
        following=next_one if next_one < f"{now:%Y-%m}" else "",
        percent=lambda share: f"{share * 100:.1f} %",
        address_of=lambda of: _address(PAGE, of, department),
        workbook=_address(f"{PAGE}.xlsx", shown, department),
        section="/work",
    )


@router.get(".xlsx", dependencies=[MayBeSaved])
async def download_findings(
    page: ThisPage, month: Searched = "", department: Annotated[str | None, Query(max_length=64)] = None
) -> Response:
    """Return the findings of a month as an Excel workbook, also those for which the page has no room."""
    found, said = await _ask(page, month or None, department or None)
    if said is None:
        # nobody would see that the file lacks the common topics
        raise ServiceUnavailable("rating")
    shown, say = found["month"], page.say
    headings = [say("mend.title"), say("mend.why"), say("mend.unit")]
    headings += [say.month(each) for each in (shown, later(shown, -1), later(shown, -A_YEAR))]
    rows: list[Row] = [
        [
            *(_told(say, each), _told(say, each, "-why")),
            say(f"finding.unit-{each.unit}"),
            *(each.people, each.month_before, each.year_before),
        ]
        for each in _findings(page, found, said)
    ]
    saved = attachment(name_with(say("mend.title"), shown, ending="xlsx"), f"mend-{shown}.xlsx")
    headers = {"Content-Disposition": saved, "Cache-Control": "no-store"}
    return Response(await workbook(Sheet(headings, rows)), media_type=MEDIA_TYPE, headers=headers)


def _told(say: Catalogue, finding: Finding, part: str = "") -> str:
    """Return the text that says what to improve. If `part` is `-why`, return the text with the reason."""
    return say(f"finding.{finding.kind}{part}", **finding.facts)


def _findings(page: Page, found: dict[str, Any], said: dict[str, Any] | None) -> list[Finding]:
    return list_findings(found, said, page.say, may_read=not page.actor.has_role("operator"))


async def _ask(page: Page, month: str | None, department: str | None) -> tuple[dict[str, Any], dict[str, Any] | None]:
    """Call both services concurrently. Without a response from `rating`, the page shows what `cases` has found."""
    found, said = await asyncio.gather(
        page.call(cases.get_findings, month, department), _get_said(page, month, department)
    )
    return found, said


async def _get_said(page: Page, month: str | None, department: str | None) -> dict[str, Any] | None:
    try:
        return await page.call(rating.get_said, month, department)
    except (ServiceUnavailable, InternalError):
        return None


def later(month: str, count: int) -> str:
    """Return the month that is `count` months after a month such as `2026-11`, or before it if `count` is negative."""
    total = int(month[:4]) * A_YEAR + int(month[5:]) - 1 + count
    return f"{total // A_YEAR:04}-{total % A_YEAR + 1:02}"


def _address(path: str, month: str, department: str | None) -> str:
    return f"{path}?{urlencode({'month': month} | ({'department': department} if department else {}))}"
