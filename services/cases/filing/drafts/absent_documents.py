"""Saves in a draft why the applicant does not have a document."""

from __future__ import annotations

from onehall.contracts import access
from onehall.contracts.errors import InvalidInput
from onehall.contracts.files import MAX_ABSENCE_REASON
from onehall.contracts.questions import conditional_documents
from services.cases.core import access_log
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store
from services.cases.documents.absences.domain import list_excusable
from services.cases.documents.attachments import joint_documents
from services.cases.filing.drafts.commands import require_draft
from services.cases.rules.validation import escaped, field_error, require_text


def save_absent_documents(tx: Transaction, draft_id: str, reasons: dict[str, str | None]) -> None:
    """`reasons` are by the codes of documents, and None takes one back. With any error, nothing is saved."""
    draft = require_draft(tx, draft_id)
    item = joint_documents.described(tx.catalogue, tx.item(draft.item, draft.item_version), draft.form)
    # an answer on the same page may already have changed the situation
    excusable = {*list_excusable(item), *list_excusable(conditional_documents.resolve(item, draft.form))}
    checked = {}
    errors = []
    for document, reason in reasons.items():
        try:
            checked[document] = _require_reason(document, reason, excusable)
        except InvalidInput as error:
            errors += error.faults
    if errors:
        raise InvalidInput(errors)
    access_log.log_personal_data_access(tx, draft.applicant, access.DRAFT)
    store.save(tx, draft.id, checked)


def _require_reason(document: str, reason: str | None, excusable: set[str]) -> str | None:
    pointer = f"/absent/{escaped(document)}"
    if document not in excusable:
        raise InvalidInput([field_error(pointer, "mayBeAbsent", False)])
    text = require_text(reason, pointer, MAX_ABSENCE_REASON)
    if reason is not None and text is None:
        raise InvalidInput([field_error(pointer, "required", True)])
    return text
