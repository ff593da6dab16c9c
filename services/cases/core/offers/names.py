"""Compares the name on a list with the known one."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.identity_verification import Comparison
from services.cases.core.offers.domain import Entitlement, list_verified_keys
from services.cases.rules.company import Company


def is_entitled(entitlement: Entitlement, account: Mapping[str, Any] | None) -> bool:
    """A company finds its row by the credit code alone. If the name differs, an officer decides."""
    if not account or entitlement.key not in list_verified_keys(account):
        return False
    return entitlement.is_company or is_same_name(entitlement.name, account["name"])


def compare_company(entitlement: Entitlement, company: Company | None) -> Comparison:
    if company is None or company.credit_code != entitlement.number:
        return "not-compared"
    is_known = any(is_same_name(entitlement.name, name) for name in (company.name, *company.former_names))
    return "same" if is_known else "differs"
