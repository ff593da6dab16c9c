"""Which imported lists have a service. A service without a row belongs to the list of imports without a name."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session

UNNAMED: Final = ""
UNKNOWN: Final = "UNKNOWN"
"""Has the services whose list is in doubt, until a list takes them. No entered name is stored with capitals."""

_LOAD = text("SELECT code, list_name FROM listed_items")
# A named list takes new services from the unnamed one, which may never be imported again. If it is, it takes them back.
_ADD_TO_NAMED = text(
    """
    WITH added AS (
        INSERT INTO listed_items (code, list_name) SELECT unnest(CAST(:codes AS text[])), :name
        ON CONFLICT DO NOTHING RETURNING code
    )
    DELETE FROM listed_items WHERE list_name = '' AND code IN (SELECT code FROM added)
    """
)
_ADD_TO_UNNAMED = text(
    "INSERT INTO listed_items (code, list_name) SELECT DISTINCT code, '' FROM listed_items WHERE code = ANY(:codes)"
    " ON CONFLICT DO NOTHING"
)
_LEAVE = text(
    """
    DELETE FROM listed_items AS own WHERE code = ANY(:codes) AND list_name = :name
        AND EXISTS (SELECT FROM listed_items AS other WHERE other.code = own.code AND other.list_name <> :name)
    """
)


def load(session: Session) -> dict[str, set[str]]:
    """Return the names of the lists that have each service, by its code."""
    lists = defaultdict(set)
    for row in session.execute(_LOAD):
        lists[row.code].add(row.list_name)
    return dict(lists)


def add(session: Session, name: str, codes: Collection[str]) -> None:
    session.execute(_ADD_TO_NAMED if name else _ADD_TO_UNNAMED, {"name": name, "codes": list(codes)})
    leave(session, UNKNOWN, codes)


def leave(session: Session, name: str, codes: Collection[str]) -> None:
    """Take services from a list, if another has them. The last list keeps a service, so that it can withdraw it."""
    session.execute(_LEAVE, {"name": name, "codes": list(codes)})
