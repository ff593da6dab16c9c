"""The table of blanks and samples. A row with `discard_at` is still being uploaded, or was replaced or removed.

A row with `copy_of` uses the bytes of that row, which are kept for as long as it has copies.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any, NamedTuple

from sqlalchemy import Row, text

from chassis.db.database import Session

_SLOT = "item = :item AND document = :document AND kind = :kind"
_INSERT = text(
    "INSERT INTO blank_forms (id, item, document, kind, name, added_by, discard_at)"
    " VALUES (CAST(:id AS uuid), :item, :document, :kind, :name, :added_by, :until)"
)
_ATTACH = text(
    "UPDATE blank_forms SET part = :part, length = :length, media_type = :media_type, sha256 = :sha256,"  # noqa: S608
    f" discard_at = NULL WHERE id = CAST(:id AS uuid) AND {_SLOT} AND part IS NULL AND discard_at > :now"
)
_DISCARD = text(f"UPDATE blank_forms SET discard_at = :at WHERE {_SLOT} AND discard_at IS NULL")  # noqa: S608
_LOAD = text(f"SELECT * FROM blank_forms WHERE {_SLOT} AND discard_at IS NULL")  # noqa: S608
_DISCARDED = text(
    "SELECT CAST(id AS text) FROM blank_forms AS original WHERE discard_at < :now"
    " AND NOT EXISTS (SELECT FROM blank_forms WHERE copy_of = original.id) LIMIT :most"
)
_COPY = text(
    "INSERT INTO blank_forms (id, copy_of, item, document, kind, name, added_by, part, length, media_type, sha256)"
    " SELECT gen_random_uuid(), coalesce(copy_of, id), :copy, document, kind, name, added_by, part, length, media_type,"
    " sha256 FROM blank_forms WHERE item = :item AND discard_at IS NULL"
)
_DISCARD_ALL = text("UPDATE blank_forms SET discard_at = :at WHERE item = :item AND discard_at IS NULL")
_FORGET = text("DELETE FROM blank_forms WHERE id = ANY(CAST(:ids AS uuid[])) AND discard_at IS NOT NULL")


class Slot(NamedTuple):
    item: str
    document: str
    kind: str


def insert(session: Session, slot: Slot, file: str, *, name: str, added_by: str, until: datetime) -> None:
    session.execute(_INSERT, slot._asdict() | {"id": file, "name": name, "added_by": added_by, "until": until})


def attach(session: Session, slot: Slot, file: str, stored: Mapping[str, Any], now: datetime) -> bool:
    """Put an uploaded file into its empty slot. Return False if there is no such upload."""
    return bool(session.execute(_ATTACH, {**stored, **slot._asdict(), "id": file, "now": now}).rowcount)


def discard(session: Session, slot: Slot, at: datetime) -> None:
    session.execute(_DISCARD, slot._asdict() | {"at": at})


def copy_all(session: Session, item: str, copy: str) -> None:
    session.execute(_COPY, {"item": item, "copy": copy})


def discard_all(session: Session, item: str, at: datetime) -> None:
    session.execute(_DISCARD_ALL, {"item": item, "at": at})


def load(session: Session, slot: Slot) -> Row[Any] | None:
    return session.execute(_LOAD, slot._asdict()).one_or_none()


def list_discarded(session: Session, now: datetime, limit: int) -> list[str]:
    return list(session.execute(_DISCARDED, {"now": now, "most": limit}).scalars())


def forget(session: Session, ids: Sequence[str]) -> None:
    session.execute(_FORGET, {"ids": list(ids)})
