"""Opens connections to PostgreSQL for code that does not use `chassis.db.database`, and finds out from errors whether a
server is unavailable."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import UTC, datetime
from typing import Any

import psycopg2
from psycopg2 import sql
from psycopg2.errors import ReadOnlySqlTransaction

from chassis.db import deadlines, schema_check, synchronous_standby
from chassis.observability.dependency_health import WRONG_SCHEMA
from chassis.util import clock

TCP_TIMEOUTS: dict[str, Any] = {
    "connect_timeout": deadlines.CONNECT_SECONDS,
    # a server that disappeared without closing its connections (a failover) is noticed within half a minute, whether a
    # statement runs or not
    "keepalives_idle": 10,
    "keepalives_interval": 5,
    "keepalives_count": 3,
    "tcp_user_timeout": 15_000,
}

DISABLE_TIMEOUTS = "SET statement_timeout = 0; SET lock_timeout = 0"
"""Switches off the timeouts that the database role may have. They are meant for the services, not for an upgrade
(docs/operate/install/planning.md)."""

NO_JIT = "SET jit = off"
"""The SQL statement that switches off the compilation of queries, because none of ours runs long enough to be worth it.

Before version 18, PostgreSQL still compiles a statement if a setting has influenced its plan, which takes 100 times as
long as the statement itself.
"""

UNAVAILABLE = ("08", "53", "57P")
"""The prefixes of SQLSTATE codes that mean that the server cannot serve now: connection lost, out of resources,
shutting down."""

READ_ONLY = "25006"
FULL = "53100"

BUSY = (READ_ONLY, "40001", "40P01", "55P03")
"""The SQLSTATE codes that mean that the same statement may succeed later: the server is read-only (during a failover),
a serialization failure, a deadlock, or a lock that is not available."""


def is_unavailable(sqlstate: str) -> bool:
    """Whether a database error was caused by the server, and not by the statement."""
    return sqlstate.startswith(UNAVAILABLE) or sqlstate in BUSY


_TOO_MANY_CONNECTIONS = re.compile(
    "too many (clients|connections)|connection slots are reserved|no more connections allowed"
    "|太多的客户|的连接太多|连接位置",
    re.IGNORECASE,
)
"""What PostgreSQL and PgBouncer say, in English or Chinese, when they have no connection left."""

NO_CONNECTION = "no-connection-free"
ERROR_CODES = {READ_ONLY: "read-only", FULL: "disk-full", "53200": "out-of-memory", "53300": NO_CONNECTION}


def error_code_of(error: BaseException | None) -> str:
    """Return a short code for why the database cannot serve now. It is `away` (unavailable) if the server has given no
    reason."""
    while error is not None:
        sqlstate = getattr(getattr(error, "orig", error), "pgcode", None)
        if sqlstate in ERROR_CODES:
            return ERROR_CODES[sqlstate]
        if isinstance(error, schema_check.WrongSchema):
            return WRONG_SCHEMA
        if isinstance(error, ReadOnlySqlTransaction):
            # `require_writable` raises it, and then it has no SQLSTATE
            return ERROR_CODES[READ_ONLY]
        if isinstance(error, psycopg2.OperationalError) and _TOO_MANY_CONNECTIONS.search(str(error)):
            # libpq gives no SQLSTATE for an error before the connection exists
            return NO_CONNECTION
        error = error.__cause__
    return "away"


def connect(url: str, name: str) -> psycopg2.extensions.connection:
    """Open a connection to a database. Raise `psycopg2.Error` if that fails, or if it cannot write."""
    connection: psycopg2.extensions.connection = psycopg2.connect(url, application_name=name, **TCP_TIMEOUTS)
    try:
        schema_check.check_connection(connection, url)
        synchronous_standby.refuse_writes_if_missing(connection)
        with connection.cursor() as cursor:
            cursor.execute(f"{deadlines.SET_STATEMENT_TIMEOUT}; {NO_JIT}")
        # a rollback would undo the settings
        connection.commit()
        require_writable(connection)
    except psycopg2.Error:
        # close it within its transaction. Then PgBouncer ends the session, too, and does not give it to the next
        # connection
        connection.close()
        raise
    connection.rollback()
    return connection


def is_read_only(connection: Any) -> bool:
    """Whether a connection cannot write, because of a setting or because its server is a standby. The result also has
    the server's time, for `chassis.util.clock`."""
    with connection.cursor() as cursor:
        # not as a `SELECT`, for which `chassis.db.pipelining` would open no transaction
        cursor.execute("VALUES (current_setting('transaction_read_only'), extract(epoch FROM clock_timestamp()))")
        is_read_only, seconds = cursor.fetchone()
    clock.observe(datetime.fromtimestamp(float(seconds), UTC))
    return bool(is_read_only == "on")


def require_writable(connection: psycopg2.extensions.connection) -> None:
    """Raise `ReadOnlySqlTransaction` if a connection cannot write."""
    if is_read_only(connection):
        raise ReadOnlySqlTransaction("the database is read-only")


def listen(url: str, tables: Iterable[str], name: str) -> psycopg2.extensions.connection:
    """Open a connection that is notified when one of these tables has new rows. Raise `psycopg2.Error`."""
    connection: psycopg2.extensions.connection = psycopg2.connect(url, application_name=name, **TCP_TIMEOUTS)
    connection.autocommit = True
    with connection.cursor() as cursor:
        for table in tables:
            cursor.execute(sql.SQL("LISTEN {}").format(sql.Identifier(table)))
    return connection
