"""The worklist of a department, for its officers."""

from __future__ import annotations

import asyncio
import re
from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from types import MappingProxyType
from typing import Annotated, Any, Final
from urllib.parse import urlencode

from pydantic import Field, TypeAdapter
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.worklist import Worklist
from gateway.http.lazy_routes import Router
from gateway.pages.cases import approval_fields, just_decided, result_edits
from gateway.pages.cases.action_forms import find_form
from gateway.pages.cases.worklist_rows import rows_of
from gateway.rpc.calls import InternalError
from gateway.rpc.methods import cases, rating
from gateway.web.layout import work_badges
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.query_strings import validate_query
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.regions import area_of

router = Router(prefix="/work")

PAGE_SIZE = 50
DONE = "done"
SHOWN = (
    *("all", "mine", "unassigned", "overdue", "waiting", "to-call"),
    *("to-prepare", "to-check", "to-confirm", "to-erase", "opinions", "escalated", DONE),
)
NOT_ASSIGNED = ("to-prepare", "to-check", "to-confirm", "to-erase", "opinions", DONE)
"""The worklists that have more than open cases of the department. Nobody can be assigned to these."""
WITHOUT_APPLICANTS = ("opinions", DONE)
"""The worklists whose cases may be another department's."""
IF_ANY = ("to-call", "to-prepare", "to-confirm", "to-erase", "opinions")
"""The worklists that are often empty. Each has a tab only if somebody waits for this officer."""
LIMIT, FILED = "limit", "filed"
"""The two orders: the most urgent case first, or the newest."""
MAX_COUNTED = 99
COUNTS_SECONDS: Final = 5
_ACCOUNT: Final = re.compile(r"[\w.~-]{1,64}")


@dataclass(frozen=True, slots=True)
class WorklistQuery:
    """`assigned` is the account of an officer, to show only their cases, or what they have done today. `given` and
    `left` say how many cases were just assigned, and how many were not. `answered` says that the officer has just given
    an opinion, and `no_next` that they have asked for the next case in vain."""

    shown: Annotated[str, Field(max_length=20)] = SHOWN[0]
    cursor: Annotated[str | None, Field(max_length=200)] = None
    assigned: Annotated[str | None, Field(max_length=64)] = None
    sort: Annotated[str, Field(max_length=20)] = LIMIT
    given: Annotated[int | None, Field(ge=0, le=1000)] = None
    left: Annotated[int, Field(ge=0, le=1000)] = 0
    answered: bool = False
    no_next: bool = False


_VALIDATOR: Final = TypeAdapter(WorklistQuery)


@router.get("")
async def show_work(page: ThisPage) -> Response:
    """Show the open cases that the department handles. Those that the officer can work on now are at the top."""
    return await _page(page, validate_query(_VALIDATOR, page.request.query_params))


async def _page(page: Page, query: WorklistQuery, status: int = 200) -> Response:
    chosen = query.shown if query.shown in SHOWN else SHOWN[0]
    sort = FILED if query.sort == FILED else LIMIT
    assigned = query.assigned
    work, others = await asyncio.gather(_list(page, chosen, query.cursor, assigned, sort), _other_work(page))
    known, counts, zone = work.get("colleagues", []), work.get("counts", {}), page.state.zone
    proposals = work.get("proposals", {})
    page.work_counts = work_badges.from_worklist(counts | (others or {}), sum(proposals.values()))
    is_open, filters = chosen not in NOT_ASSIGNED, {"shown": chosen} | ({"assigned": assigned} if assigned else {})
    return page.render(
        "cases/worklist.html",
        status,
        rows=rows_of(page, work["items"], is_open=is_open),
        next_cursor=work["next"],
        is_open=is_open,
        has_applicants=chosen not in WITHOUT_APPLICANTS,
        shown=chosen,
        cursor=query.cursor,
        assigned=assigned,
        sort=sort,
        sorted_by={LIMIT: url_of(filters), FILED: url_of(filters | {"sort": FILED})},
        tabs=[
            (name, page.translate(f"work.shown-{name}"), _capped(counts.get(name, 0)))
            for name in _filters(work, chosen)
        ],
        proposals=proposals,
        colleagues=known if is_open else [],
        owner=next((each for each in known if each["subject"] == assigned), None),
        time_of=partial(page.translate.time_of, zone=zone),
        from_list=list_in(filters | {"sort": sort}),
        given=query.given,
        left=query.left,
        has_answered=query.answered,
        has_no_next=query.no_next,
        just_granted=await approval_fields.just_granted(page),
        is_other_work_unknown=others is None,
        done=just_decided.find_decision(page),
        is_unticked=status != 200,
    )


async def _list(page: Page, shown: str, cursor: str | None, assigned: str | None, sort: str) -> Worklist:
    officer = page.signed_in
    return await page.call(
        cases.list_work, shown, cursor, PAGE_SIZE, officer.name, assigned or None, officer.username, sort
    )


