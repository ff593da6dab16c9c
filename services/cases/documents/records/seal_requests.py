"""Describes proofs for the worker that gets their seals."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.records import PrintedProof
from chassis.domain.working_days import day_of
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.records import proof_store
from services.cases.documents.records.proof_views import decrypt_content, describe_printed


def list_to_seal(tx: Transaction, ids: Sequence[str]) -> dict[str, PrintedProof]:
    """Return the proofs among these ids that still need a seal."""
    printed = {}
    for proof in proof_store.load(tx.session, ids):
        if proof.status_on(day_of(tx.now)) != "valid":
            seal_queue.withdraw(tx.session, [proof.id], "expired", tx.now)
        elif content := decrypt_content(tx, proof):
            printed[proof.id] = describe_printed(tx, proof, content)
    return printed
