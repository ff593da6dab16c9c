"""The age of the last good backup, as a finding and as a metric. It is unknown until a backup is reported."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from prometheus_client import Gauge
from sqlalchemy import text

from chassis.config.demo_mode import is_demo
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State

MAX_AGE: Final = timedelta(hours=48)
"""The age counts from a backup's start, so a daily one may take all day. `BackupTooOld` has the same threshold."""

RECORD: Final = """
    SET LOCAL synchronous_commit = local;
    INSERT INTO last_backup (taken_at) VALUES (least(%(moment)s, now()))
    ON CONFLICT (id) DO UPDATE SET taken_at = greatest(last_backup.taken_at, excluded.taken_at)
"""
"""A backup must not hang while the standby is missing, and a clock that is ahead must not silence the alert."""

_AGE: Final = text("SELECT now() - taken_at FROM last_backup")

# without a label, the gauge would show 0 while the age is unknown
age_seconds = Gauge("onehall_backup_age_seconds", "Age of the last good backup, if one was reported", ["service"])


def find(session: Session) -> list[Finding]:
    age = session.execute(_AGE).scalar()
    if age is None:
        return [] if is_demo() else [Finding(State.NOTE, "backup-unknown")]
    if age <= MAX_AGE:
        return [Finding(State.WELL, "backup-recent", {"age": age})]
    return [Finding(State.NOTE if is_demo() else State.WRONG, "backup-old", {"age": age})]


def load_time(session: Session) -> datetime | None:
    return session.execute(text("SELECT taken_at FROM last_backup")).scalar()


def measure(session: Session) -> None:
    if is_demo():
        return
    age = session.execute(_AGE).scalar()
    if age is not None:
        age_seconds.labels("cases").set(age.total_seconds())
