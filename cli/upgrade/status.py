"""Tells whether the databases need an upgrade. Every `onehall up` asks this, so it loads nothing but the driver."""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import closing
from enum import StrEnum
from typing import Final

import psycopg2

from chassis.db.postgres import TCP_TIMEOUTS
from chassis.db.schema_check import read_schema
from onehall.contracts.release import VERSION

UPGRADE: Final = "upgrade"
"""The row of `conversions` that stands for the upgrade itself. It is there from the first change to the last."""


class Status(StrEnum):
    CURRENT = "current"
    DUE = "due"
    BEGUN = "begun"
    """An upgrade has changed something and has not ended. A backup made now would be of no use for going back."""


def read_status(urls: Mapping[str, str]) -> Status:
    """`urls` has the database of each service. An empty one needs no upgrade, because `chassis.migrate` creates it."""
    status = Status.CURRENT
    for service, url in urls.items():
        schema = read_schema(service, url)
        if UPGRADE in schema.pending:
            return Status.BEGUN
        if schema.is_empty:
            continue
        # a release without a migration may still ship new items
        if not schema.is_current or (service == "cases" and not _is_logged(url)):
            status = Status.DUE
    return status


def _is_logged(url: str) -> bool:
    with closing(psycopg2.connect(url, **TCP_TIMEOUTS)) as connection, connection.cursor() as cursor:
        cursor.execute("SELECT version FROM finished_releases WHERE version = %s", (VERSION,))
        return bool(cursor.fetchall())
