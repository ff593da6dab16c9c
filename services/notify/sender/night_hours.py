"""The hours of the night, in which messages wait for the morning, and the setting for them."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, time
from typing import Final, Self
from zoneinfo import ZoneInfo

from services.notify.preferences.domain import QuietHours

NEVER: Final = "never"
"""The value of the setting for the night that switches it off, so that no message waits for the morning."""


@dataclass(frozen=True, slots=True)
class Night:
    """The hours in which messages wait for the morning: every day from `begins` to `ends`. They count by the
    recipient's clock, or in the time zone `zone` if the recipient has chosen none."""

    begins: time
    ends: time
    zone: ZoneInfo

    @classmethod
    def of(cls, hours: str, zone: str) -> Self | None:
        """Make an object from the setting for the night. `hours` is a text like `22:00-08:00`. Return None for
        `NEVER`."""
        if hours == NEVER:
            return None
        begins, ends = map(time.fromisoformat, hours.split("-"))
        return cls(begins, ends, ZoneInfo(zone))

    def over_at(self, now: datetime, zone: str | None) -> datetime | None:
        return QuietHours(self.begins, self.ends, ZoneInfo(zone) if zone else self.zone).over_at(now)


def require_hours(hours: str) -> str:
    """Return the setting for the night unchanged. Raise `ValueError` if `Night.of` cannot read it."""
    clock = r"([01][0-9]|2[0-3]):[0-5][0-9]"
    if hours != NEVER and not re.fullmatch(f"{clock}-{clock}", hours):
        raise ValueError(f"write it as `22:00-08:00`, or `{NEVER}`")
    if hours != NEVER and len(set(hours.split("-"))) == 1:
        raise ValueError("the night must end at another time than it begins")
    return hours
