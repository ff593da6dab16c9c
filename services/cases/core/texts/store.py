"""Writes `case_texts`. A ciphertext is bound to its key, so it cannot be moved to another row or case.

A key rotation rewrites only `case_texts`, so the history can stay append-only. The history's trigger allows one change:
markers may replace an entry's texts once `case_texts` has a row for them.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.pipelining import with_next
from services.cases.core.texts import entries
from services.cases.core.texts.loader import MARKER
from services.cases.core.transaction import Transaction

_SAVE: Final = with_next(
    text("""
    INSERT INTO case_texts (key, number, content)
    SELECT * FROM unnest(CAST(:keys AS text[]), CAST(:numbers AS text[]), CAST(:contents AS bytea[]))
    ON CONFLICT (key) DO UPDATE SET content = excluded.content
    """)
)


class Plain(NamedTuple):
    key: str
    number: str
    content: str


def save(session: Session, cipher: DataCipher, texts: Sequence[Plain]) -> None:
    if not texts:
        return
    values = {
        "keys": [plain.key for plain in texts],
        "numbers": [plain.number for plain in texts],
        "contents": [cipher.encrypt(plain.content.encode(), plain.key.encode()) for plain in texts],
    }
    session.execute(_SAVE, values)


def save_text(tx: Transaction, key: str, number: str, typed: str | None) -> str | None:
    """Encrypt a text. Return the value for its plain column."""
    if not typed:
        return typed
    save(tx.session, tx.ciphers.texts, [Plain(key, number, typed)])
    return MARKER


def save_entry_texts(tx: Transaction, rows: Sequence[Mapping[str, Any]]) -> Sequence[Mapping[str, Any]]:
    """Encrypt the texts of new entries. Return the rows for `case_history`."""
    save(tx.session, tx.ciphers.texts, collect_entry_texts(rows))
    return [{**row, **entries.mask(row["note"], row["details"])._asdict()} for row in rows]


def collect_entry_texts(rows: Sequence[Mapping[str, Any]]) -> list[Plain]:
    collected = []
    for row in rows:
        if texts := entries.list_texts(row["note"], row["details"]):
            key = entries.key_of(row["number"], row["sequence"])
            collected.append(Plain(key, row["number"], json.dumps(texts, ensure_ascii=False)))
    return collected
