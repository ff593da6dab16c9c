"""The change log: records what operators and upgrades have changed. The command `onehall changes` shows it. Each
service has the table in its own database."""

from __future__ import annotations

from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session

_INSERT = text("INSERT INTO changes (kind, name, what, changed_by) VALUES (:kind, :name, :what, :by)")
_LIST = text("SELECT at, kind, name, what, changed_by FROM changes WHERE at >= :since ORDER BY at, id")


def record(session: Session, kind: str, name: str, what: str, by: str) -> None:
    """Record a change in the same transaction that makes it. `by` is the person who has run the command."""
    session.execute(_INSERT, {"kind": kind, "name": name, "what": what, "by": by})


def list_since(session: Session, since: datetime) -> list[Any]:
    return list(session.execute(_LIST, {"since": since}))
