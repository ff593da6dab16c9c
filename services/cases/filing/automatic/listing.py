"""What a department's list says about the applicant of a `listed` service."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class Listing:
    reasons: tuple[str, ...] = ()
    granted: Mapping[str, Any] = field(default_factory=dict)


def claim_listing(tx: Transaction, case: Case, item: ServiceItem, form: Mapping[str, Any]) -> Listing:
    return Listing(reasons=("not-listed",))
