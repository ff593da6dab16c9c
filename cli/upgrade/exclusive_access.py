"""Makes sure that an upgrade has the databases to itself."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager
from typing import Final

import click
import psycopg2

from chassis.db.postgres import TCP_TIMEOUTS

_TRY_LOCK: Final = "SELECT pg_try_advisory_lock(hashtext('onehall upgrade'))"
# All releases name their connections like this. Those of an administrator or of monitoring do no harm.
_IS_IN_USE: Final = """
    SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND application_name LIKE 'onehall%')
"""
_CLOSING_SECONDS: Final = 3.0
"""The server needs a moment to notice that a process has ended."""
_POLL_SECONDS: Final = 0.1


@contextmanager
def exclusive_access(urls: Mapping[str, str]) -> Iterator[None]:
    """Refuse while another upgrade runs, or a process is connected. The lock ends with its connection, so a killed
    upgrade leaves none."""
    with closing(psycopg2.connect(urls["cases"], **TCP_TIMEOUTS)) as connection:
        connection.autocommit = True
        if not _query_flag(connection, _TRY_LOCK):
            raise click.ClickException("nothing changed: another `onehall upgrade` is running. Wait for its end")
        _require_no_process(urls)
        yield


def _require_no_process(urls: Mapping[str, str]) -> None:
    deadline = time.monotonic() + _CLOSING_SECONDS
    while in_use := [service for service, url in urls.items() if _is_in_use(url)]:
        if time.monotonic() > deadline:
            raise click.ClickException(
                f"nothing changed: processes are connected to the databases of {', '.join(in_use)}."
                " Stop all processes, back up, and run this again"
            )
        time.sleep(_POLL_SECONDS)


def _is_in_use(url: str) -> bool:
    with closing(psycopg2.connect(url, **TCP_TIMEOUTS)) as connection:
        return _query_flag(connection, _IS_IN_USE)


def _query_flag(connection: psycopg2.extensions.connection, statement: str) -> bool:
    with connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() == [(True,)]
