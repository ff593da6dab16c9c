"""Decimal answers: their canonical spelling, and sums, products and shares of them. No value is ever a float.

Decimals are strings, because many JSON parsers read numbers as floats. Each decimal has one canonical spelling, so
digests and comparisons work on text.
"""

from __future__ import annotations

import math
import re
import unicodedata
from collections.abc import Mapping, Sequence
from decimal import ROUND_HALF_UP, Context, Decimal, localcontext
from typing import Any, Final

from onehall.contracts import typed

_NUMBER: Final = re.compile(r"-?[0-9]{1,30}(?:\.[0-9]{1,30})?")
EXACT: Final = Context(prec=2_000, rounding=ROUND_HALF_UP)
"""Has enough digits for the product of as many operands as an item may name, so only the result is rounded."""
_FEN: Final = 2
_POWERS: Final = {"万": 4, "萬": 4, "亿": 8, "億": 8}
_MULTIPLES: Final = "".join(_POWERS)


def number_of(value: object) -> Decimal | None:
    """Return an integer or a decimal string as a number, and None for anything else."""
    return Decimal(value) if isinstance(value, int | str) and _NUMBER.fullmatch(str(value)) else None


def parse(text: str, field: Mapping[str, Any]) -> Decimal | None:
    """Return what somebody has typed as a number in the unit of the field, or None if it is none.

    A typed unit wins: in a field for 万元, `5`, `5万`, `50000元` and `¥50,000` are all 5.
    """
    own = unit_of(field)
    rest = whole = unicodedata.normalize("NFKC", text).replace("。", ".").strip()
    scale = _POWERS.get(own[:1], 0)
    # an English unit may hide its multiple in words, so only Chinese ones are read then
    for unit in (each for each in (own, *field.get("x-unit", {}).values()) if not scale or each[:1] in _POWERS):
        rest = rest.removesuffix(unicodedata.normalize("NFKC", unit).lstrip(_MULTIPLES)).rstrip()
    power = _POWERS.get(rest[-1:], 0)
    rest = rest[:-1] if power else rest
    has_currency = re.search(r"[^-\u2212\d\s.,]", rest) is not None
    number = number_of(typed.amount(rest))
    if number is None or (has_currency and not own.lstrip(_MULTIPLES).startswith("元")):
        return None
    return number.scaleb(power - scale, EXACT) if has_currency or rest != whole else number


def unit_of(field: Mapping[str, Any]) -> str:
    """Return the Chinese unit of an amount or a decimal. It is empty if there is none."""
    return str(field.get("x-unit", {}).get("zh-Hans", "元" if field.get("x-kind") == "amount" else ""))


def units_of(field: Mapping[str, Any]) -> dict[str, str]:
    """Return the unit in each language. It is empty if there is none."""
    yuan = {"zh-Hans": "元", "zh-Hant": "元", "en": "yuan"}
    return dict(field.get("x-unit", yuan if field.get("x-kind") == "amount" else {}))


def with_unit(number: object, unit: str) -> str:
    return f"{number}{'' if unit in ('', '%', '‰') else ' '}{unit}"


def places_of(field: Mapping[str, Any]) -> int:
    return int(field.get("x-decimals", _FEN))


def rounded(number: Decimal, field: Mapping[str, Any]) -> Decimal:
    """Round half up (四舍五入) to the decimal places of a field."""
    return number.quantize(Decimal(1).scaleb(-places_of(field)), context=EXACT)


def canonical(number: Decimal, field: Mapping[str, Any]) -> str:
    """Spell a number without trailing zeros, except that an amount with two places always has both. Nothing is
    rounded, so that validation refuses a number with too many places."""
    number = number or Decimal(0)
    if field.get("x-kind") == "amount" and places_of(field) == _FEN and rounded(number, field) == number:
        return f"{number:.2f}"
    return f"{number.normalize(EXACT):f}"


def compute(operation: str, operands: Sequence[Decimal | None]) -> Decimal | None:
    """Return the result of an operation; a share is in per cent. A sum needs one operand, the others need all."""
    known = [each for each in operands if each is not None]
    if not known or (operation != "sum" and len(known) < len(operands)):
        return None
    with localcontext(EXACT):
        if operation in ("quotient", "share"):
            return known[0] * (100 if operation == "share" else 1) / known[1] if known[1] else None
        if operation == "difference":
            return known[0] - known[1]
        return Decimal(sum(known) if operation == "sum" else math.prod(known))
