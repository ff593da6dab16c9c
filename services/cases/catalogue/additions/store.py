"""Writes the table of additions. `links.store` loads them with all else that the compiler needs."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from services.cases.catalogue.additions.model import NO_ADDITIONS, Additions

_DELETE: Final = text("DELETE FROM service_additions WHERE item = ANY(:items)")
_ADD: Final = text("INSERT INTO service_additions SELECT key, value FROM json_each(CAST(:rows AS json))")
_WITHOUT_BENEFIT: Final = text(
    """
    SELECT code FROM service_additions JOIN published_items ON code = item JOIN item_versions USING (code, version)
    WHERE additions #>> '{form,code}' = ANY(:forms) AND content #> '{result,benefit}' IS NULL
    ORDER BY code
    """
)


def list_without_benefit(session: Session, forms: list[str]) -> list[str]:
    """Return the services that were published with one of these forms before an item could name its benefit."""
    return list(session.execute(_WITHOUT_BENEFIT, {"forms": forms}).scalars())


def save(session: Session, changes: Mapping[str, Additions]) -> None:
    rows = {item: asdict(additions) for item, additions in changes.items() if additions != NO_ADDITIONS}
    session.execute(_DELETE, {"items": list(changes)})
    session.execute(_ADD, {"rows": json.dumps(rows)})
