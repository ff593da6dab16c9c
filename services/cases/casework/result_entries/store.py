"""The table `result_entries`, with one encrypted row for a case."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.domain.responses.result_drafts import TypedEntries
from services.cases.rules.workflow import states

_SAVE: Final = text(
    "INSERT INTO result_entries (number, content) VALUES (:number, :content)"
    " ON CONFLICT (number) DO UPDATE SET content = excluded.content"
)
_DELETE: Final = text("DELETE FROM result_entries WHERE number = :number")
_DELETE_OF_ENDED: Final = text(
    "DELETE FROM result_entries"
    " WHERE number IN (SELECT number FROM cases WHERE applicant = :applicant AND status = ANY (:ended))"
)


@dataclass(frozen=True, slots=True)
class SavedEntries:
    entries: TypedEntries
    author: str
    sequence: int
    """The version of the case that the author's page has shown."""


def save(session: Session, cipher: DataCipher, number: str, saved: SavedEntries) -> None:
    content = cipher.encrypt(json.dumps(asdict(saved)).encode(), number.encode())
    session.execute(_SAVE, {"number": number, "content": content})


def decrypt(cipher: DataCipher, number: str, content: bytes) -> SavedEntries | None:
    """Return None if the key is lost, so that the case still opens."""
    plain = cipher.decrypt_or_none(bytes(content), number.encode())
    if plain is None:
        return None
    return SavedEntries(**json.loads(plain))


def delete(session: Session, number: str) -> None:
    session.execute(_DELETE, {"number": number})


def delete_of_ended(session: Session, applicant: str) -> None:
    """A refused or lapsed case keeps its entries only for a reopening. They are no part of its record."""
    session.execute(_DELETE_OF_ENDED, {"applicant": applicant, "ended": list(states.ENDED)})
