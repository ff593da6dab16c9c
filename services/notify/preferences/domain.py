"""Calculates when people want to get messages: after their quiet hours, or at the time of their digest. Both are in
their own time zone."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from typing import Final, Protocol, Self
from zoneinfo import ZoneInfo

from chassis.domain.working_days import Calendar
from services.notify.domain import Channel

DAY: Final = "day"
WEEK: Final = "week"
FREQUENCIES: Final = (DAY, WEEK)
"""How often a person can get a digest: every day or every week."""

DIGEST_TIME: Final = time(8)
_MONDAY = 0


class Contact(Protocol):
    def address_of(self, channel: Channel) -> str:
        """Return the person's address on a channel. It is empty if they have none."""


@dataclass(frozen=True, slots=True)
class QuietHours:
    """The hours of each day in which a person wants no messages: from `begins` to `ends`, in the time zone `zone`. They
    may go past midnight."""

    begins: time
    ends: time
    zone: ZoneInfo

    @classmethod
    def of(cls, stored: Mapping[str, str]) -> Self:
        """Make an object from the form in which quiet hours are stored: a mapping with `from`, `until` and `zone`."""
        return cls(time.fromisoformat(stored["from"]), time.fromisoformat(stored["until"]), ZoneInfo(stored["zone"]))

    def over_at(self, now: datetime) -> datetime | None:
        """Return when the quiet hours end, if `now` is within them. Return None otherwise."""
        local = now.astimezone(self.zone)
        clock = local.time()
        is_past_midnight = clock < self.ends
        if self.begins < self.ends:
            is_quiet = self.begins <= clock < self.ends
        else:
            is_quiet = clock >= self.begins or is_past_midnight
        if not is_quiet:
            return None
        day = local.date() if is_past_midnight else local.date() + timedelta(days=1)
        end = datetime.combine(day, self.ends, self.zone)
        if end.astimezone(UTC) <= now:
            # the clock was put back, and shows this hour for the second time
            end = end.replace(fold=1)
        return end.astimezone(UTC)


def next_digest(frequency: str, after: datetime, zone: ZoneInfo, calendar: Calendar | None = None) -> datetime:
    """Return the first time after `after` at which a digest is due: a morning, or a Monday morning if `frequency` is
    `WEEK`.

    If there is a `calendar`, mornings of days off are left out.
    """
    day = after.astimezone(zone).date()
    while True:
        due = datetime.combine(day, DIGEST_TIME, zone).astimezone(UTC)
        is_day = (frequency != WEEK or day.weekday() == _MONDAY) and (calendar is None or calendar.is_working(day))
        if due > after and is_day:
            return due
        day += timedelta(days=1)
