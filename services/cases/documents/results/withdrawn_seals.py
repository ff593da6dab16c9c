"""The sealed files of results that were revoked, replaced or changed. They stay in the file store under the id of their
seal, because they prove what the office had issued. Only case files contain them."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.documents.results.official_seal_store import WITHDRAWING

# a withdrawal that has begun without a row here may have removed the file already
_KEEP = text(
    """
    INSERT INTO withdrawn_seals (id, result, sha256, length, media_type, reason, at)
    SELECT s.id, s.result, s.sha256, s.length, s.media_type, coalesce(r.end_reason, 'changed'), :now
    FROM result_seals s JOIN results r ON r.id = s.result
    WHERE s.result = ANY (CAST(:results AS uuid[])) AND s.valid_until IS DISTINCT FROM :withdrawing
        AND EXISTS (SELECT FROM result_documents d WHERE d.result = s.result AND d.sha256 = s.sha256)
    """
)
_DIGESTS = text(
    "SELECT CAST(id AS text) AS id, encode(sha256, 'hex') AS sha256 FROM withdrawn_seals"
    " WHERE id = ANY (CAST(:ids AS uuid[]))"
)


def keep(session: Session, results: Sequence[str], now: datetime) -> None:
    """Keep the sealed files of these results, whose withdrawal begins now. A file that came only after its result had
    ended was never issued, and is not kept."""
    session.execute(_KEEP, {"results": list(results), "withdrawing": WITHDRAWING, "now": now})


def load_digests(session: Session, seal_ids: Sequence[str]) -> dict[str, str]:
    """Map those of the seals whose files are kept to the SHA-256 of the file."""
    rows = session.execute(_DIGESTS, {"ids": list(seal_ids)}) if seal_ids else ()
    return {row.id: row.sha256 for row in rows}
