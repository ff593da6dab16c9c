"""Booking a time in a hall, and one's own bookings."""

from __future__ import annotations

from datetime import date
from typing import Any

from fastapi import APIRouter
from starlette.responses import RedirectResponse, Response

from gateway import city
from gateway.pages.halls.calendar_file import calendar_file
from gateway.rpc_methods import cases, identity
from gateway.web.confirm_page import Confirmation, render_confirmation
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.qr_codes import inline_svg
from gateway.web.search_params import SearchText
from onehall.contracts.errors import ActionNotAllowed, InvalidInput
from onehall.contracts.responses.bookings import DAYS_AHEAD, MAX_OPEN, BookingDetail

router = APIRouter()


@router.get("/items/{code}/book")
async def show_times(page: ThisPage, code: str, hall: SearchText = "", day: SearchText = "") -> Response:
    _ = page.signed_in
    return await _times(page, code, hall, day)


@router.post("/items/{code}/book")
async def book_time(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    hall, time, caller = (text_in(posted, name)[:100].strip() for name in ("hall", "starts_at", "caller"))
    try:
        if not _clerks_hall(page):
            booking = await page.call(cases.book_time, code, hall, time, **_origin(page))
        elif (account := await _account_of(page, caller)) or not caller:
            booking = await page.call(cases.book_for_caller, code, time, account)
        else:
            return await _times(page, code, hall, time[:10], "caller", typed_caller=caller, chosen=time)
    except (ActionNotAllowed, InvalidInput) as error:
        return await _times(page, code, hall, time[:10], _fault(error), typed_caller=caller)
    return RedirectResponse(_url(page, booking), 303)


@router.get("/bookings")
async def list_bookings(page: ThisPage) -> Response:
    return render(page, "halls/bookings.html", bookings=await page.call(cases.get_own_bookings))


@router.get("/bookings/{booking}")
async def show_booking(page: ThisPage, booking: str) -> Response:
    found = await page.call(cases.get_booking, booking)
    return render(page, "halls/booking.html", booking=found, qr=inline_svg(found["code"]))


@router.get("/bookings/{booking}/calendar")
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


async def _times(page: Page, item: str, hall: str, day: str, fault: str = "", **values: Any) -> Response:
    own_hall = _clerks_hall(page)
    offer = await page.call(cases.get_free_times, item, own_hall or hall, day, page.district.code)
    fixed = own_hall or (hall if "moving" in values else None)
    if fixed:
        offer["halls"] = [fixed] if offer["hall"] == fixed else []
    defaults = {"moving": None, "typed_caller": "", "chosen": "", "is_clerk": bool(own_hall), "origin": _origin(page)}
    values = defaults | values
    limits = {"days": DAYS_AHEAD, "most": MAX_OPEN}
    return render(page, "halls/book.html", status=409 if fault else 200, offer=offer, fault=fault, **limits, **values)


async def _other_times(page: Page, found: BookingDetail, day: str, fault: str = "") -> Response:
    if found["state"] != "booked":
        return RedirectResponse(_url(page, found["id"]), 303)
    return await _times(page, found["item"], found["hall"], day or (found["starts_at"] or "")[:10], fault, moving=found)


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
    return str(error.args[1]) if isinstance(error, ActionNotAllowed) else "time"


def _url(page: Page, booking: str) -> str:
    return f"{page.channel.base}/bookings/{booking}"
