"""Finds numbers and addresses that may identify somebody. This needs no dictionary."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

_WIDE: Final = str.maketrans(
    {code: code - 0xFEE0 for code in range(0xFF01, 0xFF5F) if chr(code).isalnum() or chr(code) in "＠．－＋"}
)

_DIGITS: Final = "[0-9零〇一二三四五六七八九十百]+"
_NUMBER: Final = f"{_DIGITS}(?:[-之]{_DIGITS})*"
_ROAD: Final = "(?:大道|胡同|小区|社区|公寓|花园|[路街巷弄里村庄寨屯坊苑园院庭城厦府湾号])"
_SECTION: Final = "(?:[0-9一二三四五六七八九十东西南北中上下]段)?"
_PARTS: Final = "(?:号楼|号院|单元|门牌|[号栋幢座弄室户房楼层组队社])"
_YEAR_END: Final = "[0-9零〇一二三四五六七八九]{2}"
_IN_YEAR: Final = r" ?[年./／] ?[0-9一二三四五六七八九十]{1,2} ?[月./／] ?[0-9一二三四五六七八九十]{1,3}(?: ?[日号])?"
_DATE: Final = f"(?:19|20|一九|二[零〇])?{_YEAR_END}{_IN_YEAR}"
_PATTERNS: Final = tuple(
    re.compile(pattern)
    for pattern in (
        # phones, ID numbers, accounts and case numbers, also in groups. A year, an hour or a sum of money is shorter
        r"\+?[0-9](?:[ -]?[0-9]){4,}(?:[ -]?[Xx](?![A-Za-z]))?",
        r"[零〇一二三四五六七八九幺]{6,}",
        r"(?:https?://|www\.)[!-~]+",
        r"[A-Za-z0-9._%+-]+@[A-Za-z0-9.-]+",
        r"(?:微信|QQ|qq|[Ww]e[Cc]hat)号?[:： 是]*[A-Za-z0-9_-]{5,}",
        # codes, passports and number plates: letters and digits together
        r"(?:[\u4e00-\u9fff](?=[A-Z][·• ]?[A-Z0-9]{5}))?(?=[A-Za-z0-9·•-]*[0-9]{3})[A-Za-z][·• ]?[A-Za-z0-9-]{4,}",
        # days of birth: those that are called so, and every day of the last century. 发生于 means "happened on"
        rf"(?:(?<![发产])生[于日]|出生(?:于|日期|年月日?|时间)?)[:： 是为在]*{_DATE}",
        rf"{_DATE}(?= ?(?:出生|生(?:[的人]|\b)))",
        rf"(?:19|一九){_YEAR_END}{_IN_YEAR}",
        # houses and flats, with the street before them
        rf"[\u4e00-\u9fff]{{0,3}}{_ROAD}{_SECTION} ?{_NUMBER}(?: ?{_PARTS}(?: ?附?{_NUMBER})?)+",
        rf"(?:{_NUMBER}|[A-Za-z]) ?(?:号楼|[栋幢座弄])(?: ?{_NUMBER}{_PARTS}?)*",
        r"[0-9]{1,3}[#＃] ?[0-9]{3,4}",
        rf"{_NUMBER} ?单元(?: ?{_NUMBER}{_PARTS}?)+",
    )
)

# a group has two digits at least: after a number, 一直 and 3天 begin the next words
_GROUP: Final = "(?:[0-9]{2,}+|[零〇一二三四五六七八九幺]{2,}+)"
_BETWEEN: Final = r"[\s\u200b-\u200d\u2010-\u2015\ufeff.·・/／_＿,，、~～()（）-]"
_GROUPS: Final = re.compile(rf"{_GROUP}(?:{_BETWEEN}{{0,3}}{_GROUP})*(?:[Xx](?![A-Za-z]))?")
_DAY: Final = re.compile(r"(?<![0-9])(?:19|20)[0-9]{2}([./／])(?:0[1-9]|1[0-2])\1[0-3][0-9](?![0-9])")
_SHORTEST_PHONE: Final = 7


def to_narrow(text: str) -> str:
    """Return the text with digits and letters of the usual width. Its length stays the same."""
    return text.translate(_WIDE)


def find_numbers(text: str) -> Iterator[tuple[int, int]]:
    """Return where numbers and addresses begin and end in a text of the usual width and in simplified characters."""
    for pattern in _PATTERNS:
        for match in pattern.finditer(text):
            yield match.span()
    yield from find_in_groups(text)


def find_in_groups(text: str) -> Iterator[tuple[int, int]]:
    """Return where long numbers begin and end, whatever stands between their groups of digits: 138.1234.5678. A day
    such as 2026.11.05 is no such number."""
    for match in _GROUPS.finditer(text):
        if sum(map(str.isalnum, _DAY.sub("", match[0]))) >= _SHORTEST_PHONE:
            yield match.span()
