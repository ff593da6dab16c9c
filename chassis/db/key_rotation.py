"""Key rotation: re-encrypts the encrypted values in a database with another key, while the platform runs."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

from sqlalchemy import ColumnClause, literal_column, select, text, tuple_
from sqlalchemy.sql.expression import TableClause

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.db.database import Database, Session

RowKey = tuple[Any, ...]

BATCH_SIZE: Final = 500
"""How many rows are locked at a time. Somebody else who needs one of them waits for some tenths of a second at most."""


@dataclass(frozen=True, slots=True)
class EncryptedColumn:
    """A column of a table with encrypted values.

    - `key`: the table's primary key. For a composite key, `associated_data` gets a tuple of values.
    - `associated_data`: a function that returns the associated data with which the value of a row was encrypted, from
      the row's key.
    - `is_long_lived`: whether the value is needed for long. Only then is it a loss if the value cannot be decrypted.
    """

    table: TableClause
    column: str
    key: str | tuple[str, ...]
    purpose: str
    is_long_lived: bool = True
    associated_data: Callable[[Any], bytes | None] = lambda _: None

    @property
    def name(self) -> str:
        return f"{self.table.name}.{self.column}"

    @property
    def key_columns(self) -> list[ColumnClause[Any]]:
        names = (self.key,) if isinstance(self.key, str) else self.key
        return [self.table.c[name] for name in names]

    def associated_data_of(self, key: RowKey) -> bytes | None:
        return self.associated_data(key[0] if isinstance(self.key, str) else key)


class _Location(NamedTuple):
    """Where PostgreSQL keeps a row, whatever the type of its key. It does not change while the row is locked."""

    tableoid: int
    ctid: str


class _LockedRow(NamedTuple):
    key: RowKey
    value: bytes
    location: _Location


def reencrypt(
    database: Database,
    encrypted: EncryptedColumn,
    cipher: DataCipher,
    progress: Callable[[int], object] | None = None,
) -> tuple[int, int]:
    """Re-encrypt the values of a column with the current key, if they have another one. Return how many were changed,
    and how many cannot be decrypted. `progress` gets the number of rows that were read so far.

    Each batch is a transaction of its own, in the order of the primary key. Its rows are locked, so that no change is
    lost. It is safe to stop this and to repeat it. If a process that still has the old key writes a value concurrently,
    the next run finds it.
    """
    read = done = undecryptable = 0
    after: RowKey | None = None
    while True:
        changed: dict[_Location, bytes] = {}
        with database.transaction() as session:
            keys = _list_keys(session, encrypted, after)
            for row in _lock(session, encrypted, keys):
                try:
                    reencrypted = cipher.reencrypt(row.value, encrypted.associated_data_of(row.key))
                except DecryptionError:
                    undecryptable += 1
                    continue
                if reencrypted is not None:
                    changed[row.location] = reencrypted
            done += _save(session, encrypted, changed)
        read += len(keys)
        if progress:
            progress(read)
        if len(keys) < BATCH_SIZE:
            return done, undecryptable
        after = keys[-1]


def _list_keys(session: Session, encrypted: EncryptedColumn, after: RowKey | None) -> list[RowKey]:
    """Rows without a value count too. Otherwise one statement would scan a whole table in which few rows have one."""
    key = encrypted.key_columns
    found = select(*key).order_by(*key).limit(BATCH_SIZE)
    if after is not None:
        found = found.where(tuple_(*key) > after)
    return [tuple(row) for row in session.execute(found)]


def _lock(session: Session, encrypted: EncryptedColumn, keys: list[RowKey]) -> list[_LockedRow]:
    if not keys:
        return []
    key, column = encrypted.key_columns, encrypted.table.c[encrypted.column]
    found = select(column, literal_column("tableoid"), literal_column("ctid"), *key)
    found = found.where(tuple_(*key) >= keys[0], tuple_(*key) <= keys[-1], column.is_not(None))
    rows = []
    for value, tableoid, ctid, *row_key in session.execute(found.order_by(*key).with_for_update()):
        rows.append(_LockedRow(tuple(row_key), bytes(value), _Location(tableoid, ctid)))
    return rows


def _save(session: Session, encrypted: EncryptedColumn, changed: Mapping[_Location, bytes]) -> int:
    if not changed:
        return 0
    # without `ANY`, the planner may read the whole table for the join
    statement = f"""
        UPDATE "{encrypted.table.name}" AS stored SET "{encrypted.column}" = changed.value
        FROM unnest(CAST(:tables AS oid[]), CAST(:rows AS tid[]), CAST(:values AS bytea[]))
            AS changed (of_table, of_row, value)
        WHERE stored.ctid = ANY (CAST(:rows AS tid[]))
            AND stored.tableoid = changed.of_table AND stored.ctid = changed.of_row
    """  # noqa: S608
    parameters = {
        "tables": [location.tableoid for location in changed],
        "rows": [location.ctid for location in changed],
        "values": list(changed.values()),
    }
    return session.execute(text(statement), parameters).rowcount
