"""Puts a hall's status and its coming days into words."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta

from chassis.domain.calendar_days import ListedCalendar
from chassis.domain.opening_hours import Status, format_times, times_on
from chassis.domain.working_days import day_of
from gateway.i18n import Catalogue
from onehall.contracts.city import OpeningHours


@dataclass(frozen=True, slots=True)
class StatusText:
    is_open: bool
    tag: str
    detail: str


@dataclass(frozen=True, slots=True)
class DayText:
    """`remark` says why the day differs from an ordinary one. `times` is empty on a day on which the hall is closed."""

    name: str
    times: list[str]
    remark: str


def status_text(status: Status | None, now: datetime, translate: Catalogue) -> StatusText | None:
    if status is None:
        return None
    today = day_of(now)
    if status.is_open:
        tag = translate("halls.open")
        detail = translate("halls.until", **_when(status.closes, today, translate, True)) if status.closes else ""
    else:
        tag = translate("halls.break" if status.is_break else "halls.not-open")
        detail = translate("halls.opens", **_when(status.opens, today, translate)) if status.opens else ""
    return StatusText(status.is_open, tag, detail + (translate("halls.expected") if status.is_tentative else ""))


def days_text(
    opening: OpeningHours, calendar: ListedCalendar, today: date, count: int, translate: Catalogue
) -> list[DayText]:
    def text_of(day: date) -> DayText:
        name = translate.short_day(day)
        if (day - today).days < 2:
            name = translate("halls.today" if day == today else "halls.tomorrow") + f" · {name}"
        times = [format_times([each], translate.language) for each in times_on(opening, calendar, day)]
        return DayText(name, times, _remark(opening, calendar, day.isoformat(), translate))

    return [text_of(today + timedelta(days=offset)) for offset in range(count)]


def _remark(opening: OpeningHours, calendar: ListedCalendar, day: str, translate: Catalogue) -> str:
    if any(first <= day <= last for first, last in opening.get("closed", [])):
        return translate("halls.closed-day")
    if day in calendar.days["holidays"]:
        return translate.pick(calendar.days["holidays"][day]) or translate("halls.holiday")
    return translate("halls.make-up-day") if day in calendar.days["make_up"] else ""


def _when(moment: datetime, today: date, translate: Catalogue, is_end: bool = False) -> dict[str, str]:
    day, hour = moment.date(), f"{moment.hour}:{moment.minute:02}"
    if is_end and moment.time() == time():
        day, hour = day - timedelta(days=1), "24:00"
    near = {0: "halls.on-today", 1: "halls.on-tomorrow"}.get((day - today).days)
    return {"day": translate(near) if near else translate.short_day(day), "time": hour}
