"""Failover: a connection pool whose database is read-only for a while. It can still read, and writes again as soon as
the database allows it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack

import pytest
from sqlalchemy import event, text

from chassis.db import pool_failover
from chassis.db.database import Database
from cli.local.platform import Platform
from onehall.contracts.errors import ServiceUnavailable
from tests.support.servers.processes import wait_until
from tests.support.servers.read_only_database import all_sessions_read_only, new_sessions_read_only

CONNECTIONS = 4


@pytest.fixture(autouse=True)
def no_regular_check(monkeypatch: pytest.MonkeyPatch) -> None:
    """A connection is also checked once a minute, for the time. The pool must recover without that."""
    monkeypatch.setattr(pool_failover.clock, "is_stale", lambda: False)


@pytest.fixture
def url(servers: Platform) -> str:
    return servers.environment["ONEHALL_RATING_DATABASE_URL"]


@pytest.fixture
def database(url: str) -> Iterator[Database]:
    database = Database(url, CONNECTIONS)
    yield database
    database.dispose()


def read(database: Database, at_once: int = 1) -> None:
    with ExitStack() as stack:
        for _ in range(at_once):
            stack.enter_context(database.transaction()).execute(text("SELECT FROM inbox_cursor"))


def can_write(database: Database) -> bool:
    try:
        with database.transaction() as session:
            session.execute(text("DELETE FROM inbox_cursor WHERE subject = 'nobody'"))
    except ServiceUnavailable:
        return False
    return True


def all_can_write(database: Database) -> bool:
    """Return whether all connections of the pool can write to the database."""
    with ExitStack() as stack:
        sessions = [stack.enter_context(database.transaction()) for _ in range(CONNECTIONS)]
        return {session.scalar(text("SHOW transaction_read_only")) for session in sessions} == {"off"}


@pytest.mark.slow
def test_connections_opened_while_read_only_can_write_afterwards(database, url):
    with new_sessions_read_only(url):
        read(database, at_once=CONNECTIONS)
        assert not can_write(database)
    wait_until("it writes again", lambda: can_write(database))
    assert all_can_write(database)


def test_once_one_connection_is_read_only_no_connection_writes(database, url):
    assert can_write(database)
    with new_sessions_read_only(url):
        read(database, at_once=2)
        assert not any(can_write(database) for _ in range(2 * CONNECTIONS))


def test_a_server_that_is_read_only_with_its_open_sessions_is_written_to_afterwards(database, servers):
    assert can_write(database)
    with all_sessions_read_only(servers):
        wait_until("it is read-only", lambda: not can_write(database))
        read(database)
    wait_until("it writes again", lambda: can_write(database))
    assert all_can_write(database)


def test_a_database_that_stays_read_only_is_read_over_few_connections(database, url, monkeypatch):
    monkeypatch.setattr(pool_failover, "RETRY_SECONDS", 600)
    opened: list[object] = []
    event.listen(database._engine, "connect", lambda connection, _: opened.append(connection))
    with new_sessions_read_only(url):
        for _ in range(50):
            read(database)
            assert not can_write(database)
    assert len(opened) <= 2


def test_only_a_new_connection_is_checked_for_read_only_while_all_can_write(database, monkeypatch):
    checked: list[object] = []
    monkeypatch.setattr(pool_failover, "is_read_only", lambda connection: checked.append(connection))
    for _ in range(10):
        read(database)
    assert len(checked) == 1


def test_the_health_check_reports_a_read_only_database_until_it_recovers(database, servers):
    assert database.write_error() is None
    with all_sessions_read_only(servers):
        wait_until("nobody can write", lambda: not can_write(database))
        read(database)
        assert database.write_error() == "read-only"
    wait_until("it writes again", lambda: can_write(database))
    assert database.write_error() is None, "operators must see at once that the fault is gone"
