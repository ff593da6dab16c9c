"""Lists and clears the sequence conflicts by which `onehall doctor` knows that a database has lost commits."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

import click
from sqlalchemy import text

from chassis.db import change_log
from cli.common.identity_context import operator_actor
from cli.common.settings_and_databases import database_of
from cli.common.tables import Column, Record, print_list, time_column, with_json_lines
from onehall.contracts import topology

_COLUMNS: Final = (
    Column("SUBSCRIBER", "subscriber"),
    Column("SOURCE", "source"),
    Column("SUBJECT", "subject"),
    Column("SEQUENCE", "sequence"),
    time_column("NOTICED", "noticed_at"),
)
_LIST: Final = text(
    "SELECT source, subject, sequence, noticed_at FROM inbox_conflicts ORDER BY source, subject, sequence"
)
_CLEAR: Final = text("DELETE FROM inbox_conflicts")


@click.command("list-conflicts")
@with_json_lines
def list_conflicts(as_json: bool) -> None:
    """List events that show that a database has lost commits.

    A pipe gets JSON lines.
    """
    print_list(_list(), _COLUMNS, as_json=as_json, empty="No conflict was noticed.")


@click.command("clear-conflicts")
def clear_conflicts() -> None:
    """Record that you have dealt with lost commits.

    `onehall doctor` then stops reporting them.
    """
    total = 0
    for service in topology.SUBSCRIPTIONS:
        with database_of(service).transaction() as session:
            if count := session.execute(_CLEAR).rowcount:
                change_log.record(session, "queue", service, f"{count} conflicts cleared", operator_actor().subject)
            total += count
    click.echo(f"Conflicts cleared: {total}.")


def _list() -> Iterator[Record]:
    for service in topology.SUBSCRIPTIONS:
        with database_of(service).transaction() as session:
            for row in session.execute(_LIST):
                yield {"subscriber": service, **row._asdict(), "noticed_at": row.noticed_at.isoformat("T", "seconds")}
