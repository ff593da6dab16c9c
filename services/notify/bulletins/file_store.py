"""The table of the files that were uploaded for bulletins. Each version of a bulletin lists its files in its
content."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session

ABANDONED_AFTER: Final = timedelta(days=1)
"""How long an upload may take. One that is not complete by then counts as abandoned."""
_BATCH_SIZE: Final = 100

_ADD = text("INSERT INTO bulletin_files (id, bulletin, name, description) VALUES (:id, :bulletin, :name, :description)")
_COMPLETE = text(
    """
    UPDATE bulletin_files SET part = :part, length = :length, media_type = :media_type, sha256 = :sha256
    WHERE id = :id AND bulletin = :bulletin AND part IS NULL AND abandoned_at IS NULL
    RETURNING CAST(id AS text) AS id, name, description, media_type, length
    """
)
_USED_BY = """
    SELECT FROM bulletin_versions v
    WHERE v.bulletin = f.bulletin AND v.content -> 'files' @> jsonb_build_array(jsonb_build_object('id', f.id))
"""
_GET = "SELECT CAST(f.id AS text) AS id, f.name, f.part, f.length, f.media_type, f.sha256 FROM bulletin_files f"
_GET_PUBLIC = text(
    f"""
    {_GET} JOIN bulletins b ON b.id = f.bulletin AND b.withdrawn_at IS NULL
    WHERE f.id = :id AND f.bulletin = :bulletin AND EXISTS ({_USED_BY} AND v.status = 'published')
    """
)
_GET_OF_DEPARTMENT = text(
    f"""
    {_GET} JOIN bulletins b ON b.id = f.bulletin AND b.department = ANY (:departments)
    WHERE f.id = :id AND f.bulletin = :bulletin AND EXISTS ({_USED_BY})
    """
)
_ABANDON_UNUSED = text(
    f"""
    UPDATE bulletin_files f SET abandoned_at = now()
    WHERE f.bulletin = :bulletin AND f.part IS NOT NULL AND f.abandoned_at IS NULL AND NOT EXISTS ({_USED_BY})
    """  # noqa: S608
)
# `abandoned_at` keeps an upload from being completed while its bytes are removed
_TAKE_UNUSED = text(
    """
    UPDATE bulletin_files SET abandoned_at = coalesce(abandoned_at, :now) WHERE id IN (
        SELECT id FROM bulletin_files WHERE abandoned_at IS NOT NULL OR (part IS NULL AND begun_at < :given_up_before)
        ORDER BY begun_at LIMIT :most FOR UPDATE SKIP LOCKED
    )
    RETURNING CAST(id AS text)
    """
)
_FORGET = text("DELETE FROM bulletin_files WHERE id = ANY (CAST(:ids AS uuid[])) AND abandoned_at IS NOT NULL")


def add(session: Session, file: str, bulletin: str, name: str, description: str) -> None:
    session.execute(_ADD, {"id": file, "bulletin": bulletin, "name": name, "description": description})


def complete(session: Session, file: str, bulletin: str, received: dict[str, Any]) -> Any:
    """Save the properties of a file that was received completely. Return None if the upload was completed before, or
    was abandoned."""
    return session.execute(_COMPLETE, {"id": file, "bulletin": bulletin} | received).one_or_none()


def get_public(session: Session, bulletin: str, file: str) -> Any:
    """Return the row of a file if everybody may read it: a published version uses it, and the bulletin was not
    withdrawn. Return None otherwise."""
    return session.execute(_GET_PUBLIC, {"id": file, "bulletin": bulletin}).one_or_none()


def get_of_department(session: Session, departments: list[str], bulletin: str, file: str) -> Any:
    values = {"id": file, "bulletin": bulletin, "departments": departments}
    return session.execute(_GET_OF_DEPARTMENT, values).one_or_none()


def abandon_unused(session: Session, bulletin: str) -> None:
    """Mark the files that no version of the bulletin uses any more, so that their bytes are removed."""
    session.execute(_ABANDON_UNUSED, {"bulletin": bulletin})


def take_unused(session: Session, now: datetime) -> Sequence[str]:
    """Return the ids of files that are not needed any more, so that the gateway removes their bytes. The same ids are
    returned again until `forget` is called for them."""
    values = {"now": now, "given_up_before": now - ABANDONED_AFTER, "most": _BATCH_SIZE}
    return session.execute(_TAKE_UNUSED, values).scalars().all()


def forget(session: Session, files: Sequence[str]) -> None:
    session.execute(_FORGET, {"ids": list(files)})
