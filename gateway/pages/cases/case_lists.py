"""Lists of cases, for citizens their own and for officers those of their department. They can be filtered, searched and
downloaded."""

from __future__ import annotations

import asyncio
import re
from collections.abc import AsyncIterator, Callable, Sequence
from functools import partial
from typing import Annotated, Any, Final, NamedTuple
from urllib.parse import urlencode

from fastapi import Depends, Query
from starlette.responses import RedirectResponse, Response, StreamingResponse

from chassis.domain.responses.cases import CaseList, CaseRow, FirstCases
from chassis.domain.responses.external_cases import ExternalCaseRow
from chassis.domain.responses.tasks import Todo
from chassis.formats.spreadsheets.csv_writer import MEDIA_TYPE
from chassis.formats.xlsx import workbooks
from gateway.api.cases.case_filters import CaseFilterParams, CaseFilters
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.files.download_names import dated_attachment
from gateway.http.lazy_routes import Router
from gateway.pages.cases import cases_xlsx, company_todos, family_todos, todo_links
from gateway.pages.cases import search as person_search
from gateway.pages.halls.own_bookings import list_relatives
from gateway.rpc.methods import cases
from gateway.usecases import cases_csv
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.page_jobs.description import list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.problems import describe_error
from onehall.contracts import typed
from onehall.contracts.actors import CHANNELS
from onehall.contracts.errors import InvalidInput, NotFound

router = Router(prefix="/cases")

PAGE_SIZE: Final = 20
_EXPORT: Final = "/cases/export"
_MAX_EXTERNAL: Final = 5
EMPTY: Final[CaseList] = {"items": [], "next": None}

# in the order of the menu; `approved` and `refused` are for closed cases
OPEN: Final = ("submitted", "accepted", "provisionally_accepted", "correction_requested", "suspended")
ENDED: Final = ("approved", "refused", "not_accepted", "withdrawn", "lapsed")
DUE: Final = ("running", "due_soon", "overdue", "escalated", "stopped", "none")
ASSIGNED: Final = ("me", "nobody", "colleague")
SORTS: Final = ("filed", "limit")


class _FilterChoices(NamedTuple):
    """The codes that the menus of the search form offer."""

    open: Sequence[str] = OPEN
    ended: Sequence[str] = ENDED
    due: Sequence[str] = DUE
    assigned: Sequence[str] = ASSIGNED
    channel: Sequence[str] = CHANNELS
    sort: Sequence[str] = SORTS


FILTERS: Final = (
    *("q", "status", "item", "department", "region", "channel", "handler", "assigned", "due", "from", "until", "sort"),
    *("reference", "found"),
)
_NUMBERED: Final = re.compile(r"[0-9]{4}|^[0-9a-z]{5}-?[0-9a-z]{5}$|[0-9a-z]{4}-[0-9a-z]{4}-", re.IGNORECASE)
"""Matches what may be a number or a code, and not only the name of a service."""

Cursor = Annotated[str | None, Query(max_length=200)]
ReadyPage = Annotated[int, Query(ge=0, le=10_000)]


async def _single_values(filters: CaseFilterParams) -> CaseFilters:
    """Return the filters of the list with a single value each, since the page's form has one field for each. If a
    filter has several values, take the last one."""
    return CaseFilters({name: value[-1] if isinstance(value, tuple) else value for name, value in filters.items()})


PageFilters = Annotated[CaseFilters, Depends(_single_values)]


