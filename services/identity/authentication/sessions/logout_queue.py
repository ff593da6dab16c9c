"""The queue of logout notices: leases those that are due, and saves the results of sending them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import DateTime, bindparam, delete, text, update

from chassis.db.database import Session
from services.identity.authentication.sessions.tables import logout_notices

# Each client can have only a few requests at a time. So a client that does not respond does not delay the others. If
# another process sends notices at the same time, it skips the rows that are locked here
_CLAIM = text(
    """
    UPDATE logout_notices SET attempts = attempts + 1, next_attempt_at = :taken_until
    WHERE id IN (
        SELECT due.id FROM clients
        LEFT JOIN unnest(CAST(:busy AS text[]), CAST(:taken AS int[])) AS under_way (client, places)
            ON client = clients.id
        CROSS JOIN LATERAL (
            SELECT id, next_attempt_at FROM logout_notices
            WHERE client_id = clients.id AND next_attempt_at <= :now
            ORDER BY next_attempt_at, id LIMIT greatest(0, :each - coalesce(places, 0))
            FOR UPDATE SKIP LOCKED
        ) AS due
        WHERE clients.backchannel_logout_uri IS NOT NULL AND NOT clients.is_disabled
        ORDER BY due.next_attempt_at, due.id LIMIT :most
    )
    RETURNING id, client_id, subject, sid, attempts
    """
).bindparams(bindparam("now", type_=DateTime(timezone=True)), bindparam("taken_until", type_=DateTime(timezone=True)))


@dataclass(frozen=True, slots=True)
class Notice:
    """A notice which notifies one client that a person's session has ended. `attempts` is how often it was sent,
    including this time."""

    id: str
    client_id: str
    subject: str
    sid: str
    attempts: int


def claim(
    session: Session, now: datetime, leased_until: datetime, busy: Mapping[str, int], per_client: int, limit: int
) -> list[Notice]:
    """Lease logout notices that must be sent now, until `leased_until`, and return them. If this process dies before it
    has saved the results, another one sends the notices after that time.

    `busy` says how many requests to each client are already running. There can be at most `per_client` to one client.
    At most `limit` notices are leased.
    """
    values = {"busy": list(busy), "taken": list(busy.values()), "each": per_client, "most": limit}
    rows = session.execute(_CLAIM, values | {"now": now, "taken_until": leased_until})
    return [Notice(**row._mapping) for row in rows]


def remove(session: Session, notices: Collection[str]) -> None:
    session.execute(delete(logout_notices).where(logout_notices.c.id.in_(notices)))


def postpone(session: Session, until: Mapping[str, datetime]) -> None:
    row = logout_notices.c
    statement = update(logout_notices).where(row.id == bindparam("notice")).values(next_attempt_at=bindparam("until"))
    session.execute(statement, [{"notice": notice, "until": moment} for notice, moment in until.items()])
