"""What a draft is published with, and whom it waits for."""

from __future__ import annotations

from services.cases.item_editing.store import Draft
from services.cases.transaction import Transaction


def prepare(tx: Transaction, draft: Draft) -> None:
    """Propose the changes that this draft needs in other items, before it is checked for submitting."""


def companions(tx: Transaction, draft: Draft) -> list[Draft]:
    """Return the other drafts that are checked with this one, and published with it once all are approved."""
    return []


def awaited(tx: Transaction, draft: Draft) -> list[str]:
    """Return the departments that have yet to agree."""
    return []
