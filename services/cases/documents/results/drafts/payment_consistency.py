"""Keeps a payment consistent with the granted fields that state its length or its parts a second time.

The fields are recognised by their names, because services and running cases keep their own copies of ready-made forms.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from math import ceil
from typing import Any, Final

from onehall.contracts import typed
from onehall.contracts.errors import Fault
from services.cases.documents.results.edits import make_fault
from services.cases.documents.results.granted_fields import POINTER
from services.cases.documents.results.particulars import Payment

_MONTHS: Final = "months_granted"
_DAYS: Final = "days_of_leave"
_PARTS: Final = "made_up_of"

_FIGURE: Final = re.compile(r"([0-9]+(?:,[0-9]{3}\b)*(?:\.[0-9]+)?)\s*(万|[个年月日天人倍%])?", re.ASCII)
_MIN_PART: Final = 100
"""Smaller figures count or number the parts."""
_LAST_INDEX: Final = 9999 * 12 + 11


def add_missing_month(payment: Payment, granted: Mapping[str, Any]) -> Payment:
    """Derive the open end of a period from the granted number of months."""
    months = _read_count(granted, _MONTHS)
    if months and payment.first_month and not payment.last_month:
        return replace(payment, last_month=_add_months(payment.first_month, months - 1))
    if months and payment.last_month and not payment.first_month:
        return replace(payment, first_month=_add_months(payment.last_month, 1 - months))
    return payment


def list_contradictions(payment: Payment, granted: Mapping[str, Any]) -> Iterator[Fault]:
    months = _read_count(granted, _MONTHS)
    if months and payment.first_month:
        last_month = _add_months(payment.first_month, months - 1)
        if payment.last_month != last_month:
            yield make_fault("payment/last_month", "paymentMonths", last_month)
    days = _read_count(granted, _DAYS)
    if days and not _fits_days(payment, days):
        yield make_fault("payment/last_month", "paymentDays", days)


def list_wrong_parts(amounts: Sequence[Decimal], granted: Mapping[str, Any]) -> Iterator[Fault]:
    """If a result has several amounts, the parts may be those of any."""
    parts = str(granted.get(_PARTS, ""))
    if amounts and not any(_adds_up(parts, amount) for amount in amounts):
        yield Fault(pointer=f"{POINTER}/{_PARTS}", rule="paymentParts", value=f"{amounts[0]:.2f}")


def _read_count(granted: Mapping[str, Any], name: str) -> int:
    value = granted.get(name)
    return value if isinstance(value, int) and value > 0 else 0


def _to_index(month: str) -> int:
    return int(month[:4]) * 12 + int(month[5:]) - 1


def _add_months(month: str, count: int) -> str:
    year, index = divmod(min(_to_index(month) + count, _LAST_INDEX), 12)
    return f"{year:04}-{index + 1:02}"


def _fits_days(payment: Payment, days: int) -> bool:
    """The days may begin and end in the middle of a month."""
    if not (payment.first_month and payment.last_month):
        return payment.period == "once"
    months = _to_index(payment.last_month) - _to_index(payment.first_month) + 1
    return days // 31 <= months <= ceil(days / 28) + 1


def _adds_up(text: str, amount: Decimal) -> bool:
    """A text may name the parts without amounts, or repeat the total beside them."""
    parts = []
    for figure, unit in _FIGURE.findall(typed.text(text)):
        number = Decimal(figure.replace(",", ""))
        if unit == "万":
            parts.append(number * 10_000)
        elif not unit and number >= _MIN_PART:
            parts.append(number)
    if len(parts) > 1 and amount in parts:
        parts.remove(amount)
    return not parts or sum(parts) == amount
