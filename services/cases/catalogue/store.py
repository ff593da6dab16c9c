"""The tables of the catalogue. Versions are only added; a second table says which version is published."""

from __future__ import annotations

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.region_code import RegionCode, are_different_townships
from services.cases.catalogue.in_memory import WITHDRAWN
from services.cases.catalogue.result_fields import granted_in

_REVISION = text("SELECT revision FROM catalogue_revision")
_LOCK = text("SELECT revision FROM catalogue_revision FOR UPDATE")
_INCREMENT = text("UPDATE catalogue_revision SET revision = revision + 1 RETURNING revision")
_PUBLISHED_VERSIONS = text(
    "SELECT code, version, v.origin, v.digest, v.origin = 'file' AND v.content -> 'withdrawn' IS NOT NULL,"
    # an imported item begins closed, which saves decompressing thousands of contents
    " (v.origin <> 'import' OR v.version > 1) AND v.content -> 'online' = 'true',"
    " (v.origin <> 'import' OR v.version > 1) AND v.content ? 'form'"
    " FROM published_items JOIN item_versions v USING (code, version)"
)
_PUBLISHED = text("SELECT code, version FROM published_items")
_STILL_SHIPPED = text(
    "SELECT code FROM published_items JOIN item_versions USING (code, version) WHERE origin = 'shipped' ORDER BY code"
)
_RESULTS_OUTSIDE_FAMILIES = text(
    "SELECT jsonb_path_query(content, '$.result ? (@.electronic == true && !exists(@.effect)).code')"
    " FROM published_items JOIN item_versions USING (code, version)"
)
_HAS_ITEMS = text("SELECT EXISTS (SELECT FROM published_items)")
_CONTENTS = text(
    "SELECT v.content FROM item_versions v"
    " JOIN jsonb_to_recordset(CAST(:requested AS jsonb)) AS requested(code text, version integer) USING (code, version)"
)
_SOURCES = text(
    "SELECT code, source FROM published_items JOIN item_versions USING (code, version)"
    " WHERE code = ANY(:codes) AND source IS NOT NULL"
)
_NEWEST_SOURCE = text(
    """
    SELECT source FROM (
        SELECT code, source, published_at, lag(source::text) OVER (PARTITION BY code ORDER BY version) AS previous
        FROM item_versions WHERE code = ANY(:codes)
    ) AS versions
    WHERE source::text IS DISTINCT FROM previous ORDER BY published_at DESC, code LIMIT 1
    """
)
_OLDEST_FIRST = text(
    "SELECT code FROM item_versions WHERE code = ANY(:codes) GROUP BY code ORDER BY min(published_at), code"
)
_EVER_IMPORTED = text("SELECT DISTINCT code FROM item_versions WHERE code = ANY(:codes) AND origin = 'import'")
_NEW_SINCE = text(
    "SELECT code FROM item_versions GROUP BY code"
    " HAVING min(published_at) >= :since AND NOT bool_or(content -> 'online' = 'true')"
)
_VERSION = text("SELECT content FROM item_versions WHERE code = :code AND version = :version")
_LAST_OPEN = text(
    "SELECT content, origin FROM item_versions WHERE code = :code AND content -> 'withdrawn' IS NULL"
    " ORDER BY version DESC LIMIT 1"
)
_OPEN_BUNDLES = text(
    "SELECT content FROM published_items JOIN item_versions USING (code, version)"
    " WHERE CASE WHEN origin <> 'import' THEN content ? 'parts' AND content -> 'online' = 'true' END"
)
_AS_LAST_OFFERED = text(
    """
    WITH bundle AS (
        SELECT content, published_at FROM item_versions WHERE code = :code AND content ? 'parts'
        -- one that was never open counts from its first version
        ORDER BY CASE WHEN content -> 'online' = 'true' THEN -version END, version LIMIT 1
    )
    SELECT content FROM bundle
    UNION ALL SELECT part.content FROM bundle, jsonb_array_elements(bundle.content -> 'parts') AS entry, LATERAL (
        SELECT content FROM item_versions
        WHERE code = entry ->> 'item' AND published_at <= bundle.published_at ORDER BY version DESC LIMIT 1
    ) AS part
    """
)
_SYSTEMS = text(
    "SELECT item, system, department, area, township FROM system_choices"
    " JOIN case_staff ON subject = system AND is_system"
)
_CLIENTS = text(
    """
    SELECT item, array_agg(client) AS clients FROM (
        SELECT item, coalesce(name, system) AS client FROM system_choices LEFT JOIN case_staff ON subject = system
        UNION SELECT unnest(items), partner FROM filing_agreements WHERE ended_at IS NULL AND ends_at > :now
    ) AS users WHERE item = ANY(:codes) GROUP BY item
    """
)
_ORDER = "order"
_BATCH_SIZE = 500
"""The number of rows in one statement. A round trip for each row would take longer than the rest of the import."""

