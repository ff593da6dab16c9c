"""Encrypts the free text of a row before it is written, and decrypts it after it is read."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final

from sqlalchemy import Row

from chassis.crypto.encryption import DataCipher
from chassis.domain.text_placeholders import UNREADABLE
from services.rating.texts.tables import TextTable, choose_rating_table

_PADDING_BYTES: Final = 128
"""Values are padded to a multiple of this, or the exact length would identify an anonymous comment in an old backup,
where it still has its case."""


@dataclass(frozen=True, slots=True)
class TextCodec:
    cipher: DataCipher

    def encode(self, table: TextTable, values: Mapping[str, Any]) -> dict[str, Any]:
        """Return a statement's parameters, with `encrypted_<name>` for each text. `values` include the primary key."""
        key = [values[name] for name in table.primary_key]
        encoded = dict(values)
        for column in table.columns:
            encoded[f"encrypted_{column}"] = None
            if (typed := encoded.pop(column, None)) is not None:
                content = json.dumps(typed, ensure_ascii=False).encode()
                padding = b" " * (-len(content) % _PADDING_BYTES)
                encoded[f"encrypted_{column}"] = self.cipher.encrypt(content + padding, table.bind_to(column, key))
        return encoded

    def read(self, table: TextTable, row: Row[Any], column: str, *, if_unreadable: object = UNREADABLE) -> Any:
        """Return a value of a row that was selected with its primary key and `encrypted_<column>`."""
        encrypted = getattr(row, f"encrypted_{column}")
        if encrypted is None:
            return None
        content = self.cipher.decrypt_or_none(bytes(encrypted), table.bind_to(column, table.get_key(row)))
        return if_unreadable if content is None else json.loads(content)

    def read_comment(self, row: Row[Any]) -> str | None:
        """Return the comment of a row from a union of the tables of ratings."""
        comment: str | None = self.read(choose_rating_table(row.number, row.encounter), row, "comment")
        return comment
