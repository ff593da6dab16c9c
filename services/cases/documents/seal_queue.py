"""The queue of official seals for proofs and notices. A seal and its file have the id of their document.

Such a document never changes, so it is sealed once. When it is revoked or deleted, its seal moves to `abandoned_seals`,
from where the sealer withdraws it and deletes the file. The table `proof_seals` is older than the seals of notices.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.documents.results.abandoned_seals import REPEATED_FOR
from services.cases.documents.results.official_seal_store import list_backoff_values

_PLAN = text("INSERT INTO proof_seals (id, next_at, due_since) VALUES (:id, :now, :now)")
# People wait for a proof, so it passes the notices of a bulk acceptance.
_TAKE = text(
    """
    WITH due AS MATERIALIZED (
        SELECT id FROM proof_seals WHERE next_at <= :now
        ORDER BY NOT EXISTS (SELECT FROM record_proofs WHERE record_proofs.id = proof_seals.id), next_at, id
        LIMIT :limit FOR UPDATE SKIP LOCKED
    )
    UPDATE proof_seals SET next_at = :until, asked_at = :now FROM due WHERE proof_seals.id = due.id
    RETURNING CAST(due.id AS text) AS id, identifier
    """
)
_SAVE = text(
    """
    UPDATE proof_seals SET next_at = NULL, fault = NULL, refused_since = NULL,
        identifier = coalesce(:identifier, identifier), media_type = coalesce(media_type, :media_type),
        length = coalesce(length, :length), sha256 = coalesce(sha256, :sha256)
    WHERE id = :id RETURNING sha256
    """
)
_RESCHEDULE = text(
    """
    UPDATE proof_seals SET attempts = attempts + 1, fault = :fault, identifier = coalesce(:identifier, identifier),
        next_at = :now + CASE
            WHEN CAST(:fault AS text) IS NOT NULL AND refused_since <= :day_ago THEN CAST(:daily AS interval)
            ELSE least(CAST(:longest AS interval), CAST(:first AS interval) * power(3, least(attempts, 20)))
        END
    WHERE id = :id AND sha256 IS NULL
    """
)
# A seal that the service has returned needs only one withdrawal, so it is entered as if its repetitions were over.
_WITHDRAW = text(
    """
    WITH ended AS (DELETE FROM proof_seals WHERE id = ANY (CAST(:ids AS uuid[])) RETURNING *)
    INSERT INTO abandoned_seals (id, identifier, reason, withdrawn_at, next_at)
    SELECT id, identifier, :reason, CASE WHEN sha256 IS NULL THEN :now ELSE :long_ago END, :now
    FROM ended WHERE asked_at IS NOT NULL ON CONFLICT DO NOTHING
    """
)


def plan(session: Session, document_id: str, now: datetime) -> None:
    session.execute(_PLAN, {"id": document_id, "now": now})


def take_due(session: Session, now: datetime, until: datetime, limit: int) -> dict[str, str | None]:
    """Lease the seals that are due. Map the id of each to the identifier that the seal service has given it."""
    if limit <= 0:
        return {}
    return {row.id: row.identifier for row in session.execute(_TAKE, {"now": now, "until": until, "limit": limit})}


def save_document(session: Session, seal_id: str, identifier: str | None, document: Mapping[str, Any]) -> str | None:
    """Return the digest of the first document that was saved, or None if the queue has no such seal."""
    return session.execute(_SAVE, {"id": seal_id, "identifier": identifier, **document}).scalar()


def reschedule(session: Session, seal_id: str, identifier: str | None, error: str | None, now: datetime) -> None:
    backoff = list_backoff_values(now)
    session.execute(_RESCHEDULE, {"id": seal_id, "identifier": identifier, "fault": error, "now": now, **backoff})


def withdraw(session: Session, ids: Sequence[str], reason: str, now: datetime) -> None:
    session.execute(_WITHDRAW, {"ids": list(ids), "reason": reason, "now": now, "long_ago": now - REPEATED_FOR})
