"""Which documents applicants may lack."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.questions import Document
from services.cases.documents.attachments.domain import printed_in


def list_excusable(item: Mapping[str, Any]) -> list[str]:
    """No certificate could be issued without the photo that it shows."""
    return [
        document.code
        for document in map(Document.of, item.get("documents", ()))
        if document.may_be_absent
        and document.is_required
        and document.code != printed_in(item)
        and not document.described.get("is_printed")
    ]
