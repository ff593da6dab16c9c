"""Answers in words, and how they fit to a unit that the blank has printed already."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from typing import Final, NamedTuple

from onehall.contracts.questions.unit_conversion import CURRENCIES

_UNIT: Final = rf"[百千]?[万亿]?(?:{'|'.join(CURRENCIES)}|[平立]方米|公顷|亩|吨|公斤|公里|米)|[万亿%‰]"
_LEADING_UNIT: Final = re.compile(_UNIT)
_QUANTITY: Final = re.compile(rf"(.*\d) ?({_UNIT})?", re.DOTALL)


class AnswerKey(NamedTuple):
    question: str
    row: int | None = None
    column: str | None = None


@dataclass(frozen=True, slots=True)
class PrintedAnswer:
    key: AnswerKey
    section: str
    label: str
    text: str
    """As pages show it, with its unit."""
    unit: str = ""
    chosen: tuple[str | bool, ...] = ()
    row_title: str = ""

    def fit_unit(self, following: str) -> str | None:
        """Return the text to print before `following`, or None if the blank's unit would change its meaning."""
        following = _normalise(following).lstrip(" _(").removeprefix("单位:").removeprefix("人民币")
        if self.unit and following.startswith(_normalise(self.unit)):
            return self.text.removesuffix(self.unit).rstrip()
        printed = _LEADING_UNIT.match(following)
        if printed is None:
            return self.text
        if self.unit:
            return None
        quantity = _QUANTITY.fullmatch(self.text)
        if quantity is None:
            return self.text
        number, typed_unit = quantity.groups()
        if typed_unit == printed[0] or (not typed_unit and printed[0] in _normalise(self.label)):
            return number
        return None


def is_unit(text: str) -> bool:
    return _LEADING_UNIT.fullmatch(_normalise(text).strip(" ()")) is not None


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).replace("m2", "平方米").replace("m3", "立方米")
