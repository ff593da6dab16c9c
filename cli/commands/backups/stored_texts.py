"""Selects and decrypts the free text of `cases` and `rating` for a drill."""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Final

from chassis.crypto.encryption import DataCipher, DecryptionError
from chassis.crypto.key_ids import KeyService, read_keys
from chassis.db.key_rotation import EncryptedColumn
from cli.commands.backups.inventory import Fact
from services.cases.core.encryption import TEXTS as TEXTS_OF_CASES
from services.cases.encrypted_columns import OF_CASES_KEY
from services.rating.encrypted_columns import OF_RATING_KEY
from services.rating.encryption import TEXTS as TEXTS_OF_RATING

_SERVICES: Final[dict[str, KeyService]] = {TEXTS_OF_CASES: "cases", TEXTS_OF_RATING: "rating"}
_COLUMNS: Final = {column.name: column for column in (*OF_CASES_KEY, *OF_RATING_KEY) if column.purpose in _SERVICES}


def _select(encrypted: EncryptedColumn) -> str:
    table, column = encrypted.table.name, encrypted.column
    key = f"json_build_array({', '.join(each.name for each in encrypted.key_columns)})"
    value = f"encode(convert_to({key}::text, 'UTF8'), 'hex'), ':', encode({column}, 'hex')"
    return f"""
        SELECT $$SELECT concat('|text|{encrypted.name}|0|', {value}) FROM {table} WHERE {column} IS NOT NULL$$
        FROM pg_attribute WHERE attrelid = to_regclass('{table}') AND attname = '{column}'"""


QUERY: Final = " UNION ALL ".join(map(_select, _COLUMNS.values()))
"""Returns the statements that fit a database, like those in `queries`."""


def can_decrypt(fact: Fact, environment: Mapping[str, str]) -> bool:
    column = _COLUMNS[fact.name]
    row_key, ciphertext = map(bytes.fromhex, fact.value.split(":"))
    associated_data = column.associated_data_of(tuple(json.loads(row_key)))
    # in a backup from before an upgrade, ratings may have the key of `cases`
    for key in (*read_keys(environment, _SERVICES[column.purpose]), *read_keys(environment, "cases")):
        if key:
            with suppress(DecryptionError):
                DataCipher(key, column.purpose).decrypt(ciphertext, associated_data)
                return True
    return False
