"""What a correction does to the documents of a case if it changes the situation or the rows."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.questions import conditional_documents
from services.cases.core import store
from services.cases.core.joint_parts import store as joint_parts
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, joint_documents
from services.cases.documents.attachments import store as attachments
from services.cases.documents.evidence.source_lookup import either_way
from services.cases.documents.requirements.checklist import Checklist
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import requests_in


def list_due(before: Mapping[str, Any], after: Checklist, requested: list[str]) -> list[str]:
    """Return the `requested` documents that still apply, and those that the correction newly requires. `before` is the
    resolved item. Staff request a correction only once, so they could not ask for the new ones."""
    old = domain.documents_of(before).keys()
    dropped = old - {line.code for line in after.lines}
    possible = {document["code"] for document in conditional_documents.all_documents(after.item)} - dropped
    # a declaration or a consent is possible only once the answers are saved
    excused = {*old, *requested, *domain.declarable(after.item), *either_way(after.item["documents"])}
    return [code for code in requested if code in possible] + [code for code in after.missing if code not in excused]


def set_aside_unwanted(tx: Transaction, case: Case, item: dict[str, Any]) -> None:
    """Take the files of rows that the case no longer has off its pages, and keep them for the case file. Discard unsent
    files that nothing asks for. The correction must not be in the history yet, because that submits its files."""
    if not conditional_documents.has_conditions(item):
        return
    history = store.load_history(tx, case.number)
    requested = {code for request in requests_in(history) for code in request.documents}
    resolved = conditional_documents.resolve(item, store.load_form(tx, case.number), requested)
    applicable = domain.documents_of(resolved)
    others = {document["code"] for document in resolved["other_documents"]}
    own = {document["code"] for document in item["documents"]}
    shared = _list_needed_by_other_parts(tx, case)
    for file in attachments.list_of_case(tx.session, tx.ciphers.files, case.number):
        # the list also has the files of steps, results, and other parts of a joint case
        if file.document.partition("--")[0] not in own or file.id in shared:
            continue
        if file.document in applicable or (file.document in others and not file.is_unsent):
            continue
        if file.is_unsent or file.status not in domain.HANDED_IN:
            attachments.abandon(tx.session, file.id)
        else:
            attachments.set_aside(tx.session, file.id, case.sequence + 1)


def _list_needed_by_other_parts(tx: Transaction, case: Case) -> set[str]:
    """Return the ids of the joint case's files that another part lists, or will get with a correction of its own."""
    if case.joint is None:
        return set()
    parts = [part for part in joint_parts.load_parts(tx.session, case.joint) if part.item != case.item]
    files = [file for file in attachments.list_of_joint(tx.session, tx.ciphers.files, case.joint) if file.joint]
    documents = joint_documents.merged_of(tx, case.joint, parts, also={file.document for file in files})
    codes = {document["code"] for document in documents}
    return {file.id for file in files if file.document in codes or (file.is_unsent and file.number != case.number)}
