"""Backfill: saves the name of its authority with each result of releases up to 0.4, so that the result keeps this name
when the directory changes."""

from __future__ import annotations

import json
from typing import Final

from sqlalchemy import text

from services.cases.city.cross_region.issuing_authority import issuer_of
from services.cases.core.transaction import Transaction, TransactionFactory

BATCH_SIZE: Final = 500
_BATCHES_PER_RUN: Final = 10

_UNNAMED: Final = text(
    """
    SELECT CAST(id AS text) AS id, item, item_version, department,
        (SELECT region FROM cases WHERE cases.number = results.number) AS region
    FROM results WHERE issuer_name IS NULL ORDER BY results.id LIMIT :most FOR NO KEY UPDATE SKIP LOCKED
    """
)
_SAVE: Final = text(
    """
    UPDATE results SET issuer_name = CAST(named.name AS jsonb)
    FROM unnest(CAST(:ids AS uuid[]), CAST(:names AS text[])) AS named (id, name) WHERE results.id = named.id
    """
)


def name_older(transaction: TransactionFactory) -> bool:
    """Name the next results, a few in each transaction. Return whether more are left."""
    for _ in range(_BATCHES_PER_RUN):
        with transaction() as tx:
            if name_batch(tx) < BATCH_SIZE:
                return False
    return True


def name_batch(tx: Transaction) -> int:
    rows = tx.session.execute(_UNNAMED, {"most": BATCH_SIZE}).all()
    issuers = (
        issuer_of(tx.places, tx.catalogue, tx.item(row.item, row.item_version), row.region or "", row.department)
        for row in rows
    )
    if names := [json.dumps(each.name or {}) for each in issuers]:
        tx.session.execute(_SAVE, {"ids": [row.id for row in rows], "names": names})
    return len(rows)
