"""Checks that a JSON value is an `OpeningHours`."""

from __future__ import annotations

import re
from datetime import date
from itertools import pairwise
from typing import Any, Final, TypeGuard

from onehall.contracts.city import OpeningHours

MAX_PERIODS: Final = 20
MAX_TIMES: Final = 6
MAX_CLOSED: Final = 100
LEAP_YEAR: Final = 2000
"""A year that has every day with which a season may begin or end."""

_TIME: Final = re.compile("(?:[01][0-9]|2[0-3]):[0-5][0-9]|24:00")
_DAY: Final = re.compile("2[0-9]{3}-[0-9]{2}-[0-9]{2}")


def is_valid(value: Any) -> TypeGuard[OpeningHours]:
    """Whether `value` is opening hours: days of the week and times in rising order, times that do not overlap, and no
    two periods for the same days and season."""
    if not isinstance(value, dict) or not set(value) <= {"periods", "closed"}:
        return False
    periods, closed = value.get("periods"), value.get("closed", [])
    return (
        isinstance(periods, list)
        and 0 < len(periods) <= MAX_PERIODS
        and all(map(_is_period, periods))
        and len({str((each["days"], each.get("season"))) for each in periods}) == len(periods)
        and isinstance(closed, list)
        and len(closed) <= MAX_CLOSED
        and all(_is_pair(each) and all(map(_is_day, each)) and each[0] <= each[1] for each in closed)
    )


def _is_period(period: Any) -> bool:
    if not isinstance(period, dict) or not set(period) <= {"days", "times", "season"}:
        return False
    season = period.get("season", ["01-01", "12-31"])
    return (
        _are_days(period.get("days"))
        and are_times(period.get("times"))
        and _is_pair(season)
        and all(_is_day(f"{LEAP_YEAR}-{day}") for day in season)
    )


def _are_days(days: Any) -> bool:
    if not isinstance(days, list):
        return days in ("working", "holidays")
    return bool(days) and all(type(day) is int and 1 <= day <= 7 for day in days) and days == sorted(set(days))


def are_times(times: Any) -> bool:
    return (
        isinstance(times, list)
        and 0 < len(times) <= MAX_TIMES
        and all(_is_pair(each) and all(map(_TIME.fullmatch, each)) and each[0] < each[1] for each in times)
        and all(earlier[1] <= later[0] for earlier, later in pairwise(times))
    )


def _is_pair(value: Any) -> bool:
    return isinstance(value, list) and len(value) == 2 and all(isinstance(each, str) for each in value)


def _is_day(text: str) -> bool:
    try:
        return bool(_DAY.fullmatch(text) and date.fromisoformat(text))
    except ValueError:
        return False
