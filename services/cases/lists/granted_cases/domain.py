"""Which approvals a table has, and which of them are new.

Downloads are not recorded. A case is still new on at most one day, because that follows from completed days alone.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Final

from chassis.domain.working_days import day_of
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.documents.results.domain import Content, Result

MAX_DAYS: Final = 366
_COMMIT_DELAY: Final = timedelta(minutes=1)
"""An approval that began just before midnight commits after it."""


@dataclass(frozen=True, slots=True)
class DayRange:
    first: date
    last: date

    def __contains__(self, day: date | None) -> bool:
        return day is not None and self.first <= day <= self.last


@dataclass(frozen=True, slots=True)
class Grant:
    result: Result
    content: Content
    revoked_on: date | None
    """Reopening a case revokes its approval, too. A renewal or an expiry does not."""

    def is_in(self, days: DayRange) -> bool:
        return self.result.issued_on in days or self.revoked_on in days


def find_corrected(grant: Grant, of_case: Sequence[Grant]) -> Grant | None:
    """Return the last earlier approval that may have been paid. No table has shown one as new that was revoked on the
    day of its issue."""
    for earlier in reversed(of_case):
        if earlier.result.serial < grant.result.serial and earlier.revoked_on != earlier.result.issued_on:
            return earlier
    return None


def find_last_completed_day(now: datetime) -> date:
    return day_of(now - _COMMIT_DELAY) - timedelta(days=1)


def require_completed(first: date, last: date, now: datetime) -> DayRange:
    latest = find_last_completed_day(now)
    if last > latest:
        raise InvalidInput([Fault(pointer="/until", rule="formatMaximum", value=latest.isoformat())])
    if last < first:
        raise InvalidInput([Fault(pointer="/until", rule="periodReversed", value=True)])
    earliest = last - timedelta(days=MAX_DAYS - 1)
    if first < earliest:
        raise InvalidInput([Fault(pointer="/from", rule="formatMinimum", value=earliest.isoformat())])
    return DayRange(first, last)
