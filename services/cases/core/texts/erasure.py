"""Erases a typed text, whether it is encrypted or still plain. This needs no key.

The text's own row is locked before `case_texts` is written. Otherwise a running conversion could put the text back.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.texts import entries, loader

_ERASE: Final = text(
    "INSERT INTO case_texts (key, number) VALUES (:key, :number) ON CONFLICT (key) DO UPDATE SET content = NULL"
)
_IS_ENTRY: Final = "number = :number AND sequence = :sequence"
_LOCK_ENTRY: Final = text(f"SELECT FROM case_history WHERE {_IS_ENTRY} FOR NO KEY UPDATE")
_MASK_ENTRY: Final = text(
    f"UPDATE case_history SET note = mask_text(note), details = mask_details(details) WHERE {_IS_ENTRY}"
)
_IS_ROW: Final = "number = :number AND CAST(id AS text) = :id"
_CLEAR_WORDS: Final = text(f"UPDATE case_notes SET words = '{{}}' WHERE {_IS_ROW}")


def erase_entry(session: Session, number: str, sequence: int) -> None:
    entry = {"number": number, "sequence": sequence}
    session.execute(_LOCK_ENTRY, entry)
    session.execute(_ERASE, {"key": entries.key_of(number, sequence), "number": number})
    session.execute(_MASK_ENTRY, entry)


def erase_column(session: Session, number: str, column: loader.TextColumn, row_id: str) -> None:
    row = {"number": number, "id": row_id}
    session.execute(text(f"UPDATE {column.table} SET {column.column} = '{loader.MARKER}' WHERE {_IS_ROW}"), row)
    session.execute(_ERASE, {"key": column.key_of(row_id), "number": number})
    if column is loader.NOTE:
        session.execute(_CLEAR_WORDS, row)
