"""Finds open services whose cases are filed without a required document, because nobody provides it."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.diagnostics.findings import Finding, State
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.validation.unprovided_documents import list_unprovided

# imported guides ask the applicant for everything, which saves decompressing thousands of contents
_WRITTEN: Final = text(
    "SELECT content FROM published_items JOIN item_versions USING (code, version) WHERE origin <> 'import'"
)


def find() -> list[Finding]:
    with cases_database().transaction() as session:
        catalogue = Catalogue(map(ServiceItem, session.execute(_WRITTEN).scalars()))
    names = [
        f"{item.code} ({document.name['zh-Hans']})"
        for item in catalogue.all()
        for document in list_unprovided(item, catalogue)
        if item.is_online and document.is_required
    ]
    if not names:
        return []
    return [Finding(State.NOTE, "documents-unprovided", {"count": len(names), "items": ", ".join(names)})]