_ADD = text(
    """
    WITH added AS (
        INSERT INTO item_versions (code, version, origin, content, digest, source, published_at)
        SELECT content ->> 'code', (content ->> 'version')::integer, origin, content, decode(digest, 'hex'), source, :at
        FROM json_to_recordset(CAST(:rows AS json)) AS new(content jsonb, digest text, origin text, source json)
        RETURNING code, version
    )
    INSERT INTO published_items (code, version) SELECT code, version FROM added
    ON CONFLICT (code) DO UPDATE SET version = excluded.version
    """
)


@dataclass(frozen=True, slots=True)
class PublishedVersion:
    """The published version of an item: its number, its origin, and the hash of its content."""

    version: int
    origin: str
    digest: bytes
    is_withdrawn: bool = False
    is_online: bool = False
    has_form: bool = False


@dataclass(frozen=True, slots=True)
class NewVersion:
    """A version to save. It has no source if it was written in the long form."""

    description: dict[str, Any]
    digest: bytes
    origin: str
    source: dict[str, Any] | None = None


@dataclass(frozen=True, slots=True)
class ChosenSystem:
    """A department's own case system that gets the new cases of an item. The codes of its regions begin with `area`."""

    system: str
    department: str
    area: str
    township: str | None

    def serves(self, region: str) -> bool:
        return region.startswith(self.area) and not are_different_townships(self.township, RegionCode(region).township)


def list_systems(session: Session) -> dict[str, ChosenSystem]:
    """Return the systems that departments have chosen, by the codes of the items."""
    return {item: ChosenSystem(*chosen) for item, *chosen in session.execute(_SYSTEMS)}


def list_clients(session: Session, codes: Iterable[str], now: datetime) -> dict[str, list[str]]:
    """Return the names of the departments' systems and of the partners that use these items, by item."""
    return {row.item: sorted(row.clients) for row in session.execute(_CLIENTS, {"codes": list(codes), "now": now})}


def list_ever_imported(session: Session, codes: Iterable[str]) -> set[str]:
    return set(session.execute(_EVER_IMPORTED, {"codes": list(codes)}).scalars())


def list_new_since(session: Session, since: datetime) -> set[str]:
    """Return the items that were first published since then, and have never been open."""
    return set(session.execute(_NEW_SINCE, {"since": since}).scalars())


def get_revision(session: Session) -> int:
    return int(session.execute(_REVISION).scalar_one())


def lock(session: Session) -> int:
    """Lock the revision, so that only one process publishes at a time."""
    return int(session.execute(_LOCK).scalar_one())


def increment_revision(session: Session) -> int:
    return int(session.execute(_INCREMENT).scalar_one())


def load_published_versions(session: Session) -> dict[str, PublishedVersion]:
    return {
        code: PublishedVersion(version, origin, bytes(digest), *flags)
        for code, version, origin, digest, *flags in session.execute(_PUBLISHED_VERSIONS)
    }


def list_published(session: Session) -> list[tuple[str, int]]:
    return [(code, version) for code, version in session.execute(_PUBLISHED)]


def list_still_shipped(session: Session) -> list[str]:
    """Return the codes of the shipped items that the city has neither changed nor withdrawn."""
    return list(session.execute(_STILL_SHIPPED).scalars())


