"""The downloads of a result, and the hashes of the PDFs that were given out."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import Row, text

from chassis.db.database import Session

_SAVE_DOCUMENT = text(
    "INSERT INTO result_documents (result, language, sha256, made_at)"
    " VALUES (CAST(:result AS uuid), :language, decode(CAST(:sha256 AS text), 'hex'), :now) ON CONFLICT DO NOTHING"
)
_DOCUMENTS = text(
    "SELECT language, encode(sha256, 'hex') AS sha256 FROM result_documents WHERE result = CAST(:result AS uuid)"
    " ORDER BY made_at DESC, language, sha256 LIMIT :most"
)
_ADD_DOWNLOAD = text(
    "INSERT INTO result_downloads (result, at, channel, actor, actor_subject, language, hall)"
    " VALUES (CAST(:result AS uuid), :at, :channel, :actor, :actor_subject, :language, :hall)"
)
_DOWNLOADS = text(
    "SELECT at, channel, actor, language, hall FROM result_downloads WHERE result = CAST(:result AS uuid)"
    " ORDER BY at DESC, id DESC LIMIT :most"
)


def save_document(session: Session, result: str, language: str, sha256: str, now: datetime) -> None:
    """Save the hexadecimal `sha256` of a PDF that was given out."""
    session.execute(_SAVE_DOCUMENT, {"result": result, "language": language, "sha256": sha256, "now": now})


def list_documents(session: Session, result: str, limit: int) -> list[Row[Any]]:
    return list(session.execute(_DOCUMENTS, {"result": result, "most": limit}))


def add_download(session: Session, download: Mapping[str, Any]) -> None:
    session.execute(_ADD_DOWNLOAD, dict(download))


def list_downloads(session: Session, result: str, limit: int) -> list[Row[Any]]:
    """List the downloads of a result, the newest first."""
    return list(session.execute(_DOWNLOADS, {"result": result, "most": limit}))
