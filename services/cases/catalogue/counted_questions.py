"""Which answers of a service item count only once (`services.cases.core.duplicate_claims`).

A service keeps the ready-made medical form that its supervisor has confirmed. The form without a table asks for all
invoice numbers in one text, and declares no rule. It gets the table's rule here, and not when it is compiled, because
published versions never change, and its invoices must be compared without anybody publishing a new one.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final

from chassis.domain.question_kinds import REPLACED_BY
from services.cases.rules.online_forms import ADDED

_INVOICE_TEXT: Final = "invoice_numbers"
_INVOICE_TABLE: Final = "invoices"
_INVOICE_RULE: Final = {"answers": [f"{_INVOICE_TABLE}.number"], "shared_as": "reimbursement-notice"}


def list_counting_rules(item: Mapping[str, Any]) -> Sequence[Mapping[str, Any]]:
    """`item` is the description of a service item."""
    rules: Sequence[Mapping[str, Any]] = item.get("counts_once", ())
    if _has_only_invoice_text(item):
        return [*rules, _INVOICE_RULE]
    return rules


def list_replaced_questions(item: Mapping[str, Any], table: str) -> list[str]:
    """Return the questions whose answer lists in one text what the table asks for row by row."""
    if table == _INVOICE_TABLE and _has_only_invoice_text(item):
        return [_INVOICE_TEXT]
    names = []
    for name, field in item.get("form", {}).get("properties", {}).items():
        if field.get(REPLACED_BY) == table:
            names.append(name)
    return names


def _has_only_invoice_text(item: Mapping[str, Any]) -> bool:
    """An editor's own question of that name is not marked as added, and may mean something else."""
    fields = item.get("form", {}).get("properties", {})
    return ADDED in fields.get(_INVOICE_TEXT, ()) and _INVOICE_TABLE not in fields
