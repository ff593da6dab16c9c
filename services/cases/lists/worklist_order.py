"""The order of the worklist: first today's appointments, then what else the officer can do now, then what colleagues or
a system of the department do, and last what waits for the applicant, for a signature or for others.

Each of these groups is in the order of the deadlines. A case that waits keeps its deadline, so it would otherwise be at
the top of the list.
"""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Final, NamedTuple

from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.states import AWAITS_APPLICANT, OPEN, RUNNING

TODAY, MINE, COLLEAGUES, WAITING = range(4)


def _status_in(statuses: Iterable[str]) -> str:
    listed = ", ".join(f"'{status}'" for status in statuses)
    return f"status IN ({listed})"


_GOES_ON: Final = f"{_status_in(RUNNING)} AND (clock_from IS NOT NULL OR due_on IS NULL)"
_WAITS: Final = _status_in([status for status in OPEN if status not in RUNNING])
_FOR_ME: Final = "(assignee IS NULL OR assignee = :me)"
# only suspended cases have an appointment. An officer has to resume the case after it, so it stays here until then.
# `IS NOT NULL` tells PostgreSQL that there are few, so that it reads their index
_APPOINTED: Final = f"appointment_on IS NOT NULL AND appointment_on <= :today AND {_FOR_ME}"
# the indexes of open cases lack `is_proposed`, so this looks up the few proposals instead
_NOT_PROPOSED: Final = "number NOT IN (SELECT number FROM proposals WHERE ended_at IS NULL)"
CONDITIONS: Final = (
    (TODAY, _APPOINTED),
    (MINE, f"{_GOES_ON} AND {_FOR_ME} AND {_NOT_PROPOSED}"),
    (COLLEAGUES, f"{_GOES_ON} AND assignee <> :me AND {_NOT_PROPOSED}"),
    # the indexes of open cases do not have the appointments, and there are few
    (WAITING, f"{_WAITS} AND number NOT IN (SELECT number FROM cases WHERE {_APPOINTED})"),  # noqa: S608 - our own text
    # each of these is in another index than the others that wait
    (WAITING, AWAITS_APPLICANT),
    (WAITING, f"{_GOES_ON} AND is_proposed"),
)
"""The groups, each with an SQL condition for its cases."""
OF_CASE: Final = (
    f"CASE WHEN {_APPOINTED} THEN {TODAY} WHEN {_WAITS} OR {AWAITS_APPLICANT} OR is_proposed THEN {WAITING}"
    f" WHEN assignee <> :me THEN {COLLEAGUES} ELSE {MINE} END"
)
"""The SQL expression for the group of a case."""

_YEARS: Final = 1_200
"""A cursor encodes the group in its date, by adding this many years for each group. It is a multiple of 400, so leap
years stay leap years."""
_FIRST_YEAR: Final = 1_800
_NO_DEADLINE: Final = date(_FIRST_YEAR + _YEARS - 1, 12, 31)


class Position(NamedTuple):
    """The position of a case in the worklist."""

    turn: int = TODAY
    due_on: date | None = None
    number: str = ""

    def __str__(self) -> str:
        # the day encodes the group, too, so that the cursor is a day and a number like those of other lists
        day = self.due_on or _NO_DEADLINE
        return f"{day.replace(year=day.year + self.turn * _YEARS).isoformat()} {self.number}"


def read(key: str | None) -> Position:
    """Read a position from the text that it has in a cursor."""
    if key is None:
        return Position()
    day_text, _, number = key.partition(" ")
    # a cursor of a list in the order of deadlines is valid, too, and may have no day
    day = date.fromisoformat(day_text) if day_text else _NO_DEADLINE
    turn = min(max((day.year - _FIRST_YEAR) // _YEARS, TODAY), WAITING)
    day = day.replace(year=day.year - turn * _YEARS)
    return Position(turn, None if day == _NO_DEADLINE else day, number)


def group_of(case: Case, me: str, today: date) -> int:
    """Return the group of a case in the worklist of the officer `me`."""
    is_for_me = case.assignee in (None, me)
    if is_for_me and case.appointment_on and case.appointment_on <= today:
        return TODAY
    if case.status not in RUNNING or case.awaits_applicant or case.is_proposed:
        return WAITING
    return MINE if is_for_me else COLLEAGUES
