"""Writes each service's schema snapshot, from which a new database is created, by running its migrations: `python -m
tests.harness.schema_snapshots`.

The files are `services/<service>/migrations/newest.sql`. Run this after each change of a migration.
"""

from __future__ import annotations

import os
import re
import secrets
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import services
from chassis import migrate
from cli.local import database
from cli.local.console import wait_until
from cli.local.state import State
from onehall.contracts.topology import SERVICES

PORT = int(os.environ.get("ONEHALL_PORT", "8000")) + 12_000

_SETTINGS = re.compile(r"^(?:SET |SELECT pg_catalog\.set_config|\\(?:un)?restrict ).*\n", re.MULTILINE)
_HEADINGS = re.compile(r"^--(?: (?:Name|Data for Name|Dumped|PostgreSQL).*)?\n", re.MULTILINE)
_UNUSED_SEQUENCE = re.compile(r"^SELECT pg_catalog\.setval\('.*', 1, false\);\n", re.MULTILINE)
_TIMESTAMP = re.compile(r"'\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[.\d]*\+00'")
_NAME_OF_NOT_NULL = re.compile(r"CONSTRAINT (?:\w+|\"[^\"]+\") (?=NOT NULL)")
"""Only PostgreSQL 18 and newer keep these names. They still have the previous name of a table that was renamed."""


def file_of(service: str) -> Path:
    return Path(services.__path__[0]) / service / "migrations" / "newest.sql"


def dump_schema(url: str) -> str:
    """Return the SQL that makes a database like the one at `url`. The partitions of the history are left out, because
    their months are those of the first start, and so is the release that has created it. A new database needs no
    conversion."""
    pg_dump = str(database.binary("pg_dump"))
    options = ["--no-owner", "--inserts", "--exclude-table=outbox_2*", "--exclude-table-data=finished_releases"]
    options.append("--exclude-table-data=conversions")
    done = subprocess.run([pg_dump, *options, url], env={"PGTZ": "UTC"}, capture_output=True, text=True, check=True)
    return as_statements(done.stdout)


def as_statements(dump: str) -> str:
    """Return what `pg_dump` has written without everything that differs between servers and schemas."""
    text = _UNUSED_SEQUENCE.sub("", _HEADINGS.sub("", _SETTINGS.sub("", dump)))
    text = _NAME_OF_NOT_NULL.sub("", text)
    # a city may keep the tables in a schema of its own, which its role has as search path
    text = _TIMESTAMP.sub("now()", text.replace("public.", ""))
    # a function may use tables that are created after it
    return "SET LOCAL check_function_bodies = false;\n\n" + re.sub(r"\n{3,}", "\n\n", text).strip() + "\n"


@contextmanager
def _server(state: State) -> Iterator[str]:
    """Run a database server, and yield its password."""
    state.create()
    password = secrets.token_urlsafe()
    database.create(state, password)
    server = subprocess.Popen(database.command(state, PORT), cwd="/", stderr=subprocess.DEVNULL)
    try:
        wait_until(lambda: database.responds(PORT, password), 60, "the database server does not start")
        yield password
    finally:
        server.terminate()
        server.wait()


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o755)  # the server may run as another user
        with _server(State(Path(folder))) as password:
            database.provide(PORT, password, dict.fromkeys(SERVICES, password))
            for service in SERVICES:
                url = f"postgresql://{service}:{password}@127.0.0.1:{PORT}/{service}"
                os.environ[f"ONEHALL_{service.upper()}_DATABASE_URL"] = url
                migrate.upgrade(service)
                file_of(service).write_text(dump_schema(url), encoding="utf-8")


if __name__ == "__main__":
    main()
