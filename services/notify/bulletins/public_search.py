"""Searches the bulletins that everybody may read, with filters, facets and cursor pagination. Each bulletin has a list
of its previous versions."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.search_filter import encode_search, matches_search
from services.notify.city import current_successors, list_inherited

MAX_TOPICS: Final = 30
"""How many topics are offered to readers for filtering bulletins. The most frequent ones are taken."""

_PUBLIC = """
    FROM bulletins b JOIN bulletin_versions v ON v.bulletin = b.id AND v.version = b.public
    WHERE b.withdrawn_at IS NULL
"""
_SHOWN = """
    SELECT CAST(b.id AS text) AS id, b.department, b.published_at, b.updated_at, b.withdrawn_at, b.reason,
        v.version, v.content, v.published_at AS version_published_at
"""
_LIST = text(
    f"""
    {_SHOWN} {_PUBLIC}
        AND (CAST(:department AS text) IS NULL OR b.department = ANY (:departments))
        AND (CAST(:kind AS text) IS NULL OR v.content ->> 'kind' = :kind)
        AND (CAST(:topic AS text) IS NULL OR jsonb_exists(v.content -> 'topics', :topic))
        AND (CAST(:item AS text) IS NULL OR jsonb_exists(v.content -> 'items', :item))
        AND {matches_search("v.words")}
        AND (CAST(:at AS timestamptz) IS NULL OR (b.updated_at, b.id) < (:at, CAST(:id AS uuid)))
    ORDER BY b.updated_at DESC, b.id DESC LIMIT :limit
    """
)
_GET = text(
    f"""
    {_SHOWN} FROM bulletins b JOIN bulletin_versions v ON v.bulletin = b.id AND v.status = 'published'
    WHERE b.id = CAST(:id AS uuid) AND v.version = coalesce(:version, b.public)
    """
)
_VERSIONS = text(
    "SELECT version, published_at FROM bulletin_versions WHERE bulletin = :id AND status = 'published' ORDER BY version"
)
_DEPARTMENTS = text(f"SELECT DISTINCT b.department {_PUBLIC} ORDER BY 1")
_TOPICS = text(
    f"""
    WITH used AS (SELECT jsonb_array_elements_text(v.content -> 'topics') AS topic {_PUBLIC})
    SELECT topic FROM used GROUP BY topic ORDER BY count(*) DESC, topic LIMIT :most
    """  # noqa: S608
)


@dataclass(frozen=True, slots=True)
class Filters:
    """The filters of a search for bulletins. A field that is None sets no condition. A bulletin must match all words
    of `q`. A `department` also finds the bulletins that it has inherited."""

    q: str | None = None
    kind: str | None = None
    department: str | None = None
    topic: str | None = None
    item: str | None = None


def list_rows(session: Session, filters: Filters, after: tuple[datetime, str] | None, limit: int) -> Sequence[Any]:
    """List the public bulletins that fit the search. Those that were published or corrected last come first."""
    at, bulletin = after or (None, None)
    values = {name: getattr(filters, name) for name in ("kind", "department", "topic", "item")}
    values["departments"] = list_inherited(filters.department or "")
    values["search"] = encode_search(filters.q)
    return session.execute(_LIST, values | {"at": at, "id": bulletin, "limit": limit}).all()


def get_row(session: Session, bulletin: str, version: int | None) -> Any:
    return session.execute(_GET, {"id": bulletin, "version": version}).one_or_none()


def list_versions(session: Session, bulletin: str) -> Sequence[Any]:
    return session.execute(_VERSIONS, {"id": bulletin}).all()


def list_facets(session: Session) -> dict[str, list[str]]:
    """Return the departments and topics by which readers can filter the bulletins."""
    successors = current_successors()
    return {
        "departments": sorted({successors.current(code, None) for code in session.execute(_DEPARTMENTS).scalars()}),
        "topics": list(session.execute(_TOPICS, {"most": MAX_TOPICS}).scalars()),
    }
