"""Reads a guide's time limits. What is not certain stays a text for readers, and never becomes a deadline."""

from __future__ import annotations

import re
from typing import Final, NamedTuple

from chassis.formats.spreadsheets.cells import plain_code, word
from services.cases.catalogue.data_import.code_mapping import Words, meaning_of
from services.cases.catalogue.data_import.columns import label_of
from services.cases.catalogue.data_import.sheet_reader import Row

_MAX_DAYS: Final = 3660
_DIGITS: Final = "一二三四五六七八九"
_LIMIT: Final = re.compile(
    rf"(?:自?受理(?:之日起|后))?(?P<days>[0-9]{{1,4}}|[{_DIGITS}]?十[{_DIGITS}]?|[{_DIGITS}])(?:\.0+)?个?"
    r"(?:\(?(?P<unit>个?(?:工作|自然|日历)?[日天]|[a-z]+)\)?(?:[以之]?内)?(?:办结)?(?P<remark>[(,;].*)?)?。?"
)
_UNITS: Final = {"working": "个工作日", "calendar": "个自然日"}
_TITLES: Final = {"promised": "承诺办结时限", "statutory": "法定办结时限"}


class _Limit(NamedTuple):
    """A service that is done at once has no `unit`."""

    days: int
    unit: str | None

    def __str__(self) -> str:
        return f"{self.days}{_UNITS[self.unit]}" if self.unit else "当场办结"


def read_limits(head: Row, words: Words) -> tuple[dict[str, int | str], str]:
    """Return the limits as keys of a source, and the note on them."""
    notes: list[str] = []
    promised, statutory = (_read(head, which, words, notes) for which in _TITLES)
    if promised and statutory:
        stated = statutory
        if promised.unit and statutory.unit and promised.unit != statutory.unit:
            statutory = _Limit(_fewest_days(statutory), promised.unit)
        if max(promised.days, 1) > statutory.days:
            words.report.warn(
                head.line,
                "the promised limit may end after the statutory one, which is therefore only shown; correct the list",
            )
            statutory = None
        elif statutory != stated:
            words.report.warn(
                head.line,
                "the limits have different units; the statutory {stated} is counted as {counted},"
                " which never ends later",
                stated=stated,
                counted=statutory,
            )
        if statutory != stated:
            notes.append(f"法定办结时限为{stated}" + (f"，本平台按{statutory}从严计时。" if statutory else "。"))
    limits = {key: limit for key, limit in (("promised_days", promised), ("statutory_days", statutory)) if limit}
    keys: dict[str, int | str] = {key: limit.days for key, limit in limits.items()}
    if limits:
        keys["day_unit"] = next((limit.unit for limit in limits.values() if limit.unit), "working")
    notes += filter(None, (head["promised_note"], head["statutory_note"]))
    return keys, "\n".join(dict.fromkeys(notes))


def _fewest_days(limit: _Limit) -> int:
    """Return how many days of the other unit a limit has at least, even with the longest public holidays in it."""
    return limit.days if limit.unit == "working" else max(limit.days * 2 // 3 - 6, 0)


def _read(head: Row, which: str, words: Words, notes: list[str]) -> _Limit | None:
    column = f"{which}_days"
    text, fewest = head[column], int(which == "statutory")
    found = _LIMIT.fullmatch(word(plain_code(text) or text))
    unit_column = f"{which}_unit" if head[f"{which}_unit"] else "day_unit"
    written = found and found["unit"]
    unit = meaning_of("day_unit", written) if written else words.read(head, unit_column)
    if unit == "days":
        # laws count 日 in either way, and calendar days never end too late
        is_working = "working" in (words.read(head, unit_column), words.read(head, "day_unit"))
        unit = "working" if is_working else "calendar"
    limit = None
    if meaning_of("day_unit", text) == "at-once" or (unit == "at-once" and text in ("", "0", "1")):
        limit = _Limit(fewest, None)
    elif found and unit in _UNITS and fewest <= _number(found["days"]) <= _MAX_DAYS:
        limit = _Limit(_number(found["days"]), unit)
    elif found and not written and not head[unit_column]:
        words.report.warn(
            head.line,
            "{column} has no unit, and is not read; supply 工作日 or 自然日 as the unit with {defaults}",
            defaults=words.report.name_defaults("day_unit=…"),
            column=label_of(column),
        )
    elif text:
        words.warn_of_unknown(head, column, text)
    if limit:
        words.report.note_reading(head.line, column, text, str(limit))
    if text and not plain_code(text).isdigit() and (not limit or (found and found["remark"])):
        notes.append(f"{_TITLES[which]}：{text}")
    return limit


def _number(written: str) -> int:
    if written.isascii():
        return int(written)
    tens, ten, ones = written.rpartition("十")
    return (10 * (_DIGITS.index(tens) + 1) if ten else 0) + (_DIGITS.index(ones) + 1 if ones else 0)
