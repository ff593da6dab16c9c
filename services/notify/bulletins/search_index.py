"""Builds the search index: the words by which a search finds bulletins about changed service items.

These bulletins contain the name of the item, which another service knows and may change. So their words are written
later than the bulletin, outside its transaction, and again when the name has changed.
"""

from __future__ import annotations

from typing import Any

from sqlalchemy import text

from chassis.db.database import Database
from services.notify.bulletins.item_change_rendering import texts_of_change
from services.notify.bulletins.validation import CHANGE, search_text_of
from services.notify.bulletins.views import NamesOf

# bulletins that say the same have the same words, so they are written together
_FIND = text(
    """
    SELECT DISTINCT content -> 'items' ->> 0 AS item, content -> 'changes' AS changes, words
    FROM bulletin_versions WHERE content ->> 'kind' = :kind
    """
)
_SAVE = text(
    """
    UPDATE bulletin_versions SET words = :words
    WHERE content ->> 'kind' = :kind AND content -> 'items' ->> 0 = :item AND words = :former
        AND content -> 'changes' = to_jsonb(CAST(:changes AS text[]))
    """
)


def index_changes(database: Database, names_of: NamesOf) -> None:
    """Write the search words of bulletins about changed service items, where they are missing or contain a previous
    name of the item."""
    with database.transaction() as session:
        found = session.execute(_FIND, {"kind": CHANGE}).all()
    changed = [values for row in found if (values := _outdated(row, names_of))]
    if not changed:
        return
    with database.transaction() as session:
        session.execute(_SAVE, changed)


def _outdated(row: Any, names_of: NamesOf) -> dict[str, Any] | None:
    names = names_of(row.item)
    if row.words and not names:
        # the name cannot be read now, so the words stay as they are
        return None
    words = search_text_of({"texts": texts_of_change(row.item, row.changes, names), "topics": []})
    if words == row.words:
        return None
    return {"kind": CHANGE, "item": row.item, "changes": row.changes, "former": row.words, "words": words}
