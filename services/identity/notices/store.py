"""Reads what the processes of `identity` poll for: waiting logout notices, upstreams and offices."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import exists, func, select

from chassis.db.database import Session
from services.identity.authentication.sessions.store import IS_DELIVERABLE
from services.identity.authentication.sessions.tables import logout_notices
from services.identity.authentication.upstreams.store import LABELS
from services.identity.people.staff.tables import offices


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The data that both processes of `identity` read every few seconds. It is read in one statement, so that upstreams
    cost nothing on platforms that have none.

    - `waiting`, `oldest`: how many logout notices wait, and since when the oldest one has waited.
    - `upstreams`: the labels of upstreams (`upstreams.store.LABELS`).
    - `has_offices`: whether staff get their roles from any upstream.
    """

    waiting: int
    oldest: datetime | None
    upstreams: list[dict[str, Any]]
    has_offices: bool


def load_snapshot(session: Session) -> Snapshot:
    oldest = func.min(logout_notices.c.created_at)
    has_offices = exists(select(offices.c.upstream)).select()
    found = select(func.count(), oldest, LABELS, has_offices.scalar_subquery()).select_from(logout_notices)
    count, since, labels, has = session.execute(found.where(IS_DELIVERABLE)).one()
    return Snapshot(count, since, labels or [], has)
