"""Statement pipelining: a database connection for psycopg2 that saves round trips. A round trip costs a service and its
server more than most statements do.

`BEGIN` travels with the first statement that needs a transaction. A plain `SELECT` needs none: at PostgreSQL's usual
level (read committed) each statement sees the newest data in any case.

A statement whose result nobody needs travels with the next one, or with `COMMIT`, if it was made by `with_next`.
PostgreSQL runs them one after the other, as if each had come alone. If one fails, the statement with which it was sent
raises its error.
"""

from __future__ import annotations

import re
from functools import lru_cache
from typing import Any

import psycopg2
from psycopg2 import extensions
from sqlalchemy import Executable

READS = "read_"
"""The prefix in the names of prepared statements that only read. They need no transaction."""

_NEEDS_TRANSACTION = re.compile(
    rf"(?!\s*(SELECT|WITH|(PREPARE|EXECUTE) {READS}\w+)\b)"
    r"|.*\b(INSERT|UPDATE|DELETE|FOR|set_config|pg_(notify|\w*lock\w*))\b",
    re.DOTALL | re.IGNORECASE,
)
"""Matches SQL statements that need a transaction, because they write, lock, or have an effect on later statements. In
doubt it matches."""


WITH_NEXT = {"is_sent_with_next": True}


def with_next[Statement: Executable](statement: Statement) -> Statement:
    """Mark an SQL statement, so that it is not sent at once, but together with the next one of its transaction. It then
    has no result."""
    return statement.execution_options(**WITH_NEXT)


class PipelinedCursor(extensions.cursor):
    connection: PipelinedConnection

    def execute(self, query: Any, vars: Any = None) -> None:  # noqa: A002 psycopg2's name
        if before := self.connection.take_deferred(query):
            query, vars = before + self.mogrify(query, vars), None  # noqa: A001
        super().execute(query, vars)

    def executemany(self, query: Any, vars_list: Any) -> None:
        # psycopg2 sends each row by itself, and not through `execute`
        if before := self.connection.take_deferred(query):
            super().execute(before)
        super().executemany(query, vars_list)


class PipelinedConnection(extensions.connection):
    """A psycopg2 connection that sends `BEGIN` itself, together with the first statement that needs it. It is in
    autocommit mode, so that psycopg2 does not send one, too."""

    def __init__(self, *arguments: Any, **kwargs: Any) -> None:
        super().__init__(*arguments, **kwargs)
        self.autocommit = True
        self.cursor_factory = PipelinedCursor
        self.deferred: list[bytes] = []
        self.local_timeout: float | None = None
        """The `statement_timeout` in seconds, if the open transaction has its own."""

    def take_deferred(self, query: object) -> bytes:
        """Return the SQL that must be sent before this statement: earlier statements that were deferred, and `BEGIN` if
        a transaction must begin."""
        deferred, self.deferred = self.deferred, []
        if self._is_idle() and (deferred or needs_transaction(query)):
            deferred.insert(0, b"BEGIN")
        # each semicolon is on a line of its own, because a statement may end with a comment
        return b"".join(statement + b"\n;" for statement in deferred)

    def defer(self, query: str, values: Any) -> None:
        """Defer a statement, so that it is sent together with the next one. It then has no result."""
        with self.cursor() as cursor:
            self.deferred.append(cursor.mogrify(query, values))

    def commit(self) -> None:
        if self._is_idle() and not self.deferred:
            return
        try:
            self._execute("COMMIT")
        except psycopg2.Error:
            # a statement that was sent with `COMMIT` has failed. SQLAlchemy believes that the transaction is over, and
            # would not end it
            if not self.closed:
                self.rollback()
            raise
        self.local_timeout = None

    def rollback(self) -> None:
        self.local_timeout = None
        self.deferred = []
        if not self._is_idle():
            self._execute("ROLLBACK")

    def _execute(self, statement: str) -> None:
        with self.cursor() as cursor:
            cursor.execute(statement)

    def _is_idle(self) -> bool:
        return self.get_transaction_status() == extensions.TRANSACTION_STATUS_IDLE


@lru_cache(maxsize=1_000)
def needs_transaction(query: object) -> bool:
    """Whether an SQL statement needs a transaction, because it is more than a plain read."""
    return not isinstance(query, str) or _NEEDS_TRANSACTION.match(query) is not None


def defer_if_marked(cursor: PipelinedCursor, statement: str, parameters: Any, context: Any) -> bool:
    """Defer a statement if it was marked by `with_next`, so that it is sent with the next one. Return whether it was
    deferred. This handles SQLAlchemy's event `do_execute`."""
    # not within a savepoint: if the statement failed while it was sent with the savepoint's release, SQLAlchemy would
    # not roll back to the savepoint
    if not context.execution_options.get("is_sent_with_next") or context.root_connection.in_nested_transaction():
        return False
    cursor.connection.deferred.append(cursor.mogrify(statement, parameters))
    return True
