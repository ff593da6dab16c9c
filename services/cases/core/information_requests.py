"""Recognises requests for government information. Unless the item says whether it takes them, this is a guess, which
only changes what pages say and ask, and counts the time limit from an earlier day."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue.family_proposals import seems_to_take_information_requests
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_titles import INFORMATION_REPLY_TITLE
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def may_be_information_request(tx: Transaction, case: Case) -> bool:
    if not _can_end_with_reply(tx.item(case.item, case.item_version)):
        return False
    return seems_to_take_information_requests(find_current_item(tx, case).description)


def may_take_information_requests(item: ServiceItem) -> bool:
    return _can_end_with_reply(item) and seems_to_take_information_requests(item.description)


def with_reply_title(item: ServiceItem, described: dict[str, Any]) -> dict[str, Any]:
    """Return the description for a service's page, which promises the reply that takes the place of the result."""
    if not item.is_online or "result" not in described or not may_take_information_requests(item):
        return described
    return described | {"result": described["result"] | {"name": INFORMATION_REPLY_TITLE}}


def find_current_item(tx: Transaction, case: Case) -> ServiceItem:
    """An editor's correction also reaches cases that were filed before it."""
    if case.item in tx.catalogue:
        return tx.catalogue.get(case.item)
    return tx.item(case.item, case.item_version)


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
