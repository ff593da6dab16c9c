"""The connection pool of a service's own database, with transactions and commit hooks. `Database.transaction()` opens a
transaction."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import Any

from psycopg2.extensions import cursor
from sqlalchemy import Connection, create_engine, event, text
from sqlalchemy.engine import ExceptionContext
from sqlalchemy.exc import DBAPIError, InterfaceError, OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeoutError

from chassis.db import deadlines, schema_check, synchronous_standby
from chassis.db.access_notices import NoticeReceiver
from chassis.db.pipelining import PipelinedConnection, defer_if_marked
from chassis.db.pool_failover import PoolFailover
from chassis.db.postgres import (
    ERROR_CODES,
    FULL,
    NO_JIT,
    READ_ONLY,
    TCP_TIMEOUTS,
    error_code_of,
    is_read_only,
    is_unavailable,
)
from chassis.observability.dependency_health import STANDBY_MISSING
from chassis.util.json_parsing import parse_json
from onehall.contracts.errors import ServiceUnavailable

_POOL_SECONDS = 5
_LOCK_SECONDS = 10
_SESSION_SETTINGS = (
    f"{deadlines.SET_STATEMENT_TIMEOUT}; SET lock_timeout = '{_LOCK_SECONDS}s';"
    " SET idle_in_transaction_session_timeout = '30s';"
    # otherwise PostgreSQL plans a prepared statement (`chassis.db.prepared_statements`) at each call if it hopes for a
    # cheaper plan. For the home page, planning took five times as long as reading
    f" SET plan_cache_mode = force_generic_plan; SET timezone = 'UTC'; {NO_JIT}"
)
_SET_LOCAL_TIMEOUTS = text(
    "VALUES (set_config('statement_timeout', :statement, true), set_config('lock_timeout', :lock, true))"
)
_STALE_PLAN = ("0A000", "RevalidateCachedQuery")
"""The SQLSTATE code and the server's function of an error that says that a prepared statement is outdated. The code
alone stands for everything that is not supported, and the text depends on the server's language."""
_FULL_SECONDS = 60
"""For how many seconds the server's disk counts as full after the server has refused a write because of it. There is no
other sign of a full disk."""

Session = Connection
"""An open transaction of the database, with which statements are executed. We use only SQLAlchemy Core, because its ORM
costs more time than the statements."""

_HOOKS_KEY = "ending"


@dataclass(slots=True)
class _CommitHooks:
    """The functions to call when a transaction ends: shortly before its commit (`last`), and after it has succeeded
    (`committed`). `savepoints` has both as they were when each open savepoint was set."""

    last: dict[str, Callable[[Session], None]] = field(default_factory=dict)
    committed: list[Callable[[], object]] = field(default_factory=list)
    savepoints: list[tuple[dict[str, Callable[[Session], None]], list[Callable[[], object]]]] = field(
        default_factory=list
    )


def _save_hooks(session: Session) -> None:
    hooks = _hooks_of(session)
    hooks.savepoints.append((dict(hooks.last), list(hooks.committed)))


def _release_hooks(session: Session) -> None:
    _hooks_of(session).savepoints.pop()


def _restore_hooks(session: Session) -> None:
    hooks = _hooks_of(session)
    hooks.last, hooks.committed = hooks.savepoints.pop()


_SAVEPOINT_HANDLERS = {
    "SAVEPOINT ": _save_hooks,
    "RELEASE SAVEPOINT ": _release_hooks,
    "ROLLBACK TO SAVEPOINT ": _restore_hooks,
}
"""The function to call before SQLAlchemy sends a statement, by the beginning of the statement."""
_SAVEPOINT_PREFIXES = tuple(_SAVEPOINT_HANDLERS)


def _follow_savepoints(_: object, statement: str, __: object, context: Any) -> None:
    """Keep track of savepoints, so that a rollback to one also drops the functions that `at_end` and `after_commit`
    have added since. This handles SQLAlchemy's event `do_execute`.

    SQLAlchemy has events for savepoints, too. But with any of these, all connections look for listeners at each
    statement, at each beginning and at each end, which takes a quarter of the time of a short transaction.
    """
    if statement.startswith(_SAVEPOINT_PREFIXES):
        next(follow for begin, follow in _SAVEPOINT_HANDLERS.items() if statement.startswith(begin))(
            context.root_connection
        )


def at_end(session: Session, key: str, function: Callable[[Session], None]) -> None:
    """Call a function at the end of this transaction. For each `key` it is called only once, and the functions are
    called in the order of their keys.

    Use this to lock rows that transactions about different cases share. If all transactions lock such rows at the end
    and in the same order, they cannot deadlock.
    """
    _hooks_of(session).last[key] = function


def after_commit(session: Session, function: Callable[[], object]) -> None:
    """Call a function after this transaction was committed. It is not called if the commit fails, or if `after_commit`
    was called in a savepoint that is rolled back.

    Use this to remember in this process what is in the database now. The function must not use the database.
    """
    _hooks_of(session).committed.append(function)


def set_timeouts(session: Session, *, statement_seconds: float, lock_seconds: float = _LOCK_SECONDS) -> None:
    """Change the timeouts for the rest of this transaction. Never set `statement_timeout` in SQL, because our own
    deadline (`chassis.db.deadlines`) would not follow it."""
    session.execute(
        _SET_LOCAL_TIMEOUTS, {"statement": _as_timeout(statement_seconds), "lock": _as_timeout(lock_seconds)}
    )
    connection: Any = session.connection.dbapi_connection
    connection.local_timeout = statement_seconds


