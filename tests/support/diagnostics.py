"""Runs the checks of a service's tables, as `onehall doctor` does."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import closing

from chassis.db.database import Database, Session
from chassis.diagnostics import table_checks
from cli.doctor import tables
from cli.doctor.connections import Connections
from tests.support.servers.processes import SLOW


def run_check[T](check: Callable[..., T], *arguments: object) -> T:
    with closing(Connections()) as connections:
        return check(connections, *arguments)


def find_in[T](database: Database, check: Callable[[Session], T]) -> T:
    return table_checks.read(database, check, SLOW)


def find_in_catalogue[T](database: Database, check: Callable[..., T]) -> T:
    return find_in(database, lambda session: check(session, tables.load_catalogue(session)))
