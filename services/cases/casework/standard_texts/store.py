"""The table of standard texts and the statements that load and save them."""

from __future__ import annotations

import json
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from services.cases.casework.standard_texts.content import Content

MAX_TEXTS: Final = 200
"""The largest number of standard texts that a department can have. Nobody finds anything in a longer list."""

_COLUMNS = "CAST(id AS text) AS id, department, item, used_for, texts, revision, changed_at"
FITTING = Prepared(
    "standard_texts",
    "SELECT CAST(id AS text) AS id, item, used_for, texts FROM standard_texts WHERE department = :department"
    " AND (item IS NULL OR item = CAST(:item AS text))"
    " AND (used_for IS NULL OR used_for = ANY (CAST(:uses AS text[])))",
)
_OF_DEPARTMENT = text(
    f"""
    SELECT {_COLUMNS}, (
        SELECT name FROM case_staff WHERE subject = changed_by AND department = :department
    ) AS changed_by_name
    FROM standard_texts WHERE department = :department AND (CAST(:id AS uuid) IS NULL OR id = CAST(:id AS uuid))
    """  # noqa: S608 - the text is our own
)
_LOCK = text(
    f"SELECT {_COLUMNS} FROM standard_texts"  # noqa: S608
    " WHERE id = CAST(:id AS uuid) AND department = :department FOR UPDATE"
)
# lock the department's texts before counting them, or two who add a text at the same moment could exceed the limit
_LOCK_DEPARTMENT = text("SELECT pg_advisory_xact_lock(hashtext('standard_texts'), hashtext(:department))")
_COUNT = text("SELECT count(*) FROM standard_texts WHERE department = :department")
_ADD = text(
    "INSERT INTO standard_texts (id, department, item, used_for, texts, revision, changed_at, changed_by)"
    " VALUES (CAST(:id AS uuid), :department, :item, :used_for, CAST(:texts AS jsonb), 1, :now, :by)"
    " ON CONFLICT (id) DO NOTHING RETURNING 1"
)
_CHANGE = text(
    "UPDATE standard_texts SET item = :item, used_for = :used_for, texts = CAST(:texts AS jsonb),"
    " revision = revision + 1, changed_at = :now, changed_by = :by WHERE id = CAST(:id AS uuid)"
)
_REMOVE = text("DELETE FROM standard_texts WHERE id = CAST(:id AS uuid)")
_OF_ITEM = text("SELECT used_for, texts FROM standard_texts WHERE department = :department AND item = :item")
_REMOVE_OF_ITEM = text("DELETE FROM standard_texts WHERE item = :item")


def list_fitting(session: Session, department: str, item: str | None, uses: Sequence[str]) -> Sequence[Any]:
    """List the texts for one of these `uses`. Without an `item`, list only texts that fit all service items."""
    values = {"department": department, "item": item, "uses": list(uses)}
    return FITTING.execute(session, values).mappings().all()


def list_of_department(session: Session, department: str) -> Sequence[Any]:
    return session.execute(_OF_DEPARTMENT, {"department": department, "id": None}).all()


def find(session: Session, department: str, text_id: str) -> Any:
    return session.execute(_OF_DEPARTMENT, {"department": department, "id": text_id}).one_or_none()


def lock(session: Session, department: str, text_id: str) -> Any:
    return session.execute(_LOCK, {"department": department, "id": text_id}).one_or_none()


def list_of_item(session: Session, department: str, item: str) -> Sequence[Any]:
    return session.execute(_OF_ITEM, {"department": department, "item": item}).all()


def has_room(session: Session, department: str, count: int = 1) -> bool:
    """Return whether the department may add more texts. Other additions wait until this transaction ends."""
    session.execute(_LOCK_DEPARTMENT, {"department": department})
    return int(session.execute(_COUNT, {"department": department}).scalar_one()) + count <= MAX_TEXTS


def add(session: Session, text_id: str, department: str, content: Content, by: str, now: datetime) -> bool:
    """Add a text. Return False if the id is already in use."""
    values = {"id": text_id, "department": department, "by": by, "now": now}
    return session.execute(_ADD, values | _values(content)).first() is not None


def change(session: Session, text_id: str, content: Content, by: str, now: datetime) -> None:
    session.execute(_CHANGE, {"id": text_id, "by": by, "now": now} | _values(content))


def remove(session: Session, text_id: str) -> None:
    session.execute(_REMOVE, {"id": text_id})


def remove_of_item(session: Session, item: str) -> None:
    session.execute(_REMOVE_OF_ITEM, {"item": item})


def _values(content: Content) -> dict[str, Any]:
    return {"item": content.item, "used_for": content.used_for, "texts": json.dumps(content.texts)}
