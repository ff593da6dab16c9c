"""Calculates deadlines, periods and ages as the law counts them: in China's time zone, in working days, calendar days
or months.

The first day of a period is not counted, and the period ends with its last day (Civil Code, articles 201 and 202). This
module uses no clock and no database, so rules may import it.
"""

from __future__ import annotations

from calendar import monthrange
from datetime import UTC, date, datetime, time, timedelta, timezone
from typing import Final, Protocol

WORKING: Final = "working"
"""The value of `unit` for a period that is counted in working days."""

ACCEPTANCE_DAYS: Final = 5
"""The number of working days until a case must be accepted or staff must name what is missing.

The source is the Administrative Licensing Law, article 32.
"""

LOCAL: Final = timezone(timedelta(hours=8), "Asia/Shanghai")
"""The time zone in which days begin and end. China has one time zone, and no summer time since 1991. So no time zone
database is needed."""

_DAY: Final = timedelta(days=1)


class Calendar(Protocol):
    """Says which days are working days. `knows` says whether the calendar of a year has been published."""

    def is_working(self, day: date) -> bool: ...

    def knows(self, year: int) -> bool: ...

    def __hash__(self) -> int:
        """Calendars are keys of caches."""


class Weekdays:
    """A calendar in which every day from Monday to Friday is a working day. It is used in tests and if no better
    calendar is known."""

    def is_working(self, day: date) -> bool:
        return day.weekday() < 5

    def knows(self, year: int) -> bool:
        return True


WEEKDAYS: Final = Weekdays()


def day_of(at: datetime) -> date:
    return at.astimezone(LOCAL).date()


def end_of(day: date) -> datetime:
    """Return the moment at which a day ends. This is the first moment of the next day."""
    return datetime.combine(day + _DAY, time(), LOCAL).astimezone(UTC)


def start_of(day: date) -> datetime:
    return datetime.combine(day, time(), LOCAL).astimezone(UTC)


def add_days(calendar: Calendar, day: date, count: int, unit: str = WORKING) -> date:
    """Return the last day of a period. It has `count` days after `day`, or before it if `count` is negative.

    With 0 days, the period ends on `day`, or on the next working day if `day` is none.
    """
    if unit != WORKING:
        return day + count * _DAY
    step = _DAY if count >= 0 else -_DAY
    while count == 0 and not calendar.is_working(day):
        day += step
    for _ in range(abs(count)):
        day += step
        while not calendar.is_working(day):
            day += step
    return day


def count_days(calendar: Calendar, start: date, end: date, unit: str = WORKING) -> int:
    """Return how many days there are after `start` up to and including `end`. The number is negative if `end` is before
    `start`."""
    if end < start:
        return -count_days(calendar, end, start, unit)
    if unit != WORKING:
        return (end - start).days
    return sum(calendar.is_working(start + n * _DAY) for n in range(1, (end - start).days + 1))


def add_months(day: date, months: int) -> date:
    """Return the last day of a period of whole months that begins on `day` (Civil Code, article 202).

    It is the same day of the last month, or the last day of that month if it has no such day.
    """
    year, month = divmod(day.year * 12 + day.month - 1 + months, 12)
    return date(year, month + 1, min(day.day, monthrange(year, month + 1)[1]))


def birthday(born: date, age: int) -> date:
    """Return the day on which somebody reaches this age. Somebody who was born on 29 February reaches it on the last
    day of February."""
    return add_months(born, 12 * age)


def age_on(day: date, born: date) -> int:
    """Return how many years old somebody is on this day."""
    years = day.year - born.year
    return years if birthday(born, years) <= day else years - 1
