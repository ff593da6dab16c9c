"""Reads the facts of an inventory from databases of any release.

Each query returns the statements that fit the tables of its database, as `\\gexec` of psql expects it.
"""
# ruff: noqa: S608 - the statements are our own

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path
from typing import Final

import psycopg2.extensions

Connect = Callable[[str], psycopg2.extensions.connection]
"""Opens the database of a service."""

_SERVICES: Final = ("identity", "cases", "notify", "rating")
"""Not imported from the topology, which would triple the start-up time of each step."""
_NAMED_FILES: Final = (Path(__file__).parents[2] / "local/named_files.sql").read_text(encoding="utf-8")


def _select_named(expression: str, condition: str) -> str:
    statement = f"SELECT {expression} FROM (%s) AS files (id, is_needed, number) WHERE {condition}"
    return f"SELECT format($q${statement}$q$, statement) FROM (\n{_NAMED_FILES}) AS statements"


NEEDED_FILES: Final = _select_named("concat(id, '|named|', number, '|0|')", "is_needed")
DRILL: Final = f"""{NEEDED_FILES}
    UNION ALL SELECT $$SELECT concat('|cases||', count(*), '|') FROM cases$$
        WHERE to_regclass('case_serial') IS NOT NULL
    UNION ALL SELECT $$SELECT concat(id, '|form|', key, '|0|', encode(content, 'hex')) FROM case_forms
        WHERE content IS NOT NULL$$ WHERE to_regclass('case_forms') IS NOT NULL"""


def select_file_ids(prefix: str) -> str:
    return _select_named("id", f"starts_with(id, '{prefix}')")


def select_needed_file_ids(prefix: str) -> str:
    return _select_named("id", f"is_needed AND starts_with(id, '{prefix}')")


def read_lines(connect: Connect, query: str) -> Iterator[str]:
    for service in _SERVICES:
        with closing(connect(service)) as connection, connection.cursor() as cursor:
            cursor.execute("SET LOCAL statement_timeout = 0")
            cursor.execute(query)
            for (statement,) in cursor.fetchall():
                with connection.cursor("inventory") as rows:
                    rows.execute(statement)
                    for (line,) in rows:
                        yield line


def make_psql_script(query: str) -> str:
    """Return a script that prints what `read_lines` yields, for a container without Python."""
    script = "\\set FETCH_COUNT 2000\n"
    for service in _SERVICES:
        script += f"\\connect {service}\n{query}\n\\gexec\n"
    return script
