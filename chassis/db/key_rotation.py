"""Key rotation: re-encrypts the encrypted values in a database with another key, while the platform runs."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Final

from sqlalchemy import ColumnElement, select, update
from sqlalchemy.sql.expression import TableClause

from chassis.crypto.encryption import Seal, SealedOtherwise
from chassis.db.database import Database, Session

AT_A_TIME: Final = 500
"""How many rows are locked at a time. Somebody else who needs one of them waits for some tenths of a second at most."""


@dataclass(frozen=True, slots=True)
class SealedColumn:
    """A column of a table with encrypted values.

    - `key`: the table's primary key.
    - `associated_data`: a function that returns the associated data with which the value of a row was encrypted, from
      the row's key.
    - `is_long_lived`: whether the value is needed for long. Only then is it a loss if the value cannot be decrypted.
    """

    table: TableClause
    column: str
    key: str
    purpose: str
    is_lasting: bool = True
    place: Callable[[Any], bytes | None] = lambda _: None

    @property
    def name(self) -> str:
        return f"{self.table.name}.{self.column}"


def reseal(database: Database, sealed: SealedColumn, seal: Seal) -> tuple[int, int]:
    """Re-encrypt the values of a column with the current key, if they have another one. Return how many were changed,
    and how many cannot be decrypted.

    Each batch is a transaction of its own, in the order of the primary key. Its rows are locked, so that no change is
    lost. It is safe to stop this and to repeat it. If a process that still has the old key writes a value meanwhile,
    the next run finds it.
    """
    done = unopened = 0
    after: Any = None
    while True:
        with database.transaction() as session:
            rows = _lock(session, sealed, after)
            for key, value in rows:
                try:
                    anew = seal.reseal(bytes(value), sealed.place(key))
                except SealedOtherwise:
                    unopened += 1
                    continue
                if anew is not None:
                    _save(session, sealed, key, anew)
                    done += 1
        if len(rows) < AT_A_TIME:
            return done, unopened
        after = rows[-1][0]


def _lock(session: Session, sealed: SealedColumn, after: Any) -> list[tuple[Any, bytes]]:
    key, column = _column(sealed, sealed.key), _column(sealed, sealed.column)
    found = select(key, column).where(column.is_not(None)).order_by(key).limit(AT_A_TIME).with_for_update()
    return [tuple(row) for row in session.execute(found if after is None else found.where(key > after))]


def _save(session: Session, sealed: SealedColumn, key: Any, value: bytes) -> None:
    this = _column(sealed, sealed.key) == key
    session.execute(update(sealed.table).where(this).values({sealed.column: value}))


def _column(sealed: SealedColumn, name: str) -> ColumnElement[Any]:
    return sealed.table.c[name]
