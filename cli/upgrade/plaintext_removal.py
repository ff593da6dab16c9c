"""Removes the plain text that an encrypting conversion leaves in dead rows.

`converted_tables` lists a table from its first converted batch until it is rewritten. So a crash cannot skip the
rewrite, and neither can an operator whose earlier release has converted the rows.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import closing
from typing import Final

import click
import psycopg2
from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.postgres import DISABLE_TIMEOUTS, TCP_TIMEOUTS
from cli.common.progress import Progress

_MARK: Final = text("""
    INSERT INTO converted_tables (name) SELECT unnest(CAST(:tables AS text[]))
    ON CONFLICT (name) DO UPDATE SET rewritten_at = NULL
""")
_LIST_MARKED: Final = "SELECT name FROM converted_tables WHERE rewritten_at IS NULL ORDER BY name"
_MARK_REWRITTEN: Final = "UPDATE converted_tables SET rewritten_at = now() WHERE name = %s"


def mark_for_rewrite(session: Session, tables: Sequence[str]) -> None:
    session.execute(_MARK, {"tables": list(tables)})


def rewrite_marked_tables(url: str) -> None:
    with closing(psycopg2.connect(url, **TCP_TIMEOUTS)) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        cursor.execute(DISABLE_TIMEOUTS)
        cursor.execute(_LIST_MARKED)
        for (table,) in cursor.fetchall():
            with Progress(f"rewriting the table {table}"):
                cursor.execute(f"VACUUM (FULL, ANALYZE) {table}")
                # the planner's previous statistics have samples of the plain values
                cursor.execute("VACUUM FULL pg_statistic")
            cursor.execute(_MARK_REWRITTEN, (table,))
            click.echo(f"the table {table} is rewritten without plain text")
