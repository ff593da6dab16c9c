"""Reads the encrypted texts of `rating` as somebody who has both the database and its key."""

from __future__ import annotations

import re
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from services.rating.texts import tables
from tests.support.rating.transactions import rating_transaction

_BYTES = re.compile(r"\\+x([0-9a-f]+)")


def decrypt_all(session: Session) -> dict[str, Any]:
    """Map each ciphertext, in hexadecimal digits, to its content."""
    codec = rating_transaction(session).texts
    contents = {}
    for table in tables.ALL:
        for row in session.execute(text(f"SELECT * FROM {table.name}")):  # noqa: S608
            for column in table.columns:
                if encrypted := getattr(row, f"encrypted_{column}"):
                    contents[encrypted.hex()] = codec.read(table, row, column)
    return contents


def reveal(row: str, contents: dict[str, Any]) -> str:
    """Replace the ciphertexts in a row that was cast to text."""
    return _BYTES.sub(lambda found: str(contents.get(found[1], found[0])), row)
