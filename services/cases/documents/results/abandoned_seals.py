"""Official seals that were withdrawn before the seal service had returned their document.

The request may still wait in a queue of the service, which then seals a result that has ended or changed. We might
never hear of that. So the withdrawal is repeated with exponential backoff for `REPEATED_FOR`: each pause is as long as
the time since the first withdrawal, within `MIN_BACKOFF` and `MAX_BACKOFF`.
"""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.printed_results import SealTask

MIN_BACKOFF: Final = timedelta(minutes=30)
MAX_BACKOFF: Final = timedelta(days=1)
REPEATED_FOR: Final = timedelta(days=30)

_ADD = text(
    """
    INSERT INTO abandoned_seals (id, identifier, reason, withdrawn_at, next_at)
    SELECT s.id, s.identifier, coalesce(r.end_reason, 'changed'), :now, :next_at
    FROM result_seals s JOIN results r ON r.id = s.result WHERE s.id = CAST(:id AS uuid)
    ON CONFLICT DO NOTHING
    """
)
_ADD_KEPT = text(
    "INSERT INTO abandoned_seals (id, reason, withdrawn_at, next_at)"
    " SELECT id, reason, at, :now FROM withdrawn_seals WHERE id = CAST(:id AS uuid) ON CONFLICT DO NOTHING"
)
# the next repetition is also the retry of this one, if it fails
_TAKE = text(
    """
    UPDATE abandoned_seals
    SET next_at = :now + least(CAST(:longest AS interval), greatest(CAST(:first AS interval), :now - withdrawn_at))
    WHERE id IN (
        SELECT id FROM abandoned_seals WHERE next_at <= :now ORDER BY next_at, id LIMIT :most FOR UPDATE SKIP LOCKED
    ) RETURNING CAST(id AS text) AS id, identifier, reason AS withdrawn_for
    """
)
_ANSWERED = text(
    "UPDATE abandoned_seals SET identifier = coalesce(:identifier, identifier), next_at = :now"
    " WHERE id = CAST(:id AS uuid)"
)
_FORGET = text("DELETE FROM abandoned_seals WHERE id = CAST(:id AS uuid) AND withdrawn_at <= :before")


def add(session: Session, seal_id: str, now: datetime) -> None:
    """Schedule the repeated withdrawal of a seal that is still in `result_seals`."""
    session.execute(_ADD, {"id": seal_id, "now": now, "next_at": now + MIN_BACKOFF})


def add_kept(session: Session, seal_id: str, now: datetime) -> None:
    """Schedule the repeated withdrawal of a seal in `withdrawn_seals` that the service may have made again."""
    session.execute(_ADD_KEPT, {"id": seal_id, "now": now})


def take_due(session: Session, now: datetime, limit: int) -> list[SealTask]:
    """Return the withdrawals that are due, as tasks of `seal_tasks.take_due_seals`, and schedule their next
    repetition."""
    values = {"now": now, "most": limit, "first": MIN_BACKOFF, "longest": MAX_BACKOFF}
    if limit <= 0:
        return []
    rows = session.execute(_TAKE, values)
    return [SealTask(id=row.id, identifier=row.identifier, withdrawn_for=row.withdrawn_for) for row in rows]


def record_response(session: Session, seal_id: str, identifier: str | None, now: datetime) -> None:
    """Withdraw the seal again at once, because the service has responded to the request for it after all."""
    session.execute(_ANSWERED, {"id": seal_id, "identifier": identifier, "now": now})


def record_withdrawn(session: Session, seal_id: str, now: datetime) -> None:
    """Forget the seal if the withdrawal that the service has just confirmed was the last one."""
    session.execute(_FORGET, {"id": seal_id, "before": now - REPEATED_FOR})
