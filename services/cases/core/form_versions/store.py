"""Loads and saves the encrypted answers before and after each correction.

A row has both forms, because a correction in the history may have no row. With the earlier form alone, its changes
would be taken for those of the correction before it.
"""

from __future__ import annotations

import json
import uuid
from collections.abc import Collection
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from services.cases.core.joint_parts.domain import CORRECTED

_ADD = text(
    "INSERT INTO case_form_versions (id, number, sequence, part_entry, content)"
    " VALUES (CAST(:id AS uuid), :number, :sequence, :part_entry, :content)"
    " ON CONFLICT (number, sequence) DO UPDATE SET id = excluded.id, content = excluded.content"
)
_OF_CASES = text(
    "SELECT number, sequence, CAST(id AS text) AS id, content FROM case_form_versions WHERE number = ANY (:numbers)"
)
_OF_PARTS = text(
    """
    SELECT h.joint, h.item, h.at, CAST(v.id AS text) AS id, v.content
    FROM joint_part_history h LEFT JOIN case_form_versions v ON v.part_entry = h.id
    WHERE h.joint = ANY (:joints) AND h.event = :event ORDER BY h.id
    """
)
_DELETE_OF_PART = text(
    "DELETE FROM case_form_versions"
    " WHERE part_entry IN (SELECT id FROM joint_part_history WHERE joint = :joint AND item = :item)"
)
_OF_CASE_AND_PART = text(
    """
    SELECT CAST(id AS text) AS id, content FROM case_form_versions WHERE number = :number
        OR part_entry = ANY (ARRAY(SELECT id FROM joint_part_history WHERE joint = :joint AND item = :item))
    ORDER BY sequence NULLS FIRST, part_entry, id
    """
)
_REWRITE = text("UPDATE case_form_versions SET content = :content WHERE id = CAST(:id AS uuid)")


class Forms(NamedTuple):
    before: dict[str, Any]
    after: dict[str, Any]
    for_whom_before: dict[str, Any] | None = None
    """The member `for_whom`, if the correction has changed it."""
    for_whom_after: dict[str, Any] | None = None


class PartCorrection(NamedTuple):
    """A correction of a waiting part of a joint case. `forms` is None if they were not kept, or their key is lost."""

    at: datetime
    forms: Forms | None


def add_for_case(session: Session, cipher: DataCipher, number: str, sequence: int, forms: Forms) -> None:
    """`sequence` is the correction's entry in the history of the case."""
    session.execute(_ADD, _encrypt(cipher, forms) | {"number": number, "sequence": sequence, "part_entry": None})


def add_for_part(session: Session, cipher: DataCipher, entry: int, forms: Forms) -> None:
    """`entry` is the correction's id in the history of a waiting part."""
    session.execute(_ADD, _encrypt(cipher, forms) | {"number": None, "sequence": None, "part_entry": entry})


def load_for_cases(
    session: Session, cipher: DataCipher, numbers: Collection[str]
) -> dict[tuple[str, int], Forms | None]:
    """Return the forms by case number and sequence. They are None if their key is lost."""
    rows = session.execute(_OF_CASES, {"numbers": list(numbers)}) if numbers else ()
    return {(row.number, row.sequence): _decrypt(cipher, row) for row in rows}


def load_for_parts(
    session: Session, cipher: DataCipher, joints: Collection[str]
) -> dict[tuple[str, str], list[PartCorrection]]:
    """Return the corrections that parts got while they waited, by joint number and item, the oldest first."""
    rows = session.execute(_OF_PARTS, {"joints": list(joints), "event": CORRECTED}) if joints else ()
    found: dict[tuple[str, str], list[PartCorrection]] = {}
    for row in rows:
        forms = _decrypt(cipher, row) if row.id else None
        found.setdefault((row.joint, row.item), []).append(PartCorrection(row.at, forms))
    return found


def delete_for_part(session: Session, joint: str, item: str) -> None:
    session.execute(_DELETE_OF_PART, {"joint": joint, "item": item})


def load_readable(session: Session, cipher: DataCipher, number: str, joint: str | None, item: str) -> dict[str, Forms]:
    """Return the corrections of a case by the ids of their rows, beginning with those that it got as a waiting part."""
    rows = session.execute(_OF_CASE_AND_PART, {"number": number, "joint": joint, "item": item})
    return {row.id: forms for row in rows if (forms := _decrypt(cipher, row))}


def rewrite(session: Session, cipher: DataCipher, row_id: str, forms: Forms) -> None:
    """Only an erasure may change an earlier form."""
    session.execute(_REWRITE, _encrypt(cipher, forms, row_id))


def _encrypt(cipher: DataCipher, forms: Forms, row_id: str | None = None) -> dict[str, Any]:
    row_id = row_id or str(uuid.uuid4())
    given = {name: value for name, value in forms._asdict().items() if value is not None}
    return {"id": row_id, "content": cipher.encrypt(json.dumps(given).encode(), row_id.encode())}


def _decrypt(cipher: DataCipher, row: Row[Any]) -> Forms | None:
    plain = cipher.decrypt_or_none(bytes(row.content), row.id.encode())
    return None if plain is None else Forms(**json.loads(plain))
