"""The files that a renewal or a second attempt may take from the case that it begins from."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from chassis.domain.responses.documents import StoredAttachment
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, private_files, reusable_files, store
from services.cases.documents.attachments.views import to_check_view
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class FileToCopy:
    file: domain.Attachment
    rules: domain.Document
    document_name: dict[str, str]

    def describe_for_gateway(self) -> StoredAttachment:
        return to_check_view(self.file, self.rules) | {"is_reused": True}


def list_copyable(tx: Transaction, number: str, item: ServiceItem, answers: Mapping[str, Any]) -> list[FileToCopy]:
    """Return a case's files for the documents that the applicant has to hand in with these answers to `item`."""
    applicable = [asked.described for asked in item.form.documents_for(answers) if not asked.document.is_filled_online]
    names = {document["code"]: document["name"] for document in applicable}
    documents = domain.documents_of(item.description | {"documents": applicable})
    copies = []
    for file in store.list_of_case(tx.session, tx.ciphers.files, number):
        rules = documents.get(file.document)
        if rules is None or rules.source != "applicant" or file.status != domain.CLEAN or file.added_by:
            continue
        if not file.is_rejected and private_files.may_reuse(tx.actor, file):
            copies.append(FileToCopy(file, rules, names[file.document]))
    order = list(names)
    return sorted(copies, key=lambda copy: order.index(copy.file.document))


def list_for_second_attempt(
    tx: Transaction, case: Case, item: ServiceItem, answers: Mapping[str, Any]
) -> list[FileToCopy]:
    """Also leave out old files, and those whose document has become another one under the same code."""
    before = {document.code: document for document in tx.item(case.item, case.item_version).documents}
    unchanged = set()
    for document in item.documents:
        old = before.get(document.code)
        if old and not old.is_filled_online and reusable_files.is_same_document(old, document):
            unchanged.add(document.code)
    oldest = tx.now - reusable_files.MAX_AGE
    return [
        copy
        for copy in list_copyable(tx, case.number, item, answers)
        if copy.file.created_at >= oldest and copy.file.document.partition("--")[0] in unchanged
    ]


def list_missing(tx: Transaction, copies: Sequence[FileToCopy], draft: str) -> list[FileToCopy]:
    """Return the files that the draft lacks, except for documents that have got a new upload."""
    replaced = set()
    copied = set()
    missing_names = Counter((copy.file.document, copy.file.name) for copy in copies)
    for file in store.list_of_draft(tx.session, tx.ciphers.files, draft, tx.actor.member):
        if file.status not in domain.HANDED_IN:
            continue
        copied.add((file.document, file.sha256))
        missing_names[file.document, file.name] -= 1
        if not file.is_reused:
            replaced.add(file.document)
    missing = []
    for copy in copies:
        document = copy.file.document
        # A copy has another checksum if its check has removed the picture's metadata.
        is_copied = (document, copy.file.sha256) in copied or missing_names[document, copy.file.name] <= 0
        if document not in replaced and not is_copied:
            missing.append(copy)
    return missing


def remove_from_draft(tx: Transaction, draft: str) -> None:
    for file in store.list_of_draft(tx.session, tx.ciphers.files, draft, tx.actor.member):
        if file.is_reused:
            store.abandon(tx.session, file.id)
