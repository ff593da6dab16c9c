"""The error for a draft that is already filed: it names the case that the draft has become."""

from __future__ import annotations

from onehall.contracts.errors import NotFound
from services.cases.core.transaction import Transaction
from services.cases.filing.idempotency import case_filed_with, joint_case_filed_with


def not_found(tx: Transaction, draft_id: str) -> NotFound:
    """Return the error for a draft that does not exist. It names the case that was filed from the draft, if the
    actor may see that case."""
    if found := case_filed_with(tx, draft_id):
        return NotFound("draft", draft_id, "case", found[0].number)
    if joint := joint_case_filed_with(tx, draft_id):
        return NotFound("draft", draft_id, "joint case", joint[0].number)
    return NotFound("draft", draft_id)
