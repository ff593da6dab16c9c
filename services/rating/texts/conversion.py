"""Encrypts the texts that were stored before encryption began, while people work.

A batch is one transaction, and the remaining plain rows are the checkpoint. So the job can be killed at any moment.
A batch has rows of one table, in the order of its primary key, so it links no anonymous rating to a case.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any, Final

from sqlalchemy import Row, text

from chassis.db.database import Session
from services.rating.encryption import Ciphers
from services.rating.texts import tables
from services.rating.texts.codec import TextCodec
from services.rating.texts.tables import TextTable

BATCH_SIZE: Final = 200

TABLES: Final = tuple(table.name for table in tables.ALL)
"""The tables whose dead rows keep plain texts until `VACUUM FULL`."""


class ReadBackFailed(Exception):
    """An encrypted text differs from the plain one."""


def count_plain(session: Session) -> int:
    """Count the rows that still have a plain text."""
    counts = " + ".join(f"(SELECT count(*) FROM {_plain_rows(table)})" for table in tables.ALL)
    return int(session.execute(text(f"SELECT {counts}")).scalar_one())


def encrypt_batch(session: Session, ciphers: Ciphers) -> int:
    """Return how many rows were encrypted. If one does not read back the same, `ReadBackFailed` rolls all of them
    back. The caller has checked that the platform encrypts."""
    codec = TextCodec(ciphers.texts)
    for table in tables.ALL:
        if plain := _lock_plain(session, table):
            saved = _save(session, table, [codec.encode(table, row._asdict()) for row in plain])
            _verify(codec, table, plain, saved)
            return len(plain)
    return 0


def _plain_rows(table: TextTable) -> str:
    """Each table has a partial index with this condition, so a platform without plain rows reads nothing."""
    return f"{table.name} WHERE " + " OR ".join(f"{column} IS NOT NULL" for column in table.columns)


def _lock_plain(session: Session, table: TextTable) -> Sequence[Row[Any]]:
    """The job waits for no row, so it cannot deadlock with an action. A later batch gets what it has skipped."""
    key = ", ".join(table.primary_key)
    statement = f"""
        SELECT {key}, {", ".join(table.columns)} FROM {_plain_rows(table)}
        ORDER BY {key} LIMIT :most FOR NO KEY UPDATE SKIP LOCKED
    """
    return session.execute(text(statement), {"most": BATCH_SIZE}).all()


def _save(session: Session, table: TextTable, rows: list[dict[str, Any]]) -> Sequence[Row[Any]]:
    # a row can have both plain and encrypted columns, because replicas do not begin to encrypt at the same moment
    changes = ", ".join(
        f"{column} = NULL, encrypted_{column} = coalesce(batch.encrypted_{column}, stored.encrypted_{column})"
        for column in table.columns
    )
    is_same_row = " AND ".join(f"stored.{name} = batch.{name}" for name in table.primary_key)
    statement = f"""
        UPDATE {table.name} AS stored SET {changes}
        FROM json_populate_recordset(CAST(NULL AS {table.name}), :rows) AS batch
        WHERE {is_same_row} RETURNING stored.*
    """
    return session.execute(text(statement), {"rows": json.dumps(rows, default=_to_literal)}).all()


def _to_literal(value: object) -> str:
    return f"\\x{value.hex()}" if isinstance(value, bytes) else str(value)


def _verify(codec: TextCodec, table: TextTable, plain: Sequence[Row[Any]], saved: Sequence[Row[Any]]) -> None:
    saved_by_key = {table.get_key(row): row for row in saved}
    for before in plain:
        after = saved_by_key[table.get_key(before)]
        for column in table.columns:
            value = getattr(before, column)
            if value is not None and codec.read(table, after, column, if_unreadable=None) != value:
                raise ReadBackFailed(f"a value of {table.name}.{column} reads back differently")
