"""The draft of a reopened case begins with its last approval."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from onehall.contracts.events import CaseCorrected, CaseSupplied
from services.cases.catalogue.result_fields import VALID_UNTIL
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results.composition import Basis, Draft, find_default_edits
from services.cases.documents.results.domain import Result
from services.cases.documents.results.drafts import stated_values
from services.cases.documents.results.edits import Edits
from services.cases.documents.results.licences import values as licence_values
from services.cases.documents.results.licences.values import Stated, carry


def repeat_edits(tx: Transaction, draft: Draft) -> Edits | None:
    """Correcting a clerical error must not lose the other entries, or give the result further days."""
    basis = draft.basis
    if basis.last_approval is None:
        return None
    result, content = basis.last_approval
    if content.is_lost or _is_corrected_since(tx, result):
        return None
    editable = stated_values.list_editable(tx, draft)
    values = {name: content.fields.get(name) for name in editable}
    edits = replace(
        find_default_edits(basis),
        values={name: value for name, value in values.items() if value != draft.content.fields[name]},
    )
    is_over = result.valid_until is not None and result.valid_until < draft.result.issued_on
    if not is_over and "until" not in basis.plan.granted_days:
        edits = replace(edits, valid_until=result.valid_until)
    if last := content.particulars:
        edits = replace(edits, granted_line=last.granted_line, payment=last.payment, concerned=last.concerned)
    return edits


def list_granted(tx: Transaction, basis: Basis) -> dict[str, Any]:
    """Return what the office has granted, so that nobody types it again. None is a kept value that it has removed."""
    if basis.last_approval is None:
        return {}
    result, content = basis.last_approval
    granted = dict(content.fields)
    if content.line:
        # a successor's rows have the names of its predecessor's
        granted = carry(Stated.of(content, basis.item), licence_values.list_granted(basis.plan))
        if not _is_corrected_since(tx, result):
            granted = dict.fromkeys(basis.approval.kept) | granted
    if result.valid_until:
        granted[VALID_UNTIL] = result.valid_until.isoformat()
    return {name: value for name, value in granted.items() if name in basis.plan.granted}


def _is_corrected_since(tx: Transaction, result: Result) -> bool:
    since = {entry.event for entry in cases.load_history(tx.session, result.number) if entry.at > result.issued_at}
    return not since.isdisjoint((CaseCorrected.type, CaseSupplied.type))
