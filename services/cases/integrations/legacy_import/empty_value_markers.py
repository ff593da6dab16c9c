"""Recognises placeholders, which lists write into a column of dates where there is no date: a mark, a word, or the
first or last day that a database knows."""

from __future__ import annotations

import re
import unicodedata
from datetime import date
from typing import Final

from chassis.domain.working_days import day_of
from chassis.formats.spreadsheets.cells import word
from services.cases.integrations.legacy_import import status_mapping, value_parsers

_MARK: Final = re.compile(
    r"[\W0年月日时分秒t]*"
    r"|\W*(?:暂?无(?:数据|日期|记录)?|没有|空值?|空白|待定|暂缺|未知|不详|不适用|未填写?|未定|未办|否|n/?a|n\.a|nil|null|none|nan|nat)\W*"
)
_YEAR: Final = re.compile(
    r"(?P<first>[0-9]{4})(?:[-/.年].*|[01][0-9][0-3][0-9](?:[T ]?[0-9:]{4,8})?)?"
    r"|[0-9]{1,2}[-/.][0-9]{1,2}[-/.](?P<last>[0-9]{4})(?: .*)?"
)
_LAST_OF_SPREADSHEET: Final = re.compile(r"2958465(?:\.[0-9]+)?")
_FIRST_YEAR, _LAST_YEAR = 1971, 2098
_EPOCH: Final = (date(1969, 12, 31), date(1970, 1, 1))
_LAST_ORIGIN: Final = date(1904, 1, 1)


def is_no_date(written: str) -> bool:
    """Return whether a cell says that something has not happened to a case yet. No running case has a date in 1970 or
    in 2099."""
    text = unicodedata.normalize("NFKC", written).strip()
    if found := _YEAR.fullmatch(text):
        return not _FIRST_YEAR <= int(found["first"] or found["last"]) <= _LAST_YEAR
    if _MARK.fullmatch(word(text)) or _LAST_OF_SPREADSHEET.fullmatch(text) or status_mapping.is_running(text):
        return True
    at = value_parsers.moment(text)
    return at is not None and day_of(at).year < _FIRST_YEAR


def is_no_answer(written: str, *, is_birth: bool) -> bool:
    """Return whether a cell has no answer to a form's question for a date. Such a date may be long ago, and some people
    were born on 1 January 1970."""
    at = value_parsers.moment(written)
    if at is None or at.year > _LAST_YEAR or written.startswith("00"):
        return is_no_date(written)
    return day_of(at) <= _LAST_ORIGIN or (day_of(at) in _EPOCH and not is_birth)
