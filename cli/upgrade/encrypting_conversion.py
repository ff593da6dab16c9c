"""What the conversions that encrypt have in common: they scan some tables by their primary keys."""

from __future__ import annotations

import json
import os
from abc import abstractmethod
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, ClassVar, Final, NamedTuple

import click
from sqlalchemy import Row, text

from chassis.crypto.key_ids import KeyService, require_keys
from chassis.db.database import Database, Session
from cli.upgrade.conversion import BATCH_SIZE, Batch, Conversion

Rows = Sequence[Row[Any]]

# The tables of ciphertexts grow from nothing. A plan that is cached while they are small would scan them for each row.
_USE_INDEXES: Final = text("SET LOCAL enable_seqscan = off; SET LOCAL jit = off")


class ReadBackFailed(click.ClickException):
    """Rolls the batch back, so its rows stay as they were."""

    def __init__(self, row: str) -> None:
        super().__init__(
            f"{row} reads back differently after its encryption, and was left as it was."
            " Restore the backup with the previous release, and report this as a bug"
        )


@dataclass(frozen=True, slots=True)
class Scan:
    """The rows of one table that meet a condition."""

    table: str
    key: Sequence[str]
    columns: str
    """What `convert` gets besides the key, as SQL."""
    condition: str
    convert: Callable[[Session, Rows], Sequence[str] | None]
    """Converts a batch. It may return the names of rows that it could not read."""

    def count(self, session: Session, after: Sequence[str]) -> int:
        return int(session.execute(text(f"SELECT count(*) {self._rows(after)}"), {"after": tuple(after)}).scalar_one())

    def select_batch(self, session: Session, after: Sequence[str]) -> Rows:
        key = ", ".join(self.key)
        statement = f"SELECT {key}, {self.columns} {self._rows(after)} ORDER BY {key} LIMIT {BATCH_SIZE}"
        return session.execute(text(statement), {"after": tuple(after)}).all()

    def _rows(self, after: Sequence[str]) -> str:
        rows = f"FROM {self.table} WHERE ({self.condition})"
        if after:
            rows += f" AND ({', '.join(self.key)}) > :after"
        return rows


class _Position(NamedTuple):
    """A cursor: the number of a scan, and the key of its last converted row."""

    scan: int = 0
    after: Sequence[str] = ()


class EncryptingConversion(Conversion):
    service: ClassVar[KeyService]

    def __init__(self, database: Database, environment: Mapping[str, str] = os.environ) -> None:
        super().__init__(database)
        self.key, self.other_key = require_keys(environment, self.service)

    @abstractmethod
    def list_scans(self) -> Sequence[Scan]: ...

    def count_remaining(self, session: Session, cursor: str) -> int:
        return sum(scan.count(session, position.after) for scan, position in self._list_remaining(cursor))

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        session.execute(_USE_INDEXES)
        for scan, position in self._list_remaining(cursor):
            rows = scan.select_batch(session, position.after)
            if not rows:
                continue
            unreadable = scan.convert(session, rows) or ()
            last_key = [str(value) for value in rows[-1][: len(scan.key)]]
            return Batch(json.dumps(_Position(position.scan, last_key)), len(rows) - len(unreadable), unreadable)
        return None

    def _list_remaining(self, cursor: str) -> list[tuple[Scan, _Position]]:
        current = _Position(*json.loads(cursor or "[]"))
        remaining = []
        for number, scan in enumerate(self.list_scans()):
            if number == current.scan:
                remaining.append((scan, current))
            elif number > current.scan:
                remaining.append((scan, _Position(number)))
        return remaining
