"""Encrypts the texts that were stored before encryption began, while people work.

A batch is one transaction, and the remaining plain rows are the checkpoint. So the job can be killed at any moment.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from services.cases.core.encryption import Ciphers
from services.cases.core.texts import entries, loader, note_index, store
from services.cases.core.texts.loader import MARKER, TextColumn

BATCH_SIZE: Final = 200
TABLES: Final = ("case_history", *dict.fromkeys(column.table for column in loader.COLUMNS))
"""The tables whose dead rows keep plain texts until they are rewritten."""

# each has a partial index, so a platform without plain rows reads nothing
_PLAIN_ENTRIES: Final = "case_history WHERE has_plain_text(note, details)"
_PLAIN: Final = {column: f"{column.table} WHERE {column.column} NOT IN ('', '{MARKER}')" for column in loader.COLUMNS}

_COUNT: Final = text(
    "SELECT " + " + ".join(f"(SELECT count(*) FROM {rows})" for rows in (_PLAIN_ENTRIES, *_PLAIN.values()))
)
# The job waits for no lock, so it cannot deadlock with an action. A later batch gets what it has skipped.
_LOCKED: Final = "LIMIT :most FOR NO KEY UPDATE SKIP LOCKED"
_TAKE_ENTRIES: Final = text(
    f"SELECT number, sequence, note, details FROM {_PLAIN_ENTRIES} ORDER BY number, sequence {_LOCKED}"
)
_MASK_ENTRIES: Final = text(f"""
    UPDATE case_history SET note = mask_text(note), details = mask_details(details)
    WHERE (number, sequence) IN (SELECT * FROM unnest(CAST(:numbers AS text[]), CAST(:sequences AS integer[])))
    RETURNING number, sequence, note, details, {entries.select()} AS texts
""")


class TextChanged(Exception):
    """Raised when an encrypted text does not read back the same. This rolls its batch back."""

    def __init__(self, key: str) -> None:
        super().__init__(f"{key} reads back differently, and stays unencrypted")


def count_plain(session: Session) -> int:
    """Count the entries, notes, questions, answers and requests that still have a plain text."""
    return int(session.execute(_COUNT).scalar_one())


def encrypt_batch(session: Session, ciphers: Ciphers) -> int:
    """Return how many rows were encrypted. The caller has checked that the platform encrypts texts."""
    if count := _encrypt_entries(session, ciphers.texts):
        return count
    for column in loader.COLUMNS:
        if count := _encrypt_column(session, ciphers, column):
            return count
    return 0


def _encrypt_entries(session: Session, cipher: DataCipher) -> int:
    rows = session.execute(_TAKE_ENTRIES, {"most": BATCH_SIZE}).all()
    if not rows:
        return 0
    store.save(session, cipher, store.collect_entry_texts([row._asdict() for row in rows]))
    plain = {(row.number, row.sequence): entries.Content(row.note, row.details) for row in rows}
    taken = {"numbers": [row.number for row in rows], "sequences": [row.sequence for row in rows]}
    for saved in session.execute(_MASK_ENTRIES, taken):
        if entries.restore(cipher, saved.note, saved.details, saved.texts) != plain[saved.number, saved.sequence]:
            raise TextChanged(entries.key_of(saved.number, saved.sequence))
    return len(rows)


def _encrypt_column(session: Session, ciphers: Ciphers, column: TextColumn) -> int:
    take = text(f"SELECT id, number, {column.column} AS content FROM {_PLAIN[column]} ORDER BY id {_LOCKED}")
    rows = session.execute(take, {"most": BATCH_SIZE})
    plain = {row.id: store.Plain(column.key_of(row.id), row.number, row.content) for row in rows}
    if not plain:
        return 0
    store.save(session, ciphers.texts, list(plain.values()))
    mask = text(f"UPDATE {column.table} SET {column.column} = :marker WHERE id IN :ids RETURNING id, {column.select()}")
    for row_id, stored in session.execute(mask, {"marker": MARKER, "ids": tuple(plain)}):
        if loader.read(ciphers.texts, stored) != plain[row_id].content:
            raise TextChanged(plain[row_id].key)
    if column is loader.NOTE:
        note_index.rebuild(session, ciphers, list(plain))
    return len(plain)
