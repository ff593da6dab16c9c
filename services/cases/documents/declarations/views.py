"""A declaration as plain JSON."""

from __future__ import annotations

from chassis.domain.responses.documents import DeclarationView
from chassis.util.timestamps import time_view
from services.cases.documents.declarations.domain import DECLARATION_TEXTS, Declaration


def declaration_view(declaration: Declaration, *, is_handed_in: bool) -> DeclarationView:
    """Return the declaration with the text that the applicant read."""
    return {
        "document": declaration.document,
        "words": DECLARATION_TEXTS[declaration.words],
        "at": time_view(declaration.declared_at),
        "actor": declaration.role,
        "channel": declaration.channel,
        "hall": declaration.hall,
        "is_demanded": declaration.demanded_at is not None,
        "is_handed_in": is_handed_in,
    }
