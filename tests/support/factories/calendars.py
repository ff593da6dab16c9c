"""A calendar for tests of what happens if a day off is announced."""

from __future__ import annotations

from datetime import date

from chassis.domain.working_days import WEEKDAYS


class WithDayOff:
    """A calendar in which every weekday is a working day, except the days in `off`."""

    def __init__(self, *off: date) -> None:
        self.off = off

    def is_working(self, day: date) -> bool:
        return WEEKDAYS.is_working(day) and day not in self.off

    def knows(self, year: int) -> bool:
        return True
