"""The numbers by which a department's list names persons and companies."""

from __future__ import annotations

from onehall.contracts import identity_documents
from onehall.contracts.credit_codes import credit_code


def normalize_listed(number: str, *, is_company: bool) -> str | None:
    """Return the stored spelling, or None. The caller says which kind it is, because one in 31 mistyped ID numbers is a
    valid credit code."""
    if is_company:
        return credit_code(number)
    document = identity_documents.recognized(number)
    return document[1] if document else None
