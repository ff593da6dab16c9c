"""Tells whether a service's database has exactly the schema of this release, and no pending conversion."""

from __future__ import annotations

from contextlib import closing
from dataclasses import dataclass
from pathlib import Path
from typing import Final

import psycopg2

from chassis.db.postgres import TCP_TIMEOUTS

_SERVICES: Final = Path(__file__).resolve().parents[2] / "services"


@dataclass(frozen=True)
class Schema:
    """The state of a service's database."""

    service: str
    revision: str | None
    """None if the database has no tables yet."""
    pending: tuple[str, ...]
    """The names of the conversions that have not finished."""

    @property
    def is_current(self) -> bool:
        return self.revision == newest_revision(self.service) and not self.pending

    @property
    def is_newer(self) -> bool:
        return self.revision is not None and self.revision > newest_revision(self.service)


def read_schema(service: str, url: str) -> Schema:
    """This works on the schema of any release. Alembic could tell the revision, too, but it is slow to load."""
    with closing(psycopg2.connect(url, **TCP_TIMEOUTS)) as connection, connection.cursor() as cursor:
        revisions = _read_column(cursor, "alembic_version", "SELECT version_num FROM alembic_version")
        pending = _read_column(cursor, "conversions", "SELECT name FROM conversions WHERE finished_at IS NULL")
    return Schema(service, max(revisions, default=None), tuple(sorted(pending)))


def _read_column(cursor: psycopg2.extensions.cursor, table: str, statement: str) -> list[str]:
    cursor.execute("SELECT to_regclass(%s)", (table,))
    if cursor.fetchall() == [(None,)]:
        return []
    cursor.execute(statement)
    return [value for (value,) in cursor.fetchall()]


def newest_revision(service: str) -> str:
    """A service's migrations form a single line, and their numbers have four digits."""
    return max(path.name[:4] for path in (_SERVICES / service / "migrations" / "versions").glob("*.py"))
