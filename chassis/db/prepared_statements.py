"""Prepared statements: SQL that PostgreSQL plans once for each connection, and not at every call.

For one person's rows, planning a statement with some joins takes ten times as long as running it. Use this only for
statements that run all the time, such as those for opening a page or filing an application.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from sqlalchemy import Result, Select
from sqlalchemy.dialects import postgresql
from sqlalchemy.engine import IteratorResult
from sqlalchemy.engine.result import SimpleResultMetaData

from chassis.db.database import Session
from chassis.db.pipelining import READS, needs_transaction

_PARAMETER: Final = re.compile(r"(?<!:):(\w+)")
_DIRECT: Final = "is_direct"


class Prepared:
    """An SQL statement that PostgreSQL plans only once for each connection.

    `statement` has parameters such as `:number`. Each gets its type from its first use. Behind a pooler, the statement
    is planned at each call, because a pooler in transaction mode gives each transaction another session of the server.
    """

    def __init__(self, name: str, statement: str) -> None:
        self.statement: Final = statement
        # this prefix tells `chassis.db.pipelining` that the statement needs no transaction
        name = name if needs_transaction(statement) else f"{READS}{name}"
        names = list(dict.fromkeys(_PARAMETER.findall(statement)))
        escaped = statement.replace("%", "%%")
        numbered = _PARAMETER.sub(lambda found: f"${names.index(found[1]) + 1}", escaped)
        self._prepare: Final = f"PREPARE {name} AS {numbered}"
        self._execute: Final = (
            f"EXECUTE {name} ({', '.join(f'%({each})s' for each in names)})" if names else f"EXECUTE {name}"
        )
        self._unprepared: Final = _PARAMETER.sub(lambda found: f"%({found[1]})s", escaped)
        self._columns: SimpleResultMetaData | None = None

    @classmethod
    def of(cls, name: str, statement: Select[Any]) -> Prepared:
        """Prepare a statement that SQLAlchemy has built. All of its values must be parameters (`bindparam`).

        The types of its columns convert nothing: an array is a list, even if its type says `as_tuple`.
        """
        built = statement.compile(dialect=postgresql.dialect(paramstyle="named"))  # type: ignore[no-untyped-call]
        if fixed := [each for each, value in built.params.items() if value is not None]:
            raise ValueError(f"{name} has values of its own: {', '.join(fixed)}")
        return cls(name, str(built))

    def execute(self, session: Session, values: Mapping[str, Any]) -> Result[*tuple[Any, ...]]:
        """Run the statement with these values."""
        statement = self._sql_for(session)
        if session._has_events or session.engine._has_events:  # somebody listens for each statement
            return session.exec_driver_sql(statement, dict(values))
        # SQLAlchemy would take longer than PostgreSQL, because it describes the columns again for each result. Errors
        # still go through it, and it decides what happens to the connection
        connection: Any = session.connection.dbapi_connection
        cursor = connection.cursor()
        try:
            cursor.execute(statement, values)
            rows = cursor.fetchall() if cursor.description else []
        except BaseException as error:
            session._handle_dbapi_exception(error, statement, None, cursor, None)
        if self._columns is None:
            self._columns = SimpleResultMetaData([column.name for column in cursor.description or ()])
        cursor.close()
        return IteratorResult(self._columns, iter(rows))

    def execute_with_next(self, session: Session, values: Mapping[str, Any]) -> None:
        """Send the statement together with the next one of its transaction (`chassis.db.pipelining.with_next`)."""
        statement = self._sql_for(session)
        if session.in_nested_transaction():
            session.exec_driver_sql(statement, dict(values))
            return
        connection: Any = session.connection.dbapi_connection
        connection.defer(statement, values)

    def _sql_for(self, session: Session) -> str:
        """Return the SQL that runs the statement. Prepare the statement if this connection has not done so yet."""
        # `info` and prepared statements both last as long as the connection, and a rollback undoes neither
        info = session.info
        if _DIRECT not in info:
            info[_DIRECT] = is_direct(session)
        if not info[_DIRECT]:
            return self._unprepared
        if self._prepare not in info:
            session.exec_driver_sql(self._prepare)
            info[self._prepare] = True
        return self._execute


class CombinedQuery:
    """Several prepared statements that only read, and are sent as one. A round trip costs more than most such
    statements.

    They share their parameters. The rows are dictionaries with JSON values, so times and dates are texts.
    """

    def __init__(self, name: str, **parts: Prepared) -> None:
        each = (
            f"(SELECT coalesce(json_agg(of_{part}), '[]') FROM ({prepared.statement}) AS of_{part}) AS {part}"  # noqa: S608
            for part, prepared in parts.items()
        )
        self._whole: Final = Prepared(name, f"SELECT {', '.join(each)}")

    def execute(self, session: Session, values: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
        """Run the statements with these values, and return the rows of each by its name."""
        return self._whole.execute(session, values).one()._asdict()


def is_direct(session: Session) -> bool:
    """Whether this connection leads to the database server itself, and not to a pooler. A pooler gives its clients
    another process id than the server's, because it passes on their requests to cancel."""
    connection: Any = session.connection.dbapi_connection
    return bool(session.exec_driver_sql("SELECT pg_backend_pid()").scalar_one() == connection.info.backend_pid)
