"""What a correction does to the documents of a case if it changes the situation or the rows."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from onehall.contracts.questions import conditional_documents
from services.cases.core import store
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence.source_lookup import either_way
from services.cases.rules.workflow.correction_history import requests_in


def list_due(
    before: Mapping[str, Any], after: Mapping[str, Any], requested: list[str], present: Collection[str]
) -> list[str]:
    """Return the `requested` documents that still apply, and those that the correction newly requires. `before` and
    `after` are the resolved item. Staff request a correction only once, so they could not ask for the new ones."""
    old = domain.documents_of(before).keys()
    possible = {each["code"] for each in conditional_documents.all_documents(after)} - (
        old - domain.documents_of(after).keys()
    )
    # a declaration or a consent is possible only once the answers are saved
    excused = {*domain.declarable(after), *either_way(after["documents"])}
    added = domain.missing(after, {*old, *present, *requested, *excused}).now
    return [*(code for code in requested if code in possible), *added]


def discard_unwanted(tx: Transaction, number: str, item: dict[str, Any]) -> None:
    """Discard the files of rows that the case does not have, and unsent files that nothing asks for."""
    if not conditional_documents.has_conditions(item):
        return
    requested = {code for each in requests_in(store.load_history(tx.session, number)) for code in each.documents}
    resolved = conditional_documents.resolve(item, store.load_form(tx.session, number), requested)
    applicable, others = domain.documents_of(resolved), {each["code"] for each in resolved["other_documents"]}
    for file in attachments.list_of_case(tx.session, tx.ciphers.files, number):
        is_kept = file.document in applicable or (file.document in others and file.answers is None)
        if not (is_kept or file.is_result or file.is_of_step or file.is_answer_photo):
            attachments.abandon(tx.session, file.id)
