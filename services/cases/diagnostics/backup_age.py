"""The age of the last good backup, as a finding and as a metric. Until a backup is reported, the time since
the installation counts."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

from prometheus_client import Gauge
from sqlalchemy import text

from chassis.config.demo_mode import is_demo
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State

MAX_AGE: Final = timedelta(hours=48)
"""The age counts from a backup's start, so a daily one may take all day. Both alerts have the same threshold."""

RECORD: Final = """
    SET LOCAL synchronous_commit = local;
    INSERT INTO last_backup (taken_at) VALUES (least(%(moment)s, now()))
    ON CONFLICT (id) DO UPDATE SET taken_at = greatest(last_backup.taken_at, excluded.taken_at)
"""
"""A backup must not hang while the standby is missing, and a clock that is ahead must not silence the alert."""

_AGE: Final = text("SELECT now() - taken_at FROM last_backup")

# A new database logs its release with its schema. If no release is logged, the first change counts
_SINCE_INSTALLATION: Final = text(
    "SELECT now() - coalesce((SELECT min(finished_at) FROM finished_releases), (SELECT min(at) FROM changes), now())"
)

# without a label, the gauge would show 0 while the age is unknown
age_seconds = Gauge("onehall_backup_age_seconds", "Age of the last good backup, if one was reported", ["service"])
missing_seconds = Gauge("onehall_backup_missing_seconds", "Time since the installation, or 0 once a backup is reported")


def find(session: Session) -> list[Finding]:
    age = session.execute(_AGE).scalar()
    if age is None:
        return [] if is_demo() else [_describe_missing(session)]
    if age <= MAX_AGE:
        return [Finding(State.WELL, "backup-recent", {"age": age})]
    return [Finding(State.NOTE if is_demo() else State.WRONG, "backup-old", {"age": age})]


def _describe_missing(session: Session) -> Finding:
    waited = session.execute(_SINCE_INSTALLATION).scalar_one()
    if waited <= MAX_AGE:
        return Finding(State.NOTE, "backup-unknown")
    return Finding(State.WRONG, "backup-missing", {"age": waited})


def load_time(session: Session) -> datetime | None:
    return session.execute(text("SELECT taken_at FROM last_backup")).scalar()


def measure(session: Session) -> None:
    if is_demo():
        return
    age = session.execute(_AGE).scalar()
    if age is None:
        missing_seconds.set(session.execute(_SINCE_INSTALLATION).scalar_one().total_seconds())
    else:
        missing_seconds.set(0)
        age_seconds.labels("cases").set(age.total_seconds())
