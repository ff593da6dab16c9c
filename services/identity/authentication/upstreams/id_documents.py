"""Reads the identity documents that an upstream names."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from onehall.contracts import identity_documents


def document_among(kinds: Iterable[str], number: Any) -> tuple[str, str] | None:
    """Return the first of our `kinds` of documents that may have this number, and the number. Return None if there is
    none."""
    if not isinstance(number, str):
        return None
    return next(((kind, number) for kind in kinds if identity_documents.spelled(kind, number)), None)
