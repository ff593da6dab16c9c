"""Booking a time in a hall, and one's own bookings."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any, cast

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.bookings import DAYS_AHEAD, MAX_OPEN, Booking, BookingDetail, Caller, FreeTimes
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.pages.halls import own_bookings
from gateway.pages.halls.calendar_file import calendar_file
from gateway.rpc.methods import cases, identity
from gateway.usecases.halls import find_hall
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from gateway.web.search_params import SearchText
from onehall.contracts.errors import ActionNotAllowed, InvalidInput

router = Router()


@router.get("/halls/{hall}/book")
async def choose_service_to_book(page: ThisPage, hall: str, q: SearchText = "") -> Response:
    code = find_hall(hall)["code"]
    found = await page.rpc.call(cases.get_bookable_items, code, q)
    return page.render("halls/bookable_items.html", hall=code, q=q, found=found)


@router.get("/items/{code}/book")
async def show_times(page: ThisPage, code: str, hall: SearchText = "", day: SearchText = "") -> Response:
    _ = page.signed_in
    return await _times(page, code, hall, day, "")


@router.post("/items/{code}/book")
async def book_time(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    hall, time, caller = (text_in(posted, name)[:100].strip() for name in ("hall", "starts_at", "caller"))
    contact = Caller(name=text_in(posted, "caller_name")[:200], phone=text_in(posted, "caller_phone")[:100])
    entered = {"typed_caller": caller, "contact": contact, "chosen": time}
    try:
        if not _clerks_hall(page):
            booking = await page.call(cases.book_time, code, hall, time, **_origin(page))
        elif account := await _account_of(page, caller):
            booking = await page.call(cases.book_for_caller, code, time, account)
        elif contact["name"] or contact["phone"]:
            booking = await page.call(cases.book_for_caller, code, time, None, contact)
        elif caller:
            return await _times(page, code, hall, time[:10], "caller", **entered)
        else:
            booking = await page.call(cases.book_for_caller, code, time, None)
    except (ActionNotAllowed, InvalidInput) as error:
        return await _times(page, code, hall, time[:10], _fault(error), existing=_find_existing(error), **entered)
    return RedirectResponse(_url(page, booking), 303)


@router.get("/bookings")
async def list_bookings(page: ThisPage) -> Response:
    listed = [own_bookings.describe(page, booking) for booking in await own_bookings.load(page)]
    return render(page, "halls/bookings.html", bookings=listed)


@router.get("/bookings/{booking}")
async def show_booking(page: ThisPage, booking: str) -> Response:
    found = await page.call(cases.get_booking, booking)
    return render(page, "halls/booking.html", booking=found, qr=inline_svg(found["code"]))


@router.get("/bookings/{booking}/calendar", dependencies=[MayBeSaved])
async def download_booking(page: ThisPage, booking: str) -> Response:
    found = await page.call(cases.get_booking, booking)
    if found["state"] != "booked":
        return RedirectResponse(_url(page, found["id"]), 303)
    content = calendar_file(found, city.current().hall(found["hall"]), page.translate)
    headers = {"Content-Disposition": 'attachment; filename="booking.ics"', "Cache-Control": "no-store"}
    return Response(content, media_type="text/calendar", headers=headers)


@router.get("/bookings/{booking}/move")
async def show_other_times(page: ThisPage, booking: str, day: SearchText = "") -> Response:
    return await _other_times(page, await page.call(cases.get_booking, booking), day)


@router.post("/bookings/{booking}/move")
async def move_booking(page: ThisPage, booking: str) -> Response:
    time = text_in(await page.form(), "starts_at")[:100]
    try:
        await page.call(cases.move_booking, booking, time)
    except (ActionNotAllowed, InvalidInput) as error:
        return await _other_times(page, await page.call(cases.get_booking, booking), time[:10], _fault(error))
    return RedirectResponse(_url(page, booking), 303)


@router.get("/bookings/{booking}/cancel")
async def confirm_cancelling(page: ThisPage, booking: str) -> Response:
    found, t = await page.call(cases.get_booking, booking), page.translate
    url, ends = _url(page, found["id"]), [t("booking.cancel-ends", time=time_text(page, found["starts_at"]))]
    question = Confirmation(t("booking.cancel-ask"), ends, t("booking.cancel"), t("booking.keep"), f"{url}/cancel", url)
    return render_confirmation(page, question)


@router.post("/bookings/{booking}/cancel")
async def cancel_booking(page: ThisPage, booking: str) -> Response:
    await page.form()
    try:
        await page.call(cases.cancel_booking, booking)
    except ActionNotAllowed:
        return await show_booking(page, booking)
    return RedirectResponse(_url(page, booking), 303)


def time_text(page: Page, moment: str | None) -> str:
    """Format a local day or time with its weekday."""
    return f"{page.translate.short_day(date.fromisoformat(moment[:10]))} {moment[11:16]}".strip() if moment else ""


def render(page: Page, template: str, **values: Any) -> Response:
    return page.render(template, time_text=lambda moment: time_text(page, moment), **values)


async def _times(page: Page, item: str, hall: str, day: str, fault: str, **values: Any) -> Response:
    own_hall = _clerks_hall(page)
    offer = await page.call(cases.get_free_times, item, own_hall or hall, day, page.district.code)
    if own_hall:
        offer["halls"] = [own_hall] if offer["hall"] == own_hall else []
    return _render_times(page, offer, fault, **values)


def _render_times(page: Page, offer: FreeTimes, fault: str, **values: Any) -> Response:
    values = {"moving": None, "existing": None} | values
    values = {"typed_caller": "", "contact": Caller(name="", phone=""), "chosen": ""} | values
    values |= {"is_clerk": bool(_clerks_hall(page)), "origin": _origin(page), "strip": _list_days(page, offer["days"])}
    limits = {"days": DAYS_AHEAD, "most": MAX_OPEN}
    return render(page, "halls/book.html", status=409 if fault else 200, offer=offer, fault=fault, **limits, **values)


def _list_days(page: Page, free: list[str]) -> list[dict[str, str]]:
    """Return all days from the first free one to the last, so that the strip reads like a calendar."""
    if not free:
        return []
    first = date.fromisoformat(free[0])
    days = [first + timedelta(days=ahead) for ahead in range((date.fromisoformat(free[-1]) - first).days + 1)]
    translate = page.translate
    return [
        {"iso": day.isoformat(), "weekday": translate.weekday(day), "name": translate.day_of_month(day)} for day in days
    ]


async def _other_times(page: Page, found: BookingDetail, day: str, fault: str = "") -> Response:
    if found["state"] != "booked":
        return RedirectResponse(_url(page, found["id"]), 303)
    day = day or (found["starts_at"] or "")[:10]
    offer = await page.call(cases.get_other_times, found["id"], day)
    return _render_times(page, offer, fault, moving=found)


async def _account_of(page: Page, caller: str) -> str | None:
    try:
        return next(iter(await page.call(identity.find_applicants, caller)), None) if caller else None
    except InvalidInput:
        return None


def _origin(page: Page) -> dict[str, str]:
    """Return the draft or the case from whose page the visitor has come."""
    return {name: value[:64] for name in ("draft", "case") if (value := page.request.query_params.get(name))}


def _clerks_hall(page: Page) -> str | None:
    return page.actor.hall if page.actor.has_role("clerk") and not page.actor.is_for_another else None


def _fault(error: ActionNotAllowed | InvalidInput) -> str:
    if isinstance(error, ActionNotAllowed):
        return str(error.args[1])
    if error.faults[0]["rule"] == "booked":
        return "booked"
    return {"/caller/phone": "phone", "/caller/name": "name"}.get(error.faults[0]["pointer"], "time")


def _find_existing(error: ActionNotAllowed | InvalidInput) -> Booking | None:
    """Return the booking that stands in the way of a new one, if the visitor may see it."""
    if isinstance(error, InvalidInput) and error.faults[0]["rule"] == "booked":
        return cast("Booking | None", error.faults[0]["value"])
    return None


def _url(page: Page, booking: str) -> str:
    return f"{page.channel.base}/bookings/{booking}"
