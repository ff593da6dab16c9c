"""Database failover: replaces the connections of a pool when their database becomes read-only, and when it is writable
again.

A database session often stays read-only or writable as it was when it was opened, for example after `ALTER DATABASE ...
SET default_transaction_read_only`, or if a failover has made its server a standby. Its connection works, so nothing
else would ever close it.
"""

from __future__ import annotations

import math
import time

from sqlalchemy.engine import ExceptionContext
from sqlalchemy.engine.interfaces import DBAPIConnection
from sqlalchemy.exc import DisconnectionError
from sqlalchemy.pool import ConnectionPoolEntry

from chassis.db.postgres import READ_ONLY, is_read_only
from chassis.util import clock

APART_SECONDS = 1.0
"""How many seconds pass between two attempts to find out, with a new connection, whether a read-only database is
writable again."""

_DOUBT_SECONDS = 60.0
"""For how many seconds after a read-only connection was seen each connection is checked before its use. A pooler
between us and the server may have more read-only ones."""

_ASKED_AT = "asked_at"


class Renewal:
    """Makes sure that either all connections of a pool can write, or none. Otherwise a call could write in its first
    transaction and fail in its second one. For this it handles two events of the pool.

    A new connection is checked once, and the others only after a read-only one was seen. Besides, one is checked each
    minute, because the result has the time (`chassis.util.clock`).
    """

    def __init__(self) -> None:
        self._doubted_until = -math.inf
        self._is_read_only = False
        self._renewed_at = -math.inf

    def on_error(self, context: ExceptionContext) -> None:
        if getattr(context.original_exception, "pgcode", None) == READ_ONLY:
            self._doubted_until = time.monotonic() + _DOUBT_SECONDS

    def on_checkout(self, connection: DBAPIConnection, entry: ConnectionPoolEntry, _: object) -> None:
        asked_at = entry.info.get(_ASKED_AT)
        if asked_at is not None and asked_at > self._doubted_until and not clock.is_old():
            return
        is_outdated = self._ask(connection, is_new=asked_at is None)
        entry.info[_ASKED_AT] = time.monotonic()
        if is_outdated:
            # the pool closes the connection within this transaction. Then PgBouncer ends the session, too, and does not
            # give it to the next connection
            raise DisconnectionError("the database was read-only, or is now")

    def _ask(self, connection: DBAPIConnection, *, is_new: bool) -> bool:
        """Check whether a connection can write. Return True if it should be replaced by a new one."""
        found, now = is_read_only(connection), time.monotonic()
        if found:
            self._doubted_until = now + _DOUBT_SECONDS
        if is_new:
            self._is_read_only = found
        elif found != self._is_read_only or (found and now - self._renewed_at > APART_SECONDS):
            self._renewed_at = now
            return True
        return False
