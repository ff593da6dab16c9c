"""Access control for drafts: an actor may use their own, or those of the person for whom they act.

API clients have no drafts, except those of partners (`roles.filer_of`). Somebody with a mandate for one case has
none either, because that case is filed already.

This module also has the locks for filing a draft and for changing what belongs to it.
"""

from __future__ import annotations

import uuid
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from onehall.contracts.actors import is_company
from onehall.contracts.errors import NotFound
from services.cases.rules.workflow import roles

_PARTNER_QUOTA_FACTOR: Final = 100
_COMPANY_QUOTA_FACTOR: Final = 10

# this advisory lock keeps a draft from being created while it is filed; the statement after the lock sees what others
# committed while it waited
ADVISORY_LOCK_SQL = "SELECT pg_advisory_xact_lock(hashtextextended('draft ' || :id, 0))"
_BLOCK_CREATION = Prepared("keep_draft_free", ADVISORY_LOCK_SQL)
_HOLD = text(
    f"{ADVISORY_LOCK_SQL}; SELECT FROM drafts WHERE id = CAST(:id AS uuid) AND applicant = :applicant FOR UPDATE"
)


def quota_factor_of(filer: str) -> int:
    """Return how many times more drafts and files somebody may have than a person. A partner files for many people."""
    if is_company(filer):
        return _COMPANY_QUOTA_FACTOR
    return _PARTNER_QUOTA_FACTOR if roles.is_filer(filer) else 1


def parse_id(value: object) -> str | None:
    """Return the id as the database writes it, or None if the text cannot be an id."""
    try:
        return str(uuid.UUID(str(value)))
    except ValueError:
        return None


def require_id(draft_id: object) -> str:
    """Return the id. Raise `NotFound` if it is malformed."""
    known = parse_id(draft_id)
    if known is None:
        raise NotFound("draft", str(draft_id)[:64])
    return known


def block_creation(session: Session, draft_id: str) -> None:
    """Keep others from creating a draft with this id until the end of the transaction.

    Later statements see the draft if it was created before.
    """
    _BLOCK_CREATION.execute_with_next(session, {"id": draft_id})


def hold(session: Session, draft_id: str, applicant: str) -> bool:
    """Lock the draft for this transaction without reading its answers. Return False if there is none.

    Until the end of the transaction, nobody can create a draft with this id.
    """
    return session.execute(_HOLD, {"id": draft_id, "applicant": applicant}).rowcount > 0
