"""Computes with numbers that may be missing. `gateway/static/numbers.js` does the same in browsers."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from enum import Enum

from onehall.contracts.questions import decimals


class Gap(Enum):
    """Why there is no number."""

    UNASKED = "unasked"
    """The question is hidden, or everything that it is computed from is."""
    LEFT_OUT = "left-out"
    """An optional question has no answer."""
    PENDING = "pending"
    """An answer is invalid, or required and still missing. Validation reports that at the answer itself."""
    UNKNOWN = "unknown"
    """The answers give no value, even if each of them is valid."""


Value = Decimal | Gap


def compute(operation: str, operands: Sequence[Value]) -> Value:
    """Return the exact result. A share is in per cent. Only a summand or a subtrahend may be left out."""
    if Gap.UNKNOWN in operands:
        return Gap.UNKNOWN
    if operation == "sum":
        return _add(operands)
    if operation == "difference" and operands[1] in (Gap.UNASKED, Gap.LEFT_OUT):
        operands = [operands[0], Decimal(0)]
    if Gap.UNASKED in operands or Gap.LEFT_OUT in operands:
        return Gap.UNKNOWN
    if Gap.PENDING in operands:
        return Gap.PENDING
    return _apply(operation, [operand for operand in operands if isinstance(operand, Decimal)])


def _add(summands: Sequence[Value]) -> Value:
    # people see a running total while required summands are still missing
    if numbers := [summand for summand in summands if isinstance(summand, Decimal)]:
        return _apply("sum", numbers)
    if Gap.PENDING in summands:
        return Gap.PENDING
    return Decimal(0) if Gap.LEFT_OUT in summands else Gap.UNASKED


def _apply(operation: str, numbers: Sequence[Decimal]) -> Value:
    result = decimals.compute(operation, numbers)
    return Gap.UNKNOWN if result is None else result
