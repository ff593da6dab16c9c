"""The encrypted columns of `rating`, which `onehall key reseal` re-encrypts during a key rotation."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from sqlalchemy import LargeBinary, column, table

from chassis.db.key_rotation import EncryptedColumn
from services.rating.encryption import TEXTS
from services.rating.texts import tables


def _list_columns() -> Iterator[EncryptedColumn]:
    for text_table in tables.ALL:
        key = text_table.primary_key
        for name in text_table.columns:
            twin = f"encrypted_{name}"
            stored = table(text_table.name, *map(column, key), column(twin, LargeBinary))
            yield EncryptedColumn(stored, twin, key, TEXTS, associated_data=partial(text_table.bind_to, name))


OF_RATING_KEY: Final = tuple(_list_columns())
