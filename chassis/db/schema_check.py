"""Keeps a process from a database that does not have exactly the schema of its release, or has a pending conversion.

Each new connection is checked, and not only the start: a process also starts while its database is down, and a
restore can replace the database under it.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Final

import psycopg2

from chassis.config.settings import database_url
from chassis.db.deadlines import CONNECT_SECONDS
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES

_SERVICES_FOLDER: Final = Path(__file__).resolve().parents[2] / "services"
_GUIDE: Final = "docs/operate/install/upgrade.md"

_checked_services: set[str] = set()


class WrongSchema(psycopg2.OperationalError):
    """The message tells the operator what to do. Callers treat it like a refused connection, so no work is lost."""


@dataclass(frozen=True)
class Schema:
    """The state of a service's database."""

    service: str
    revision: str | None
    """None if the database has no tables yet."""
    pending: tuple[str, ...]
    """The names of the conversions that have not finished."""

    @property
    def is_empty(self) -> bool:
        return self.revision is None

    @property
    def is_current(self) -> bool:
        return self.revision == newest_revision(self.service) and not self.pending

    @property
    def is_newer(self) -> bool:
        return self.revision is not None and self.revision > newest_revision(self.service)

    def describe_mismatch(self) -> str:
        database = f"the database of {self.service}"
        if self.is_empty:
            return f"{database} is empty: `python -m chassis.migrate` creates the tables of a new platform"
        if self.is_newer:
            return (
                f"{database} belongs to a later release than {VERSION}: install that release, or restore the backup"
                f" from before its `onehall upgrade` ({_GUIDE})"
            )
        if self.pending:
            return f"the upgrade of {database} has not ended: run `onehall upgrade` again ({_GUIDE})"
        return f"{database} belongs to an earlier release: stop, back up, and run `onehall upgrade` ({_GUIDE})"


def enforce(service: str) -> None:
    """Check all connections that this process opens from now on. End it if its database is of another release."""
    _checked_services.add(service)
    try:
        schema = read_schema(service, database_url(service))
    except psycopg2.OperationalError:
        return
    # on Kubernetes, the processes of a new platform start together with the job that creates the tables
    if not schema.is_empty and not schema.is_current:
        sys.exit(f"error: {schema.describe_mismatch()}")


@contextmanager
def enforced() -> Iterator[None]:
    """Check the connections that a command opens to the database of any service."""
    _checked_services.update(SERVICES)
    try:
        yield
    finally:
        _checked_services.clear()


def check_connection(connection: psycopg2.extensions.connection, url: str) -> None:
    """Close a new connection and raise `WrongSchema` if this process must not use its database."""
    for service in tuple(_checked_services):
        if url != os.environ.get(f"ONEHALL_{service.upper()}_DATABASE_URL"):
            continue
        schema = _read(service, connection)
        if not schema.is_current:
            connection.close()
            raise WrongSchema(schema.describe_mismatch())


def read_schema(service: str, url: str) -> Schema:
    """This works on the schema of any release. Alembic could tell the revision, too, but it is slow to load."""
    with closing(psycopg2.connect(url, connect_timeout=CONNECT_SECONDS)) as connection:
        return _read(service, connection)


def _read(service: str, connection: psycopg2.extensions.connection) -> Schema:
    with connection.cursor(cursor_factory=psycopg2.extensions.cursor) as cursor:
        revisions = _read_column(cursor, "alembic_version", "SELECT version_num FROM alembic_version")
        pending = _read_column(cursor, "conversions", "SELECT name FROM conversions WHERE finished_at IS NULL")
    return Schema(service, max(revisions, default=None), tuple(sorted(pending)))


def _read_column(cursor: psycopg2.extensions.cursor, table: str, statement: str) -> list[str]:
    cursor.execute("SELECT to_regclass(%s)", (table,))
    if cursor.fetchall() == [(None,)]:
        return []
    cursor.execute(statement)
    return [value for (value,) in cursor.fetchall()]


@cache
def newest_revision(service: str) -> str:
    """A service's migrations form a single line, and their numbers have four digits. The result is kept, because the
    files may be replaced under a running process."""
    return max(path.name[:4] for path in (_SERVICES_FOLDER / service / "migrations" / "versions").glob("*.py"))
