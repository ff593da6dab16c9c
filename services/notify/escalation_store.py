"""The table of messages for everybody who has a certain role. A message waits there until the API has said who these
people are."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, field, fields
from datetime import datetime

from sqlalchemy import text

from chassis.db.database import Session


@dataclass(frozen=True, slots=True)
class Escalation:
    """A message for everybody who has a certain role in a department.

    - `number`: the number of the case. It is empty for a bad rating.
    - `department`: the department that has to act. If the role is that of operators, it is only named in the text.
    - `told`: the template key, which says what has happened: a case or a rating was escalated, or a case was passed to
      the department.
    - `excluded`: the accounts that have the role, but do not get the message.
    """

    event_id: str
    number: str
    item: str
    department: str
    role: str
    at: datetime
    region: str | None = None
    told: str = "case.escalated"
    excluded: list[str] = field(default_factory=list)


_FIELDS = tuple(column.name for column in fields(Escalation))
_ADD = text(
    "INSERT INTO escalations (event_id, number, item, department, role, at, region, told, excluded)"
    " VALUES (CAST(:event_id AS uuid), :number, :item, :department, :role, :at, :region, :told, :excluded)"
    " ON CONFLICT DO NOTHING"
)
# a CTE, because a joined subselect with LIMIT and FOR UPDATE may run more than once
_CLAIM = text(
    """
    WITH due AS (
        SELECT event_id FROM escalations WHERE next_attempt_at <= now()
        ORDER BY next_attempt_at LIMIT :limit FOR UPDATE SKIP LOCKED
    )
    UPDATE escalations AS e SET next_attempt_at = now() + make_interval(secs => :lease)
    FROM due WHERE e.event_id = due.event_id
    RETURNING CAST(e.event_id AS text) AS event_id, e.number, e.item, e.department, e.role, e.at, e.region,
        e.told, e.excluded
    """
)
_LATER = text(
    "UPDATE escalations SET next_attempt_at = now() + make_interval(secs => :seconds)"
    " WHERE event_id = ANY (CAST(:ids AS uuid[]))"
)
_REMOVE = text("DELETE FROM escalations WHERE event_id = CAST(:event_id AS uuid)")


def add(session: Session, escalation: Escalation) -> None:
    session.execute(_ADD, {name: getattr(escalation, name) for name in _FIELDS})


def claim(session: Session, limit: int, lease_seconds: int) -> list[Escalation]:
    """Claim the messages that are due, the oldest first. Those that other replicas have claimed are left out.

    A claimed message has to be removed once it is sent. Otherwise, it is due again later.
    """
    found = session.execute(_CLAIM, {"limit": limit, "lease": lease_seconds})
    return sorted((Escalation(**row) for row in found.mappings()), key=lambda each: each.at)


def postpone(session: Session, ids: Collection[str], seconds: float) -> None:
    session.execute(_LATER, {"ids": list(ids), "seconds": seconds})


def remove(session: Session, event_id: str) -> bool:
    """Remove a message because it is being sent. Return False if another replica has removed it before, and then do not
    send it."""
    return bool(session.execute(_REMOVE, {"event_id": event_id}).rowcount)
