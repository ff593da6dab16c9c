"""Accepts a backup of the operator's own tools in place of the one that an upgrade would make."""

from __future__ import annotations

from datetime import datetime, timedelta
from typing import Final

import click
import psycopg2.extensions

from chassis.util.clock import MAX_SKEW

MAX_AGE: Final = timedelta(days=1)


def require_recent(cursor: psycopg2.extensions.cursor, stated: datetime | None) -> datetime:
    """Return the time by the database's clock, which is the one that a point-in-time recovery goes by."""
    cursor.execute("SELECT now()")
    now: datetime = cursor.fetchall()[0][0]
    moment = stated or _find_reported(cursor)
    if moment and moment > now + MAX_SKEW:
        raise click.ClickException(f"{moment.isoformat()} is in the future: check the time and its offset")
    if moment is None or now - moment > MAX_AGE:
        raise click.ClickException(
            "no backup of the last 24 hours is known. Back up the databases and the files,"
            " and give the time at which that began to upgrade.sh as --backup-at TIME"
        )
    return now


def _find_reported(cursor: psycopg2.extensions.cursor) -> datetime | None:
    cursor.execute("SELECT to_regclass('last_backup')")
    if cursor.fetchall() == [(None,)]:
        return None
    cursor.execute("SELECT max(taken_at) FROM last_backup")
    moment: datetime | None = cursor.fetchall()[0][0]
    return moment
