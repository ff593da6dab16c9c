"""`/hall/bookings`: a clerk checks people in, sees a day's bookings, and closes the hall for a day."""

from __future__ import annotations

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from gateway.pages.counter import card_reader
from gateway.pages.halls.bookings import render, time_text
from gateway.rpc_methods import cases, identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts import typed
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound
from onehall.contracts.responses.bookings import CODE_DIGITS, DAYS_AHEAD
from onehall.contracts.responses.queue_tickets import TicketView

router = APIRouter(prefix="/hall/bookings")


@router.get("")
async def show_booked_day(page: ThisPage, day: SearchText = "") -> Response:
    try:
        return _show(page, booked=await page.call(cases.get_booked_day, day))
    except InvalidInput:
        return _show(page, page.translate("booking.fault-day", days=DAYS_AHEAD))


@router.post("")
async def check_in(page: ThisPage) -> Response:
    try:
        return _show(page, ticket=await _check_in(page, text_in(await page.form(), "person")))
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
    return RedirectResponse(f"{router.prefix}?day={day}", 303)


@router.post("/reopen")
async def reopen_day(page: ThisPage, day: SearchText = "") -> Response:
    await page.form()
    await page.call(cases.reopen_hall_day, day)
    return RedirectResponse(f"{router.prefix}?day={day}", 303)


async def _check_in(page: Page, entered: str) -> TicketView:
    code = typed.compact(entered)
    if code.isdecimal() and len(code) == CODE_DIGITS:
        return await page.call(cases.check_in, page.actor.hall or "", code)
    accounts = await page.call(identity.find_applicants, card_reader.number_in(entered))
    return await page.call(cases.check_in_person, accounts)


def _show(page: Page, fault: str = "", booked: object = None, ticket: TicketView | None = None) -> Response:
    status = 422 if fault else 200
    return render(page, "counter/booked_day.html", status=status, fault=fault, booked=booked, arrived=ticket)
