"""Reads the cells of tables that offices have made by hand or exported: the names of columns, codes and numbers."""

from __future__ import annotations

import re
import unicodedata
from functools import lru_cache
from typing import Final

from chassis.util.chinese_scripts import to_simplified
from onehall.contracts import typed

ROUNDED: Final = re.compile(r"[0-9]E\+[0-9]|\.[0-9]+E[0-9]", re.IGNORECASE)
"""Matches numbers such as `5.11602E+17`, of which a spreadsheet has lost the last digits. A real code has neither a
point nor a plus sign."""

NO_VALUE: Final = "#N/A"
"""Stands for a formula that was never computed."""

PICTURE: Final = "=DISPIMG()"
"""Stands for a picture in a cell, which WPS saves as this formula with the picture's id."""

_PICTURE: Final = re.compile(r"=@?(?:_xlfn\.)?DISPIMG\(", re.IGNORECASE)
_ERROR: Final = re.compile(r"\s*(?:#(?:N/A|GETTING_DATA|[A-Z/0]+[!?]|#{3,})|(?:Err|错误|錯誤):[57][0-9]{2})\s*")
_NOTHING: Final = ("", "无", "暂无", "没有", "none")
_EXACT_DIGITS: Final = 15
_UNSEEN = re.compile("[\u200b-\u200f\u2060-\u2064\ufeff]")
# templates use these marks for columns that must be filled in
_MARKS = re.compile(r"[\s_*:]|\((?:必填|选填|必填项|选填项|required|optional)\)")
# people write `'5116` or `="5116"` so that Excel keeps a number as it is, and some programs write `5116.0`
_KEPT_NUMBER = re.compile(r"""'?(?:="(.*)"|(.*?)(?:\.0{1,2})?)""")
# as spreadsheets show numbers: `511,602,202`
_IN_THOUSANDS = re.compile(r"[0-9]{1,3}(?:,[0-9]{3})+")


def may_have_error(text: str) -> bool:
    """A quick test for the joined cells of a row."""
    return "#" in text or ":5" in text or ":7" in text or "=" in text


def is_error(cell: str) -> bool:
    """Return whether a cell has no readable value. The text decides, because CSV and pasted cells have no types."""
    return _ERROR.fullmatch(cell) is not None or is_picture(cell)


def is_placeholder(cell: str) -> bool:
    """Return whether a filled cell only says that there is nothing to enter, as 无, （暂无） or a slash do."""
    spelled = word(cell)
    return bool(cell.strip()) and "".join(filter(str.isalnum, spelled)) in _NOTHING


def is_picture(cell: str) -> bool:
    return _PICTURE.search(cell) is not None


def folded(text: str) -> str:
    """Remove line breaks and invisible characters. They come from the table's layout and from copying."""
    return " ".join(_UNSEEN.sub("", text).split())


def plain_code(text: str) -> str:
    """Return a code or number in half-width characters, without the marks that people add for Excel, or that Excel adds
    to numbers."""
    kept = _KEPT_NUMBER.fullmatch(typed.compact(text))
    code = (kept[1] or kept[2] or "") if kept else text.strip()
    return code.replace(",", "") if _IN_THOUSANDS.fullmatch(code) else code


def ends_in_zeros(code: str) -> bool:
    """Return whether a number has only zeros after its 15th digit, as all have that a spreadsheet has rounded."""
    return code.isdigit() and set(code[_EXACT_DIGITS:]) == {"0"}


def bare_number(code: str) -> str:
    """Return the number in a cell that shows this code, such as `123` for `000123` or `JZ-0123`. A stored item may have
    that as its code, and so does a spreadsheet that has opened a CSV file. Return an empty text if there is none."""
    digits = re.sub("[^0-9]", "", code).lstrip("0")
    return digits if len(digits) <= _EXACT_DIGITS else ""


@lru_cache(maxsize=10_000)
def word(text: str) -> str:
    """Return the name of a column or kind in one spelling: simplified, half-width, lower case, without marks."""
    return _MARKS.sub("", to_simplified(unicodedata.normalize("NFKC", folded(text))).casefold())
