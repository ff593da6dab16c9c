"""The table `case_notices`, with one encrypted row for an entry of a case's history."""

from __future__ import annotations

import json
import uuid
from typing import Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.notices import NoticeContent
from chassis.domain.text_placeholders import ERASED

_INSERT: Final = text(
    "INSERT INTO case_notices (id, number, sequence, content) VALUES (CAST(:id AS uuid), :number, :sequence, :content)"
)
_DELETE: Final = text("DELETE FROM case_notices WHERE number = :number AND sequence = :sequence")
_LOAD: Final = text("SELECT CAST(id AS text) AS id, sequence, content FROM case_notices WHERE number = :number")
SEQUENCES_OF_CASE: Final = "ARRAY(SELECT sequence FROM case_notices WHERE case_notices.number = cases.number)"
"""A column for a query of `cases`: the entries of the history that have a notice."""


def insert(session: Session, cipher: DataCipher, number: str, sequence: int, content: NoticeContent) -> None:
    notice_id = str(uuid.uuid4())
    encrypted = cipher.encrypt(json.dumps(content, ensure_ascii=False).encode(), notice_id.encode())
    session.execute(_INSERT, {"id": notice_id, "number": number, "sequence": sequence, "content": encrypted})


def load(session: Session, cipher: DataCipher, number: str) -> dict[int, NoticeContent]:
    """Return the notices of a case by sequence, without those whose key is lost."""
    contents = {}
    for row in session.execute(_LOAD, {"number": number}):
        if plain := cipher.decrypt_or_none(bytes(row.content), row.id.encode()):
            contents[row.sequence] = json.loads(plain)
    return contents


def erase_texts(session: Session, cipher: DataCipher, number: str, sequence: int) -> None:
    """Erase what staff have typed into a notice. An unreadable one is deleted, because its key may be found again."""
    content = load(session, cipher, number).get(sequence)
    session.execute(_DELETE, {"number": number, "sequence": sequence})
    if content is None:
        return
    if content["note"]:
        content["note"] = ERASED
    for requested in content["missing"]:
        if requested["text"]:
            requested["text"] = ERASED
    insert(session, cipher, number, sequence, content)
