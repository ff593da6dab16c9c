"""Finds agreements that expire soon, or have just expired."""

from __future__ import annotations

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics import expiries
from chassis.diagnostics.findings import Finding
from chassis.util import clock

_AGREEMENTS = text(
    """
    SELECT grantee || '/' || reference AS name, ends_at, 'agreement' AS kind FROM agreements
    WHERE ended_at IS NULL AND ends_at BETWEEN :since AND :until
    UNION ALL SELECT source || '/' || reference, ends_at, 'source' FROM source_agreements
    WHERE ended_at IS NULL AND ends_at BETWEEN :since AND :until ORDER BY ends_at, kind, name
    """
)


def find(session: Session) -> list[Finding]:
    now = clock.now()
    found = [
        expiries.describe("agreement", row.name, row.ends_at, now, _extend(row.kind, row.name))
        for row in session.execute(_AGREEMENTS, expiries.window(now))
    ]
    return found or [expiries.none_soon("agreements")]


def _extend(kind: str, name: str) -> str:
    party, _, reference = name.partition("/")
    return f'onehall {kind} extend {party} --reference "{reference}" --until DAY'