@router.get("")
async def list_cases(page: ThisPage, filters: PageFilters, cursor: Cursor = None, ready: ReadyPage = 0) -> Response:
    """Show a list of cases. Citizens get their cases sorted by what they have to do. Staff, and people who search or
    filter, get a single list."""
    if page.channel is KIOSK_CHANNEL:
        return await _show_by_state(page, ready_page=1)
    if not filters and cursor is None and not is_staff(page):
        return await _show_by_state(page, ready)
    # this list makes an officer a possible assignee, so colleagues need the name
    named = {"name": page.signed_in.name} if is_staff(page) else {}
    try:
        found, errors, status = await page.call(cases.list_cases, cursor, PAGE_SIZE, dict(filters), **named), {}, 200
    except InvalidInput as error:
        errors = {
            field_error["pointer"].strip("/"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        found, status = EMPTY, 422
    shown: dict[str, Any] = {"cases": found, "groups": groups_of(found["items"]), "asked": filters, "faults": errors}
    shown["found"] = _finding(page, filters["found"]) if "found" in filters and not errors else None
    shown["external"] = []
    if not (found["items"] or errors or is_staff(page)):
        shown["external"] = await _find_external(page, filters)
    return page.render("cases/cases.html", status, **shown, **_choices(page))


async def _find_external(page: Page, filters: CaseFilters) -> Sequence[ExternalCaseRow]:
    """Filters do not cover what other sites have reported. So a search without a result offers those cases: the one
    whose number was typed, or else the last changed."""
    number = typed.case_number(filters.get("q", ""))
    if not typed.is_case_number(number):
        return (await page.call(cases.list_external_cases, None, _MAX_EXTERNAL))["items"]
    try:
        return [await page.call(cases.get_external_case, number)]
    except NotFound:
        return []


@router.post("")
async def search(page: ThisPage) -> Response:
    """Find cases by what staff have typed into the search box of the list. They post it, because it may be the number
    of a person, which must not be in a URL. Words and filters lead to the list that they choose."""
    posted = await page.form()
    filters = {name: value for name in FILTERS if (value := text_in(posted, name).strip())}
    chosen = f"{page.channel.base}/cases{'?' if filters else ''}{urlencode(filters)}"
    if is_staff(page) and _NUMBERED.search(typed.compact(filters.get("q", ""))):
        return await person_search.find(page, filters["q"], otherwise=chosen)
    return RedirectResponse(chosen, 303)


async def _show_by_state(page: Page, ready_page: int) -> Response:
    memberships = company_todos.list_other_memberships(page)
    arguments: dict[str, Any] = {"ready_page": ready_page}
    if relatives := list_relatives(page):
        arguments["relatives"] = relatives
    by_state = company_todos.call_with(memberships, lambda **more: page.call(cases.list_by_state, **arguments, **more))
    own, _ = await asyncio.gather(by_state, page.count_unread())
    waiting: Sequence[Todo] = own["waiting"]
    under_way, done = own["under_way"], own["done"]
    if page.channel is not KIOSK_CHANNEL:
        waiting = todo_links.one_for_each_case(waiting)
        under_way = todo_links.without(waiting, under_way)
    return page.render(
        "kiosk/cases.html" if page.channel is KIOSK_CHANNEL else "cases/my_cases.html",
        waiting=todo_links.with_urls(waiting, page.channel.base),
        of_companies=company_todos.describe(memberships, own.get("companies"), page.channel.base),
        of_family=family_todos.describe(page, own.get("family", ())),
        under_way=under_way | {"groups": groups_of(under_way["items"])},
        done=done | {"groups": _group_done(done, waiting)},
        external=own.get("external"),
        next_ready_page=ready_page + 1 if own.get("has_more_ready") else None,
        **_choices(page),
    )


def _group_done(done: FirstCases, waiting: Sequence[Todo]) -> list[dict[str, Any]]:
    """Leave out the cases that are shown as to-dos. Their joint case stays, because only it has the whole outcome."""
    shown = {todo.get("number") for todo in waiting}
    groups = groups_of(done["items"])
    for group in groups:
        group["cases"] = [case for case in group["cases"] if case["number"] not in shown]
    return [group for group in groups if group["joint"] or group["cases"]]


def groups_of(found: list[CaseRow]) -> list[dict[str, Any]]:
    """Group a list of cases, so that the parts of a joint case are together. The group is at the position of its newest
    part.

    Each group is `{"joint", "cases"}`. A case that is not part of a joint case has a group of its own, with `None` as
    `joint`.
    """
    groups: list[dict[str, Any]] = []
    of_joint: dict[str, dict[str, Any]] = {}
    for case in found:
        joint = case["joint_case"]
        if joint is not None and joint["number"] in of_joint:
            of_joint[joint["number"]]["cases"].append(case)
            continue
        group = {"joint": joint, "cases": [case]}
        groups.append(group)
        if joint is not None:
            of_joint[joint["number"]] = group
    return groups


def is_staff(page: Page) -> bool:
    """Return whether the visitor is staff, so that the list has the cases of citizens and not their own."""
    return not _is_own(page) and (page.actor.has_role("officer") or page.actor.has_role("clerk"))


def _is_own(page: Page) -> bool:
    return page.channel.name != "web" or page.acting is not None


def _choices(page: Page) -> dict[str, Any]:
    actor = page.actor
    return {
        "is_staff": is_staff(page),
        "may_export": not _is_own(page) and (actor.has_role("officer") or actor.has_role("operator")),
        "choices": _FilterChoices(),
    }


@router.get("/export")
async def show_files(page: ThisPage, filters: PageFilters, cursor: Cursor = None) -> Response:
    """Show the page for downloading the list of cases. If there are more rows than one file can have, it links to the
    next file."""
    end = (await page.call(cases.get_end_of_case_rows, dict(filters), cursor))["next"]
    this, following = {**filters, "cursor": cursor}, {**filters, "cursor": end}
    return page.render(
        "cases/cases_export.html",
        asked=filters,
        is_officer=page.actor.has_role("officer"),
        is_further=cursor is not None,
        files=urlencode({name: value for name, value in this.items() if value}),
        following=f"/cases/export?{urlencode(following)}" if end else None,
        shown=_describe_filters(page, filters),
        jobs=await list_jobs(page, _EXPORT),
    )


def _describe_filters(page: Page, filters: CaseFilters) -> list[tuple[str, str]]:
    """Return the label and the value of each chosen filter in words."""
    families = {"status": "status", "channel": "channel", "due": "due-filter", "assigned": "assigned", "sort": "sort"}
    labels = {"from": "since"}
    return [
        (
            page.translate(f"cases-filter.{labels.get(name, name)}"),
            _finding(page, value) if name == "found" else _word(page, families.get(name), value),
        )
        for name, value in filters.items()
    ]


def _finding(page: Page, key: str) -> str:
    """Return in words what went wrong with the cases of a list, and in which month."""
    month, kind, *_ = key.split(".")
    return f"{page.translate.month(month)} · {page.translate(f'cases-filter.found-{kind}')}"


def _word(page: Page, family: str | None, value: str) -> str:
    if family is None:
        return value
    if value in ("open", "ended", "automatic"):
        return page.word("cases-states", value)
    return page.word(family, value)


@router.get("/export.xlsx", dependencies=[MayBeSaved])
async def export_workbook(page: ThisPage, filters: PageFilters, cursor: Cursor = None) -> Response:
    return await _export(page, filters, cursor, partial(cases_xlsx.stream, page.rpc), workbooks.MEDIA_TYPE, "xlsx")


@router.get("/export.csv", dependencies=[MayBeSaved])
async def export_cases(page: ThisPage, filters: PageFilters, cursor: Cursor = None) -> Response:
    return await _export(page, filters, cursor, cases_csv.stream, MEDIA_TYPE, "csv")


async def _export(
    page: Page,
    filters: CaseFilters,
    cursor: str | None,
    stream: Callable[..., AsyncIterator[bytes]],
    media_type: str,
    extension: str,
) -> Response:
    end = (await page.call(cases.get_end_of_case_rows, dict(filters), cursor))["next"]
    zone = page.state.zone
    headers = {"Cache-Control": "no-store", "Content-Disposition": dated_attachment("cases", zone, extension)}
    chosen = [value for _, value in _describe_filters(page, filters)]
    job = PageJob(page, "cases", _EXPORT, " · ".join([*chosen, extension.upper()]))
    job.begin_stage("collecting", await page.call(cases.get_case_row_count, dict(filters), cursor))

    async def read_pages() -> cases_csv.Pages:
        async for rows in cases_csv.read_pages(page.rpc, page.actor, filters, cursor, end):
            yield rows
            job.advance(len(rows))

    content = stream(read_pages(), page.translate, zone)
    return await job.send(StreamingResponse(content, media_type=media_type, headers=headers))
