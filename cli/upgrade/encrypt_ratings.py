"""Encrypts the free text of ratings and messages with the key of `rating`.

A batch has rows of one table, in the order of its primary key, so it links no anonymous rating to a case.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
import os
from collections.abc import Mapping, Sequence
from datetime import timedelta
from functools import partial
from typing import Any

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.crypto.key_ids import KeyRef, key_id, require_keys
from chassis.db.database import Database, Session
from chassis.keys import store
from cli.upgrade.conversion import Batch
from cli.upgrade.encrypting_conversion import EncryptingConversion, ReadBackFailed, Rows, Scan
from services.rating.encryption import TEXTS
from services.rating.texts import tables
from services.rating.texts.codec import TextCodec
from services.rating.texts.tables import TextTable


class EncryptRatings(EncryptingConversion):
    name = "encrypt-ratings"
    service = "rating"
    plain_tables = tuple(table.name for table in tables.ALL)

    def list_scans(self) -> list[Scan]:
        return [_scan(table, table.columns, partial(self._convert, table)) for table in tables.ALL]

    def _convert(self, table: TextTable, session: Session, rows: Rows) -> None:
        codec = TextCodec(DataCipher(self.key, TEXTS))
        saved = _save(session, table, [codec.encode(table, row._asdict()) for row in rows])
        for row in rows:
            for column in table.columns:
                plain = getattr(row, column)
                after = saved[table.get_key(row)]
                if plain is not None and codec.read(table, after, column, if_unreadable=None) != plain:
                    raise ReadBackFailed(_name(table, row))


class MoveRatingsToOwnKey(EncryptingConversion):
    """Without a key of its own, `rating` used that of `cases`. It must not need that key any more."""

    name = "move-ratings-to-own-key"
    service = "rating"

    def __init__(self, database: Database, environment: Mapping[str, str] = os.environ) -> None:
        super().__init__(database, environment)
        self._cipher = DataCipher(self.key, TEXTS)
        self._own = DataCipher(self.key, TEXTS, self.other_key)
        key, other_key = require_keys(environment, "cases")
        self._previous = DataCipher(key, TEXTS, other_key)
        borrowed = {KeyRef("rating", key_id(each)) for each in (key, other_key) if each and each != self.key}
        with database.transaction() as session:
            self._borrowed = [known.ref for known in store.list_keys(session) if known.ref in borrowed]

    def list_scans(self) -> list[Scan]:
        if not self._borrowed:
            return []
        return [_scan(table, _list_twins(table), partial(self._convert, table)) for table in tables.ALL]

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        batch = super().convert_batch(session, cursor)
        if batch is None:
            for key in self._borrowed:
                store.retire(session, key, timedelta(0))
        return batch

    def _convert(self, table: TextTable, session: Session, rows: Rows) -> list[str]:
        changes, unreadable = [], []
        for row in rows:
            change = dict(zip(table.primary_key, table.get_key(row), strict=True))
            is_readable = True
            for column, twin in zip(table.columns, _list_twins(table), strict=True):
                if (ciphertext := getattr(row, twin)) is None:
                    continue
                try:
                    change[twin] = self._reencrypt(bytes(ciphertext), table.bind_to(column, table.get_key(row)))
                except DecryptionError:
                    is_readable = False
            changes.append(change)
            if not is_readable:
                unreadable.append(_name(table, row))
        self._verify(table, rows, _save(session, table, changes))
        return unreadable

    def _reencrypt(self, ciphertext: bytes, associated_data: bytes) -> bytes:
        return self._cipher.encrypt(self._decrypt(ciphertext, associated_data), associated_data)

    def _decrypt(self, ciphertext: bytes, associated_data: bytes) -> bytes:
        try:
            return self._previous.decrypt(ciphertext, associated_data)
        except DecryptionError:
            return self._own.decrypt(ciphertext, associated_data)

    def _verify(self, table: TextTable, rows: Rows, saved: Mapping[tuple[object, ...], Row[Any]]) -> None:
        for row in rows:
            key = table.get_key(row)
            for column, twin in zip(table.columns, _list_twins(table), strict=True):
                before, after = getattr(row, twin), getattr(saved[key], twin)
                if before is None or bytes(before) == bytes(after):
                    continue
                bound = table.bind_to(column, key)
                if self._cipher.decrypt_or_none(bytes(after), bound) != self._decrypt(bytes(before), bound):
                    raise ReadBackFailed(_name(table, row))


def _list_twins(table: TextTable) -> list[str]:
    return [f"encrypted_{column}" for column in table.columns]


def _scan(table: TextTable, columns: Sequence[str], convert: partial[Any]) -> Scan:
    has_value = " OR ".join(f"{column} IS NOT NULL" for column in columns)
    return Scan(table.name, table.primary_key, ", ".join(columns), has_value, convert)


def _name(table: TextTable, row: Row[Any]) -> str:
    """The rest of the key may be a word that raters have typed."""
    return f"a text of {table.name} {row[0]}"


def _save(session: Session, table: TextTable, rows: list[dict[str, Any]]) -> dict[tuple[object, ...], Row[Any]]:
    """Save the ciphertexts that `rows` have, and clear their plain columns. Return the saved rows by their keys."""
    changes = []
    for column, twin in zip(table.columns, _list_twins(table), strict=True):
        changes.append(f"{twin} = coalesce(batch.{twin}, stored.{twin})")
        changes.append(f"{column} = CASE WHEN batch.{twin} IS NULL THEN stored.{column} END")
    is_same_row = " AND ".join(f"stored.{name} = batch.{name}" for name in table.primary_key)
    statement = f"""
        UPDATE {table.name} AS stored SET {", ".join(changes)}
        FROM json_populate_recordset(CAST(NULL AS {table.name}), :rows) AS batch
        WHERE {is_same_row} RETURNING stored.*
    """
    saved = session.execute(text(statement), {"rows": json.dumps(rows, default=_to_literal)})
    return {table.get_key(row): row for row in saved}


def _to_literal(value: object) -> str:
    return f"\\x{value.hex()}" if isinstance(value, bytes) else str(value)
