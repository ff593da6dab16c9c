"""When the public ratings of a month are complete. Only the date decides, so it reveals nothing about hidden ones."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from functools import lru_cache
from typing import Final

from chassis.domain.working_days import start_of

LATE_DAYS: Final = 3
"""How many days of the next month must pass before the statistics of a month are complete. Ratings of its last day can
be changed for a day, and the nightly work may be late."""
SNAPSHOT_TIME: Final = timedelta(hours=3)
"""When the nightly work begins, after midnight."""
_SNAPSHOT_DURATION: Final = timedelta(hours=1)


@lru_cache(maxsize=100)
def find_completion(month: str) -> datetime:
    """`month` is like `2026-11`."""
    in_next_month = date.fromisoformat(f"{month}-01") + timedelta(days=31)
    return start_of(in_next_month.replace(day=1 + LATE_DAYS)) + SNAPSHOT_TIME + _SNAPSHOT_DURATION