def _filters(work: Worklist, chosen: str) -> list[str]:
    """Return the tabs of the worklist. Only supervisors get a tab for escalated cases, since they look after them;
    these cases are also in everybody's list."""
    counts = work.get("counts", {})
    hidden = [each for each in IF_ANY if each != chosen and not counts.get(each)]
    if "escalated" not in counts:
        hidden.append("escalated")
    return [each for each in SHOWN if each not in hidden]


@router.get("/assignments")
async def return_to_worklist() -> Response:
    return RedirectResponse("/work", 303)


@router.post("/assignments")
async def assign(page: ThisPage) -> Response:
    """Assign cases to the ticked colleagues. These are the ticked cases, or all cases of the worklist from the top of
    this page on."""
    posted = await page.form()
    shown, cursor, assigned = (text_in(posted, name)[:200] or None for name in ("shown", "cursor", "assigned"))
    sort = text_in(posted, "sort")
    to = [str(each)[:64] for each in posted.getlist("to")]
    ticked = _versions_in(posted)
    if not to or not (ticked or "all" in posted):
        return await _page(page, WorklistQuery(shown or SHOWN[0], cursor, assigned, sort), 422)
    position = {"shown": shown, "assigned": assigned, "cursor": cursor} | ({"sort": FILED} if sort == FILED else {})
    chosen = (None, position) if "all" in posted else (ticked,)
    done = await page.call(cases.assign_cases, to, *chosen)
    params: dict[str, str | int | None] = {"given": sum(done["given"].values()), "left": len(done["left"])}
    if "all" in posted:
        # one command assigns a limited number of cases. If there are more, the page shows the rest
        params = {"cursor": done["next"], **params}
    query = urlencode({name: value for name, value in (position | params).items() if value is not None})
    return RedirectResponse(f"/work?{query}", 303)


def _versions_in(posted: FormData) -> dict[str, int]:
    """Return the cases that were ticked, each with the version that the page has shown."""
    ticked = (str(each).partition(" ") for each in posted.getlist("case"))
    return {number: int(version) for number, _, version in ticked if version.isdecimal() and len(version) < 10}


async def _other_work(page: Page) -> dict[str, int] | None:
    """Return how many messages and bad ratings wait for the department. `rating` is asked at most once in
    `COUNTS_SECONDS`, however many officers look. If it does not respond, return None, and the page shows the cases
    and says that these numbers are unknown."""
    cache = page.state.work_counts
    # a supervisor's count includes reviews
    key = (page.actor.department, area_of(page.actor), page.actor.has_role("supervisor"))
    try:
        return await cache.get(key, lambda: page.call(rating.get_work_counts))
    except ServiceUnavailable, InternalError:
        return None


def _capped(count: int) -> str:
    return f"{MAX_COUNTED}+" if count > MAX_COUNTED else str(count)


@router.post("/next")
async def take_next_case(page: ThisPage) -> Response:
    """Reserve the next case for the officer, and redirect to it. This is the case after the present one that no
    colleague has or is reading. The case stays reserved for some minutes.

    If the officer has just taken an action, begin again with the case that is due first.
    """
    posted = await page.form()
    number = await page.call(cases.take_next_work, text_in(posted, "after")[:40], "acted" in posted)
    if number is None:
        return _redirect_to(None, list_in(posted), {"no_next": "1"})
    return _redirect_to(number, list_in(posted))


async def redirect_to_next_case(page: Page, number: str, did: str, posted: FormData) -> Response:
    """Redirect an officer to the next waiting case after they have taken an action. The page of this case also says
    what they have just done."""
    try:
        following = await page.call(cases.take_next_work, number, True)
    except ServiceUnavailable, InternalError:
        # the action was successful, even if there is no next case to show
        return RedirectResponse(f"/cases/{number}?acted=1", 303)
    params = {"did": did, "before": number}
    if find_form(did).approves and result_edits.has_entries(posted):
        params[approval_fields.CONFIRM] = "1"
    response = _redirect_to(following, list_in(posted), params)
    just_decided.remember_applicant(page, response, number, posted)
    return response


def _redirect_to(
    number: str | None, from_list: dict[str, str], params: Mapping[str, str] = MappingProxyType({})
) -> Response:
    return RedirectResponse(_with_query(f"/cases/{number}" if number else "/work", {**from_list, **params}), 303)


def list_in(params: Mapping[str, Any] | FormData) -> dict[str, str]:
    """Return the filters of the worklist from which an officer came. They are in the URL of the page or in its form.
    Without filters, the result is empty."""
    shown, assigned = str(params.get("shown", "")), str(params.get("assigned", ""))
    found = {"shown": shown} if shown in SHOWN[1:] else {}
    found |= {"sort": FILED} if params.get("sort") == FILED else {}
    return found | ({"assigned": assigned} if _ACCOUNT.fullmatch(assigned) else {})


def url_of(from_list: dict[str, str]) -> str:
    return _with_query("/work", from_list)


def _with_query(path: str, query: dict[str, str]) -> str:
    return f"{path}?{urlencode(query)}" if query else path
