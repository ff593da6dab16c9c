"""Writes opening hours in three languages, as people read them and as `parse` reads them again."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Final

from onehall.contracts.city import OpeningHours, OpeningPeriod

EVERY_DAY: Final = [1, 2, 3, 4, 5, 6, 7]
ALL_DAY: Final = ["00:00", "24:00"]
WEEKDAYS: Final = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
MONTHS: Final = ("Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec")

_WORDS: Final = {
    "working": ("工作日", "工作天", "Working days"),
    "holidays": ("法定节假日", "法定節假日", "Public holidays"),
    "every day": ("每天", "每天", "Every day"),
    "except holidays": ("（法定节假日除外）", "（法定節假日除外）", " (except public holidays)"),
    "all day": ("24小时", "24小時", "24 hours"),
    "all year": ("全年", "全年", "All year"),
    "closed": ("暂停办理：", "暫停辦理：", "Closed: "),
    "week": ("周", "星期", ""),
    "to": ("至", "至", " to "),
    ",": ("、", "、", ", "),
    ";": ("；", "；", "; "),
    ":": ("：", "：", ": "),
}
_COLUMNS: Final = {"zh-Hans": 0, "zh-Hant": 1, "en": 2}


def _word(name: str, language: str) -> str:
    return _WORDS[name][_COLUMNS.get(language, 0)]


def format_hours(opening: OpeningHours, language: str = "zh-Hans", *, closed_from: date = date.min) -> str:
    """Return opening hours as one line. It leaves out closed days that are over before `closed_from`, so `date.max`
    leaves out all."""
    return _word(";", language).join(format_clauses(opening, language, closed_from=closed_from))


def format_clauses(opening: OpeningHours, language: str = "zh-Hans", *, closed_from: date = date.min) -> list[str]:
    clauses, periods, after_season = [], list(opening["periods"]), False
    while periods:
        period = periods.pop(0)
        days = format_days(period["days"], language)
        if period["days"] == EVERY_DAY and periods and periods[0] == {**period, "days": "holidays"}:
            days = _word("every day", language)
            periods.pop(0)
        after_season = after_season or "season" in period
        season = _season(period, language) + _word(":", language) if after_season else ""
        clauses.append(f"{season}{days} {format_times(period['times'], language)}")
    if closed := [each for each in opening.get("closed", []) if each[1] >= closed_from.isoformat()]:
        clauses.append(_word("closed", language) + format_closed(closed, language))
    return clauses


def format_days(days: str | list[int], language: str = "zh-Hans") -> str:
    if isinstance(days, str):
        return _word(days, language)
    if days == EVERY_DAY:
        return _word("every day", language) + _word("except holidays", language)
    names = [
        WEEKDAYS[day - 1] if language == "en" else _word("week", language) + "一二三四五六日"[day - 1] for day in days
    ]
    # "Monday to Friday" means working days, so these five are never written as a range
    if len(days) > 2 and days[-1] - days[0] == len(days) - 1 and days[:5] != EVERY_DAY[:5]:
        return names[0] + _word("to", language) + names[-1]
    return _word(",", language).join(names)


def format_times(times: Sequence[Sequence[str]], language: str = "zh-Hans") -> str:
    if [list(each) for each in times] == [ALL_DAY]:
        return _word("all day", language)
    # 2:00 would be read as the afternoon, so the night keeps its zero
    return _word(",", language).join(
        "–".join(time.removeprefix("0") if time >= "06:00" else time for time in each) for each in times
    )


def format_closed(closed: Sequence[Sequence[str]], language: str = "zh-Hans") -> str:
    return _word(",", language).join(
        _word("to", language).join(_day(day, language) for day in dict.fromkeys(each)) for each in closed
    )


def _season(period: OpeningPeriod, language: str) -> str:
    if "season" not in period:
        return _word("all year", language)
    return _word("to", language).join(_day(day, language) for day in period["season"])


def _day(written: str, language: str) -> str:
    """Format `YYYY-MM-DD` or `MM-DD`."""
    *year, month, day = map(int, written.split("-"))
    if language == "en":
        return " ".join(map(str, (day, MONTHS[month - 1], *year)))
    return "".join(f"{each}年" for each in year) + f"{month}月{day}日"
