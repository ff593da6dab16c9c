"""A declaration as plain JSON."""

from __future__ import annotations

from typing import Any

from chassis.util.timestamps import time_view
from services.cases.documents.declarations.domain import DECLARATION_TEXTS, Declaration


def declaration_view(declaration: Declaration) -> dict[str, Any]:
    """Return the declaration with the text that the applicant read."""
    return {
        "document": declaration.document,
        "words": DECLARATION_TEXTS[declaration.words],
        "at": time_view(declaration.declared_at),
        "actor": declaration.role,
        "channel": declaration.channel,
        "hall": declaration.hall,
        "is_demanded": declaration.demanded_at is not None,
    }
