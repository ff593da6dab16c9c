"""The first page of a visit: what the citizen has to do, and the services that they may want."""

from __future__ import annotations

import logging
import re
from contextlib import suppress
from functools import partial
from typing import Any, Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.my_cases import PaperAtCounter
from gateway.auth.channels import HALL_CHANNEL, VISIT_CHANNEL
from gateway.auth.sessions import MESSENGER, VISIT
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.cases import company_todos
from gateway.pages.cases.action_forms import describe_requested, seen_in
from gateway.pages.casework.undo_entry import entry_in
from gateway.pages.counter.act_as_clerk import act, clerk_of
from gateway.pages.documents.evidence import version_in
from gateway.pages.home.index import Filters, SearchFilters, redirect_to_case
from gateway.rpc.calls import InternalError
from gateway.rpc.catalogue_cache import Cards, ItemSearch
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import (
    ActionNotAllowed,
    CaseChanged,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
)
from onehall.contracts.filters import is_part

log = logging.getLogger(__name__)

router = Router()

START: Final = f"{VISIT_CHANNEL.base}/"
BOOKED: Final = "booked"
"""The query parameter with the code of the service that the visitor has booked."""

DELIVER: Final = "deliver"
ACCEPT: Final = "accept"
CONFIRM: Final = "finish_step"
RECORD_VISIT: Final = "record_visit"
UNDO: Final = "undo"
FAMILY: Final = "family"
"""A value of the parameter `done` in the page's URL. The page then says that somebody may now act for the citizen in
all matters."""
TAKE: Final = ("correct", "supply")
"""The actions with which a citizen hands in documents. At the counter, the clerk takes them on the citizen's behalf,
and the history of the case names the clerk."""
_NUMBER: Final = re.compile("[A-Z0-9-]{1,40}")
_ENTRY: Final = re.compile("[0-9]{1,9}")


@router.get("/")
async def show_visit(page: ThisPage, filters: Filters) -> Response:
    if page.visitor is None:
        # the visit has ended, because of its time limit or with the clerk's session
        return without_visit(RedirectResponse(VISIT_CHANNEL.start, 303), page)
    return redirect_to_case(page, filters) or await _show(page, filters)


async def end_previous_visit(page: Page, previous: str | None = None) -> None:
    """End the visit of the previous person, because the clerk serves somebody else now.

    `previous` is the secret of that visit, if it is no longer in a cookie. If `identity` cannot be reached, the visit
    expires by itself. The caller deletes its cookies (`without_visit`).
    """
    for secret in {*(page.cookies.read(page.request, name) for name in (VISIT, MESSENGER)), previous}:
        if not secret:
            continue
        try:
            await page.state.visits.end(secret)
        except ServiceUnavailable, InternalError:
            log.warning("`identity` could not end a visit at the counter; the browser has forgotten it")


def without_visit(response: Response, page: Page) -> Response:
    page.cookies.delete(response, VISIT)
    page.cookies.delete(response, MESSENGER)
    return response


async def _booked_services(page: Page) -> list[dict[str, Any]]:
    code = page.request.query_params.get(BOOKED, "")
    if not is_part(code):
        return []
    try:
        item = await page.items.get(code)
    except NotFound:
        return []
    return [{key: item[key] for key in ("code", "name", "online", "external") if key in item}]


async def _suggested_services(page: Page) -> list[dict[str, Any]]:
    district, channel = page.district.code, HALL_CHANNEL.name
    if page.actor.is_company:
        # most of the popular services are for persons only
        search = ItemSearch(audience="organisation", online=True, channel=channel, cards=Cards(district))
        return list((await page.items.search(search))["items"])
    return list((await page.items.offered_at(channel, district))["popular"])


async def match_offers(page: Page, secret: str) -> None:
    """Find the offers on lists that are older than the visitor's account, so that the visit's first page has them."""
    with suppress(ServiceUnavailable):
        citizen = await page.state.visits.visitor(secret)
        if citizen and (account := await account_of(page.rpc, citizen.actor)):
            await page.rpc.by(citizen.actor).call(cases.get_offers, account)


