"""The database connections of one run of `onehall doctor`. Connecting takes longer than most checks, so they share
connections."""

from __future__ import annotations

import threading
from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Final

from chassis.config import settings
from chassis.db.database import Database, Session
from chassis.diagnostics import parallel_checks, table_checks

_POOL_SIZE: Final = 4
"""For each database. A few slow checks, and those that read a second time, must leave one for the others."""


class Connections:
    """The checks use this in parallel."""

    def __init__(self) -> None:
        self._pools: dict[str, Database] = {}
        self._opening = threading.Lock()

    def transaction(self, service: str) -> AbstractContextManager[Session]:
        return self._open_pool(service).transaction()

    def read[T](
        self, service: str, query: Callable[[Session], T], timeout_seconds: float = parallel_checks.TIMEOUT_SECONDS
    ) -> T:
        return table_checks.read(self._open_pool(service), query, timeout_seconds)

    def close(self) -> None:
        with self._opening:
            for pool in self._pools.values():
                pool.dispose()

    def _open_pool(self, service: str) -> Database:
        with self._opening:
            if service not in self._pools:
                self._pools[service] = Database(settings.database_url(service), pool_size=_POOL_SIZE)
            return self._pools[service]
