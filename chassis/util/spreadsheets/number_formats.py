"""Turns the number in a workbook's cell into the text that its format shows (ISO/IEC 29500-1, 18.8.30 and 18.8.31).

A format adds meaning: it makes a date of a number of days, and gives a code its leading zeros. But it never takes
anything away here, so decimals and times of day that it hides are kept.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from datetime import date, datetime, time, timedelta
from functools import partial
from typing import Final

Format = Callable[[float], str]

BUILT_IN: Final = (
    dict.fromkeys((*range(14, 18), 22, *range(27, 32), 36, *range(50, 55), 57, 58), "yyyy-mm-dd")
    | dict.fromkeys((*range(18, 22), *range(32, 36), 45, 47, 55, 56), "hh:mm")
    | {9: "0%", 10: "0.00%", 46: "[h]:mm"}
)
"""The formats that a workbook names only by their id, as far as they matter. From 27 on they are those of Chinese
Excel. One date stands for all, because every date is returned in the notation of ISO 8601."""

_EXACT: Final = 10**15
"""From this number on, a number in a workbook may be wrong: Excel keeps only 15 digits and replaces the others by
zeros."""
_DAY: Final = 86_400
_LEAP_DAY: Final = 60
"""Excel counts 29 February 1900, which did not exist."""
_TOKEN: Final = re.compile(r'"[^"]*"|\[[^\]]*\]|[\\_*!].|General|G/通用格式|E[+-]|.', re.IGNORECASE | re.DOTALL)
_ELAPSED: Final = re.compile(r"\[(?:h+|m+|s+)\]")
_DIGITS: Final = ("0", "#", "?")
_CURRENCY: Final = re.compile("[¥￥$€£]|RMB|CNY")


def text_of_number(number: float) -> str:
    """Return a number without a format as a CSV file would have it. So one check finds rounded numbers in both kinds
    of files."""
    return f"{number:.0f}" if number.is_integer() and abs(number) < _EXACT else f"{number:.15G}"


def text_of_moment(at: datetime) -> str:
    """Return a date with its time of day, if it has one."""
    return at.date().isoformat() if at.time() == time() else at.isoformat(" ", "seconds")


def text_of_duration(seconds: float) -> str:
    minutes, second = divmod(round(seconds), 60)
    return f"{minutes // 60:02}:{minutes % 60:02}" + (f":{second:02}" if second else "")


def text_of_percentage(number: float) -> str:
    return f"{number * 100:.15G}%"


def with_zeros(number: float, shown: str) -> str:
    """Return `shown` if it is the whole `number` written as a code, such as `000123` or `JZ-0123`. For amounts, and for
    what is shown rounded, return the number."""
    plain = text_of_number(number)
    digits = re.sub("[^0-9]", "", shown)
    is_whole = plain.isdigit() and digits.lstrip("0") == plain.lstrip("0") and bool(digits)
    is_amount = _CURRENCY.search(shown) or re.search("[0-9][.,][0-9]", shown) or re.fullmatch(rf"{plain}\D*", shown)
    return shown if is_whole and not is_amount else plain


def read_format(code: str, *, is_1904: bool = False) -> Format:
    """Return the function that writes numbers in this format. With `is_1904`, days count from that year, as in
    workbooks that began on a Mac."""
    tokens = _TOKEN.findall(code)
    # the further sections are for negative numbers, zero and texts
    tokens = tokens[: tokens.index(";")] if ";" in tokens else tokens
    signs = {token.lower() for token in tokens}
    if any(map(_ELAPSED.fullmatch, signs)):
        return lambda days: text_of_duration(days * _DAY)
    has_digits = not signs.isdisjoint(_DIGITS)
    # `0` also stands for fractions of a second, and some programs do not quote the letters before a code
    if signs & set("ymdhs") and (not has_digits or "." in signs):
        return partial(_date, is_1904=is_1904, is_time=not signs & set("yd") and bool(signs & set("hs")))
    if "%" in signs:
        return text_of_percentage
    if has_digits and signs.isdisjoint((".", ",", "e+", "e-")):
        return partial(_code, [token if token in _DIGITS else (_literal(token),) for token in tokens])
    return text_of_number


def _literal(token: str) -> str:
    if token[0] in "[_*":
        # colours, conditions and padding
        return ""
    return token[1:-1] if token[0] == '"' else token[-1]


def _date(days: float, *, is_1904: bool, is_time: bool) -> str:
    if is_time and 0 <= days < 1:
        return text_of_duration(days * _DAY)
    first = date(1904, 1, 1) if is_1904 else date(1899, 12, 31 if 1 <= days < _LEAP_DAY else 30)
    try:
        return text_of_moment(datetime.combine(first, time()) + timedelta(seconds=round(days * _DAY)))
    except OverflowError:
        # such as 20240315, typed into a column of dates
        return text_of_number(days)


def _code(mask: list[str | tuple[str]], number: float) -> str:
    """Fill the mask from the right. Its first placeholder takes all digits that are left. Literals are in tuples."""
    digits = text_of_number(number)
    if not digits.isdigit():
        return digits
    first = next(at for at, token in enumerate(mask) if isinstance(token, str))
    shown = ""
    for at, token in reversed(list(enumerate(mask))):
        if isinstance(token, tuple):
            shown = token[0] + shown
        else:
            taken, digits = (digits, "") if at == first else (digits[-1:], digits[:-1])
            shown = (taken or ("0" if token == _DIGITS[0] else "")) + shown
    return with_zeros(number, shown.strip())
