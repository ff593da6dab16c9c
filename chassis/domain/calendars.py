"""The calendars of working days: the mainland with its make-up days, Hong Kong, Macao and Taiwan.

The mainland's days off are announced each autumn for the next year. If the library does not have a year yet, it gives
the legal holidays and weekends instead. Such a date is tentative. It is computed again when the year is known, from a
newer library or from the override file.
"""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date, timedelta
from functools import lru_cache
from importlib.metadata import version
from itertools import count, groupby
from pathlib import Path
from typing import Any, Final, Protocol

import holidays

from chassis.domain.calendar_days import CalendarDays
from chassis.domain.opening_hours.schedule import SEARCHED_DAYS, is_holiday
from chassis.domain.working_days import WEEKDAYS, Calendar
from chassis.observability import metrics, statusz
from chassis.util import clock, yaml_files
from onehall.contracts import typed
from onehall.contracts.city import Text

MAINLAND: Final = "CN"

_NON_MAINLAND: Final = {"71": "TW", "81": "HK", "82": "MO"}
"""Regions outside the mainland: the first digits of their GB/T 2260 codes, each with the code of ISO 3166-1."""

_OFFICES: Final = {"HK": "optional", "MO": "government"}
"""The categories of days off that the holiday library has for public offices. Its default category is for employers."""

_HALF: Final = "(Afternoon)"
"""The end of the library's name for a day off that begins at noon. Offices are open on such a day, so it counts as a
working day."""

_SATURDAY: Final = 5
_LONGEST_HOLIDAY: Final = 14
_TRADITIONAL: Final = {"HK": "zh_HK", "MO": "zh_MO"}


class Calendars(Protocol):
    """The calendars of working days for all regions.

    - `digest`: a hash that changes when any day changes.
    - `revision`: the number that the service's database gives to these calendars
      (`chassis.domain.deadline_recalculation`). It is 0 until this process has read it.
    """

    digest: str
    revision: int

    def of(self, region: str) -> Calendar: ...


class UniformCalendars:
    """Uses the same calendar of working days for all regions."""

    def __init__(self, calendar: Calendar, digest: str = "", revision: int = 0) -> None:
        self._calendar = calendar
        self.digest, self.revision = digest, revision

    def of(self, region: str) -> Calendar:
        return self._calendar


WEEKDAYS_EVERYWHERE: Final = UniformCalendars(WEEKDAYS)


@dataclass(frozen=True)
class Override:
    """Changes of a calendar that were announced: single days that are `off` or `working`. `years` are those for which
    all days are known with these changes."""

    years: frozenset[int] = frozenset()
    off: frozenset[date] = frozenset()
    working: frozenset[date] = frozenset()


@dataclass(frozen=True)
class Mainland:
    override: Override = field(default_factory=Override)

    def knows(self, year: int) -> bool:
        # the library returns days for any year, and knows its make-up days only if they are in this table
        return year in self.override.years or year in _public_holidays(MAINLAND).special_public_holidays

    def is_working(self, day: date) -> bool:
        if day in self.override.off or day in self.override.working:
            return day in self.override.working
        return bool(_public_holidays(MAINLAND).is_working_day(day))


@dataclass(frozen=True)
class NonMainland:
    """The calendar of a region outside the mainland. Laws fix its days off, so every year is known. Single days may
    still be announced."""

    country: str
    override: Override = field(default_factory=Override)

    def knows(self, year: int) -> bool:
        return True

    def is_working(self, day: date) -> bool:
        if day in self.override.off or day in self.override.working:
            return day in self.override.working
        if self.country in _OFFICES:
            off = _public_holidays(self.country).get(day)
            return day.weekday() < _SATURDAY and (off is None or _HALF in off)
        # in Taiwan some days off are made up for on a Saturday
        return bool(_public_holidays(self.country).is_working_day(day))


class CachedCalendar:
    """A calendar that caches the days that were looked up. Every case needs some dozens of the same days."""

    def __init__(self, calendar: Calendar) -> None:
        self.knows = calendar.knows
        self.is_working = lru_cache(maxsize=10_000)(calendar.is_working)


class Published:
    """The calendars of all regions, as they were published: from the library and the override file."""

    def __init__(self, file: Path | None = None) -> None:
        overrides = read_overrides(file)
        mainland = overrides.get(MAINLAND, Override())
        self._mainland = CachedCalendar(Mainland(mainland))
        self._non_mainland = {
            prefix: CachedCalendar(NonMainland(country, overrides.get(country, Override())))
            for prefix, country in _NON_MAINLAND.items()
        }
        self.digest = _digest_of(overrides)
        self.revision = 0

    def of(self, region: str) -> Calendar:
        return self._non_mainland.get(region[:2], self._mainland)

    def known_until(self) -> date:
        """Return the last day of this or a later year up to which the days off of the mainland were announced."""
        return date(next(year for year in count(_today().year) if not self._mainland.knows(year)) - 1, 12, 31)


