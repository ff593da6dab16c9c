"""Guesses which cases are requests for government information. The guess only makes pages ask the officer."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.family_proposals import is_named_as_information_request
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

_REGULATION: Final = "政府信息公开条例"


def may_be_information_request(tx: Transaction, case: Case) -> bool:
    filed = tx.item(case.item, case.item_version)
    if not _can_end_with_reply(filed):
        return False
    # An editor's correction also reaches cases that were filed before it.
    current = tx.catalogue.get(case.item) if case.item in tx.catalogue else filed
    if _REGULATION in current.description.get("legal_basis", {}).get("zh-Hans", ""):
        return True
    return is_named_as_information_request(current.name["zh-Hans"])


def require_withholding(tx: Transaction, case: Case, sent: str | None, allowed: Sequence[str]) -> str | None:
    """Return the officer's choice. Clients that do not know the question send none."""
    if sent is None:
        return None
    if not sent:
        raise InvalidInput([Fault(pointer="/withholding", rule="withholdingNeeded", value=True)])
    if sent not in allowed:
        raise InvalidInput([Fault(pointer="/withholding", rule="enum", value=list(allowed))])
    if not _can_end_with_reply(tx.item(case.item, case.item_version)):
        raise InvalidInput([Fault(pointer="/withholding", rule="additionalProperties", value=False)])
    return sent


def _can_end_with_reply(item: ServiceItem) -> bool:
    """A reply takes the place of the item's result, so it must not displace a certificate or a payment."""
    result = item.result
    if result is None:
        return True
    return not result.is_electronic and result.form != "payment" and result.effects <= {"answers", "decides"}
