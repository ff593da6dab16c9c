"""The table of layouts. A row is never changed or deleted, so an old case prints as it did."""

from __future__ import annotations

import hashlib
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.paper_forms.layout import Layout

_LOAD: Final = text("SELECT layout FROM form_layouts WHERE sha256 = :sha256")
_ADD: Final = text("INSERT INTO form_layouts (sha256, layout) VALUES (:sha256, :layout) ON CONFLICT DO NOTHING")


def load_layout(session: Session, sha256: str) -> dict[str, Any] | None:
    """Return a `Layout` as JSON. An item's file from another installation can name one that is not here."""
    layout: dict[str, Any] | None = session.execute(_LOAD, {"sha256": sha256}).scalar()
    return layout


def add_layout(session: Session, layout: Layout) -> str:
    sha256 = hash_layout(layout)
    session.execute(_ADD, {"sha256": sha256, "layout": layout.model_dump_json()})
    return sha256


def hash_layout(layout: Layout) -> str:
    return hashlib.sha256(layout.model_dump_json().encode()).hexdigest()