@lru_cache(maxsize=4)
def published(file: Path | None) -> Calendars:
    """Return the calendars that this process uses. The override file is read only once."""
    calendars = Published(file)
    metrics.calendar_known_days.labels(MAINLAND).set_function(lambda: (calendars.known_until() - _today()).days)
    statusz.add_entry(statusz.CALENDAR_KNOWN_UNTIL, lambda: calendars.known_until().isoformat())
    return calendars


def coming_days(calendars: Calendars, region: str) -> CalendarDays:
    """Return the days of a region's calendar that are needed to say when a hall opens next."""
    return _days_around(calendars.of(region), _NON_MAINLAND.get(region[:2], MAINLAND), _today())


@lru_cache(maxsize=8)
def _days_around(calendar: Calendar, country: str, today: date) -> CalendarDays:
    days = [today + timedelta(days=offset) for offset in range(-_LONGEST_HOLIDAY, SEARCHED_DAYS + _LONGEST_HOLIDAY)]
    named: dict[str, Text | None] = {}
    for holiday in (list(run) for is_off, run in groupby(days, lambda day: is_holiday(calendar, day)) if is_off):
        named |= dict.fromkeys((day.isoformat() for day in holiday), _name_of(holiday, country))
    return {
        "holidays": named,
        "make_up": [day.isoformat() for day in days if day.weekday() >= _SATURDAY and calendar.is_working(day)],
        "known_years": [year for year in range(days[0].year, days[-1].year + 1) if calendar.knows(year)],
    }


def _name_of(holiday: list[date], country: str) -> Text | None:
    """Return the name that most days of a holiday have. Days in lieu have a remark in brackets, and do not count."""
    languages = {"zh-Hans": "zh_CN", "zh-Hant": _TRADITIONAL.get(country, "zh_TW"), "en": "en_US"}
    names = {language: _public_holidays(country, code) for language, code in languages.items()}
    own = {day: name for day in holiday if (name := names["zh-Hans"].get(day)) and "（" not in name}
    day = max(own, key=lambda each: Counter(own.values())[own[each]], default=None)
    return {language: each[day] for language, each in names.items()} if day else None


def _today() -> date:
    return clock.now().date()


def _digest_of(overrides: Mapping[str, Override]) -> str:
    """Return a hash of everything that determines the calendars: the version of the library, and the override file."""
    content = [
        (country, *(sorted(map(str, part)) for part in (override.years, override.off, override.working)))
        for country, override in sorted(overrides.items())
    ]
    return hashlib.sha256(json.dumps([version("holidays"), content]).encode()).hexdigest()


def read_overrides(file: Path | None) -> dict[str, Override]:
    """Read the announced changes of calendars from a YAML file. It has the form
    `{CN: {years: [2027], holidays: [2027-02-05], working: [2027-02-07]}}`, with keys of ISO 3166-1.

    Raise `ValueError` for an invalid file: a process with a wrong calendar would promise wrong dates.
    """
    if file is None:
        return {}
    content = yaml_files.read(file) or {}
    known = {MAINLAND, *_NON_MAINLAND.values()}
    if not isinstance(content, dict) or not set(content) <= known:
        raise ValueError(f"{file}: the only possible keys are {', '.join(sorted(known))}")
    return {country: _override(part, f"{file}: {country}") for country, part in content.items()}


def _override(part: Any, location: str) -> Override:
    if not isinstance(part, Mapping) or not set(part) <= {"years", "holidays", "working"}:
        raise ValueError(f"{location} may have only `years`, `holidays` and `working`")
    years, off, working = (_listed(part.get(name)) for name in ("years", "holidays", "working"))
    if not all(type(year) is int for year in years):
        raise ValueError(f"{location}: years must be whole numbers")
    override = Override(frozenset(years), _days(off, location), _days(working, location))
    both = override.off & override.working
    if both:
        raise ValueError(f"{location}: {min(both)} is both off and working")
    return override


def _listed(value: Any) -> list[Any]:
    """Return a YAML value as a list. A single value becomes a list of one, and a name without a value an empty list."""
    return value if isinstance(value, list) else [] if value is None else [value]


def _days(days: Iterable[Any], location: str) -> frozenset[date]:
    """Read a list of dates from YAML. YAML itself recognises only the form `2027-02-05` as a date. Other forms, and
    dates in quotation marks, arrive as texts."""
    read = {str(day): typed.day(str(day)) for day in days}
    if wrong := [written for written, day in read.items() if day is None]:
        raise ValueError(f"{location}: {wrong[0]} is not a day like 2027-02-05")
    return frozenset(date.fromisoformat(day) for day in read.values() if day)


@lru_cache(maxsize=16)
def _public_holidays(country: str, language: str = "en_US") -> holidays.HolidayBase:
    category = _OFFICES.get(country, holidays.PUBLIC)
    return holidays.country_holidays(country, categories=category, language=language)
