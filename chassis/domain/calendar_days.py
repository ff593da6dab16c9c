"""The coming days of a calendar as JSON. `cases` has the calendars with their announced changes, and the gateway gets
these days from it to say when a hall is open."""

from __future__ import annotations

from datetime import date
from typing import TypedDict

from onehall.contracts.city import Text


class CalendarDays(TypedDict):
    """`holidays` are all days of public holidays, each with the holiday's name, if it has one. `make_up` are the
    Saturdays and Sundays that are working days. `known_years` are those whose days off have been announced."""

    holidays: dict[str, Text | None]
    make_up: list[str]
    known_years: list[int]


class ListedCalendar:
    """A `working_days.Calendar` of such days."""

    def __init__(self, days: CalendarDays) -> None:
        self.days = days

    def is_working(self, day: date) -> bool:
        if day.weekday() < 5:
            return day.isoformat() not in self.days["holidays"]
        return day.isoformat() in self.days["make_up"]

    def knows(self, year: int) -> bool:
        return year in self.days["known_years"]
