"""Saves whether a person wants larger text on the pages. It applies wherever they sign in."""

from __future__ import annotations

from services.identity.core import store
from services.identity.core.transaction import Transaction
from services.identity.people.persons.assurance_levels import require_person


def choose_text_size(tx: Transaction, is_large: bool) -> None:
    """Save whether the caller wants larger text on the pages. Raise `NotPermitted` for machine clients, and for people
    who act for somebody else."""
    store.set_large_text(tx.session, require_person(tx).subject, is_large=bool(is_large))
