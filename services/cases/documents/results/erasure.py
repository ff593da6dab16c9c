"""Changes a result that is void, for an erasure. Nothing else changes what was issued. The case must be locked."""

from __future__ import annotations

from collections.abc import Callable
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.text_placeholders import ERASED
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import store as attachments
from services.cases.documents.results import number_blind_index, store, value_blind_index
from services.cases.documents.results.domain import Content

# The worker keeps the file of a withdrawn seal under this lock, and only if `result_documents` has its digest.
_LOCK_SEAL: Final = text(
    "SELECT CAST(id AS text) AS id, sha256 FROM result_seals WHERE result = CAST(:result AS uuid) FOR UPDATE"
)
_DELETE_WITHDRAWN: Final = text(
    "DELETE FROM withdrawn_seals WHERE result = CAST(:result AS uuid) RETURNING CAST(id AS text) AS id, sha256"
)
_DELETE_DIGESTS: Final = text(
    "DELETE FROM result_documents WHERE result = CAST(:result AS uuid) AND sha256 = ANY (CAST(:digests AS bytea[]))"
)
_FORGET_FILE: Final = text("UPDATE results SET file_sha256 = NULL WHERE id = CAST(:result AS uuid)")
_OF_CASE: Final = text("SELECT CAST(id AS text) FROM results WHERE number = :number")


def rewrite(tx: Transaction, result_id: str, erase: Callable[[Content], Content]) -> None:
    result, content = store.load_by_id(tx.session, tx.ciphers.results, [result_id])[result_id]
    content = erase(content)
    store.save_content(tx.session, tx.ciphers.results, result_id, content)
    value_blind_index.clear(tx.session, result_id)
    if result.decision == "approved":
        left = {name: value for name, value in content.fields.items() if value != ERASED}
        hashes = number_blind_index.hashes_of(tx.item(result.item, result.item_version), left, tx.ciphers.answers)
        number_blind_index.save(tx.session, {result_id: hashes})
    discard_sealed_files(tx, result_id)


def discard_sealed_files(tx: Transaction, result_id: str) -> None:
    """A sealed file cannot be changed, so it goes as a whole. A seal that is still valid is withdrawn as planned."""
    of_result = {"result": result_id}
    seals = [*tx.session.execute(_LOCK_SEAL, of_result), *tx.session.execute(_DELETE_WITHDRAWN, of_result)]
    digests = {seal.id: bytes(seal.sha256) for seal in seals if seal.sha256}
    tx.session.execute(_DELETE_DIGESTS, of_result | {"digests": list(digests.values())})
    for seal_id in digests:
        attachments.discard_object(tx.session, tx.ciphers.files, seal_id, tx.now)


def forget_file(session: Session, result_id: str) -> None:
    """With its digest, the office's erased file would count as lost, and operators would be asked to restore it."""
    session.execute(_FORGET_FILE, {"result": result_id})


def clear_value_hashes(session: Session, number: str) -> None:
    """The hashes of a decision cover the answers of its case, too."""
    for result_id in session.scalars(_OF_CASE, {"number": number}).all():
        value_blind_index.clear(session, result_id)
