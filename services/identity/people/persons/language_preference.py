"""Saves the language in which a person gets messages about their account. It is the one that they chose last."""

from __future__ import annotations

from onehall.contracts.errors import Fault, InvalidInput
from services.identity.core import store
from services.identity.core.accounts.domain import LOCALES
from services.identity.core.transaction import Transaction
from services.identity.people.persons.assurance_levels import require_person


def choose_language(tx: Transaction, locale: str) -> None:
    """Save the language in which the caller wants messages. Raise `InvalidInput` for an unknown language. Raise
    `NotPermitted` for machine clients, and for people who act for somebody else."""
    account = require_person(tx)
    if locale not in LOCALES:
        raise InvalidInput([Fault(pointer="/locale", rule="enum", value=list(LOCALES))])
    store.set_language(tx.session, account.subject, locale)
