"""Writes `case_forms`. A row's key is the number of a case or a joint case, or the `part_key` of a waiting part.

Forms have their own table, so that a key rotation neither locks cases nor touches their many indexes.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.pipelining import with_next
from onehall.contracts.questions import held_licence
from services.cases.core.forms.loader import bind_to

_IDS: Final = text("SELECT key, CAST(id AS text) AS id FROM case_forms WHERE key = ANY (:keys)")
_SAVE: Final = with_next(
    text("""
    INSERT INTO case_forms AS known (key, id, content, request)
    SELECT * FROM unnest(
        CAST(:keys AS text[]), CAST(:ids AS uuid[]), CAST(:contents AS bytea[]), CAST(:requests AS bytea[])
    ) ON CONFLICT (id) DO UPDATE
    SET content = coalesce(excluded.content, known.content), request = coalesce(excluded.request, known.request)
    """)
)
_FORGET_REQUEST: Final = text("UPDATE case_forms SET request = NULL WHERE key = :number")
_DELETE: Final = with_next(text("DELETE FROM case_forms WHERE key = :key"))


class Plain(NamedTuple):
    """A form as JSON, and the digest of its request, which would confirm a guessed form. Either may be absent."""

    form: str | None
    request: bytes = b""


class Encrypted(NamedTuple):
    id: str
    content: bytes | None
    request: bytes | None


def part_key(joint: str, item: str) -> str:
    return f"{joint} {item}"


def find_licence(answers: Mapping[str, Any]) -> str | None:
    """Return the value for `cases.held_licence`."""
    answer = answers.get(held_licence.QUESTION)
    return answer if isinstance(answer, str) else None


def encrypt(cipher: DataCipher, plain: Plain, row_id: str | None = None) -> Encrypted:
    row_id = row_id or str(uuid.uuid4())
    content = cipher.encrypt(plain.form.encode(), bind_to("content", row_id)) if plain.form else None
    request = cipher.encrypt(plain.request, bind_to("request", row_id)) if plain.request else None
    return Encrypted(row_id, content, request)


def save(session: Session, cipher: DataCipher, forms: Mapping[str, Plain], *, is_new: bool = False) -> None:
    """Save forms by their keys. What is absent stays as it is. The caller has locked the rows to which they belong."""
    # a row keeps its id, because a key rotation walks the table in that order
    known = {} if is_new else {row.key: row.id for row in session.execute(_IDS, {"keys": list(forms)})}
    rows = [encrypt(cipher, plain, known.get(key)) for key, plain in forms.items()]
    ids, contents, requests = map(list, zip(*rows, strict=True))
    session.execute(_SAVE, {"keys": list(forms), "ids": ids, "contents": contents, "requests": requests})


def forget_request(session: Session, number: str) -> None:
    """After an erasure, the digest would confirm a guess. A repeat of the filing is then refused, and files nothing."""
    session.execute(_FORGET_REQUEST, {"number": number})


def delete(session: Session, key: str) -> None:
    session.execute(_DELETE, {"key": key})
