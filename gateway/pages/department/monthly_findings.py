"""Monthly findings: the page that shows the head of a department what to improve. It shows at most three findings of a
month: those that affect most people. Each has a count, and a link to the cases or texts behind it."""

from __future__ import annotations

import asyncio
from datetime import datetime
from functools import partial
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.responses import Response

from chassis.formats.xlsx.workbooks import MEDIA_TYPE, Row, Sheet, workbook
from gateway.files.download_names import attachment, build_file_name
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, rating
from gateway.usecases.monthly_findings import DESCRIPTION, MAX_SHOWN, Finding, list_findings, top_findings
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage
from gateway.web.problems import describe_error
from gateway.web.search_params import SearchText
from onehall.contracts.errors import InvalidInput, ServiceUnavailable

router = Router(prefix="/work/mend")

PAGE: Final = "/work/mend"
MONTHS_PER_YEAR: Final = 12


@router.get("")
async def show_findings(
    page: ThisPage, month: SearchText = "", department: Annotated[str | None, Query(max_length=64)] = None
) -> Response:
    """Show the findings of a month, by default of the last complete one. Operators may choose a department."""
    error_text = ""
    try:
        found, topics = await _load(page, month or None, department or None, MAX_SHOWN)
    except InvalidInput as error:
        error_text = describe_error(error.faults[0], page.translate)
        found, topics = await _load(page, None, department or None, MAX_SHOWN)
    shown = found["month"]
    findings = top_findings(_findings(page, found, topics))
    next_one, now = add_months(shown, 1), datetime.fromisoformat(found["as_of"]).astimezone(page.state.zone)
    return page.render(
        "department/monthly_findings.html",
        422 if error_text else 200,
        found=found,
        findings=findings,
        has_description=any(each.change and each.change.text == DESCRIPTION for each in findings),
        finding_text=partial(_finding_text, page.translate),
        outcomes_text=partial(_outcomes_text, page.translate),
        common_topics=topics,
        fault=error_text,
        previous=add_months(shown, -1),
        year_before=add_months(shown, -MONTHS_PER_YEAR),
        # the present month is not over yet
        following=next_one if next_one < f"{now:%Y-%m}" else "",
        percent=lambda share: f"{share * 100:.1f} %",
        url_of=lambda of: _url(PAGE, of, department),
        workbook=_url(f"{PAGE}.xlsx", shown, department),
    )


@router.get(".xlsx", dependencies=[MayBeSaved])
async def download_findings(
    page: ThisPage, month: SearchText = "", department: Annotated[str | None, Query(max_length=64)] = None
) -> Response:
    """Return the findings of a month as an Excel workbook, also those for which the page has no room."""
    found, topics = await _load(page, month or None, department or None)
    if topics is None:
        # nobody would see that the file lacks the common topics
        raise ServiceUnavailable("rating")
    shown, translate = found["month"], page.translate
    headings = [translate("mend.title"), translate("mend.why"), translate("mend.unit")]
    headings += [translate.month(each) for each in (shown, add_months(shown, -1), add_months(shown, -MONTHS_PER_YEAR))]
    headings += [translate("mend.filed-column"), translate("mend.outcomes-column")]
    rows: list[Row] = [
        [
            *(_finding_text(translate, each), _finding_text(translate, each, "-why")),
            translate(f"finding.unit-{each.unit}"),
            *(each.people, each.month_before, each.year_before, each.filed, _outcomes_text(translate, each) or None),
        ]
        for each in _findings(page, found, topics)
    ]
    disposition = attachment(build_file_name(translate("mend.title"), shown, extension="xlsx"), f"mend-{shown}.xlsx")
    headers = {"Content-Disposition": disposition, "Cache-Control": "no-store"}
    content = await workbook(Sheet(headings, rows, translate("mend.title")))
    return Response(content, media_type=MEDIA_TYPE, headers=headers)


def _finding_text(translate: Catalogue, finding: Finding, part: str = "") -> str:
    """Return the text that says what to improve. If `part` is `-why`, return the text with the reason."""
    return translate(f"finding.{finding.kind}{part}", **finding.facts)


def _outcomes_text(translate: Catalogue, finding: Finding) -> str:
    """Return what became of the cases, or nothing if the finding is not about cases."""
    total = sum(count for _, count in finding.outcomes)
    listed = " · ".join(translate(f"finding-outcome.{name}", count=count) for name, count in finding.outcomes)
    key = "mend.outcomes" if total >= finding.people else "mend.outcomes-of-newest"
    return translate(key, count=total, outcomes=listed) if total else ""


def _findings(page: Page, found: dict[str, Any], topics: dict[str, Any] | None) -> list[Finding]:
    return list_findings(found, topics, page.translate, may_read=not page.actor.has_role("operator"))


async def _load(
    page: Page, month: str | None, department: str | None, max_shown: int | None = None
) -> tuple[dict[str, Any], dict[str, Any] | None]:
    """Call both services concurrently. Without a response from `rating`, the page shows what `cases` has found."""
    found, topics = await asyncio.gather(
        page.call(cases.get_findings, month, department, max_shown), _get_topics(page, month, department)
    )
    return found, topics


async def _get_topics(page: Page, month: str | None, department: str | None) -> dict[str, Any] | None:
    try:
        return await page.call(rating.get_said, month, department)
    except ServiceUnavailable, InternalError:
        return None


def add_months(month: str, count: int) -> str:
    """Return the month that is `count` months after a month such as `2026-11`, or before it if `count` is negative."""
    total = int(month[:4]) * MONTHS_PER_YEAR + int(month[5:]) - 1 + count
    return f"{total // MONTHS_PER_YEAR:04}-{total % MONTHS_PER_YEAR + 1:02}"


def _url(path: str, month: str, department: str | None) -> str:
    return f"{path}?{urlencode({'month': month} | ({'department': department} if department else {}))}"
