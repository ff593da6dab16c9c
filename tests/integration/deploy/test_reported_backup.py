"""An upgrade accepts a backup of the operator's own tools only if it is of the last day."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta

import click
import psycopg2
import pytest

from chassis.util import clock
from cli.commands.backups.reported_backup import require_recent
from cli.local.platform import Platform


@pytest.fixture
def cursor(servers: Platform) -> Iterator[psycopg2.extensions.cursor]:
    """Its transaction is never committed."""
    with closing(psycopg2.connect(servers.environment["ONEHALL_CASES_DATABASE_URL"])) as connection:
        yield connection.cursor()


def test_a_reported_backup_counts_for_a_day(cursor: psycopg2.extensions.cursor) -> None:
    cursor.execute("DELETE FROM last_backup; INSERT INTO last_backup (taken_at) VALUES (now() - interval '23 hours')")
    assert abs(require_recent(cursor, None) - clock.now()) < timedelta(hours=1)
    cursor.execute("UPDATE last_backup SET taken_at = now() - interval '25 hours'")
    with pytest.raises(click.ClickException, match="--backup-at"):
        require_recent(cursor, None)


def test_the_operator_states_the_time_where_the_schema_has_no_record(cursor: psycopg2.extensions.cursor) -> None:
    cursor.execute("DROP TABLE last_backup")
    assert require_recent(cursor, clock.now() - timedelta(hours=1))
    for stated in (None, clock.now() - timedelta(hours=25), clock.now() + timedelta(hours=8)):
        with pytest.raises(click.ClickException):
            require_recent(cursor, stated)
