"""The table `case_notices`, with one encrypted row for an entry of a case's history."""

from __future__ import annotations

import json
import uuid
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.notices import NoticeContent
from chassis.domain.responses.records import SealedFile, SealState
from onehall.contracts.events import CaseNotAccepted


@dataclass(frozen=True, slots=True)
class StoredNotice:
    id: str
    number: str
    sequence: int
    content: NoticeContent | None
    """None if its key is lost."""
    issued_at: datetime
    seal: SealState
    sealed: SealedFile | None


_INSERT: Final = text(
    "INSERT INTO case_notices (id, number, sequence, content, code_hash)"
    " VALUES (CAST(:id AS uuid), :number, :sequence, :content, :code_hash)"
)
_UPDATE: Final = text("UPDATE case_notices SET content = :content WHERE id = CAST(:id AS uuid)")
_DELETE: Final = text("DELETE FROM case_notices WHERE id = CAST(:id AS uuid)")
_SELECT: Final = """
    SELECT CAST(id AS text) AS id, number, sequence, content, at, next_at, length, sha256, media_type
    FROM case_notices JOIN case_history USING (number, sequence) LEFT JOIN proof_seals USING (id)
"""
_OF_CASE: Final = text(f"{_SELECT} WHERE number = :number")
_BY_IDS: Final = text(f"{_SELECT} WHERE id = ANY (CAST(:ids AS uuid[]))")
_BY_CODE: Final = text(f"{_SELECT} WHERE code_hash = :code_hash")
_NON_ACCEPTANCES: Final = text(
    "SELECT CAST(id AS text) FROM case_notices JOIN case_history USING (number, sequence)"
    " WHERE number = :number AND event = :event AND code_hash IS NOT NULL"
)


def insert(
    session: Session,
    cipher: DataCipher,
    number: str,
    sequence: int,
    content: NoticeContent,
    code_hash: bytes | None = None,
) -> str:
    """Return the id of the new notice."""
    notice_id = str(uuid.uuid4())
    encrypted = _encrypt(cipher, notice_id, content)
    values = {"id": notice_id, "number": number, "sequence": sequence, "content": encrypted, "code_hash": code_hash}
    session.execute(_INSERT, values)
    return notice_id


def update(session: Session, cipher: DataCipher, notice_id: str, content: NoticeContent) -> None:
    session.execute(_UPDATE, {"id": notice_id, "content": _encrypt(cipher, notice_id, content)})


def delete(session: Session, notice_id: str) -> None:
    session.execute(_DELETE, {"id": notice_id})


def load(session: Session, cipher: DataCipher, number: str) -> dict[int, StoredNotice]:
    """Return the notices of a case by sequence."""
    return {row.sequence: _read(cipher, row) for row in session.execute(_OF_CASE, {"number": number})}


def load_by_id(session: Session, cipher: DataCipher, ids: Sequence[str]) -> list[StoredNotice]:
    return [_read(cipher, row) for row in session.execute(_BY_IDS, {"ids": list(ids)})]


def find_by_code(session: Session, cipher: DataCipher, code_hash: bytes) -> StoredNotice | None:
    row = session.execute(_BY_CODE, {"code_hash": code_hash}).first()
    return _read(cipher, row) if row else None


def list_non_acceptances(session: Session, number: str) -> list[str]:
    """Return the ids of those that may have a seal."""
    return list(session.execute(_NON_ACCEPTANCES, {"number": number, "event": CaseNotAccepted.type}).scalars())


def _encrypt(cipher: DataCipher, notice_id: str, content: NoticeContent) -> bytes:
    return cipher.encrypt(json.dumps(content, ensure_ascii=False).encode(), notice_id.encode())


def _read(cipher: DataCipher, row: Any) -> StoredNotice:
    plain = cipher.decrypt_or_none(bytes(row.content), row.id.encode())
    content = json.loads(plain) if plain else None
    seal: SealState = "awaited" if row.next_at else "none"
    sealed = None
    if row.sha256:
        seal = "sealed"
        sealed = SealedFile(id=row.id, length=row.length, sha256=row.sha256, media_type=row.media_type)
    return StoredNotice(row.id, row.number, row.sequence, content, row.at, seal, sealed)
