"""The newest imported guide of each item that was edited here. An import skips such an item, and its editors are shown
how the guide differs from the one that they have `seen`."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session

_SAVE = text(
    """
    INSERT INTO imported_guides (code, newest, seen)
    SELECT key, value, coalesce((
        SELECT source FROM item_versions WHERE code = key AND origin = 'import' ORDER BY version DESC LIMIT 1
    ), value)
    FROM json_each(CAST(:guides AS json))
    ON CONFLICT (code) DO UPDATE SET newest = excluded.newest
    """
)
_CHANGED = text(
    "SELECT seen, newest, md5(newest::text) AS digest FROM imported_guides"
    " WHERE code = :code AND seen::jsonb <> newest::jsonb"
)
_MARK_SEEN = text("UPDATE imported_guides SET seen = newest WHERE code = :code AND md5(newest::text) = :digest")


def save(session: Session, guides: Mapping[str, Mapping[str, Any]]) -> None:
    if guides:
        session.execute(_SAVE, {"guides": json.dumps(guides, ensure_ascii=False)})


def load_changed(session: Session, code: str) -> Any:
    return session.execute(_CHANGED, {"code": code}).one_or_none()


def mark_seen(session: Session, code: str, digest: str) -> None:
    """Do nothing if another import has come since the guide with this `digest` was read."""
    session.execute(_MARK_SEEN, {"code": code, "digest": digest})
