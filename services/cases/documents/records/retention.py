"""What time, the export, a merge and the closing of an account do with enquiries and proofs."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Any, Final

from chassis.db.database import Session
from chassis.domain.responses.records import ProofSummary
from chassis.domain.working_days import day_of
from chassis.util.pagination import page
from onehall.contracts.record_access import can_read_record
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.records import enquiry_store, proof_store, proof_views, proofs

KEPT_AFTER_LAST_DAY: Final = timedelta(days=30)
"""Meanwhile `/verify` says that the proof has expired, so that its reader does not take it for a forgery."""
_BATCH_SIZE: Final = 500
_EXPORT_PAGE: Final = 20


def delete_old_proofs(tx: Transaction) -> bool:
    """Return whether there may be more."""
    ids = proof_store.lock_ended_before(tx.session, day_of(tx.now) - KEPT_AFTER_LAST_DAY, _BATCH_SIZE)
    _delete(tx.session, ids, "expired", tx.now)
    return len(ids) == _BATCH_SIZE


def erase_account(session: Session, account: str, now: datetime) -> None:
    enquiry_store.delete_of_account(session, account)
    _delete(session, proof_store.lock_of_holder(session, account), "revoked", now)


def merge_accounts(session: Session, previous: str, account: str) -> None:
    enquiry_store.delete_of_account(session, previous)
    proof_store.move(session, previous, account)


def export_proofs(tx: Transaction, cursor: str | None) -> dict[str, Any] | None:
    """For somebody who may not read records, None says nothing either way."""
    if not can_read_record(tx.actor):
        return None

    def describe(proof: proof_store.StoredProof) -> ProofSummary:
        if content := proof_views.decrypt_content(tx, proof):
            return proof_views.describe_proof(tx, proof, content)
        return proof_views.summarise_proof(tx, proof)

    return page(proofs.load_page(tx, cursor, _EXPORT_PAGE), _EXPORT_PAGE, lambda proof: proof.id, describe)


def _delete(session: Session, ids: list[str], reason: str, now: datetime) -> None:
    if ids:
        seal_queue.withdraw(session, ids, reason, now)
        proof_store.delete(session, ids)
