"""Finds reusable files: those that a person has handed in before, for the documents that a draft or case asks for now.

Documents of different items count as the same if they accept the same proofs.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import timedelta
from typing import Any, Final

from onehall.contracts import access as access_terms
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
    codes_by_proofs = {
        proofs: each["code"]
        for each in description.get("documents", ())
        if each["source"] == "applicant" and "for_each" not in each and (proofs := _proofs_of(each))
    }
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
        described = {each["code"]: each for each in tx.item(item, version).description.get("documents", ())}
        code = codes_by_proofs.get(_proofs_of(described.get(file.document, {})))
        # all pages of a document come from one case, the newest that has it
        if code is not None and numbers.setdefault(code, file.number) == file.number:
            found.setdefault(code, []).append(to_check_view(replace(file, document=code), documents[code]))
    if found:
        access_log.log_personal_data_access(tx, upload_target.applicant, access_terms.DOCUMENT)
    return found


def _proofs_of(document: Mapping[str, Any]) -> frozenset[str]:
    return frozenset(document.get("proofs", ()))
