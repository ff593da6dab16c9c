"""Gives each test module new databases and a broker without queues, so that no module depends on another one."""

from __future__ import annotations

from contextlib import closing
from urllib.parse import quote

from psycopg2 import sql

from chassis.messaging import management_api
from cli.local import database
from cli.local.platform import Platform
from onehall.contracts.topology import SERVICES
from services.cases.catalogue.cache import VERSIONS
from services.cases.core.base import CATALOGUE, CITY
from tests.support.servers.processes import SLOW

_SAVE = ("CREATE DATABASE {template} TEMPLATE {name} ALLOW_CONNECTIONS false",)
_RESTORE = (
    "DROP DATABASE {name} WITH (FORCE)",
    "CREATE DATABASE {name} TEMPLATE {template} OWNER {name}",
    *database.CLOSED_TO_OTHERS,
)
_OPEN = "SELECT datname FROM pg_stat_activity WHERE backend_type = 'client backend'"
_USED = "SELECT datname FROM pg_stat_database WHERE sessions > 0"


class Isolation:
    """Saves the newly migrated databases of `servers` as templates. `reset` goes back to them."""

    def __init__(self, servers: Platform) -> None:
        self._port, self._password = servers.ports["database"], servers.secret["database"]
        self._management = management_api.client(servers.environment["ONEHALL_BROKER_MANAGEMENT_URL"], SLOW)
        for name in SERVICES:
            self._execute(_SAVE, name)

    def reset(self) -> None:
        for name in self._used_databases():
            self._execute(_RESTORE, name)
        # the next module may publish other items under the same codes and versions
        VERSIONS._cache.clear()
        # a process loads these once, and the next module may be the demo although this one was not
        CATALOGUE._catalogue = CITY._loaded = None
        queues = self._management.get("/api/queues/%2F", params={"disable_stats": "true", "columns": "name"})
        for queue in queues.raise_for_status().json():
            # not checked, because the exclusive queue of a killed process goes by itself
            self._management.delete(f"/api/queues/%2F/{quote(queue['name'], safe='')}")

    def close(self) -> None:
        self._management.close()

    def _used_databases(self) -> set[str]:
        """Return the databases to which anybody has connected. A copy takes a tenth of a second, and most modules use
        only one."""
        used: set[str] = set()
        with closing(database.connect(self._port, self._password)) as connection, connection.cursor() as cursor:
            # in this order, because a session may be counted only when it ends
            for statement in (_OPEN, _USED):
                cursor.execute(statement)
                used.update(name for (name,) in cursor)
        return used & set(SERVICES)

    def _execute(self, statements: tuple[str, ...], name: str) -> None:
        names = {"name": sql.Identifier(name), "template": sql.Identifier(f"template_{name}")}
        with closing(database.connect(self._port, self._password)) as connection, connection.cursor() as cursor:
            connection.autocommit = True
            for statement in statements:
                cursor.execute(sql.SQL(statement).format(**names))
