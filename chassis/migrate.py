"""Creates the tables of a new platform: `python -m chassis.migrate [--wait] [service...]`. It can safely run twice at
once. With `--wait`, it waits up to five minutes for a database server that is starting.

This job has no keys, so it cannot convert data, and refuses the database of another release. `onehall upgrade` calls
`migrate` for those.
"""

from __future__ import annotations

import re
import sys
import threading
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import psycopg2

from chassis.config.settings import database_url
from chassis.db.postgres import DISABLE_TIMEOUTS, TCP_TIMEOUTS
from chassis.db.schema_check import Schema, newest_revision, read_schema
from chassis.messaging.event_history import first_partitions
from chassis.relay.retention import Retention
from chassis.util import startup_wait
from chassis.util.startup_wait import ServerUnavailable
from onehall.contracts import release, topology

if TYPE_CHECKING:
    from alembic.config import Config
    from sqlalchemy import Connection

_ROOT = Path(__file__).resolve().parent.parent
_MIGRATION_LOCK = 0x0A1E
_POLL_SECONDS = 0.5
_WRONG_SETTING = re.compile("authentication failed|does not exist")
"""Errors at which waiting is of no use. libpq gives no SQLSTATE for an error before the connection exists."""


def migrate(service: str) -> None:
    """Run the migrations that a service's database does not have yet, in their order, each in its own transaction. They
    are in `services/<service>/migrations/versions`. A new database gets at once what all of them lead to."""
    if _is_behind(service):
        with _migration_lock(service):
            if _read_schema(service).is_empty:
                create(service)
            # another process may have migrated concurrently
            if _is_behind(service):
                upgrade(service)
    if service in topology.publishers():
        # make the partitions of the history as a relay does, in case the relays were off for months
        Retention(database_url(service), months=None).maintain()


def _is_behind(service: str) -> bool:
    revision = _read_schema(service).revision
    return revision is None or revision < newest_revision(service)


def _read_schema(service: str) -> Schema:
    return read_schema(service, database_url(service))


def create(service: str) -> None:
    """Create everything in a new database, in one transaction. `newest.sql` has the result of all migrations, and is
    written by `tests/harness/schema_snapshots.py`. This takes a fraction of the time of the migrations, which would
    build and rebuild many tables."""
    with closing(psycopg2.connect(database_url(service))) as connection, connection, connection.cursor() as cursor:
        cursor.execute(DISABLE_TIMEOUTS)
        # an interrupted first migration leaves this table, without a row
        cursor.execute("DROP TABLE IF EXISTS alembic_version")
        cursor.execute((_versions(service).parent / "newest.sql").read_text(encoding="utf-8"))
        if service == "cases":
            # a new platform needs no upgrade to this release
            cursor.execute("INSERT INTO finished_releases (version) VALUES (%s)", (release.VERSION,))
        if service in topology.publishers():
            cursor.execute("SELECT (now() AT TIME ZONE 'UTC')::date")
            ((today,),) = cursor.fetchall()
            for statement in first_partitions(today):
                cursor.execute(statement)


def upgrade(service: str) -> None:
    from alembic import command
    from sqlalchemy import create_engine, text

    engine = create_engine(database_url(service).replace("postgresql://", "postgresql+psycopg2://", 1))
    try:
        with engine.connect() as connection:
            connection.execute(text(DISABLE_TIMEOUTS))
            connection.commit()
            command.upgrade(_configuration(service, connection), "head")
    finally:
        engine.dispose()


def _versions(service: str) -> Path:
    return _ROOT / "services" / service / "migrations" / "versions"


@contextmanager
def _migration_lock(service: str) -> Iterator[None]:
    """Hold the lock for migrations, so that only one process migrates at a time. The others poll for the lock instead
    of waiting in one statement, because CREATE INDEX CONCURRENTLY waits for every running query."""
    # the end of the connection releases the lock
    with closing(psycopg2.connect(database_url(service))) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        while not _try_lock(cursor):
            time.sleep(_POLL_SECONDS)
        yield


def _try_lock(cursor: psycopg2.extensions.cursor) -> bool:
    cursor.execute("SELECT pg_try_advisory_lock(%s)", (_MIGRATION_LOCK,))
    ((acquired,),) = cursor.fetchall()
    return bool(acquired)


def _configuration(service: str, connection: Connection) -> Config:
    from alembic.config import Config

    configuration = Config()
    configuration.set_main_option("script_location", str(_ROOT / "chassis" / "migrations"))
    configuration.set_main_option("version_locations", str(_versions(service)))
    configuration.set_main_option("path_separator", "newline")
    configuration.attributes["connection"] = connection
    return configuration


def _require_threads() -> None:
    """Migrations run first in every deployment, so this is where a container runtime that is too old shows."""
    try:
        threading.Thread().start()
    except RuntimeError:
        sys.exit("error: no thread can start. Old Docker refuses the system call clone3: use 20.10.10 or later")


def _require_connections(services: Sequence[str]) -> None:
    for service in services:
        try:
            psycopg2.connect(database_url(service), **TCP_TIMEOUTS).close()
        except psycopg2.OperationalError as error:
            message = f"the database of {service} accepts no connection: {str(error).strip()}"
            if _WRONG_SETTING.search(message):
                sys.exit(f"error: {message}")
            raise ServerUnavailable(message) from error


def _wait_for_databases(services: Sequence[str]) -> None:
    try:
        startup_wait.retry_while_unavailable(lambda: _require_connections(services), startup_wait.MAX_SECONDS)
    except ServerUnavailable as error:
        sys.exit(f"error: {error}")


def main() -> None:
    _require_threads()
    services = [argument for argument in sys.argv[1:] if argument != startup_wait.OPTION] or topology.SERVICES
    if startup_wait.OPTION in sys.argv:
        _wait_for_databases(services)
    for schema in map(_read_schema, services):
        if not schema.is_empty and not schema.is_current:
            sys.exit(f"error: nothing changed: {schema.describe_mismatch()}")
    for service in services:
        migrate(service)
        print(f"{service}: up to date", flush=True)  # noqa: T201


if __name__ == "__main__":
    main()
