"""Moves drafts to another account of the same person."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import text

from chassis.db.database import Session

_DRAFTS = text(
    "UPDATE drafts SET applicant = :account WHERE applicant = :former RETURNING CAST(id AS text), expires_at"
)
_HANDOVERS = text("UPDATE draft_handovers SET applicant = :account WHERE draft = ANY (CAST(:drafts AS uuid[]))")


def merge_accounts(session: Session, previous: str, account: str) -> dict[str, datetime]:
    """Return the ids of the moved drafts, each with the time at which it expires."""
    drafts = {row.id: row.expires_at for row in session.execute(_DRAFTS, {"former": previous, "account": account})}
    session.execute(_HANDOVERS, {"account": account, "drafts": list(drafts)})
    return drafts
