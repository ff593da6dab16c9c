"""Says when opening hours apply, by the calendar of a region. It uses no clock."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Final

from chassis.domain.working_days import LOCAL, Calendar, day_of
from onehall.contracts.city import OpeningHours, OpeningPeriod

SEARCHED_DAYS: Final = 370
"""How far ahead the next opening is searched for. Every season comes within this time."""

_ALWAYS_OPEN_DAYS: Final = 8
_DAY: Final = timedelta(days=1)
_FRIDAY: Final = 5


@dataclass(frozen=True, slots=True)
class Status:
    """Whether a hall is open at a moment. Times are in China's time zone.

    - `closes`: until when it is open. It is None if it is closed, or stays open for more than a week.
    - `opens`: when a closed hall opens. It is None if it is open, or does not open within a year.
    - `is_break`: it is closed between two times of the same day.
    - `is_tentative`: the answer depends on a year whose days off have not been announced.
    """

    is_open: bool
    closes: datetime | None = None
    opens: datetime | None = None
    is_break: bool = False
    is_tentative: bool = False


def is_holiday(calendar: Calendar, day: date) -> bool:
    """Whether a day is part of a public holiday. As in the State Council's notices, this includes the weekend that
    adjoins a day off."""
    for step in (_DAY, -_DAY):
        each = day
        while not calendar.is_working(each):
            if each.isoweekday() <= _FRIDAY:
                return True
            each += step
    return False


def times_on(opening: OpeningHours, calendar: Calendar, day: date) -> list[list[str]]:
    """Return the times at which a hall is open on a day, in order.

    If several periods apply, one for days of the week is more specific than one for working days, and one with a season
    more than one without. It replaces a less specific period whose times it overlaps (a short Friday), and otherwise
    adds to it (a late evening). On a make-up Saturday or Sunday the hours of working days apply, if there are any.
    """
    if any(first <= day.isoformat() <= last for first, last in opening.get("closed", [])):
        return []
    periods = [each for each in opening["periods"] if _is_in_season(each, day) and _applies(each, calendar, day)]
    if day.isoweekday() > _FRIDAY:
        periods = [each for each in periods if each["days"] == "working"] or periods
    times: list[list[str]] = []
    for period in sorted(periods, key=_specificity, reverse=True):
        if not any(start < to and since < end for start, end in period["times"] for since, to in times):
            times += period["times"]
    joined: list[list[str]] = []
    for start, end in sorted(times):
        joined.append([joined.pop()[0] if joined and joined[-1][1] == start else start, end])
    return joined


def _specificity(period: OpeningPeriod) -> tuple[int, bool]:
    days = period["days"]
    return -(len(days) if isinstance(days, list) else _FRIDAY), "season" in period


def _is_in_season(period: OpeningPeriod, day: date) -> bool:
    first, last = period.get("season", ("01-01", "12-31"))
    today = day.isoformat()[5:]
    # a season that is written to end with February does so in leap years, too
    last = "02-29" if last == "02-28" and first != "02-29" else last
    return first <= today <= last if first <= last else today >= first or today <= last


def _applies(period: OpeningPeriod, calendar: Calendar, day: date) -> bool:
    if period["days"] == "working":
        return calendar.is_working(day)
    if period["days"] == "holidays":
        return is_holiday(calendar, day)
    return day.isoweekday() in period["days"] and not is_holiday(calendar, day)


def status_at(opening: OpeningHours, calendar: Calendar, at: datetime) -> Status:
    """Return whether a hall is open at a moment, and until when, or when it opens next."""
    today = day_of(at)
    is_break = False
    spans = _spans(opening, calendar, today)
    for start, end in spans:
        if end <= at:
            is_break = True
        elif start <= at:
            return Status(True, closes=_closing(end, spans, at), is_tentative=not calendar.knows(today.year))
        else:
            is_known = calendar.knows(today.year) and calendar.knows(start.year)
            return Status(False, opens=start, is_break=is_break and start.date() == today, is_tentative=not is_known)
    return Status(False)


def _closing(end: datetime, later: Iterator[tuple[datetime, datetime]], at: datetime) -> datetime | None:
    """Return when a hall closes. One that is open until midnight may stay open on the next day."""
    while end.time() == time() and (following := next(later, None)) and following[0] == end:
        end = following[1]
        if end - at > _ALWAYS_OPEN_DAYS * _DAY:
            return None
    return end


def _spans(opening: OpeningHours, calendar: Calendar, first: date) -> Iterator[tuple[datetime, datetime]]:
    for day in (first + offset * _DAY for offset in range(SEARCHED_DAYS)):
        for start, end in times_on(opening, calendar, day):
            yield _moment(day, start), _moment(day, end)


def _moment(day: date, written: str) -> datetime:
    return datetime.combine(day, time(), LOCAL) + timedelta(hours=int(written[:2]), minutes=int(written[3:]))
