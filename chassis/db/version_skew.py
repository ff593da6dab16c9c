"""Keeps the migrations from changing databases under processes that are older than the previous release.

Old processes do not record their release, and the schema does not tell it, because a rollback leaves the schema as it
is. Only `onehall upgrade finish` proves that all of them are gone.
"""

from __future__ import annotations

from collections.abc import Collection
from contextlib import closing

import psycopg2
from psycopg2.errors import UndefinedTable

from chassis.config.settings import database_url
from onehall.contracts.release import GATED_SERVICES, PREVIOUS, VERSION, release_of

# all releases name their connections like this. A concurrent migration opens `onehall-relay-history`, too
_CONNECTIONS = """
    SELECT application_name FROM pg_stat_activity
    WHERE datname = current_database()
      AND application_name LIKE 'onehall%' AND application_name <> 'onehall-relay-history'
"""


class OlderReleaseMayRun(Exception):
    """The message tells the operator what to do."""


def require_supported_skew(services: Collection[str]) -> None:
    """Raise `OlderReleaseMayRun` if these services' databases are in use, and the upgrade to the previous release is
    not finished."""
    if all(_is_previous_finished(service) for service in services if service in GATED_SERVICES):
        return
    in_use = [service for service in services if _query(service, _CONNECTIONS)]
    if in_use:
        raise OlderReleaseMayRun(
            f"nothing changed: only release {PREVIOUS} can run beside {VERSION}. The upgrade to {PREVIOUS} is not"
            f" finished, and processes use these databases: {', '.join(in_use)}.\n"
            f"Either upgrade release by release, and run `onehall upgrade finish` with {PREVIOUS}."
            " Or back up, stop all processes, and migrate again.\n"
            "See docs/operate/install/upgrade.md#from-an-older-release"
        )


def _is_previous_finished(service: str) -> bool:
    try:
        versions = _query(service, "SELECT version FROM finished_releases")
    except UndefinedTable:
        return False
    return any(release_of(version) >= release_of(PREVIOUS) for version in versions)


def _query(service: str, statement: str) -> list[str]:
    with closing(psycopg2.connect(database_url(service))) as connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return [value for (value,) in cursor.fetchall()]
