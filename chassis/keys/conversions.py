"""Runs the conversion of plain rows, and tracks the plaintext that it leaves in dead rows.

`VACUUM FULL` writes a table into a new file. So a table that still has the file of its conversion still has plaintext.
"""
# ruff: noqa: S608 - the statements are our own

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Final

from sqlalchemy import text

from chassis.db.database import Database, Session

INTERVAL_SECONDS: Final = 20
_WORK_SECONDS: Final = 3
"""A conversion pauses after this time, which leaves most of the machine to people."""

_SAVE_CONVERTED: Final = text("""
    INSERT INTO converted_tables (name, filenode)
    SELECT name, pg_relation_filenode(to_regclass(name)) FROM unnest(CAST(:tables AS text[])) AS name
    ON CONFLICT (name) DO UPDATE SET filenode = excluded.filenode, rewritten_at = NULL
""")
_IS_REWRITTEN: Final = "filenode IS DISTINCT FROM CAST(pg_relation_filenode(to_regclass(name)) AS bigint)"
# The job notices a rewrite up to an interval late. Its ANALYZE has the exact time, so a backup right after it counts.
_ANALYZED_AT: Final = "pg_stat_get_last_analyze_time(to_regclass(name))"
_REWRITTEN_AT: Final = f"CASE WHEN {_ANALYZED_AT} > now() - interval '1 minute' THEN {_ANALYZED_AT} ELSE now() END"
_SAVE_REWRITTEN: Final = text(f"""
    UPDATE converted_tables SET rewritten_at = {_REWRITTEN_AT} WHERE name IN (
        SELECT name FROM converted_tables WHERE rewritten_at IS NULL AND {_IS_REWRITTEN} FOR UPDATE SKIP LOCKED
    )
""")
_LIST_TO_REWRITE: Final = text(
    f"SELECT name FROM converted_tables WHERE rewritten_at IS NULL AND NOT ({_IS_REWRITTEN}) ORDER BY name"
)
_LAST_REWRITE: Final = text(f"SELECT max(coalesce(rewritten_at, {_REWRITTEN_AT})) FROM converted_tables")


def run(database: Database, tables: Sequence[str], encrypt_batch: Callable[[Session], int]) -> bool:
    """Convert for some seconds, with one transaction for each batch. Return whether rows may be left."""
    deadline = time.monotonic() + _WORK_SECONDS
    while time.monotonic() < deadline:
        with database.transaction() as session:
            if not encrypt_batch(session):
                session.execute(_SAVE_REWRITTEN)
                return False
            session.execute(_SAVE_CONVERTED, {"tables": sorted(tables)})
    return True


def list_tables_to_rewrite(session: Session) -> list[str]:
    return list(session.execute(_LIST_TO_REWRITE).scalars())


def find_last_rewrite(session: Session) -> datetime | None:
    """Return None if nothing was ever converted. The caller has checked that no table is left to rewrite."""
    moment: datetime | None = session.execute(_LAST_REWRITE).scalar_one()
    return moment
