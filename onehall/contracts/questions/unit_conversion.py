"""Converts the units in a formula that are powers of ten: %, ‰, and multiples such as 万元."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Mapping, Sequence
from typing import Any, Final

from onehall.contracts.questions import decimals

CONVERT_UNITS: Final = "x-convert-units"
"""Formulas without this keyword compute with the bare numbers, because they may convert by a constant of their own."""

CURRENCIES: Final = ("元", "美元", "港元", "港币", "欧元", "日元", "英镑")
_CURRENCY: Final = "|".join(CURRENCIES)
MONEY_IN_TITLE: Final = re.compile(
    rf"[(（](?:单位[:：] ?)?(?:人民币)?([百千]?[万亿]?(?:{_CURRENCY})(?:/\w{{1,4}})*)(?:人民币)?[)）]"
)
"""A unit of money as printed forms write it, such as （单位：万元人民币）. The group is the unit alone."""

_POWERS: Final = {"%": -2, "‰": -3, "‱": -4, "百": 2, "千": 3, "万": 4, "萬": 4, "亿": 8, "億": 8}
# 千 is a multiple in 千元 and 千万元, but part of the unit in 千克 and 千瓦
_MULTIPLE: Final = re.compile(f"[%‰‱]|[百千]?[万萬亿億]+|[百千](?={_CURRENCY})|")
_UNIT_IN_TITLE: Final = re.compile(r"\((?:单位:)?((?:[%‰‱]|[万亿]\w{0,3})(?:/\w{1,4})*)\)")


def find_unit(field: Mapping[str, Any]) -> str:
    """Return the Chinese unit of a number. A whole number has it in its title, where only convertible ones are read."""
    if unit := decimals.unit_of(field):
        return unit
    title = unicodedata.normalize("NFKC", field.get("x-title", {}).get("zh-Hans", ""))
    found = MONEY_IN_TITLE.search(title) or _UNIT_IN_TITLE.search(title)
    return found[1] if found else ""


def split_unit(unit: str) -> tuple[int, str]:
    """Return the power of ten in a unit, and the rest: 万元/年 is `(4, "元/年")`."""
    powers = []
    bases = []
    plain = unicodedata.normalize("NFKC", unit).replace(" ", "")
    if "元" in plain:
        plain = plain.replace("人民币", "")
    for part in plain.split("/"):
        base = _MULTIPLE.sub("", part, count=1)
        powers.append(sum(_POWERS[sign] for sign in part.removesuffix(base)))
        bases.append(base)
    return powers[0] - sum(powers[1:]), "/".join(bases)


def conversion_powers(operation: str, result_unit: str, operand_units: Sequence[str]) -> list[int]:
    """Return the power of ten by which each operand is multiplied, so that the result is in its own unit.

    In a sum, a difference or a share, an operand without a unit is taken to have that of the result or of its partner.
    """
    result = split_unit(result_unit)[0]
    powers = [split_unit(unit)[0] for unit in operand_units]
    if operation in ("sum", "difference"):
        if not result_unit:
            result = split_unit(next(filter(None, operand_units), ""))[0]
        return [power - result if unit else 0 for power, unit in zip(powers, operand_units, strict=True)]
    if operation == "product":
        return [sum(powers) - result, *(0 for _ in powers[1:])]
    if operation == "quotient":
        return [powers[0] - powers[1] - result, 0]
    between_operands = powers[0] - powers[1] if all(operand_units) else 0
    from_per_cent = _POWERS["%"] - result if result else 0
    return [between_operands + from_per_cent, 0]
