"""The rules for when a result may be renewed, and which of two certificates is valid."""

from __future__ import annotations

import uuid
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Final, Literal, NamedTuple

from chassis.domain.working_days import Calendar, add_days, add_months

RENEWAL_DAYS: Final = 30
"""How many days before its last day a result outside a family may be renewed, unless its item says otherwise."""

MAX_RENEWAL_DAYS: Final = 366
"""The largest number of days that an item may set instead of `RENEWAL_DAYS` (`item-schema.yaml`)."""

_USUAL_NOTICE: Final = timedelta(days=30)
"""The deadline of the Administrative Licensing Law, article 50. Other regulations may set another, so it only places
the period of a licence whose own deadline is unknown, and is never named."""

_TIME_TO_PREPARE: Final = timedelta(days=60)

USUAL_LICENCE_DAYS: Final = (_USUAL_NOTICE + _TIME_TO_PREPARE).days
"""The longest period of a licence that has neither a legal deadline nor declared days."""

_MAX_ATTEMPTS: Final = 20


ASK: Final = "ask"
KEEP: Final = "keep"
REPLACE: Final = "replace"
NEWER: Final = (ASK, KEEP, REPLACE)
"""What an approval does if the applicant has a certificate of a later application already: nothing, because the officer
has to be asked; keep that one valid; or replace it. Without a choice it asks."""


class Term(NamedTuple):
    """What the renewal period of a result depends on."""

    paper: str
    item: str
    item_version: int
    region: str
    issued_on: date
    valid_until: date | None


@dataclass(frozen=True, slots=True)
class LegalDeadline:
    """How long before the end of an administrative licence its renewal must be applied for."""

    count: int
    unit: Literal["calendar", "working", "months"]

    def count_back(self, last_day: date, calendar: Calendar) -> date:
        if self.unit == "months":
            return add_months(last_day, -self.count)
        return add_days(calendar, last_day, -self.count, self.unit)

    def is_known(self, last_day: date, calendar: Calendar) -> bool:
        """Working days cannot be counted in a year whose holidays have not been published."""
        years = {last_day.year, self.count_back(last_day, calendar).year}
        return self.unit != "working" or all(map(calendar.knows, years))


@dataclass(frozen=True, slots=True)
class RenewalPeriod:
    opens_on: date
    """From this day on the holder is reminded and may renew, also after the result has expired."""
    deadline: date | None = None
    """The last day on which an application is in time by law. It is None if there is none, or if it is unknown."""

    def is_open(self, day: date) -> bool:
        return day >= self.opens_on


def plan_plain_period(last_day: date, declared_days: int | None) -> RenewalPeriod:
    return RenewalPeriod(last_day - timedelta(days=declared_days or RENEWAL_DAYS))


def plan_licence_period(
    issued_on: date, last_day: date, declared_days: int | None, legal: LegalDeadline | None, calendar: Calendar
) -> RenewalPeriod:
    """Return the period of a licence in a family. An editor's days cannot shorten the time before a legal deadline."""
    due = legal.count_back(last_day, calendar) if legal else last_day - _USUAL_NOTICE
    # Otherwise a short licence could be renewed on its day of issue, and so could its successor.
    halfway = issued_on + timedelta(days=max((due - issued_on).days // 2, 1))
    opens_on = max(due - _TIME_TO_PREPARE, halfway)
    if declared_days:
        declared = last_day - timedelta(days=declared_days)
        opens_on = min(declared, opens_on) if legal else declared
    return RenewalPeriod(opens_on, due if legal and legal.is_known(last_day, calendar) else None)


def draft_of(result: str, attempt: int) -> str:
    """Return the id of the draft that renews a result. `attempt` counts the renewals that have failed before."""
    return str(uuid.uuid5(uuid.UUID(result), str(attempt)))


def is_draft_of(key: str | None, result: str) -> bool:
    """Return whether a case's idempotency key is a draft that renews this result."""
    # most keys are random UUIDs, which their version rules out without any hashing
    return key is not None and key[14:15] == "5" and key in first_drafts(result)


def first_drafts(result: str) -> list[str]:
    """Return the ids of the drafts that renew a result, for more attempts than anybody makes."""
    return [draft_of(result, attempt) for attempt in range(_MAX_ATTEMPTS)]
