"""Remembers which enquiries belong to a closed account. No visit can reach them, so a clerk hands out their answers."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from onehall.contracts.collection import ANSWER
from services.cases.core.transaction import Transaction
from services.cases.documents.applicant_identity import store

_UNCOLLECTED: Final = text(
    "SELECT DISTINCT coalesce(joint, number) AS filing FROM cases"
    " WHERE applicant = :account AND (decision IS NULL OR (collection = :answer AND delivered_by IS NULL))"
    " ORDER BY filing"
)


def mark_closed(tx: Transaction, account: str) -> None:
    for filing in tx.session.execute(_UNCOLLECTED, {"account": account, "answer": ANSWER}).scalars().all():
        if record := store.lock(tx, filing):
            record["closed_account"] = account
            store.save(tx, filing, record)
