"""Runs the checks of a service's tables, as `onehall doctor` does."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeVar

from chassis.db.database import Database, Session
from chassis.diagnostics import table_checks
from cli.doctor import tables
from tests.support.servers.processes import SLOW

T = TypeVar("T")


def find_in(database: Database, check: Callable[[Session], T]) -> T:
    return table_checks.read(database, check, SLOW)


def find_in_catalogue(database: Database, check: Callable[..., T]) -> T:
    return find_in(database, lambda session: check(session, tables.load_catalogue(session)))
