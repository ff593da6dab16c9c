"""Erases a typed text. This needs no key."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.core.texts import entries, loader

_ERASE: Final = text(
    "INSERT INTO case_texts (key, number) VALUES (:key, :number) ON CONFLICT (key) DO UPDATE SET content = NULL"
)
_CLEAR_WORDS: Final = text("UPDATE case_notes SET words = '{}' WHERE number = :number AND CAST(id AS text) = :id")


def erase_entry(session: Session, number: str, sequence: int) -> None:
    session.execute(_ERASE, {"key": entries.key_of(number, sequence), "number": number})


def erase_column(session: Session, number: str, column: loader.TextColumn, row_id: str) -> None:
    if column is loader.NOTE:
        session.execute(_CLEAR_WORDS, {"number": number, "id": row_id})
    session.execute(_ERASE, {"key": column.key_of(row_id), "number": number})
