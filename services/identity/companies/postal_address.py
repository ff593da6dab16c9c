"""The address for a company's letters, which its representative and managers keep."""

from __future__ import annotations

from services.identity.companies.members import lock_as_manager, require_manager
from services.identity.postal_addresses import store
from services.identity.postal_addresses.domain import PURPOSE, read_address
from services.identity.transaction import Transaction


def get_address(tx: Transaction, membership: str) -> dict[str, str] | None:
    company = require_manager(tx, membership).company
    return store.load(tx.session, tx.keys.cipher(PURPOSE), [company]).get(company)


def set_address(tx: Transaction, membership: str, address: object) -> None:
    """Save the address, or remove it if it is None."""
    company = lock_as_manager(tx, membership).company
    if address is None:
        store.remove(tx.session, company)
    else:
        store.save(tx.session, tx.keys.cipher(PURPOSE), company, read_address(address), tx.now)
