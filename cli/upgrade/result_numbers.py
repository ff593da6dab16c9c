"""Reads each approval of releases up to 0.4 once. This makes the result findable by its numbers, and records what an
officer has to review: `onehall doctor` lists these. No result is changed."""

from __future__ import annotations

import uuid
from typing import Final

from sqlalchemy import text

from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import BATCH_SIZE, Batch
from services.cases.core.transaction import Transaction
from services.cases.documents.results import number_blind_index, store
from services.cases.documents.results.backfill import record_duplicates
from services.cases.documents.results.review_reasons import SKIPPED, UNTRUE

_UNREAD: Final = text(
    "SELECT CAST(id AS text) FROM results WHERE number_hashes IS NULL AND decision = 'approved'"
    " AND id > CAST(:after AS uuid) ORDER BY results.id LIMIT :most"
)
# all entries of one transaction have the same time, so a step that was finished at the time of the approval was not
# finished by a press of its own
_RECORD_FROM_HISTORY: Final = text(
    """
    INSERT INTO results_to_review (result, other, reason, found_at)
    SELECT DISTINCT r.id, r.id, CASE WHEN entry.event = 'case.step-finished' THEN :skipped ELSE :untrue END,
        CAST(:now AS timestamptz)
    FROM results AS r JOIN case_history AS entry USING (number)
    WHERE r.id = ANY (CAST(:ids AS uuid[])) AND r.status = 'valid' AND (
        entry.event = 'case.step-finished' AND entry.at = r.issued_at
        OR entry.event = 'case.declaration-checked' AND entry.details ->> 'outcome' = 'untrue'
            AND entry.at < r.issued_at
    )
    ON CONFLICT DO NOTHING
    """
)


class IndexResults(CasesConversion):
    name = "index-results"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        after = cursor or str(uuid.UUID(int=0))
        ids = list(tx.session.execute(_UNREAD, {"after": after, "most": BATCH_SIZE}).scalars())
        if not ids:
            return None
        found = list(store.load_by_id(tx.session, tx.ciphers.results, ids).values())
        hashes = {}
        for result, content in found:
            item = tx.item(result.item, result.item_version)
            hashes[result.id] = number_blind_index.hashes_of(item, content.fields, tx.ciphers.answers)
        number_blind_index.save(tx.session, hashes)
        tx.session.execute(_RECORD_FROM_HISTORY, {"ids": ids, "skipped": SKIPPED, "untrue": UNTRUE, "now": tx.now})
        record_duplicates(tx, found)
        unreadable = [result.number for result, content in found if content.is_lost]
        return Batch(ids[-1], len(ids) - len(unreadable), unreadable)
