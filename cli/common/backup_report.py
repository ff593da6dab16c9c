"""Records a good backup, so that `doctor`, the Platform page and the alert `BackupTooOld` know its age."""

from __future__ import annotations

from contextlib import suppress
from datetime import datetime

import psycopg2.extensions

from services.cases.diagnostics import backup_age


def record_backup(connection: psycopg2.extensions.connection, moment: datetime) -> bool:
    """Commit the time of a backup in the database of `cases`. Return False if that is read-only, unavailable or not
    migrated yet, none of which makes the backup worse."""
    try:
        with connection.cursor() as cursor:
            cursor.execute(backup_age.RECORD, {"moment": moment})
        connection.commit()
    except psycopg2.Error:
        with suppress(psycopg2.Error):
            connection.rollback()
        return False
    return True
