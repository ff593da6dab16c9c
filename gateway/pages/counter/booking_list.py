"""`/hall/bookings`: a clerk checks people in, sees a day's bookings, and closes the hall for a day."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from starlette.responses import RedirectResponse, Response

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.bookings import CODE_DIGITS, DAYS_AHEAD, Caller, ExpectedVisit
from chassis.domain.responses.queue_tickets import TicketView
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.counter import card_reader
from gateway.pages.halls.bookings import render, time_text
from gateway.rpc.methods import cases, identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.masking import mask_name
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts import typed
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, ServiceUnavailable
from onehall.contracts.telephones import telephone

router = Router(prefix="/hall/bookings")


@router.get("")
async def show_booked_day(page: ThisPage, day: SearchText = "") -> Response:
    try:
        booked = await page.call(cases.get_booked_day, day)
    except InvalidInput:
        return _show(page, page.translate("booking.fault-day", days=DAYS_AHEAD))
    names: dict[str, str] = {}
    if subjects := _list_parties(booked["bookings"]):
        # the list is of use without names
        with suppress(ServiceUnavailable):
            names = (await page.call(identity.get_visitor_names, subjects))["names"]
    return _show(page, booked=booked, names=names)


@router.post("/find")
async def find_bookings(page: ThisPage) -> Response:
    """This changes nothing. It is a POST so that no name or number gets into a URL."""
    search = text_in(await page.form(), "who")[:100]
    visits = await page.call(cases.get_expected_visits)
    people = await page.call(identity.get_visitor_names, _list_parties(visits), search)
    accounts = set(people["found"])
    found = [
        visit
        for visit in visits
        if accounts.intersection(_list_parties([visit])) or _is_caller(visit["caller"], search)
    ]
    return _show(page, found=found, names=people["names"], search=search)


@router.post("/{booking}/told")
async def record_caller_told(page: ThisPage, booking: str) -> Response:
    await page.form()
    await page.call(cases.record_caller_told, booking)
    return RedirectResponse(router.prefix, 303)


@router.post("")
async def check_in(page: ThisPage) -> Response:
    posted = await page.form()
    try:
        return _show(page, arrived=await _check_in(page, text_in(posted, "ticket") or text_in(posted, "person")))
    except NotFound:
        return _show(page, page.translate("booking.fault-unknown"))
    except ActionNotAllowed:
        return _show(page, page.translate("booking.fault-no-number"))
    except InvalidInput as error:
        fault = error.args[0][0]
        if fault["rule"] != "elsewhere":
            return _show(page, page.translate("booking.fault-unknown"))
        hall, time = page.word("hall", fault["value"]["hall"]), time_text(page, fault["value"]["starts_at"])
        return _show(page, page.translate("booking.fault-elsewhere", hall=hall, time=time))


@router.get("/close")
async def confirm_closing(page: ThisPage, day: SearchText = "") -> Response:
    booked, t = await page.call(cases.get_booked_day, day), page.translate
    ends = [t("booking.close-ends", count=len(booked["bookings"]))]
    if unreachable := sum(not each["has_account"] for each in booked["bookings"]):
        ends.append(t("booking.close-unreachable", count=unreachable))
    title, query = t("booking.close-ask", day=time_text(page, booked["day"])), f"?day={booked['day']}"
    urls = f"{router.prefix}/close{query}", router.prefix + query
    return render_confirmation(page, Confirmation(title, ends, t("booking.close"), t("booking.stay-open"), *urls))


@router.post("/close")
async def close_day(page: ThisPage, day: SearchText = "") -> Response:
    await page.form()
    await page.call(cases.close_hall_day, day)
    await city.refresh(page.rpc)
    return RedirectResponse(f"{router.prefix}?day={day}", 303)


@router.post("/reopen")
async def reopen_day(page: ThisPage, day: SearchText = "") -> Response:
    await page.form()
    await page.call(cases.reopen_hall_day, day)
    await city.refresh(page.rpc)
    return RedirectResponse(f"{router.prefix}?day={day}", 303)


async def _check_in(page: Page, entered: str) -> TicketView:
    code = typed.compact(entered)
    if code.isdecimal() and len(code) == CODE_DIGITS:
        return await page.call(cases.check_in, page.actor.hall or "", code)
    holder = await page.call(identity.find_card_holder, card_reader.number_in(entered))
    return await page.call(cases.check_in_person, holder["accounts"], holder["principals"])


def _list_parties(visits: Sequence[ExpectedVisit]) -> list[str]:
    return sorted({subject for visit in visits for subject in (visit["account"], visit["agent"]) if subject})


def _is_caller(caller: Caller | None, search: str) -> bool:
    if not (caller and typed.compact(search)):
        return False
    return is_same_name(search, caller["name"]) or _normalize_phone(search) == _normalize_phone(caller["phone"])


def _normalize_phone(text: str) -> str:
    number = str(telephone(text) or text)
    return typed.compact(number).replace("-", "").removeprefix("+86")


def _show(page: Page, fault: str = "", **values: Any) -> Response:
    values = {"booked": None, "arrived": None, "found": None, "search": "", "mask_name": mask_name} | values
    return render(page, "counter/booked_day.html", status=422 if fault else 200, fault=fault, **values)
