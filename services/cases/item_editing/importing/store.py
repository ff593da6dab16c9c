"""The table of imports by upload. The process that works on one keeps its heartbeat fresh."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import Row, text

from chassis.db.database import Session
from chassis.domain.responses.guide_import import ImportOptions, ServiceDifference, Status, UploadReport

_STATUS = (
    "CASE WHEN status IN ('checking', 'saving') AND heartbeat_at < now() - interval '1 minute'"
    " THEN 'interrupted' ELSE status END"
)
_LOCK = text("SELECT pg_advisory_xact_lock(hashtext('guide_imports'))")
_IS_BUSY = text(f"SELECT EXISTS (SELECT FROM guide_imports WHERE {_STATUS} IN ('checking', 'saving'))")  # noqa: S608
_IS_OLD = "created_at < now() - interval '7 days'"
_DELETE_OLD = text(f"DELETE FROM guide_imports WHERE {_IS_OLD}")  # noqa: S608
_LIST_RECENT = text(
    f"SELECT CAST(id AS text) AS id, {_STATUS} AS status, options -> 'files' AS files, created_at"  # noqa: S608
    f" FROM guide_imports WHERE NOT {_IS_OLD} ORDER BY created_at DESC, id LIMIT :limit"
)
_INSERT = text(
    "INSERT INTO guide_imports (id, created_by, options, content, status)"
    " VALUES (CAST(:id AS uuid), :author, CAST(:options AS jsonb), :content, 'checking')"
)
_LOAD = text(
    f"SELECT {_STATUS} AS status, options, done, total, report,"  # noqa: S608
    " to_json(differences[CAST(:first AS integer) : CAST(:last AS integer)]) AS differences"
    " FROM guide_imports WHERE CAST(id AS text) = :id"
)
_LOAD_JOB = text("SELECT status, created_by, options, content, report FROM guide_imports WHERE id = CAST(:id AS uuid)")
_RESTART = text(
    "UPDATE guide_imports SET status = :status, created_by = :author, done = 0, total = 0, heartbeat_at = now(),"
    " options = options || CAST(:options AS jsonb) WHERE id = CAST(:id AS uuid)"
)
_HEARTBEAT = text(
    "UPDATE guide_imports SET done = :done, total = :total, heartbeat_at = now() WHERE id = CAST(:id AS uuid)"
)
_FINISH = text(
    "UPDATE guide_imports SET status = :status, report = CAST(:report AS jsonb),"
    " differences = ARRAY(SELECT json_array_elements(CAST(:differences AS json))) WHERE id = CAST(:id AS uuid)"
)


def lock(session: Session) -> None:
    session.execute(_LOCK)


def is_busy(session: Session) -> bool:
    return bool(session.execute(_IS_BUSY).scalar_one())


def insert(session: Session, upload: str, author: str, options: ImportOptions, content: bytes) -> None:
    session.execute(_DELETE_OLD)
    session.execute(_INSERT, {"id": upload, "author": author, "options": json.dumps(options), "content": content})


def load(session: Session, upload: str, offset: int, limit: int) -> Row[Any] | None:
    values = {"id": upload, "first": offset + 1, "last": offset + limit}
    return session.execute(_LOAD, values).one_or_none()


def list_recent(session: Session, limit: int) -> Sequence[Row[Any]]:
    return session.execute(_LIST_RECENT, {"limit": limit}).all()


def load_job(session: Session, upload: str) -> Row[Any]:
    return session.execute(_LOAD_JOB, {"id": upload}).one()


def restart(session: Session, upload: str, status: Status, author: str, changed_options: Mapping[str, object]) -> None:
    options = json.dumps(changed_options)
    session.execute(_RESTART, {"id": upload, "status": status, "author": author, "options": options})


def save_progress(session: Session, upload: str, done: int, total: int) -> None:
    session.execute(_HEARTBEAT, {"id": upload, "done": done, "total": total})


def finish(
    session: Session, upload: str, status: Status, report: UploadReport, differences: Sequence[ServiceDifference] = ()
) -> None:
    values = {"report": json.dumps(report), "differences": json.dumps(differences, ensure_ascii=False)}
    session.execute(_FINISH, values | {"id": upload, "status": status})
