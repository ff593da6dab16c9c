"""An invoice is its code (票据代码) and its number (票据号码), because numbers start again with each batch.

People type both into one field, with or without a gap, and digits alone do not say where the code ends. So an answer
has several readings, and the answer as a whole is always one of them. Two answers are the same invoice if any of their
readings are. A wrong reading can therefore add a warning, but never hide one.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from itertools import accumulate
from typing import Final

_CODE_LENGTHS: Final = (8, 10, 12)
"""Fiscal receipts have codes of 8 digits, and tax invoices of 10 or 12."""
_NUMBER_LENGTHS: Final = (8, 10)
_CODE_AND_NUMBER: Final = ((8, 10), (12, 8))
_MIN_NUMBER_LENGTH: Final = 4
_MIN_CODE_LENGTH: Final = 6
_DIGITS: Final = re.compile("[0-9]+")
_LATIN_LABEL: Final = re.compile("invoice|number|code|no|nr")
_LETTER: Final = re.compile("[a-z]")


@dataclass(frozen=True, slots=True)
class Invoice:
    """Both parts are normalised. The code is empty if it is unknown."""

    number: str
    code: str = ""

    def may_be(self, other: Invoice) -> bool:
        if self.code and other.code and self.code != other.code:
            return False
        return self.number == other.number


def read_code(answer: object) -> str:
    """A filler such as 无 or 0 is no code, because it would tell a paid invoice apart from itself."""
    digits = "".join(_list_digit_groups(str(answer))).lstrip("0")
    if len(digits) < _MIN_CODE_LENGTH:
        return ""
    return digits


def split_code(answer: str) -> list[Invoice]:
    """Return each way in which the answer can be a code and a number."""
    if _LETTER.search(_LATIN_LABEL.sub("", _fold(answer))):
        # letters are part of the number, and the readings would lose them
        return []
    readings = []
    for code, number in _list_cuts(_list_digit_groups(answer)):
        invoice = Invoice(number.lstrip("0"), read_code(code))
        if invoice.number and invoice.code:
            readings.append(invoice)
    return readings


def _list_cuts(groups: list[str]) -> list[tuple[str, str]]:
    """Return each way to cut the digits into a code and a number."""
    digits = "".join(groups)
    gaps = set(accumulate(map(len, groups[:-1])))
    cuts = []
    for code_length in _CODE_LENGTHS:
        number_length = len(digits) - code_length
        is_whole_number = number_length in _NUMBER_LENGTHS
        # people leave out leading zeros, so a gap may also be followed by a shorter number
        if is_whole_number or (code_length in gaps and number_length >= _MIN_NUMBER_LENGTH):
            cuts.append((digits[:code_length], digits[code_length:]))
        # the number may come first
        if is_whole_number and number_length in gaps:
            cuts.append((digits[number_length:], digits[:number_length]))
    return cuts


def is_code_and_number(first: str, second: str) -> bool:
    """Return whether two words of a list have the lengths of one invoice, and not of two."""
    lengths = (len("".join(_list_digit_groups(first))), len("".join(_list_digit_groups(second))))
    return lengths in _CODE_AND_NUMBER and bool(split_code(f"{first} {second}"))


def _list_digit_groups(text: str) -> list[str]:
    return _DIGITS.findall(_fold(text))


def _fold(text: str) -> str:
    return unicodedata.normalize("NFKC", text).casefold()
