"""Reads opening hours as offices type them. What it cannot read is returned, and never guessed or left out."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from datetime import date
from typing import Any, Final

from chassis.domain.opening_hours.formatting import ALL_DAY, EVERY_DAY
from chassis.domain.opening_hours.tokens import (
    Days,
    Unreadable,
    read_closed,
    read_days,
    read_season,
    read_times,
    tokens_of,
)
from chassis.domain.opening_hours.validation import are_times, is_valid
from chassis.domain.working_days import day_of
from chassis.util import clock
from onehall.contracts.city import OpeningHours

MAX_LENGTH: Final = 6_000
_CLAUSE_END: Final = re.compile("[;；。\n]")
# the formatter names the season in every clause after the first that has one, and needs this to say "none"
_ALL_YEAR: Final[list[str]] = []


@dataclass(frozen=True, slots=True)
class ParsedHours:
    """`opening` is None if the text is empty, or if any of it is `unread`: half of a hall's hours would mislead.

    `unread` is the first clause that cannot be read, as it was typed, and `problem` says why:

    - `words`: it has words that are no hours, or an exception that the data cannot hold.
    - `days`: it has times without days, or days without times.
    - `times`: a time does not exist, ends before it begins, or overlaps another.
    - `season`: a season has no dates.
    - `dates`: a date does not exist, or a range ends before it begins.
    - `size`: the text is too long, or has too many periods or closed days.
    """

    opening: OpeningHours | None = None
    unread: str = ""
    problem: str = ""


@dataclass
class _Rule:
    """Times, with the days and the season that stood before them."""

    clause: str
    days: list[Days]
    season: list[str] | None
    inherits_season: bool
    times: list[list[str]] = field(default_factory=list)


def parse(text: str, today: date | None = None) -> ParsedHours:
    """Read opening hours in Chinese, or as `format_hours` writes them. Closed days without a year are near `today`."""
    if len(text) > MAX_LENGTH:
        return ParsedHours(None, text[:40], "size")
    reader = _Reader(today or day_of(clock.now()))
    try:
        for clause in filter(None, map(str.strip, _CLAUSE_END.split(text))):
            reader.read(clause)
        return ParsedHours(reader.finish() if reader.clause else None)
    except Unreadable as error:
        return ParsedHours(None, reader.clause, error.args[0])


def parse_closed(text: str, today: date | None = None) -> tuple[list[list[str]], str]:
    """Read a list of closed days and ranges of days. Return them, and the first clause that cannot be read, if any."""
    closed: list[list[str]] = []
    if len(text) > MAX_LENGTH:
        return [], text[:40]
    # spreadsheets append midnight to a date
    for clause in _CLAUSE_END.split(re.sub(r"[ T]0?0:00(?::00)?", "", text)):
        try:
            tokens = [token for token in tokens_of(clause) if token[0] != "closed"]
            closed += [read_closed(written, today or day_of(clock.now())) for _, written in tokens]
        except Unreadable:
            return [], clause.strip()
    return closed, ""


class _Reader:
    """Reads clause after clause. Days and seasons hold until others are named."""

    def __init__(self, today: date) -> None:
        self.today = today
        self.clause = ""
        self.rules: list[_Rule] = []
        self.closed: list[list[str]] = []
        self.days: list[Days] = []
        self.season: list[str] | None = None
        # what has been read since the last times, and still needs times or the word "closed"
        self.new_days: list[Days] = []
        self.new_dates: list[str] = []
        self.has_new_season = self.needs_dates = self.is_closing = self.is_lunch = False
        self.inherits_season = True

    def read(self, clause: str) -> None:
        self.clause, first = clause, len(self.rules)
        self.inherits_season = not self.has_new_season
        for kind, text in tokens_of(clause):
            getattr(self, f"_on_{kind}")(text)
        if self.is_closing:
            self._close()
        self._apply_trailing(self.rules[first:])
        if self.needs_dates:
            raise Unreadable("season")

    def _on_days(self, text: str) -> None:
        self.new_days += read_days(text)

    def _on_dates(self, text: str) -> None:
        self.new_dates.append(text)
        self.needs_dates = False

    def _on_season_name(self, _: str) -> None:
        self.needs_dates = not self.new_dates

    def _on_all_year(self, _: str) -> None:
        self.season, self.has_new_season, self.inherits_season = _ALL_YEAR, True, False

    def _on_lunch(self, _: str) -> None:
        self.is_lunch = True

    def _on_no_holidays(self, text: str) -> None:
        # "周六、周日及节假日除外" after the times excepts all these days, "周六（节假日除外）" only holidays
        if self.new_days and not text.startswith("(") and self._has_times_in_clause():
            self._close()
        days = self.new_days or self.days
        days[:] = [each for each in days if each != "holidays"]

    def _has_times_in_clause(self) -> bool:
        return bool(self.rules) and self.rules[-1].clause is self.clause

    def _on_closed(self, _: str) -> None:
        if self.new_days or self.new_dates:
            self._close()
        else:
            self.is_closing = True

    def _close(self) -> None:
        """Take the days and dates that were just read as closed."""
        if not (self.new_days or self.new_dates) or (self.new_days and not self.rules):
            raise Unreadable("words")
        self.closed += [read_closed(text, self.today) for text in self.new_dates]
        for rule in self.rules:
            for days in self.new_days:
                rule.days[:] = _without(rule.days, days)
        self.new_days, self.new_dates, self.is_closing = [], [], False

    def _on_times(self, text: str) -> None:
        times = read_times(text)
        if self.is_closing or self.needs_dates:
            raise Unreadable("season" if self.needs_dates else "words")
        if self.is_lunch:
            return self._take_break(times)
        if self.new_dates:
            self.season, self.has_new_season, self.inherits_season = self._take_season(), True, False
        if self.new_days or self.has_new_season or not self.rules:
            self.days = self.new_days or list(self.days) or ([EVERY_DAY, "holidays"] if times == ALL_DAY else [])
            self.rules.append(_Rule(self.clause, self.days, self.season, self.inherits_season))
        self.new_days, self.has_new_season = [], False
        return self.rules[-1].times.append(times)

    _on_all_day = _on_times

    def _take_season(self) -> list[str]:
        if len(self.new_dates) > 1:
            raise Unreadable("dates")
        return read_season(self.new_dates.pop())

    def _take_break(self, lunch: list[str]) -> None:
        times = self.rules[-1].times if self.rules and not (self.new_days and self.rules[-1].days) else []
        around = next((each for each in times if each[0] < lunch[0] and lunch[1] < each[1]), None)
        if around:
            times.append([lunch[1], around[1]])
            around[1] = lunch[0]
        elif not any(each[1] == lunch[0] for each in times):
            raise Unreadable("times")
        self.is_lunch = False

    def _apply_trailing(self, rules: list[_Rule]) -> None:
        """Apply days and a season that stand after their times, as in `9:00-17:00（工作日）`."""
        if len(rules) == 1 and self.new_days and not rules[0].days:
            self.days = rules[0].days = self.new_days
            self.new_days = []
        if len(rules) == 1 and self.new_dates and rules[0].inherits_season:
            rules[0].season, rules[0].inherits_season = self._take_season(), False
        if rules and (self.new_days or self.new_dates):
            raise Unreadable("days")

    def finish(self) -> OpeningHours:
        if self.is_lunch:
            raise Unreadable("words")
        if self.new_days or self.new_dates or not self.rules:
            raise Unreadable("days")
        periods: dict[str, dict[str, Any]] = {}
        for index, rule in enumerate(self.rules):
            self.clause, season = rule.clause, self._season_of(index)
            if not rule.days:
                raise Unreadable("days")
            for days in _joined(rule.days):
                period = periods.setdefault(str((days, season)), {"days": days, "times": []} | season)
                period["times"] = sorted(period["times"] + [each for each in rule.times if each not in period["times"]])
                if not are_times(period["times"]):
                    raise Unreadable("times")
        opening = {"periods": list(periods.values())} | ({"closed": self.closed} if self.closed else {})
        if not is_valid(opening):
            raise Unreadable("size")
        return opening

    def _season_of(self, index: int) -> dict[str, Any]:
        """Return a rule's season. In `夏季…；冬季…；周六…` the Saturday is one of the whole year, unless the summer has
        its own."""
        rule = self.rules[index]
        others = [(at, each) for at, each in enumerate(self.rules) if each.season and each.season != rule.season]
        is_own = not rule.inherits_season or any(at > index or each.days == rule.days for at, each in others)
        return {"season": rule.season} if rule.season and is_own else {}


def _without(days: list[Days], closed: Days) -> list[Days]:
    if isinstance(closed, str):
        return [each for each in days if each != closed]
    if "working" in days and min(closed) <= 5:
        raise Unreadable("words")
    kept = (each if isinstance(each, str) else [day for day in each if day not in closed] for each in days)
    return [each for each in kept if each]


def _joined(days: list[Days]) -> list[Days]:
    """Return the days of a rule with all days of the week in one list."""
    week = sorted({day for each in days if isinstance(each, list) for day in each})
    return [each for each in ("working", week, "holidays") if each and (each is week or each in days)]