def _as_timeout(seconds: float) -> str:
    # 0 would switch the timeout off
    return f"{max(1, round(1000 * seconds))}ms"


def _hooks_of(session: Session) -> _CommitHooks:
    hooks: _CommitHooks = session.info[_HOOKS_KEY]
    return hooks


class Database:
    """A pool of connections to the database at `url` (`postgresql://user:password@host:port/name`)."""

    def __init__(self, url: str, pool_size: int = 10) -> None:
        self.url = url
        self._engine = create_engine(
            url.replace("postgresql://", "postgresql+psycopg2://", 1),
            pool_size=pool_size,
            max_overflow=0,
            pool_timeout=_POOL_SECONDS,
            pool_use_lifo=True,
            # no ping before each use, which makes calls faster. After a restart of the server, one call of each process
            # gets a 503 response. Then the pool drops all old connections
            pool_pre_ping=False,
            # statements contain what people wrote in forms, and this must not be logged
            hide_parameters=True,
            json_deserializer=parse_json,
            connect_args=TCP_TIMEOUTS | {"connection_factory": PipelinedConnection, "application_name": "onehall"},
        )
        self._full_at = -math.inf
        event.listen(self._engine, "connect", _configure_session)
        event.listen(self._engine, "connect", lambda connection, _: schema_check.check_connection(connection, url))
        event.listen(self._engine, "do_execute", _follow_savepoints)
        event.listen(self._engine, "do_execute", defer_if_marked)
        event.listen(self._engine, "handle_error", _scrub_values)
        failover = PoolFailover()
        event.listen(self._engine, "handle_error", failover.on_error)
        event.listen(self._engine, "handle_error", _discard_stale_plans)
        event.listen(self._engine, "checkout", failover.on_checkout)

    @contextmanager
    def transaction(self) -> Iterator[Session]:
        """Open a transaction. Commit at the end, and roll back on any error. Raise `ServiceUnavailable("database")` if
        the server is down, shuts down, is read-only, does not respond, or cannot get a lock. If that is raised by the
        commit, the commit may still have happened."""
        try:
            with self._engine.begin() as session:
                # `info` belongs to the connection, and may still have functions from a transaction that was rolled back
                hooks = session.info[_HOOKS_KEY] = _CommitHooks()
                yield session
                for key in sorted(hooks.last):
                    hooks.last[key](session)
            for function in hooks.committed:
                function()
        except PoolTimeoutError as error:
            raise ServiceUnavailable("database") from error
        except DBAPIError as error:
            if getattr(error.orig, "pgcode", None) == FULL:
                self._full_at = time.monotonic()
            if error.connection_invalidated or _is_unavailable(error):
                raise ServiceUnavailable("database") from error
            raise

    def is_reachable(self) -> bool:
        try:
            with self.transaction() as session:
                session.execute(text("SELECT 1"))
        except ServiceUnavailable:
            return False
        return True

    def write_error(self) -> str | None:
        """Return why the server refuses writes, as a word such as `read-only`. Return None if it accepts them."""
        try:
            with self.transaction() as session:
                if synchronous_standby.is_missing(session.connection.dbapi_connection):
                    return STANDBY_MISSING
                if is_read_only(session.connection.dbapi_connection):
                    return ERROR_CODES[READ_ONLY]
        except ServiceUnavailable as error:
            return error_code_of(error)
        return ERROR_CODES[FULL] if time.monotonic() - self._full_at < _FULL_SECONDS else None

    def dispose(self) -> None:
        """Close all connections that are not in use."""
        self._engine.dispose()


def _configure_session(connection: Any, _: object) -> None:
    """Set the timeouts for statements on a new connection. libpq could send them when it connects (`options`), but
    PgBouncer refuses that, or silently drops it."""
    with connection.cursor(cursor_factory=cursor) as plain:
        plain.execute(_SESSION_SETTINGS)
    synchronous_standby.refuse_writes_if_missing(connection)
    connection.notices = NoticeReceiver()


def _discard_stale_plans(context: ExceptionContext) -> None:
    """Replace connections that fail because a migration has changed the type of a column.

    Such a connection has a prepared statement that returns the column, and would refuse it for ever ("cached plan must
    not change result type").
    """
    diagnostics = getattr(context.original_exception, "diag", None)
    if diagnostics is not None and (diagnostics.sqlstate, diagnostics.source_function) == _STALE_PLAN:
        context.is_disconnect = True


def _scrub_values(context: ExceptionContext) -> None:
    """Remove personal data from a database error, because stack traces are logged. PostgreSQL repeats the row or the
    value in the error ("Failing row contains ..."). Only the name of the broken rule is left.

    SQLAlchemy leaves out the parameters itself (`hide_parameters`).
    """
    primary = getattr(getattr(context.original_exception, "diag", None), "message_primary", None)
    if primary is None:
        return
    kind, rule = type(context.original_exception).__name__, primary.partition(': "')[0]
    context.original_exception.args = (rule,)
    if context.sqlalchemy_exception is not None:
        context.sqlalchemy_exception.args = (f"({kind}) {rule}",)


def _is_unavailable(error: DBAPIError) -> bool:
    sqlstate = getattr(error.orig, "pgcode", None)
    # libpq gives no SQLSTATE for a connection that was refused or lost
    return is_unavailable(sqlstate) if sqlstate else isinstance(error, OperationalError | InterfaceError)