async def _show(page: Page, filters: SearchFilters | None = None, *, status: int = 200, error: str = "") -> Response:
    todos = await page.call(cases.get_counter)
    district = page.district.code
    found = await page.items.search(filters.search(Cards(district))) if filters and filters.is_search else None
    # the booked service replaces the suggestions, which would take a further call
    booked = [] if found else await _booked_services(page)
    services = found["items"] if found else booked or await _suggested_services(page)
    records = []
    if found and found["elsewhere"] and not page.actor.is_company:
        records = [tile for tile in found["elsewhere"][0].get("records", ()) if tile["at_counter"]]
    elif not (found or booked or page.actor.is_company):
        # the suggestions have just cached this response
        records = (await page.items.offered_at(HALL_CHANNEL.name, district)).get("records", [])
    memberships = page.signed_in.memberships
    waiting: dict[str, int] = {}
    # a search has used the page's other call
    if found is None:
        waiting = await company_todos.count_by_company(page, memberships) or {}
    params = page.request.query_params
    done = params.get("done", "")
    return page.render(
        "counter/visit.html",
        status=status,
        todos=todos,
        name_requested=partial(_name_requested, page.translate),
        # only applicants rate, and a company's case has no progress code to rate with
        may_ask_rating=not (page.actor.is_absent or page.actor.is_company),
        companies=sorted(memberships, key=lambda member: member["company"] not in waiting),
        waiting=waiting,
        services=services,
        records=records,
        is_booked=bool(booked),
        # a draft is continued, no matter who has begun it
        begun={each["item"]: each["draft"] for each in todos if "draft" in each},
        filters=filters if found else None,
        next_cursor=found["next"] if found else None,
        done=done if done in (DELIVER, *TAKE, CONFIRM, FAMILY, UNDO) else "",
        # what was just entered can be undone, and has a receipt
        entered=_entered(params.get("case", ""), params.get("entry", "")) if done in (DELIVER, *TAKE) else None,
        fault=error,
    )


def _name_requested(translate: Catalogue, paper: PaperAtCounter) -> str:
    missing = {"label": paper["name"], "reason": paper["reason"], "text": paper["text"] or ""}
    return describe_requested(missing, {}, translate)


def _entered(number: str, entry: str) -> dict[str, str] | None:
    is_known = _NUMBER.fullmatch(number) and _ENTRY.fullmatch(entry)
    return {"number": number, "entry": entry} if is_known else None


@router.post("/cases/{number:code}/next")
async def do_next(page: ThisPage, number: str) -> Response:
    """Take the action that the page offers for a case as the next step: accept it, hand over its result, enter
    documents, or confirm a step of the citizen."""
    posted = await page.form()
    action, seen = text_in(posted, "action"), seen_in(posted)
    if action == RECORD_VISIT and page.actor.is_by_written_authority:
        raise NotPermitted(RECORD_VISIT)
    clerk = await clerk_of(page)
    try:
        if action == ACCEPT:
            await act(page, clerk, number, action, seen=seen)
            return RedirectResponse(f"{START}cases/{number}/receipt", 303)
        if action in (CONFIRM, RECORD_VISIT):
            # nobody can record their own visit
            call = page.rpc.by(clerk.actor).call if action == RECORD_VISIT else page.call
            await call(cases.act_on_case, number, CONFIRM, None, None, None, version_in(posted))
            if text_in(posted, "_then") == "receipt":
                return RedirectResponse(f"{START}cases/{number}/receipt", 303)
            return RedirectResponse(f"{START}?done={CONFIRM}", 303)
        if action == DELIVER:
            case = await act(page, clerk, number, action, way="counter")
        elif action in TAKE:
            case = await page.call(cases.act_on_case, number, action, None, None, {"seen": seen})
        else:
            return RedirectResponse(START, 303)
    except ActionNotAllowed, CaseChanged, InvalidInput, NotPermitted:
        return await _show(page, status=409, error=page.translate("counter.moved-on"))
    return RedirectResponse(f"{START}?done={action}&case={number}&entry={case['sequence']}", 303)


@router.post("/cases/{number:code}/undo")
async def undo(page: ThisPage, number: str) -> Response:
    """Undo an entry that the clerk has made by mistake. This is done in the clerk's own name."""
    posted = await page.form()
    clerk = await clerk_of(page)
    try:
        await page.rpc.by(clerk.actor).call(cases.undo_entry, number, entry_in(posted))
    except ActionNotAllowed, NotPermitted:
        return await _show(page, status=409, error=page.translate("undo.too-late"))
    return RedirectResponse(f"{START}?done={UNDO}", 303)


@router.get("/cases/{number:code}/undo")
@router.get("/cases/{number:code}/next")
async def return_to_visit(number: str) -> Response:
    """Redirect to the first page of the visit. This URL is only meant for POST requests. Browsers also open it with GET
    if somebody reloads the response to a POST, or reads that page in another language."""
    return RedirectResponse(START, 303)
