"""Finds writes that survive a rollback.

A connection sends no `BEGIN` for a statement that looks like a plain read (`chassis.db.pipelining`). If its function
writes, the write is kept although the transaction fails. So during the integration tests each such statement is sent in
a transaction that may only read, and PostgreSQL refuses the write.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Final

import psycopg2
import pytest

from chassis.db.pipelining import PipelinedConnection, PipelinedCursor

_READ_ONLY: Final = b"SET TRANSACTION READ ONLY\n;"

FOUND: Final[list[str]] = []
"""The statements that wrote outside of a transaction since the last test. Our code believes that the database has
failed over, and may go on, so a test looks here."""


@contextmanager
def refused() -> Iterator[None]:
    take_waiting, execute = PipelinedConnection.take_deferred, PipelinedCursor.execute

    def take_waiting_or_read(connection: PipelinedConnection, query: object) -> bytes:
        before = take_waiting(connection, query)
        return before or (_READ_ONLY if connection._is_idle() else b"")

    def execute_or_note(cursor: PipelinedCursor, *arguments: Any) -> None:
        try:
            execute(cursor, *arguments)
        except psycopg2.errors.ReadOnlySqlTransaction:
            if (cursor.query or b"").startswith(_READ_ONLY):
                FOUND.append(str(arguments[0]))
            raise

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(PipelinedConnection, "take_deferred", take_waiting_or_read)
        patch.setattr(PipelinedCursor, "execute", execute_or_note)
        yield


def require_none() -> None:
    found = FOUND.copy()
    FOUND.clear()
    assert not found, f"a rollback would keep what these statements write, because no transaction is open: {found}"
