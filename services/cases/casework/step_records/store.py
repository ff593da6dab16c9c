"""Loads and saves the answers to the forms of steps. They are encrypted, because they describe people and homes."""

from __future__ import annotations

import json
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.text_placeholders import ERASED

_LIST = text(
    "SELECT step_sequence, step, CAST(id AS text) AS id, revision, author, saved_at, content"
    " FROM step_records WHERE number = :number"
)
_SAVE = text(
    """
    INSERT INTO step_records (id, number, step_sequence, step, revision, author, saved_at, content)
    VALUES (CAST(:id AS uuid), :number, :step_sequence, :step, :revision, :author, :saved_at, :content)
    ON CONFLICT (id) DO UPDATE SET revision = excluded.revision, author = excluded.author,
        saved_at = excluded.saved_at, content = excluded.content
    """
)


class Record(NamedTuple):
    """`answers` is None if the key that has encrypted them is lost."""

    id: str
    revision: int
    author: str
    saved_at: datetime
    answers: dict[str, Any] | None


def load(session: Session, cipher: DataCipher, number: str) -> dict[tuple[int, str], Record]:
    records = {}
    for row in session.execute(_LIST, {"number": number}):
        plain = cipher.decrypt_or_none(bytes(row.content), row.id.encode())
        answers = None if plain is None else json.loads(plain)
        records[row.step_sequence, row.step] = Record(row.id, row.revision, row.author, row.saved_at, answers)
    return records


def save(session: Session, cipher: DataCipher, number: str, key: tuple[int, str], record: Record) -> None:
    values = record._asdict()
    content = cipher.encrypt(json.dumps(values.pop("answers")).encode(), record.id.encode())
    session.execute(_SAVE, values | {"number": number, "step_sequence": key[0], "step": key[1], "content": content})


def erase_answer(session: Session, cipher: DataCipher, number: str, key: tuple[int, str], name: str) -> None:
    record = load(session, cipher, number)[key]
    if record.answers is not None:
        save(session, cipher, number, key, record._replace(answers=record.answers | {name: ERASED}))
