"""Keeps a save from losing the files of a row, when a client sends a group as an array without the rows' ids."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.requirements import loaders
from services.cases.filing.drafts.domain import Draft
from services.cases.rules.validation import field_error


def require_ids_of_edited_rows(
    tx: Transaction, item: ServiceItem, changes: Mapping[str, Any], before: Draft, after: Draft
) -> None:
    """Raise `InvalidInput` if a row without an id takes the place of one that has files. It may be that row with an
    edit, and its files would be lost."""
    for group in item.form.groups:
        sent_ids = [row.get("id") for row in changes.get(group.name) or ()]
        if None not in sent_ids:
            continue
        old_ids = set(before.row_ids(group.name))
        new_ids = set(after.row_ids(group.name))
        if new_ids.difference(old_ids, sent_ids) and _have_files(tx, item, before, group.name, old_ids - new_ids):
            raise InvalidInput([field_error(f"/form/{group.name}/{sent_ids.index(None)}/id", "required", True)])


def _have_files(tx: Transaction, item: ServiceItem, draft: Draft, group: str, row_ids: set[str]) -> bool:
    codes: set[str] = set()
    for document in item.form.documents:
        if document.for_each == group:
            codes.update(f"{document.code}--{row_id}" for row_id in row_ids)
    if not codes:
        return False
    checklist = loaders.load_for_draft(tx, loaders.Application(draft.id, draft.applicant, item.description, draft.form))
    return any(file.document in codes for file in checklist.facts.files)
