"""A database behind Debian's PgBouncer. It works as `docs/operate/install/replicas.md` says."""

from __future__ import annotations

import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, closing
from pathlib import Path
from urllib.parse import urlsplit

import psycopg2
import pytest
from sqlalchemy import text

from chassis.db.database import Database
from chassis.db.postgres import connect
from tests.support.servers import debian_servers
from tests.support.servers.debian_servers import free_port

EXECUTABLE = Path("/usr/sbin/pgbouncer")
TIMEOUTS = {"statement_timeout": "30s", "lock_timeout": "10s", "idle_in_transaction_session_timeout": "30s"}


@pytest.fixture(params=["session", "transaction"])
def mode(request: pytest.FixtureRequest) -> str:
    return str(request.param)


@pytest.fixture
def pooled(mode: str, cases_database: Database) -> Iterator[Database]:
    debian_servers.require_installed("pgbouncer", EXECUTABLE)
    server, port = urlsplit(cases_database.url), free_port()
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "users").write_text(f'"{server.username}" "{server.password}"\n')
        (folder / "settings").write_text(
            f"[databases]\n* = host={server.hostname} port={server.port}\n"
            f"[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\n"
            f"auth_file = {folder}/users\nauth_type = plain\nlogfile = {folder}/log\npool_mode = {mode}\n"
        )
        url = server._replace(netloc=f"{server.username}:{server.password}@127.0.0.1:{port}").geturl()
        database = Database(url)
        with debian_servers.running([EXECUTABLE, folder / "settings"], folder, folder / "log", database.is_reachable):
            yield database
            database.dispose()


def timeouts_of_three_sessions(database: Database) -> list[dict[str, str]]:
    with ExitStack() as open_ones:
        sessions = [open_ones.enter_context(database.transaction()) for _ in range(3)]
        return [{name: session.scalar(text(f"SHOW {name}")) for name in TIMEOUTS} for session in sessions]


def test_every_transaction_has_its_timeouts(pooled: Database, mode: str, cases_database: Database) -> None:
    """In transaction mode, the timeouts are settings of the role. A session could not keep them, because the next
    transaction may get another session."""
    role = urlsplit(pooled.url).username
    changes = [f"ALTER ROLE {role} SET {name} = '{value}'" for name, value in TIMEOUTS.items()]
    with closing(psycopg2.connect(cases_database.url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(";".join(changes) if mode == "transaction" else "SELECT")
    try:
        assert timeouts_of_three_sessions(pooled) == [TIMEOUTS] * 3
    finally:
        with closing(psycopg2.connect(cases_database.url)) as connection, connection, connection.cursor() as cursor:
            cursor.execute(f"ALTER ROLE {role} RESET ALL")


def test_leader_election_works_in_session_mode_only(pooled: Database, mode: str) -> None:
    with closing(connect(pooled.url, "first")) as first, closing(connect(pooled.url, "second")) as second:
        led = []
        for connection in (first, second):
            connection.autocommit = True
            with connection.cursor() as cursor:
                cursor.execute("SELECT pg_try_advisory_lock(4711)")
                led.append(cursor.fetchone() == (True,))
        assert led == [True, mode != "session"]
