"""Unified social credit codes (GB 32100-2015): the numbers under which businesses and other organisations are
registered."""

from __future__ import annotations

import re
from typing import Final

from onehall.contracts import typed

_DIGITS: Final = "0123456789ABCDEFGHJKLMNPQRTUWXY"
_SHAPE: Final = re.compile(f"[{_DIGITS}]{{2}}[0-9]{{6}}[{_DIGITS}]{{10}}")


def credit_code(text: str) -> str | None:
    """Return the code in its stored spelling, or None if its format or its check character is wrong."""
    code = typed.compact(text).upper()
    if not _SHAPE.fullmatch(code):
        return None
    total = sum(_DIGITS.index(each) * pow(3, position, 31) for position, each in enumerate(code[:-1]))
    return code if (total + _DIGITS.index(code[-1])) % 31 == 0 else None
