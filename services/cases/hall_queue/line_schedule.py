"""When a line is open. Slots are computed from its hours, and never stored."""

from __future__ import annotations

from datetime import date, datetime, timedelta

from chassis.domain.opening_hours import times_on
from chassis.domain.places import Hall
from chassis.domain.working_days import Calendar, day_of, start_of
from onehall.contracts.city import Line
from onehall.contracts.errors import NotFound
from services.cases.core.transaction import Transaction


def require_hall(tx: Transaction, code: str) -> Hall:
    """Return a hall that has a queue, or raise `NotFound`."""
    hall = tx.places.halls.get(code)
    if hall is None or hall.is_closed or not hall.lines:
        raise NotFound("hall", code)
    return hall


def require_line(hall: Hall, letter: str) -> Line:
    if letter not in hall.lines:
        raise NotFound("line", letter)
    return hall.lines[letter]


def slots(line: Line, day: date, calendar: Calendar) -> list[datetime]:
    """Return when the visits of a day begin. There are none in a year whose holidays are not announced, unless
    holidays make no difference to the line."""
    if not calendar.knows(day.year) and _follows_calendar(line):
        return []
    visit = timedelta(minutes=line["minutes"])
    return [start + visit * n for start, end in spans(line, day, calendar) for n in range((end - start) // visit)]


def is_open(line: Line, now: datetime, calendar: Calendar) -> bool:
    """Whether the line issues numbers. It also does in the lunch break, when people wait for the afternoon."""
    today = spans(line, day_of(now), calendar)
    return bool(today) and today[0][0] <= now < today[-1][1]


def _follows_calendar(line: Line) -> bool:
    periods = line["opening"]["periods"]
    days = [each["days"] for each in periods if each["times"] == periods[0]["times"] and "season" not in each]
    return not (len(days) == len(periods) and list(range(1, 8)) in days and "holidays" in days)


def spans(line: Line, day: date, calendar: Calendar) -> list[tuple[datetime, datetime]]:
    def at(time: str) -> datetime:
        return start_of(day) + timedelta(hours=int(time[:2]), minutes=int(time[3:]))

    return [(at(start), at(end)) for start, end in times_on(line["opening"], calendar, day)]
