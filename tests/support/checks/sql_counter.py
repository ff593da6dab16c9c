"""Counts the SQL statements that our code sends to a database."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest
from sqlalchemy import event, make_url, text

from chassis.db.database import Database
from chassis.db.pipelining import PipelinedConnection, PipelinedCursor

_ONCE = ("PREPARE ", "SELECT pg_backend_pid()")
"""The beginnings of statements that are sent only once on each connection (`chassis.db.prepared_statements`)."""


class StatementLog(list[str]):
    """The SQL statements that were sent, as a list. `trips` is how often something was sent, `COMMIT` included.

    `once` has the statements that are sent only once on each connection. They are counted neither in the list nor in
    `trips`.
    """

    def __init__(self) -> None:
        super().__init__()
        self.trips = 0
        self.once: list[str] = []


@contextmanager
def counting(database: Database) -> Iterator[StatementLog]:
    """Record everything that is sent to the database during the block. Yield the record."""
    with database.transaction() as session:
        # a new connection first asks what its server can do, so open it before
        session.execute(text("SELECT 1"))
    statements, name = StatementLog(), make_url(database.url).database
    execute, keep = PipelinedCursor.execute, PipelinedConnection.defer

    def note(_: object, __: object, statement: str, *___: object) -> None:
        (statements.once if statement.startswith(_ONCE) else statements).append(statement)

    def note_trip(cursor: PipelinedCursor, *arguments: Any) -> None:
        is_once = str(arguments[0]).startswith(_ONCE)
        statements.trips += cursor.connection.info.dbname == name and not is_once
        execute(cursor, *arguments)

    def note_kept(connection: PipelinedConnection, statement: str, values: Any) -> None:
        if connection.info.dbname == name:
            statements.append(statement)
        keep(connection, statement, values)

    event.listen(database._engine, "before_cursor_execute", note)
    try:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(PipelinedCursor, "execute", note_trip)
            patch.setattr(PipelinedConnection, "defer", note_kept)
            yield statements
    finally:
        event.remove(database._engine, "before_cursor_execute", note)
