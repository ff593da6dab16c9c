"""Reads amounts and their units, which may stand in a cell, its format, a heading, a title or the name of a sheet."""

from __future__ import annotations

import re
import unicodedata
from decimal import Decimal
from typing import Final, NamedTuple

from chassis.util.chinese_scripts import to_simplified
from onehall.contracts.questions.decimals import EXACT

MULTIPLE: Final = "(?:[十百千]?[万亿]|[百千])"
_POWERS: Final = {"十": 1, "百": 2, "千": 3, "万": 4, "亿": 8}
_FOREIGN: Final = "美元|港元|港币|欧元|日元|英镑|澳门元|新?台币"
_UNIT: Final = rf"{MULTIPLE}?(?:{_FOREIGN}|元)|{MULTIPLE}"
_AMOUNT: Final = re.compile(
    r"(?:人民币|RMB|CNY)?(?P<sign>¥?)(?P<number>-?(?:[0-9]{1,3}(?:,[0-9]{3}){1,9}|[0-9]{1,30})(?:\.[0-9]{1,30})?)"
    rf"(?P<unit>{_UNIT})?整?"
)
_CAPITAL_DIGITS: Final = "零壹贰叁肆伍陆柒捌玖"
_CAPITAL_PLACES: Final = {"分": -2, "角": -1, "元": 0, "圆": 0, "拾": 1, "佰": 2, "仟": 3}
_IN_CAPITALS: Final = re.compile(
    f"[{_CAPITAL_DIGITS}拾][{_CAPITAL_DIGITS}拾佰仟万亿]{{0,30}}[元圆](?:零?[{_CAPITAL_DIGITS}][角分]){{0,2}}"
)
# 500万元以上 in a title is an amount, and 单元 or 万达 is a word
_STATED: Final = re.compile(
    rf"(?<![0-9.十百千万亿一二两三四五六七八九壹贰叁肆伍陆柒捌玖拾佰仟])({MULTIPLE}?(?:{_FOREIGN})|{MULTIPLE}元)"
    rf"|(?:[(\[【/:,、]|单位为?|人民币)(元|{MULTIPLE})(?:人民币)?(?![\u4e00-\u9fff])"
    rf"|以({MULTIPLE})(?:为单位|计)"
)


class Amount(NamedTuple):
    """`unit` is empty for a bare number."""

    number: Decimal
    unit: str


def _normalize(text: str) -> str:
    compact = "".join(unicodedata.normalize("NFKC", text[:500]).split())
    return compact if compact.isascii() else to_simplified(compact)


def _complete(unit: str) -> str:
    return f"{unit}元" if re.fullmatch(MULTIPLE, unit) else unit


def parse_amount(text: str) -> Amount | None:
    found = _AMOUNT.fullmatch(_normalize(text))
    if not found:
        return None
    return Amount(Decimal(found["number"].replace(",", "")), _complete(found["unit"] or ""))


def find_amounts(text: str) -> list[Amount]:
    """Return the amounts with a unit in a sentence, such as 合计3人，1800元."""
    found = (parse_amount(match[0]) for match in _AMOUNT.finditer(_normalize(text.replace("，", "；"))))
    return [amount for amount in found if amount and amount.unit]


def find_capitals(text: str) -> Amount | None:
    """Return the amount that a text spells in capital numerals, as in 壹仟捌佰元整."""
    found = _IN_CAPITALS.search(_normalize(text).replace("参", "叁"))
    if not found:
        return None
    number = Decimal(0)
    digit = 0
    for char in found[0]:
        if char in _CAPITAL_DIGITS:
            digit = _CAPITAL_DIGITS.index(char)
            continue
        if char in _CAPITAL_PLACES:
            number += Decimal(digit or int(char == "拾")).scaleb(_CAPITAL_PLACES[char])
        else:
            # 万 multiplies only what follows 亿
            higher = number - number % 10**8
            number = higher + (number - higher + digit).scaleb(_POWERS[char])
        digit = 0
    return Amount(number, "元")


def find_units(text: str) -> list[str]:
    """Return the units that a heading, a title or a remark states."""
    return [_complete("".join(groups)) for groups in _STATED.findall(_normalize(text))]


def is_unit(text: str) -> bool:
    return re.fullmatch(rf"\((?:{_UNIT})\)|{MULTIPLE}?元", _normalize(text)) is not None


def is_only_unit(text: str) -> bool:
    """Return whether a cell of a row says nothing but a unit, such as 万元 or 单位：万元."""
    return "元" in text and re.fullmatch(rf"\(?(?:(?:金额)?单位:?)?(?:{_UNIT})\)?", _normalize(text)) is not None


def convert(number: Decimal, unit: str, target: str) -> Decimal | None:
    """Return the number in the target's unit, or None if the currencies differ."""
    if unit == target:
        return number
    power, currency = _split(unit)
    target_power, target_currency = _split(target)
    return number.scaleb(power - target_power, EXACT) if currency == target_currency else None


def _split(unit: str) -> tuple[int, str]:
    currency = unit.lstrip("".join(_POWERS))
    return sum(_POWERS[multiple] for multiple in unit.removesuffix(currency)), currency.partition("/")[0]


def spell(number: Decimal) -> str:
    return f"{number.normalize(EXACT):f}"
