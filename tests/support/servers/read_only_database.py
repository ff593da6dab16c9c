"""Makes a database read-only for a while. There are two functions, for the two ways in which this really happens. No
session is closed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager
from urllib.parse import urlsplit

import psycopg2

from cli.local import database
from cli.local.platform import Platform
from tests.support.servers.processes import wait_until


@contextmanager
def new_sessions_read_only(url: str) -> Iterator[None]:
    """Make all sessions read-only that are opened during the block. They stay read-only after it, and older sessions
    can still write. This happens if a client connects to the wrong server after a failover."""
    name = urlsplit(url).path.removeprefix("/")
    _alter(url, f"ALTER DATABASE {name} SET default_transaction_read_only = on")
    try:
        yield
    finally:
        _alter(url, f"ALTER DATABASE {name} RESET default_transaction_read_only")


def _alter(url: str, statement: str) -> None:
    writing = psycopg2.connect(url, options="-c default_transaction_read_only=off")
    with closing(writing), writing, writing.cursor() as cursor:
        cursor.execute(statement)


@contextmanager
def all_sessions_read_only(servers: Platform) -> Iterator[None]:
    """Make the whole server read-only during the block, even for open sessions. This happens if the server is fenced
    off, or if its disk is full."""
    with closing(database.connect(servers.ports["database"], servers.secret["database"])) as connection:
        connection.autocommit = True
        with connection.cursor() as cursor:
            cursor.execute("ALTER SYSTEM SET default_transaction_read_only = on")
            _reload(cursor, "on")
            try:
                yield
            finally:
                cursor.execute("ALTER SYSTEM RESET default_transaction_read_only")
                _reload(cursor, "off")


def _reload(cursor: psycopg2.extensions.cursor, value: str) -> None:
    """Let the server read its settings, and wait until it has. It does so a moment after it was asked."""

    def has_read() -> bool:
        cursor.execute("SHOW default_transaction_read_only")
        return cursor.fetchone() == (value,)

    cursor.execute("SELECT pg_reload_conf()")
    wait_until("the server has read its settings", has_read)
