"""Amounts of money on results. They have one form, with two decimals: 6123.40."""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from typing import Any, Final

from onehall.contracts import typed, typed_forms
from services.cases.catalogue.result_fields import AT_MOST, Fields, granted_in, is_amount, select_amounts

_TO_THE_FEN: Final = re.compile(r"-?[0-9]+(?:\.[0-9]{1,2}0*)?")


def list_amounts(description: Mapping[str, Any]) -> list[str]:
    """Return the granted amounts. One in the application is a claim, and not what is paid."""
    return select_amounts(granted_in(description))


def find_paid_amounts(fields: Fields, granted: Mapping[str, Any]) -> dict[str, Decimal]:
    """Return the granted amounts that may be the payment, by the names of their `fields`. If the application limits
    some, it is those: another one may be a total of costs, or the applicant's own share."""
    amounts = {}
    for name in select_amounts(fields):
        if (amount := number_in(granted.get(name))) is not None:
            amounts[name] = amount
    return {name: amount for name, amount in amounts.items() if fields[name].get(AT_MOST)} or amounts


def normalized(field: Mapping[str, Any], value: Any) -> Any:
    """Return an amount with two decimals and without leading zeros. Other values are returned unchanged, and so is an
    amount whose field does not accept this form."""
    if "x-kind" in field:
        # validation has spelled it already, and its unit may be 万元
        return value
    plain = typed.amount(value) if isinstance(value, str) and is_amount(field) else None
    if plain is None or not _TO_THE_FEN.fullmatch(plain):
        return value
    amount = f"{Decimal(plain):.2f}"
    return amount if typed_forms.accepts(field, amount) and len(amount) <= field["maxLength"] else value


def number_in(value: object) -> Decimal | None:
    """Return the number that an answer or a granted value stands for, or None if it is not a number."""
    plain = typed.amount(str(value))
    return None if plain is None else Decimal(plain)
