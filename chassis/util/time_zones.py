"""Lists the names of all time zones."""

from __future__ import annotations

from functools import cache
from zoneinfo import available_timezones


@cache
def names() -> frozenset[str]:
    """Return the name of every time zone. Python opens hundreds of files to find them, so we look for them only
    once."""
    return frozenset(available_timezones())
