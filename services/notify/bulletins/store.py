"""The tables of bulletins, and the SQL statements that load and save them."""

from __future__ import annotations

import json
from collections.abc import Collection, Sequence
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from services.notify.bulletins.domain import BulletinState
from services.notify.bulletins.validation import search_text_of

_ADD = text("INSERT INTO bulletins (id, department) VALUES (:id, :department) ON CONFLICT DO NOTHING RETURNING id")
_ADD_VERSION = text(
    "INSERT INTO bulletin_versions (bulletin, version, status, content, words, authors)"
    " VALUES (:id, :version, 'draft', CAST(:content AS jsonb), :words, :authors)"
)
# the last version of a withdrawn bulletin is the one that people have read, and not an unfinished correction
_LATEST = """
    SELECT CAST(b.id AS text) AS id, b.department, b.revision, b.public, b.withdrawn_at IS NOT NULL AS is_withdrawn,
        v.version, v.status AS version_status, v.authors, v.content, v.return_reason,
        b.published_at, b.updated_at, b.withdrawn_at, b.reason, b.changed_at
    FROM bulletins b JOIN LATERAL (
        SELECT * FROM bulletin_versions WHERE bulletin = b.id AND (b.withdrawn_at IS NULL OR version = b.public)
        ORDER BY version DESC LIMIT 1
    ) v ON true
"""
_GET = text(f"{_LATEST} WHERE b.id = CAST(:id AS uuid)")
_LOCK = text("SELECT 1 FROM bulletins WHERE id = CAST(:id AS uuid) FOR UPDATE")
_SAVE = text(
    "UPDATE bulletin_versions SET content = CAST(:content AS jsonb), words = :words, authors = :authors"
    " WHERE bulletin = :id AND version = :version"
)
_SET_STATUS = text(
    "UPDATE bulletin_versions SET status = :status, approver = :approver, return_reason = :return_reason"
    " WHERE bulletin = :id AND version = :version"
)
_DISCARD = text("DELETE FROM bulletin_versions WHERE bulletin = :id AND version = :version")
_DELETE = text("DELETE FROM bulletins WHERE id = :id AND public IS NULL")
_TOUCH = text("UPDATE bulletins SET revision = revision + 1, changed_at = now() WHERE id = :id")
_PUBLISH_VERSION = text(
    "UPDATE bulletin_versions SET status = 'published', published_at = :now WHERE bulletin = :id AND version = :version"
)
_PUBLISH = text(
    "UPDATE bulletins SET public = :version, published_at = coalesce(published_at, :now), updated_at = :now"
    " WHERE id = :id"
)
_WITHDRAW = text("UPDATE bulletins SET withdrawn_at = :now, withdrawn_by = :actor, reason = :reason WHERE id = :id")
_ADD_PUBLIC = text(
    """
    WITH added AS (
        INSERT INTO bulletins (id, department, public, published_at, updated_at)
        VALUES (:id, :department, 1, :now, :now) ON CONFLICT DO NOTHING RETURNING id
    )
    INSERT INTO bulletin_versions (bulletin, version, status, content, words, authors, published_at)
    SELECT id, 1, 'published', CAST(:content AS jsonb), '', '{}', :now FROM added
    """
)
_OF_DEPARTMENT = text(
    f"""
    {_LATEST} WHERE b.department = ANY (:departments)
        AND (CAST(:at AS timestamptz) IS NULL OR (b.changed_at, b.id) < (:at, CAST(:id AS uuid)))
    ORDER BY b.changed_at DESC, b.id DESC LIMIT :limit
    """
)


def _dumped(content: dict[str, Any]) -> dict[str, str]:
    return {"content": json.dumps(content), "words": search_text_of(content)}


def add(session: Session, bulletin: str, department: str) -> bool:
    """Add a bulletin. Return False if there is one with this id already."""
    return session.execute(_ADD, {"id": bulletin, "department": department}).first() is not None


def add_version(session: Session, bulletin: str, version: int, content: dict[str, Any], authors: Sequence[str]) -> None:
    values = {"id": bulletin, "version": version, "authors": list(authors)}
    session.execute(_ADD_VERSION, values | _dumped(content))


def add_public(session: Session, bulletin: str, department: str, content: dict[str, Any], now: datetime) -> None:
    """Add a bulletin that is public at once, because nobody has to approve it. Repeated calls add nothing."""
    values = {"id": bulletin, "department": department, "content": json.dumps(content), "now": now}
    session.execute(_ADD_PUBLIC, values)


def get(session: Session, bulletin: str) -> Any:
    """Return the row of a bulletin with its latest version, or None if there is no such bulletin."""
    return session.execute(_GET, {"id": bulletin}).one_or_none()


def lock(session: Session, bulletin: str) -> BulletinState | None:
    # a statement of its own, because one that waits for the lock would still read the version from before
    session.execute(_LOCK, {"id": bulletin})
    row = get(session, bulletin)
    return None if row is None else state_of(row)


def state_of(row: Any) -> BulletinState:
    fields = {name: getattr(row, name) for name in BulletinState.__slots__}
    fields["authors"] = tuple(row.authors)
    return BulletinState(**fields)


def save(session: Session, state: BulletinState, content: dict[str, Any], authors: Collection[str]) -> None:
    _change(session, _SAVE, state, authors=list(authors), **_dumped(content))


def set_status(
    session: Session, state: BulletinState, status: str, approver: str | None = None, return_reason: str | None = None
) -> None:
    _change(session, _SET_STATUS, state, status=status, approver=approver, return_reason=return_reason)


def discard(session: Session, state: BulletinState) -> None:
    """Delete the latest version of a bulletin, which is a draft. Delete the whole bulletin if no version was ever
    public."""
    _change(session, _DISCARD, state)
    session.execute(_DELETE, {"id": state.id})


def publish(session: Session, state: BulletinState, now: datetime) -> None:
    _change(session, _PUBLISH_VERSION, state, now=now)
    session.execute(_PUBLISH, {"id": state.id, "version": state.version, "now": now})


def withdraw(session: Session, state: BulletinState, actor: str, reason: str, now: datetime) -> None:
    _change(session, _WITHDRAW, state, actor=actor, reason=reason, now=now)


def begin_correction(session: Session, state: BulletinState, author: str) -> None:
    content: dict[str, Any] = state.content | {"publish_at": None, "post_to": []}
    add_version(session, state.id, state.version + 1, content, [author])
    session.execute(_TOUCH, {"id": state.id})


def list_of_department(
    session: Session, departments: list[str], after: tuple[datetime, str] | None, limit: int
) -> Sequence[Any]:
    at, bulletin = after or (None, None)
    values = {"departments": departments, "at": at, "id": bulletin, "limit": limit}
    return session.execute(_OF_DEPARTMENT, values).all()


def _change(session: Session, statement: Any, state: BulletinState, **values: Any) -> None:
    """Run a statement that changes the latest version of a bulletin, and increment the bulletin's revision."""
    session.execute(statement, {"id": state.id, "version": state.version} | values)
    session.execute(_TOUCH, {"id": state.id})
