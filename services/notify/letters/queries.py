"""Finds letters that should have been posted by now, and shows them to operators."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import Any

from chassis.db.database import Session
from chassis.domain.working_days import Calendar, add_days, day_of, start_of
from services.notify.letters import store


def list_late(session: Session, before: datetime) -> list[dict[str, Any]]:
    """Return for each department how many letters from before `before` are not posted yet, and from when the oldest one
    is."""
    return [
        {"department": row.department, "letters": row.letters, "since": row.since.astimezone(UTC).isoformat()}
        for row in store.list_late(session, before)
    ]


def late_since(now: datetime, days: int, calendar: Calendar) -> datetime:
    """Return the beginning of the day that is `days` working days before `now`. Letters from before that time count as
    late."""
    return start_of(add_days(calendar, day_of(now), -days))
