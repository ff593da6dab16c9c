"""Which documents applicants may lack."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.questions import Document
from services.cases.documents.attachments.domain import printed_in


def is_excusable(document: Document) -> bool:
    """No certificate could be issued without the photo that it shows."""
    is_asked = document.is_required or document.is_split
    return document.may_be_absent and is_asked and not document.described.get("is_printed")


def list_excusable(item: Mapping[str, Any]) -> list[str]:
    documents = map(Document.of, item.get("documents", ()))
    return [document.code for document in documents if is_excusable(document) and document.code != printed_in(item)]
