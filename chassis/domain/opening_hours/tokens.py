"""Splits a clause of typed opening hours into tokens: days of the week, times, dates and the words between them."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator
from datetime import date, timedelta
from typing import Final

from chassis.domain.opening_hours.formatting import ALL_DAY, EVERY_DAY, MONTHS, WEEKDAYS
from chassis.domain.opening_hours.validation import LEAP_YEAR
from onehall.contracts import typed

Days = str | list[int]

_NUMERALS: Final = "一二三四五六日"
_SIMPLIFIED: Final = str.maketrans(
    "週禮節時點後間暫辦閉館開對務斷無雙號國與業窓營詢諮調補", "周礼节时点后间暂办闭馆开对务断无双号国与业窗营询咨调补"
)
_MONTH_NAME: Final = rf"({'|'.join(MONTHS).lower()})[a-z]*\.?"
_ENGLISH: Final = {
    r"except (?:on )?(?:public )?holidays": "节假日除外",
    r"(?:public )?holidays": "节假日",
    r"working days|weekdays|工作天": "工作日",
    r"weekends?": "周末",
    r"every day|daily": "每天",
    r"all year": "全年",
    r"24 hours": "24小时",
    r"closed(?: on)?": "休息",
    r"to": "-",
    r"and": ",",
    **{f"{name[:3]}(?:{name[3:]}s?)?".lower(): f"周{day}" for name, day in zip(WEEKDAYS, _NUMERALS, strict=True)},
}

_TIME: Final = (
    r"(凌晨|早上|早晨|上午|中午|下午|晚上|晚间|早|晚)?:?"
    r"(\d{1,2})(?::(\d\d)(?::00)?|[点时](半|\d{1,2})?[分整]?)?([ap]m)?"
)
_DATE: Final = r"(?:\d{4}[-/.年]\d{1,2}[-/.月]\d{1,2}|\d{8}|\d{1,2}[/.月]\d{1,2})[日号]?"
_HOLIDAYS: Final = "(?:国家)?(?:法定)?(?:节?假日|假期)"
_WEEKDAY: Final = "周[一二三四五六日天1-7]"
_TOKEN: Final = re.compile(
    "|".join(
        f"(?P<{name}>{pattern})"
        for name, pattern in {
            "no_holidays": rf"\(?(?:{_HOLIDAYS}除外|(?:除|不含|不包括){_HOLIDAYS}(?:以?外)?)",
            "all_day": r"7[x×*]24(?:小时)?|(?:全天)?24(?:小时|h)",
            "remark": "中午不(?:间断|休息|打烊)|午间不休息?|不午休|无午休|含调休(?:上班日)?",
            "lunch": "午休|中午休息|午间休息",
            "dates": rf"{_DATE}(?:-(?:{_DATE}|\d{{1,2}}[日号]))?|\d{{1,2}}月?-\d{{1,2}}月(?:底|份)?(?!\d+[日号])",
            "times": rf"(?=[^-]*[:点时m]|[^-]*-\D*\d+[:点时ap]){_TIME}-{_TIME}",
            "days": rf"{_WEEKDAY}(?:-周?[一二三四五六日天1-7]|(?:,?[一二三四五六日])*)|(?:国家)?(?:法定|正常)?"
            "(?:非?工作日|节假日|假日)|周末|双休日?|每天|每日|全年无休",
            "all_year": "全年",
            "season_name": "[春夏秋冬]{1,2}[季令天]时?",
            "closed": "休息日?|暂停(?:对外)?|不(?:对外)?(?:开放|办公|办理|受理|上班)|闭馆|闭厅|关闭|停办|放假|除外",
            "filler": "(?:办公|办理|工作|受理|服务|开放|营业|上班|咨询|作息)(?:时间)?|时间|对外|窗口|业务|"
            r"每年|每|期间|正常|照常|延时|全天|[为及和与从起止]|[\s,.:()\[\]【】/]",
        }.items()
    )
)


class Unreadable(ValueError):
    """Raised for a clause that cannot be read. Its argument is the `problem` of `ParsedHours`."""


def tokens_of(clause: str) -> Iterator[tuple[str, str]]:
    """Yield the kind and the text of each token that has a meaning."""
    text, position = _normalized(clause), 0
    while position < len(text):
        match = _TOKEN.match(text, position)
        if match is None:
            raise Unreadable("words")
        if match.lastgroup not in ("filler", "remark"):
            yield str(match.lastgroup), match[0]
        position = match.end()


def _normalized(clause: str) -> str:
    """Return a clause in simplified Chinese, with half-width signs, `-` for every "to", and no needless blanks."""
    text = unicodedata.normalize("NFKC", typed.text(clause).replace("∶", ":")).lower().translate(_SIMPLIFIED)
    text = re.sub(rf"\b(\d\d?) {_MONTH_NAME}(?: (\d{{4}}))?", _chinese_date, text)
    for english, chinese in _ENGLISH.items():
        text = re.sub(rf"\b(?:{english})\b", chinese, text)
    text = re.sub(r"(?<!\d)\s+|\s+(?![\d\s])", "", text)
    text = re.sub("[-~〜\u2010-\u2015\u2212\u2500至到]+(?:次年|翌年)?", "-", text)
    return re.sub("星期|礼拜", "周", text).replace("、", ",")


def _chinese_date(match: re.Match[str]) -> str:
    day, month, year = match.groups()
    return f"{f'{year}年' if year else ''}{MONTHS.index(month.title()) + 1}月{day}日"


def read_days(text: str) -> list[Days]:
    """Read a token of days. In an office's hours, 周一至周五 means working days, with make-up days."""
    if not re.match(_WEEKDAY, text):
        named: dict[str, list[Days]] = {
            "非工作日": [[6, 7], "holidays"],
            "工作日": ["working"],
            "假日": ["holidays"],
            "周末|双休": [[6, 7]],
        }
        return next((days for word, days in named.items() if re.search(word, text)), [EVERY_DAY, "holidays"])
    days = [int(each) if each.isdigit() else _NUMERALS.find(each) + 1 or 7 for each in re.findall("[^周,-]", text)]
    if "-" not in text:
        return [days]
    days = [(days[0] - 1 + step) % 7 + 1 for step in range((days[1] - days[0]) % 7 + 1)]
    if not set(EVERY_DAY[:5]) <= set(days):
        return [days]
    return ["working", weekend] if (weekend := [day for day in days if day > 5]) else ["working"]


