"""Withholds anonymous ratings for which too few people were served to hide who has rated. They can no longer be
changed, and wait until enough people were served.

Until then, even the name of the department could tell who has rated. So the whole rating is encrypted with the secret
of the services, and cannot be read in the database or in a backup.
"""

from __future__ import annotations

import base64
import hashlib
import json
from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime
from types import SimpleNamespace
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from services.rating.encounters.pending_anonymous_ratings import PendingRating, pending_of, values_of
from services.rating.transaction import Transaction

_PURPOSE: Final = "held-back-ratings"

_ADD = text("INSERT INTO held_back_ratings (code_hash, content) VALUES (:code_hash, :content)")
_LIST = text("SELECT code_hash, content FROM held_back_ratings")
_OF_CODE = text("SELECT code_hash, content FROM held_back_ratings WHERE code_hash = :code_hash")
_REMOVE = text("DELETE FROM held_back_ratings WHERE code_hash = ANY (:hashes)")


def add(tx: Transaction, ratings: Collection[PendingRating]) -> None:
    """Encrypt and save ratings that have to wait. The accounts of their authors are not saved."""
    cipher = _cipher(tx)
    # sort by the hash, so that the order of the rows does not show the order of the ratings
    in_order = sorted(ratings, key=lambda each: each.code_hash)
    rows = [
        {"code_hash": each.code_hash, "content": cipher.encrypt(_dump(each), each.code_hash.encode())}
        for each in in_order
    ]
    if rows:
        tx.session.execute(_ADD, rows)


def list_all(tx: Transaction) -> list[PendingRating]:
    """List the anonymous ratings that have to wait, because too few people were served to hide who has rated. Those
    that were encrypted with a previous secret cannot be read any more and are left out."""
    return _decrypt(tx, tx.session.execute(_LIST))


def find(tx: Transaction, code_hash: str) -> PendingRating | None:
    return next(iter(_decrypt(tx, tx.session.execute(_OF_CODE, {"code_hash": code_hash}))), None)


def remove(tx: Transaction, ratings: Collection[PendingRating]) -> None:
    if ratings:
        tx.session.execute(_REMOVE, {"hashes": [each.code_hash for each in ratings]})


def _decrypt(tx: Transaction, rows: Any) -> list[PendingRating]:
    cipher = _cipher(tx)
    contents = (cipher.decrypt_or_none(bytes(row.content), row.code_hash.encode()) for row in rows)
    return [_load(content) for content in contents if content is not None]


def _cipher(tx: Transaction) -> DataCipher:
    secret = tx.settings.rpc_secret.get_secret_value()
    return DataCipher(base64.urlsafe_b64encode(hashlib.sha256(secret.encode()).digest()).decode(), _PURPOSE)


def _dump(pending: PendingRating) -> bytes:
    return json.dumps(values_of(replace(pending, account=None)), default=str).encode()


def _load(content: bytes) -> PendingRating:
    values: dict[str, Any] = json.loads(content)
    values["month"], values["until"] = date.fromisoformat(values["month"]), datetime.fromisoformat(values["until"])
    # no migration can add a key to this content, because it has no access to the secret
    values.setdefault("is_external", False)
    row: Any = SimpleNamespace(**values | {"pressure": json.loads(values["pressure"])})
    return pending_of(row, row.comment)
