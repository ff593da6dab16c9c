"""Finds open services whose cases are filed without a required document, because nobody provides it."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.validation.unprovided_documents import list_unprovided

# imported guides ask the applicant for everything, so thousands of items need no check
_WRITTEN: Final = text(
    "SELECT code FROM published_items JOIN item_versions USING (code, version) WHERE origin <> 'import'"
)


def find(session: Session, catalogue: Catalogue) -> list[Finding]:
    written = set(session.execute(_WRITTEN).scalars())
    names = [
        f"{item.code} ({document.name['zh-Hans']})"
        for item in sliced(catalogue.all())
        if item.code in written and item.is_online
        for document in list_unprovided(item, catalogue)
        if document.is_required
    ]
    if not names:
        return []
    return [Finding(State.NOTE, "documents-unprovided", {"count": len(names), "items": ", ".join(names)})]
