"""Finds reusable files: those that a person has handed in before, for the documents that a draft or case asks for now.

Documents of different items count as the same if they accept the same proofs of the same holder.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from onehall.contracts import access as access_terms
from onehall.contracts.questions import Document
from services.cases.core import access_log
from services.cases.core.authorization_sql import Scope
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, joint_documents, private_files, store
from services.cases.documents.attachments.access import require_target
from services.cases.documents.attachments.views import to_check_view

MAX_AGE: Final = timedelta(days=365)
"""How old a file may be to be offered again. The content of an older one may be outdated, like an old photo."""


def list_earlier_files(tx: Transaction, target: object) -> dict[str, list[dict[str, Any]]]:
    """Map the documents of a draft or case to the files that the same person handed in for them the last time.

    `target` is `{"draft": id}`, `{"number": number}` or `{"joint": number}`. Somebody who acts for the person sees only
    files of the cases that their mandate covers. The access is logged.
    """
    upload_target = require_target(tx, target)
    description = joint_documents.described(tx.catalogue, tx.item(upload_target.item, upload_target.item_version))
    asked = map(Document.of, description.get("documents", ()))
    wanted = [document for document in asked if document.source == "applicant" and not document.for_each]
    documents = domain.documents_of(description)
    found: dict[str, list[dict[str, Any]]] = {}
    numbers: dict[str, str | None] = {}
    for item, version, file in store.list_filed(
        tx.session, tx.ciphers.files, Scope(upload_target.applicant, tx.actor.mandate), tx.now - MAX_AGE
    ):
        if file.number == upload_target.number:
            continue
        if not private_files.may_reuse(tx.actor, file):
            continue
        filed = next((known for known in tx.item(item, version).documents if known.code == file.document), None)
        fitting = (document.code for document in reversed(wanted) if filed and is_same_document(filed, document))
        code = next(fitting, None)
        # all pages of a document come from one case, the newest that has it
        if code is not None and numbers.setdefault(code, file.number) == file.number:
            found.setdefault(code, []).append(to_check_view(replace(file, document=code), documents[code]))
    if found:
        access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.DOCUMENT)
    return found


def is_same_document(filed: Document, wanted: Document) -> bool:
    has_same_name = filed.name["zh-Hans"] == wanted.name["zh-Hans"]
    if filed.holder is None and wanted.holder is not None and has_same_name:
        # the file is from before the link
        return wanted.holder == "applicant" or not filed.is_own_id
    if set(filed.proofs) != set(wanted.proofs) or (filed.holder or "applicant") != (wanted.holder or "applicant"):
        return False
    return wanted.holder != "other" or has_same_name
