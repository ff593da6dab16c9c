"""The table of reasons, which are encrypted. Items without an excusable document cost no statement.

A joint case has its reasons under its own number and codes, so parts that begin later have them, too.
"""

from __future__ import annotations

import uuid
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.text_placeholders import ERASED
from services.cases.core.transaction import Transaction
from services.cases.documents.absences.domain import list_excusable

Reasons = dict[str, str]
"""By the codes of documents. A reason that can no longer be decrypted is empty."""

_OF_CASES: Final = """
    SELECT cases.number, absent.id, absent.reason,
        CASE WHEN cases.joint IS NULL THEN document ELSE code_in_part(cases.number, document) END AS document
    FROM cases JOIN absent_documents AS absent ON absent.number = coalesce(cases.joint, cases.number)
    WHERE cases.number = ANY (CAST(:numbers AS text[]))
"""
_OF_DRAFTS: Final = text(
    "SELECT CAST(draft AS text), id, reason, document FROM absent_documents WHERE draft = ANY (CAST(:drafts AS uuid[]))"
)
_OF_JOINT: Final = text("SELECT number, id, reason, document FROM absent_documents WHERE number = :number")
_DELETE: Final = text("DELETE FROM absent_documents WHERE draft = CAST(:draft AS uuid) AND document = ANY (:documents)")
_INSERT: Final = text(
    """
    INSERT INTO absent_documents (id, draft, document, reason)
    SELECT id, CAST(:draft AS uuid), document, reason
    FROM unnest(CAST(:ids AS uuid[]), CAST(:documents AS text[]), CAST(:reasons AS bytea[]))
        AS new(id, document, reason)
    """
)
_MOVE: Final = text(
    """
    UPDATE absent_documents SET draft = NULL, number = :number
    WHERE draft = (SELECT id FROM drafts WHERE id = CAST(:draft AS uuid) AND applicant = :applicant AND item = :item)
        AND document = ANY (:documents)
    RETURNING document
    """
)
_FIND: Final = text("SELECT CAST(id AS text) FROM absent_documents WHERE number = :number AND document = :document")
_UPDATE: Final = text("UPDATE absent_documents SET reason = :reason WHERE id = CAST(:id AS uuid)")


def save(tx: Transaction, draft: str, reasons: Mapping[str, str | None]) -> None:
    """None removes a reason. The caller has locked the draft."""
    tx.session.execute(_DELETE, {"draft": draft, "documents": list(reasons)})
    given = {document: reason for document, reason in reasons.items() if reason}
    ids = {document: str(uuid.uuid4()) for document in given}
    encrypted = [tx.ciphers.files.encrypt(given[document].encode(), ids[document].encode()) for document in given]
    tx.session.execute(
        _INSERT, {"draft": draft, "ids": list(ids.values()), "documents": list(given), "reasons": encrypted}
    )


def move_to_case(tx: Transaction, draft: str | None, applicant: str, item: Mapping[str, Any], number: str) -> set[str]:
    """Return the excused documents. Reasons for which the resolved `item` has no place end with the draft."""
    if draft is None or not (documents := list_excusable(item)):
        return set()
    values = {"draft": draft, "applicant": applicant, "item": item["code"], "documents": documents, "number": number}
    return set(tx.session.execute(_MOVE, values).scalars())


def erase(tx: Transaction, number: str, document: str) -> None:
    """Erase the words of a reason. The statement that the applicant lacks the document stays."""
    row_id = tx.session.execute(_FIND, {"number": number, "document": document}).scalar_one()
    tx.session.execute(_UPDATE, {"id": row_id, "reason": tx.ciphers.files.encrypt(ERASED.encode(), row_id.encode())})


def load_of_draft(tx: Transaction, draft: str, item: Mapping[str, Any]) -> Reasons:
    return load_of_drafts(tx, [draft])[draft] if list_excusable(item) else {}


def load_of_case(tx: Transaction, number: str, item: Mapping[str, Any]) -> Reasons:
    return load_of_cases(tx, [number])[number] if list_excusable(item) else {}


def load_of_joint(tx: Transaction, number: str, item: Mapping[str, Any]) -> Reasons:
    return _decrypt(tx, tx.session.execute(_OF_JOINT, {"number": number}))[number] if list_excusable(item) else {}


def load_of_drafts(tx: Transaction, drafts: Sequence[str]) -> defaultdict[str, Reasons]:
    return _decrypt(tx, tx.session.execute(_OF_DRAFTS, {"drafts": drafts}))


def load_of_cases(tx: Transaction, numbers: Sequence[str]) -> defaultdict[str, Reasons]:
    return _decrypt(tx, tx.session.execute(text(_OF_CASES), {"numbers": numbers}))


def _decrypt(tx: Transaction, rows: Iterable[Sequence[Any]]) -> defaultdict[str, Reasons]:
    found = defaultdict[str, Reasons](dict)
    for owner, row_id, reason, document in rows:
        plaintext = tx.ciphers.files.decrypt_or_none(bytes(reason), str(row_id).encode())
        found[owner][document] = (plaintext or b"").decode()
    return found
