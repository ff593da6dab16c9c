"""Finds the data that needs a manual repair: an upgrade could not fix it, and only an officer can decide."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State

MAX_NAMED = 10

_LEFT = """
    SELECT former.number || ' / ' || next.number FROM results AS former
    JOIN results AS next ON next.id = former.replaced_by
    JOIN cases AS older ON older.number = next.number
    JOIN cases AS newer ON newer.number = former.number
    WHERE former.status = 'superseded' AND former.end_reason = 'renewed' AND former.number <> next.number
        AND (former.valid_until IS NULL OR former.valid_until >= current_date)
        AND newer.status = 'closed' AND newer.decision = 'approved' AND newer.joint IS NULL AND older.joint IS NULL
        AND former.serial = (SELECT max(serial) FROM results WHERE number = former.number)
"""
# an older application was approved late and has replaced a newer certificate, and no officer has chosen that
_REPLACED_LATE = text(
    f"{_LEFT} AND next.status = 'valid' AND next.preferred_at IS NULL AND newer.submitted_at > older.submitted_at"
    " ORDER BY former.number, next.number"
)
# a renewal was taken back, but the certificate before it did not become valid again
_NOT_RESTORED = text(
    f"{_LEFT} AND next.replaced_by IS NULL AND (next.status = 'revoked' AND next.end_reason = 'error'"
    " OR next.end_reason = 'reopened') ORDER BY former.number, next.number"
)


# a decided case is off this list as soon as an officer has acted on it, or staff have written an internal note
_OTHER_EVIDENCE = text(
    """
    SELECT number FROM evidence_to_recheck AS doubt
    WHERE doubted_at IS NOT NULL
        AND NOT EXISTS (
            SELECT FROM case_history AS entry
            WHERE entry.number = doubt.number AND entry.sequence > doubt.sequence AND entry.actor = 'officer'
        )
        AND NOT EXISTS (SELECT FROM case_notes WHERE case_notes.number = doubt.number AND at > doubted_at)
    ORDER BY number
    """
)


def find(session: Session) -> list[Finding]:
    late = session.execute(_REPLACED_LATE).scalars().all()
    lost = session.execute(_NOT_RESTORED).scalars().all()
    suspect = session.execute(_OTHER_EVIDENCE).scalars().all()
    found = [Finding(State.NOTE, "evidence-doubted", _named(suspect))] if suspect else []
    found += [Finding(State.NOTE, "certificates-replaced-late", _named(late))] if late else []
    return [*found, *([Finding(State.NOTE, "certificates-not-restored", _named(lost))] if lost else [])]


def _named(numbers: Sequence[str]) -> dict[str, Any]:
    more = ["…"] if len(numbers) > MAX_NAMED else []
    return {"count": len(numbers), "cases": ", ".join([*numbers[:MAX_NAMED], *more])}