def list_results_outside_families(session: Session) -> set[str]:
    """Return the codes of the published electronic results that have no effect."""
    return set(session.execute(_RESULTS_OUTSIDE_FAMILIES).scalars())


def has_items(session: Session) -> bool:
    return bool(session.execute(_HAS_ITEMS).scalar_one())


def load_versions(session: Session, keys: Sequence[tuple[str, int]]) -> list[dict[str, Any]]:
    """Return the contents of these versions of items, in no particular order."""
    if not keys:
        return []
    rows = json.dumps([{"code": code, "version": version} for code, version in keys])
    return [_loaded(content) for content in session.execute(_CONTENTS, {"requested": rows}).scalars()]


def load_version(session: Session, code: str, version: int) -> dict[str, Any] | None:
    content: dict[str, Any] | None = session.execute(_VERSION, {"code": code, "version": version}).scalar_one_or_none()
    return None if content is None else _loaded(content)


def load_sources(session: Session, codes: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the sources of those published items that have one. Siblings from one file all have the whole source."""
    return {row.code: row.source for row in session.execute(_SOURCES, {"codes": list(codes)})}


def load_newest_source(session: Session, codes: Sequence[str]) -> dict[str, Any] | None:
    """Return the source that was written last for these siblings. One that was withdrawn or dropped has an old one."""
    source: dict[str, Any] | None = session.execute(_NEWEST_SOURCE, {"codes": codes}).scalar_one_or_none()
    return source


def list_oldest_first(session: Session, codes: Sequence[str]) -> list[str]:
    return list(session.execute(_OLDEST_FIRST, {"codes": codes}).scalars()) if codes else []


def load_last_open(session: Session, code: str) -> tuple[dict[str, Any], str]:
    """Return the content and the origin of an item's last version before it was withdrawn."""
    content, origin = session.execute(_LAST_OPEN, {"code": code}).one()
    return _loaded(content), origin


def load_open_bundles(session: Session) -> dict[str, dict[str, Any]]:
    return {content["code"]: _loaded(content) for content in session.execute(_OPEN_BUNDLES).scalars()}


def load_as_last_offered(session: Session, bundle: str) -> dict[str, dict[str, Any]]:
    """Return the last open version of a bundle, and its parts as they were when that was published, by their codes."""
    contents = session.execute(_AS_LAST_OFFERED, {"code": bundle}).scalars()
    return {content["code"]: _loaded(content) for content in contents}


def add_versions(session: Session, versions: Sequence[NewVersion], at: datetime) -> None:
    """Save new versions, and publish them."""
    for begin in range(0, len(versions), _BATCH_SIZE):
        rows = [
            {
                "content": _stored(new.description),
                "digest": new.digest.hex(),
                "origin": new.origin,
                "source": new.source,
            }
            for new in versions[begin : begin + _BATCH_SIZE]
        ]
        session.execute(_ADD, {"rows": json.dumps(rows, ensure_ascii=False), "at": at})


def _stored(content: dict[str, Any]) -> dict[str, Any]:
    """Return the content with a list of its granted fields, because `jsonb` does not keep the order of keys.

    A withdrawn joint item has its parts under `withdrawn`.
    """
    if WITHDRAWN in content and "parts" in content:
        rest = {name: value for name, value in content.items() if name != "parts"}
        return rest | {WITHDRAWN: content[WITHDRAWN] | {"parts": content["parts"]}}
    names = list(granted_in(content))
    if len(names) < 2:
        return content
    return content | {"result": content["result"] | {"granted": content["result"]["granted"] | {_ORDER: names}}}


def _loaded(content: dict[str, Any]) -> dict[str, Any]:
    """Undo `_stored`. A version without such a list stays in the database's order."""
    if "parts" in content.get(WITHDRAWN, ()):
        content["parts"] = content[WITHDRAWN].pop("parts")
    granted = content.get("result", {}).get("granted", {})
    if _ORDER in granted:
        granted["properties"] = {name: granted["properties"][name] for name in granted.pop(_ORDER)}
    return content
