"""The tables of item drafts. A draft's row stays after it is closed, so that an item's revisions never repeat."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import fields
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.item_editing import Source, Status
from services.cases.catalogue.source.compiler import list_regions
from services.cases.item_editing.domain import Draft

MAX_UNDO_STEPS: Final = 100
IN_REVIEW: Final = ("submitted", "approved")

_READ: Final = [each.name for each in fields(Draft)]
_WRITTEN: Final = [*_READ, "department", "regions"]
# an advisory lock, because the first two writers have no row to lock
_LOCK = text("SELECT pg_advisory_xact_lock(hashtextextended('item-draft:' || :code, 0))")
_LOAD = text(f"SELECT {', '.join(_READ)} FROM item_drafts WHERE code = :code AND status <> 'unchanged'")  # noqa: S608
_SAVE = text(
    f"INSERT INTO item_drafts ({', '.join(_WRITTEN)}) VALUES ({', '.join(f':{each}' for each in _WRITTEN)})"  # noqa: S608
    f" ON CONFLICT (code) DO UPDATE SET {', '.join(f'{each} = excluded.{each}' for each in _WRITTEN)}"
)
_LIST = text(
    """
    SELECT code, source -> 'name' AS name, department, regions, status, base_versions FROM item_drafts
    WHERE department = ANY (:departments) AND status <> 'unchanged'
    UNION ALL
    SELECT code, later.source -> 'name', later.department, regions, 'approved', later.base_versions
    FROM item_scheduled_changes AS later JOIN item_drafts USING (code)
    WHERE later.department = ANY (:departments) AND status = 'unchanged' AND later.review ->> 'ended' = ''
    """
)
_IN_REVIEW = f"SELECT {', '.join(_READ)} FROM item_drafts WHERE status IN {IN_REVIEW}"  # noqa: S608
_OF_ITEMS = text(f"{_IN_REVIEW} AND CAST(base_versions AS jsonb) ?| :codes ORDER BY code")
_OF_BUNDLES = text(f"{_IN_REVIEW} AND review ->> 'awaited' <> '[]' ORDER BY code")
_HAS_SCHEDULED = text("SELECT EXISTS (SELECT FROM item_scheduled_changes WHERE code = :code)")
_NAME = text("SELECT source -> 'name' FROM item_drafts WHERE code = :code")
_REVISION = text("SELECT revision FROM item_drafts WHERE code = :code")
_SET_STATUS = text("UPDATE item_drafts SET status = :status, review = :review WHERE code = :code")
_CLOSE = text(
    "WITH forgotten AS (DELETE FROM item_draft_history WHERE code = :code)"
    " UPDATE item_drafts SET status = 'unchanged', revision = revision + 1, base = NULL WHERE code = :code"
)
_PUSH = text(
    """
    WITH forgotten AS (
        DELETE FROM item_draft_history WHERE code = :code AND revision IN (
            SELECT revision FROM item_draft_history WHERE code = :code ORDER BY revision DESC OFFSET :kept
        )
    )
    INSERT INTO item_draft_history (code, revision, source) VALUES (:code, :revision, :source)
    """
)
_POP = text(
    "DELETE FROM item_draft_history WHERE code = :code"
    " AND revision = (SELECT max(revision) FROM item_draft_history WHERE code = :code) RETURNING source"
)
_HAS_HISTORY = text("SELECT EXISTS (SELECT FROM item_draft_history WHERE code = :code)")
_SOURCE_OF_SERVICE = text(
    "SELECT source FROM published_items JOIN item_versions USING (code, version)"
    " WHERE origin <> 'import' AND source ->> 'code' = :code LIMIT 1"
)
_VERSIONS = text("SELECT code, version FROM published_items WHERE code = ANY(:codes)")


def lock(session: Session, code: str) -> None:
    session.execute(_LOCK, {"code": code})


def load(session: Session, code: str) -> Draft | None:
    row = session.execute(_LOAD, {"code": code}).one_or_none()
    return Draft(*row) if row else None


def load_name(session: Session, code: str) -> Any:
    """Return the name as it is written in a draft, also in a closed one."""
    return session.execute(_NAME, {"code": code}).scalar()


def list_drafts(session: Session, departments: list[str]) -> Sequence[Any]:
    return session.execute(_LIST, {"departments": departments}).all()


def list_in_review(session: Session, item_codes: list[str]) -> list[Draft]:
    return [Draft(*row) for row in session.execute(_OF_ITEMS, {"codes": item_codes})]


def list_awaiting_agreement(session: Session) -> list[Draft]:
    return [Draft(*row) for row in session.execute(_OF_BUNDLES)]


def get_revision(session: Session, code: str) -> int:
    return session.execute(_REVISION, {"code": code}).scalar() or 0


def save(session: Session, draft: Draft) -> None:
    values = {name: getattr(draft, name) for name in _READ}
    values |= {"department": draft.department, "regions": list_regions(draft.source)}
    session.execute(_SAVE, {name: as_json(each) if isinstance(each, dict) else each for name, each in values.items()})


def set_status(session: Session, code: str, status: Status, review: Any = None) -> None:
    session.execute(_SET_STATUS, {"code": code, "status": status, "review": as_json(review)})


def close(session: Session, code: str) -> None:
    session.execute(_CLOSE, {"code": code})


def push_history(session: Session, draft: Draft) -> None:
    values = {"code": draft.code, "revision": draft.revision, "source": as_json(draft.source)}
    session.execute(_PUSH, values | {"kept": MAX_UNDO_STEPS - 1})


def pop_history(session: Session, code: str) -> Source | None:
    source: Source | None = session.execute(_POP, {"code": code}).scalar()
    return source


def has_scheduled(session: Session, code: str) -> bool:
    return bool(session.execute(_HAS_SCHEDULED, {"code": code}).scalar())


def has_history(session: Session, code: str) -> bool:
    return bool(session.execute(_HAS_HISTORY, {"code": code}).scalar())


def load_source_of_service(session: Session, code: str) -> Source | None:
    """Find a source that has only `regions`, so that no item has its code."""
    source: Source | None = session.execute(_SOURCE_OF_SERVICE, {"code": code}).scalar()
    return source


def load_published_versions(session: Session, codes: Sequence[str]) -> dict[str, int]:
    return {row.code: row.version for row in session.execute(_VERSIONS, {"codes": codes})}


def as_json(source: Source | None) -> str:
    """Sources are also compared in this form, because `==` ignores the order of keys."""
    return json.dumps(source, ensure_ascii=False)
