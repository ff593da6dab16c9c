"""The money that a row of a list grants."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from services.cases.catalogue.result_fields import granted_in
from services.cases.documents.results import money_format


def grants_nothing(description: Mapping[str, Any], granted: Mapping[str, Any]) -> bool:
    """One of several amounts may be 0. So may all, while another is still to be computed from the application."""
    fields = granted_in(description)
    names = money_format.list_amounts(description)
    if any("x-computed" in fields[name] and name not in granted for name in names):
        return False
    amounts = money_format.find_paid_amounts(fields, granted)
    return bool(amounts) and all(amount <= 0 for amount in amounts.values())