def read_times(text: str) -> list[str]:
    if "-" not in text:
        return list(ALL_DAY)
    (start, is_start_plain), (end, is_end_plain) = map(_minutes, text.split("-"))
    noon = 12 * 60
    if is_start_plain and start < 6 * 60 and start < end < noon:
        start += noon  # no office opens at 2:00 at night
    if is_end_plain and end <= start and (end <= 7 * 60 or re.match("下午|晚", text)):
        end += noon
    end = end or 2 * noon
    if not start < end <= 2 * noon:
        raise Unreadable("times")
    return [f"{each // 60:02}:{each % 60:02}" for each in (start, end)]


def _minutes(text: str) -> tuple[int, bool]:
    """Return a time as minutes since midnight, and whether it may as well mean the afternoon."""
    match = re.fullmatch(_TIME, text)
    if match is None:
        raise Unreadable("times")
    part, hour, minute = match[1] or match[5] or "", int(match[2]), match[3] or match[4] or "0"
    minutes = 30 if minute == "半" else int(minute)
    if minutes > 59:
        raise Unreadable("times")
    if part.startswith("晚") and hour == 12:
        hour = 24
    elif (part.startswith(("下午", "晚", "pm")) and hour < 12) or (part == "中午" and hour < 4):
        hour += 12
    return hour * 60 + minutes, not part and not match[2].startswith("0")


def read_season(text: str) -> list[str]:
    """Read the first and the last day of a season, or its first and last month."""
    try:
        if months := re.fullmatch(r"(\d+)月?-(\d+)月\D?", text):
            following = date(LEAP_YEAR, int(months[2]), 28) + timedelta(days=4)
            days = [date(LEAP_YEAR, int(months[1]), 1), following - timedelta(days=following.day)]
        elif season := re.fullmatch(r"(\d\d?)\D(\d\d?)\D?-(?:(\d\d?)\D)?(\d\d?)\D?", text):
            month, day, last_month, last_day = (int(each or season[1]) for each in season.groups())
            days = [date(LEAP_YEAR, month, day), date(LEAP_YEAR, last_month, last_day)]
        else:
            raise Unreadable("dates")
    except ValueError as error:
        raise Unreadable("dates") from error
    return [day.isoformat()[5:] for day in days]


def read_closed(text: str, today: date) -> list[str]:
    """Read a day or a range of days. Without a year it is the one that is nearest to `today`, up to two months ago."""
    match = re.fullmatch(rf"({_DATE})(?:-(.+))?", text)
    if match is None:
        raise Unreadable("dates")
    first = _date(match[1], today - timedelta(days=60))
    last = _date(match[2], first) if match[2] else first
    if not date(2000, 1, 1) <= first <= last < date(3000, 1, 1):
        raise Unreadable("dates")
    return [first.isoformat(), last.isoformat()]


def _date(text: str, earliest: date) -> date:
    """Read a date. What it leaves out is taken from `earliest`."""
    numbers = [int(each) for each in re.findall(r"\d+", re.sub(r"^(\d{4})(\d\d)(\d\d)", r"\1-\2-\3", text))]
    year, month, day = [earliest.year, earliest.month][: 3 - len(numbers)] + numbers
    if len(numbers) == 2 and (month, day) < (earliest.month, earliest.day):
        year += 1
    try:
        return date(year, month, day)
    except ValueError as error:
        raise Unreadable("dates") from error
