"""Counts the items of lists, whose numbers and bullets are not part of a document's text."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Mapping
from string import ascii_lowercase, ascii_uppercase
from typing import Final, NamedTuple

from chassis.formats.word.symbols import CIRCLED_NUMBERS, translate_symbols

_DIGITS: Final = ("", *"一二三四五六七八九")
_TENS: Final = ("", "十", *(digit + "十" for digit in _DIGITS[2:]))
_CHINESE: Final = [ten + digit for ten in _TENS for digit in _DIGITS][1:]
_ROMAN: Final = ("I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X")
_NUMERALS: Final = {
    "chineseCounting": _CHINESE,
    "chineseCountingThousand": _CHINESE,
    "japaneseCounting": _CHINESE,
    "taiwaneseCountingThousand": _CHINESE,
    "ideographDigital": _CHINESE,
    "ideographTraditional": "甲乙丙丁戊己庚辛壬癸",
    "decimalEnclosedCircle": CIRCLED_NUMBERS,
    "decimalEnclosedCircleChinese": CIRCLED_NUMBERS,
    "upperLetter": ascii_uppercase,
    "lowerLetter": ascii_lowercase,
    "upperRoman": _ROMAN,
    "lowerRoman": [numeral.lower() for numeral in _ROMAN],
}


class Level(NamedTuple):
    pattern: str
    """`%1` stands for the number of the first level."""
    number_format: str
    start: int
    font: str

    def format_number(self, number: int) -> str:
        if self.number_format == "none":
            return ""
        numerals = _NUMERALS.get(self.number_format, ())
        return numerals[number - 1] if 0 < number <= len(numerals) else str(number)


class Numbering:
    def __init__(self, lists: Mapping[int, Mapping[int, Level]]) -> None:
        self._lists = lists
        self._numbers: dict[int, dict[int, int]] = defaultdict(dict)

    def next_label(self, list_id: int, depth: int) -> str:
        levels = self._lists.get(list_id, {})
        if depth not in levels:
            return ""
        level = levels[depth]
        previous = self._numbers[list_id]
        numbers = {outer: previous.get(outer, levels[outer].start) for outer in levels if outer < depth}
        numbers[depth] = previous.get(depth, level.start - 1) + 1
        self._numbers[list_id] = numbers
        numerals = {f"%{index + 1}": levels[index].format_number(number) for index, number in numbers.items()}
        label = re.sub(r"%\d", lambda found: numerals.get(found[0], ""), level.pattern)
        return translate_symbols(label, level.font)
