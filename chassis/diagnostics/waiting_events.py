"""Checks the events that wait in a service's database. Some are not published yet, and others have arrived and are
parked behind an earlier event of their case."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics import queue_checks
from chassis.diagnostics.findings import Finding, State
from chassis.util import clock
from onehall.contracts import topology

LATE_TO_PUBLISH = timedelta(minutes=1)

_UNSENT = text("SELECT count(*), min(created_at) FROM outbox WHERE position IS NULL")
_PARKED = text("SELECT count(*), min(parked_at) FROM inbox_parked")


def find(service: str, session: Session) -> list[Finding]:
    found = []
    if service in topology.publishers():
        found.append(_about_outbox(service, *session.execute(_UNSENT).one()))
    count, oldest = session.execute(_PARKED).one()
    if oldest:
        found.append(_about_parked(service, count, oldest))
    return found


def _about_outbox(service: str, count: int, oldest: datetime | None) -> Finding:
    values, more = {"service": service, "waiting": count}, {"waiting": count}
    if oldest is None or clock.now() - oldest < LATE_TO_PUBLISH:
        return Finding(State.WELL, "outbox-well", values, oldest, more=more)
    return Finding(State.WRONG, "outbox-late", values, oldest, "onehall doctor", more=more)


def _about_parked(service: str, count: int, oldest: datetime) -> Finding:
    values, more = {"service": service, "waiting": count}, {"waiting": count}
    if clock.now() - oldest > queue_checks.LATE:
        step = f"onehall events list-dead --subscriber {service}"
        return Finding(State.WRONG, "parked-late", values, oldest, step, more=more)
    return Finding(State.WELL, "parked", values, oldest, more=more)
