"""The tables of the city. Versions are only added, and the newest one is in force."""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.util import clock
from onehall.contracts.city import Directory, Kind, Site, empty_directory
from onehall.contracts.identity_verification import Requirement
from services.cases.rules.workflow.states import OPEN

_COLUMNS = "revision, directory, is_declared, undeclared_halls, site, verified_identity"
_NEWEST = text(f"SELECT {_COLUMNS} FROM city_versions ORDER BY revision DESC LIMIT 1")  # noqa: S608
_VERSION = text(f"SELECT {_COLUMNS} FROM city_versions WHERE revision = :revision")  # noqa: S608
_HAS_RECORDS = text(
    "SELECT EXISTS (SELECT FROM registries WHERE ended_at IS NULL AND cardinality(record_types) > 0)"
    " OR EXISTS (SELECT FROM record_proofs)"
)
_ADD = text(
    "INSERT INTO city_versions VALUES (:revision, CAST(:directory AS jsonb), :is_declared, CAST(:halls AS text[]),"
    " CAST(:site AS jsonb), :at, :by, :verified_identity)"
)
_PICTURE = text("SELECT content FROM city_pictures WHERE digest = :digest")
_HAS_PICTURE = text("SELECT EXISTS (SELECT FROM city_pictures WHERE digest = :digest)")
_ADD_PICTURE = text("INSERT INTO city_pictures VALUES (:digest, :content) ON CONFLICT DO NOTHING")

_FILTERS = (
    "(SELECT owner, filter FROM subscriptions WHERE ended_at IS NULL UNION ALL"
    " SELECT grantee, filter FROM agreements WHERE ended_at IS NULL AND ends_at > now()) AS filters"
)
_BOOKINGS = text(
    "SELECT hall, line, count(*) FROM tickets WHERE hall = ANY (:halls) AND state = 'booked' GROUP BY hall, line"
)
_OPEN = ", ".join(f"'{status}'" for status in OPEN)
# each half reads its own index of open cases
_OPEN_CASES = text(
    f"""
    SELECT department, department, region, item, count(*) FROM cases WHERE handler IS NULL AND status IN ({_OPEN})
    GROUP BY department, region, item
    UNION ALL SELECT department, handler, region, item, count(*) FROM cases
    WHERE handler IS NOT NULL AND status IN ({_OPEN}) GROUP BY department, handler, region, item
    """  # noqa: S608
)
_BOOKED = text("SELECT hall, item, count(*) FROM tickets WHERE state = 'booked' GROUP BY hall, item")
_OF_ITEMS = text(
    "SELECT item, count(*) AS booked FROM tickets WHERE state = 'booked' AND item = ANY (:items) GROUP BY item"
)
_USES: dict[Kind, dict[str, str]] = {
    "regions": {
        "cases": "SELECT unnest(ARRAY[region, left(region, 6)]) FROM cases",
        "subscriptions": f"SELECT jsonb_array_elements_text(filter -> 'regions') FROM {_FILTERS}",  # noqa: S608
    },
    "departments": {
        "cases": "SELECT department FROM cases UNION ALL SELECT handler FROM cases UNION ALL"
        " SELECT department FROM opinions",
        "subscriptions": f"SELECT jsonb_array_elements_text(filter -> 'departments' || to_jsonb(owner))"  # noqa: S608
        f" FROM {_FILTERS}",
    },
    "offices": {"cases": "SELECT department || '.' || left(region, 6) FROM cases"},
    "halls": {"cases": "SELECT filed_hall FROM cases UNION ALL SELECT hall FROM case_history"},
}
"""Statements that list the codes which stored data uses, by what uses them."""


@dataclass(frozen=True, slots=True)
class Version:
    """Revision 0 is the empty city of a new platform. A `directory` of None stands for the shipped places file."""

    revision: int = 0
    directory: Directory | None = field(default_factory=empty_directory)
    is_declared: bool = False
    undeclared_halls: list[str] = field(default_factory=list)
    site: Site = field(default_factory=Site)
    verified_identity: Requirement | None = None


def load_newest(session: Session) -> Version:
    row = session.execute(_NEWEST).one_or_none()
    return Version(*row) if row else Version()


def load(session: Session, revision: int) -> Version:
    row = session.execute(_VERSION, {"revision": revision}).one_or_none()
    return Version(*row) if row else Version()


def add(session: Session, version: Version, by: str) -> None:
    directory = None if version.directory is None else json.dumps(version.directory, ensure_ascii=False)
    values = {"revision": version.revision, "is_declared": version.is_declared, "halls": version.undeclared_halls}
    documents = {"directory": directory, "site": json.dumps(version.site, ensure_ascii=False)}
    session.execute(
        _ADD, values | documents | {"at": clock.now(), "by": by, "verified_identity": version.verified_identity}
    )


def find_uses(session: Session, kind: Kind, codes: Collection[str]) -> dict[str, str]:
    """Return those of the codes that cases or subscriptions use, with what uses them. This reads all cases, so it is
    only for the rare deletion."""
    found: dict[str, str] = {}
    for user, listed in _USES.get(kind, {}).items() if codes else ():
        statement = text(f"SELECT DISTINCT code FROM ({listed}) AS used (code) WHERE code = ANY (:codes)")  # noqa: S608
        found = dict.fromkeys(session.execute(statement, {"codes": list(codes)}).scalars(), user) | found
    return found


def count_bookings(session: Session, halls: Collection[str]) -> dict[tuple[str, str], int]:
    """Count the open bookings by hall and line."""
    return {(hall, line): count for hall, line, count in session.execute(_BOOKINGS, {"halls": list(halls)})}


def count_open_cases(session: Session) -> Sequence[Any]:
    """Return rows of the competent department, the handling one, the region, the item and the number of open cases."""
    return session.execute(_OPEN_CASES).all()


def count_bookings_by_item(session: Session) -> dict[tuple[str, str | None], int]:
    return {(hall, item): count for hall, item, count in session.execute(_BOOKED)}


def count_bookings_of(session: Session, items: Collection[str]) -> Counter[str]:
    """Count the bookings that withdrawing each of these items would cancel."""
    counts: Counter[str] = Counter()
    if items:
        counts.update({row.item: row.booked for row in session.execute(_OF_ITEMS, {"items": list(items)})})
    return counts


def load_picture(session: Session, digest: str) -> bytes | None:
    content = session.execute(_PICTURE, {"digest": digest}).scalar_one_or_none()
    return None if content is None else bytes(content)


def has_picture(session: Session, digest: str) -> bool:
    return bool(session.execute(_HAS_PICTURE, {"digest": digest}).scalar_one())


def add_pictures(session: Session, pictures: Mapping[str, bytes]) -> None:
    for digest, content in pictures.items():
        session.execute(_ADD_PICTURE, {"digest": digest, "content": content})


def has_records(session: Session) -> bool:
    return bool(session.execute(_HAS_RECORDS).scalar_one())
