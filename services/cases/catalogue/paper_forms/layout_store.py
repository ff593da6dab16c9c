"""The table of layouts. A row is never changed or deleted, so an old case prints as it did."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.paper_forms.layout import Layout

_LOAD: Final = text("SELECT layout FROM form_layouts WHERE sha256 = :sha256")
_ADD: Final = text("INSERT INTO form_layouts (sha256, layout) VALUES (:sha256, :layout) ON CONFLICT DO NOTHING")
_STORED: Final = text("SELECT sha256 FROM form_layouts WHERE sha256 = ANY(:hashes)")


@dataclass(frozen=True, slots=True)
class RenamedLayout:
    """A stored layout with the names that one service has for its questions."""

    original: str
    names: Mapping[str, str]

    @property
    def sha256(self) -> str:
        """It is the hash of what determines the content, so that an import compiles without loading any layout."""
        return hashlib.sha256(json.dumps([self.original, self.names], sort_keys=True).encode()).hexdigest()


def load_layout(session: Session, sha256: str) -> dict[str, Any] | None:
    """Return a `Layout` as JSON. An item's file from another installation can name one that is not here."""
    layout: dict[str, Any] | None = session.execute(_LOAD, {"sha256": sha256}).scalar()
    return layout


def add_layout(session: Session, layout: Layout) -> str:
    sha256 = hash_layout(layout)
    session.execute(_ADD, {"sha256": sha256, "layout": layout.model_dump_json()})
    return sha256


def add_renamed(session: Session, layouts: Iterable[RenamedLayout]) -> None:
    needed = {layout.sha256: layout for layout in layouts}
    if not needed:
        return
    for sha256 in needed.keys() - session.execute(_STORED, {"hashes": list(needed)}).scalars():
        layout = session.execute(_LOAD, {"sha256": needed[sha256].original}).scalar_one()
        for slot in layout["slots"]:
            slot["question"] = needed[sha256].names[slot["question"]]
        session.execute(_ADD, {"sha256": sha256, "layout": json.dumps(layout, ensure_ascii=False)})


def hash_layout(layout: Layout) -> str:
    return hashlib.sha256(layout.model_dump_json().encode()).hexdigest()
