"""Answers in words, and how they fit to a unit that the blank has printed already."""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass, replace
from typing import Final, NamedTuple

from onehall.contracts.questions.unit_conversion import CURRENCIES

_UNIT: Final = rf"[百千]?[万亿]?(?:{'|'.join(CURRENCIES)}|[平立]方米|公顷|亩|吨|公斤|公里|米)|[万亿%‰]"
_LEADING_UNIT: Final = re.compile(_UNIT)
_QUANTITY: Final = re.compile(rf"(.*\d) ?({_UNIT})?", re.DOTALL)
_ANY_UNIT: Final = re.compile(rf"{_UNIT}|[厘毫千]米|平方公里|千?克|斤|毫?升|[千兆]?瓦|个?月|[年周天]|小时")
"""Also those that are ordinary words, and so count only beside a number that has a unit."""
_UNIT_IN_LABEL: Final = re.compile(rf"\((?:单位:)?(?:人民币)?({_ANY_UNIT.pattern})(?:人民币)?\)[: ]*$")
_NUMBER: Final = re.compile(r"-?[\d,.]+")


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
    is_implied: bool = False
    """Whether it goes without saying, as it does that an ID number is that of an identity card."""

    def fit_unit(self, following: str, preceding: str = "") -> str | None:
        """Return the text to print before `following`, or None if the blank's unit would change its meaning."""
        if not self.unit and _NUMBER.fullmatch(self.text):
            if asked := _UNIT_IN_LABEL.search(_normalise(self.label)):
                return replace(self, text=f"{self.text} {asked[1]}", unit=asked[1]).fit_unit(following)
            labelled = _UNIT_IN_LABEL.search(_normalise(preceding))
            if labelled and not self._names_unit(labelled[1]):
                return None
        following = _normalise(following).lstrip(" _(").removeprefix("单位:").removeprefix("人民币")
        if self.unit and following.startswith(_normalise(self.unit)):
            return self.text.removesuffix(self.unit).rstrip()
        printed = (_ANY_UNIT if self.unit else _LEADING_UNIT).match(following)
        if printed is None:
            return self.text
        if self.unit:
            return None
        quantity = _QUANTITY.fullmatch(self.text)
        if quantity is None:
            return self.text
        number, typed_unit = quantity.groups()
        if typed_unit == printed[0] or (not typed_unit and self._names_unit(printed[0])):
            return number
        return None

    def _names_unit(self, unit: str) -> bool:
        return unit in _ANY_UNIT.findall(_normalise(self.label))


def is_unit(text: str) -> bool:
    return _LEADING_UNIT.fullmatch(_normalise(text).strip(" ()")) is not None


def _normalise(text: str) -> str:
    return unicodedata.normalize("NFKC", text).replace("m2", "平方米").replace("m3", "立方米")
