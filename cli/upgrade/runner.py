"""Runs the conversions that migrations have requested."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

import click
from sqlalchemy import text

from chassis.db.database import Database, Session, set_timeouts
from cli.common.progress import Progress
from cli.upgrade.conversion import Batch, Conversion
from cli.upgrade.order import CONVERSIONS
from cli.upgrade.plaintext_removal import mark_for_rewrite

_STATEMENT_SECONDS: Final = 3600
"""Nobody waits for a response, and counting the rows of a large table takes longer than a request may."""

_FIND: Final = text("SELECT cursor, converted, unreadable FROM conversions WHERE name = :name AND finished_at IS NULL")
_ADVANCE: Final = text(
    "UPDATE conversions SET cursor = :cursor, converted = converted + :converted, unreadable = unreadable + :unreadable"
    " WHERE name = :name"
)
_FINISH: Final = text("UPDATE conversions SET finished_at = now() WHERE name = :name")


@dataclass
class _Request:
    """The row of a pending conversion."""

    cursor: str
    converted: int
    unreadable: int


def run_conversions(databases: Mapping[str, Database]) -> None:
    for conversion in CONVERSIONS:
        database = databases[conversion.service]
        if request := _find_request(database, conversion.name):
            _convert(conversion(database), request)
            _report(conversion.name, request)


def _find_request(database: Database, name: str) -> _Request | None:
    with database.transaction() as session:
        row = session.execute(_FIND, {"name": name}).one_or_none()
    return _Request(*row) if row else None


def _convert(conversion: Conversion, request: _Request) -> None:
    with Progress(conversion.name) as progress:
        total = _count_total(conversion, request)
        while batch := _commit_batch(conversion, request.cursor):
            request.cursor = batch.cursor
            request.converted += batch.converted
            request.unreadable += len(batch.unreadable)
            progress.count(request.converted, total)
            for key in batch.unreadable:
                click.echo(f"{conversion.name}: {key} cannot be read, and stays as it is", err=True)


def _count_total(conversion: Conversion, request: _Request) -> int | None:
    with conversion.database.transaction() as session:
        set_timeouts(session, statement_seconds=_STATEMENT_SECONDS)
        remaining = conversion.count_remaining(session, request.cursor)
    if remaining is None:
        return None
    return request.converted + remaining


def _commit_batch(conversion: Conversion, cursor: str) -> Batch | None:
    with conversion.database.transaction() as session:
        set_timeouts(session, statement_seconds=_STATEMENT_SECONDS)
        batch = conversion.convert_batch(session, cursor)
        if batch is None:
            session.execute(_FINISH, {"name": conversion.name})
        else:
            _advance(session, conversion, batch)
    return batch


def _advance(session: Session, conversion: Conversion, batch: Batch) -> None:
    counts = {"converted": batch.converted, "unreadable": len(batch.unreadable)}
    session.execute(_ADVANCE, {"name": conversion.name, "cursor": batch.cursor, **counts})
    if batch.converted and conversion.plain_tables:
        mark_for_rewrite(session, conversion.plain_tables)


def _report(name: str, request: _Request) -> None:
    line = f"{name}: {request.converted:,} converted"
    if request.unreadable:
        line += f", {request.unreadable:,} skipped as unreadable"
    click.echo(line)
