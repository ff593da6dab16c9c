"""Finds clients that expire soon or have just expired, and signing keys that are too old."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, timedelta

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics import expiries
from chassis.diagnostics.findings import Finding, State
from chassis.util import clock

_CLIENTS = text(
    "SELECT id, ends_at FROM clients WHERE NOT is_disabled AND ends_at BETWEEN :since AND :until ORDER BY ends_at, id"
)
_NEWEST_KEYS = text("SELECT alg, max(current_from) FROM signing_keys GROUP BY alg")


def find(max_key_age: timedelta, session: Session) -> list[Finding]:
    now = clock.now()
    clients = [
        expiries.describe("client", client, ends_at, now, f"onehall client enable {client} --until DAY")
        for client, ends_at in session.execute(_CLIENTS, expiries.window(now))
    ]
    return [*clients, *_late_keys(session, now, max_key_age)] or [expiries.none_soon("clients")]


def _late_keys(session: Session, now: datetime, max_age: timedelta) -> Iterator[Finding]:
    """Yield a finding for each signing key that should have been rotated before now. `identity` rotates these keys by
    itself, so they have no fixed expiry."""
    for alg, current_from in sorted(session.execute(_NEWEST_KEYS)):
        age = now - current_from
        if age > max_age + timedelta(days=1):
            values = {"alg": alg, "days": age.days, "longest_days": max_age.days}
            yield Finding(State.NOTE, "signing-key-late", values, next="onehall key rotate")
