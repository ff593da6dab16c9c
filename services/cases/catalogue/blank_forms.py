"""Reads the blanks and samples of forms. The catalogue has them in memory, so that they cost a page nothing."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.responses.documents import FormFile

_ATTACHED = text(
    "SELECT item, document, kind, name, media_type, length FROM blank_forms"
    " WHERE discard_at IS NULL AND item = coalesce(:item, item)"
)


BlankForms = Mapping[tuple[str, str], Mapping[str, FormFile]]
"""The files by the codes of item and document, and then by their kind: `blank` or `sample`."""


def load_blank_forms(session: Session, item: str | None = None) -> BlankForms:
    """Return the files of one item, or of all."""
    found: dict[tuple[str, str], dict[str, FormFile]] = {}
    for code, document, kind, name, media_type, length in session.execute(_ATTACHED, {"item": item}):
        file = FormFile(name=name, media_type=media_type, length=length, path=f"/items/{code}/forms/{document}/{kind}")
        found.setdefault((code, document), {})[kind] = file
    return found


def with_blank_forms(description: dict[str, Any], files: BlankForms) -> dict[str, Any]:
    """Return the description with `blank` and `sample` in the documents that have them."""
    if not files or "documents" not in description:
        return description

    def files_of(document: Mapping[str, Any]) -> Mapping[str, FormFile]:
        # the documents of a joint item name the parts that ask for them
        item = document["items"][0]["item"] if "items" in document else description["code"]
        return files.get((item, document["code"]), {}) if document.get("is_form") else {}

    return description | {"documents": [{**each, **files_of(each)} for each in description["documents"]]}
