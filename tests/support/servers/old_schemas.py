"""Makes databases that a test has to itself: empty, new, or in the state of a previous version."""

from __future__ import annotations

import secrets
import shutil
from collections.abc import Iterator
from contextlib import closing, contextmanager
from importlib import import_module
from pathlib import Path

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations
from psycopg2 import sql

import services
from chassis.db.database import Database, Session
from chassis.migrate import migrate
from cli.local import database
from cli.local.platform import Platform

_SERVICES = Path(services.__path__[0])


@contextmanager
def empty_database(servers: Platform) -> Iterator[str]:
    """Yield the URL of a new database without tables. It is dropped after the block, because the tests of backups copy
    all databases of the server."""
    name, port, password = f"onehall_own_{secrets.token_hex(4)}", servers.ports["database"], secrets.token_urlsafe()
    database.provide(port, servers.secret["database"], {name: password})
    try:
        yield f"postgresql://{name}:{password}@127.0.0.1:{port}/{name}"
    finally:
        with closing(database.connect(port, servers.secret["database"])) as connection, connection.cursor() as cursor:
            connection.autocommit = True
            cursor.execute(sql.SQL("DROP DATABASE {} WITH (FORCE)").format(sql.Identifier(name)))


@contextmanager
def new_database(servers: Platform, service: str) -> Iterator[str]:
    """Yield the URL of a migrated database of a service, which has no rows of other tests."""
    with empty_database(servers) as url:
        with pytest.MonkeyPatch.context() as settings:
            settings.setenv(f"ONEHALL_{service.upper()}_DATABASE_URL", url)
            migrate(service)
        yield url


def stored_before(
    revision: str, servers: Platform, monkeypatch: pytest.MonkeyPatch, folder: Path, service: str = "rating"
) -> Iterator[Database]:
    """Yield a new database of a service as it was before the migration `revision`. `migrate(service)` then brings it up
    to date."""
    for path in (_SERVICES / service / "migrations" / "versions").iterdir():
        if path.is_file() and path.name < revision:
            shutil.copy(path, folder)
    with empty_database(servers) as url:
        monkeypatch.setenv(f"ONEHALL_{service.upper()}_DATABASE_URL", url)
        with monkeypatch.context() as patch:
            patch.setattr("chassis.migrate._versions", lambda service: folder)
            patch.setattr("chassis.migrate.create", lambda service: None)
            migrate(service)
        opened = Database(url)
        yield opened
        opened.dispose()


def migrate_again(session: Session, service: str, name: str) -> None:
    """Run one migration, named without its number, on rows that a test has brought into their earlier state."""
    (file,) = (_SERVICES / service / "migrations" / "versions").glob(f"????_{name}.py")
    with Operations.context(MigrationContext.configure(session)):
        import_module(f"services.{service}.migrations.versions.{file.stem}").upgrade()


def allow_encrypted_forms(session: Session) -> None:
    """Let today's code file cases in an old schema of `cases`. The migration accepts that these exist."""
    session.exec_driver_sql(
        "CREATE TABLE case_forms (id uuid PRIMARY KEY, key text NOT NULL UNIQUE, content bytea, request bytea);"
        " CREATE TABLE case_texts (key text PRIMARY KEY, number text NOT NULL, content bytea);"
        " ALTER TABLE cases ALTER form DROP NOT NULL, ALTER request_digest SET DEFAULT '', ADD held_licence text,"
        " ADD promised_extension integer NOT NULL DEFAULT 0, ADD statutory_extension integer NOT NULL DEFAULT 0,"
        " ADD signing_floor integer NOT NULL DEFAULT 1, ADD is_proposed boolean NOT NULL DEFAULT false,"
        " ADD has_paper boolean NOT NULL DEFAULT false;"
        " CREATE FUNCTION signing_revision_of(text) RETURNS text LANGUAGE sql AS 'SELECT NULL'"
    )
    (file,) = (_SERVICES / "cases" / "migrations" / "versions").glob("????_results_of_cases.py")
    session.exec_driver_sql(import_module(f"services.cases.migrations.versions.{file.stem}").FUNCTIONS)
