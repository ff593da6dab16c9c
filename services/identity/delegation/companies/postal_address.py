"""The address for a company's letters, which its representative and managers keep."""

from __future__ import annotations

from services.identity.core.transaction import Transaction
from services.identity.delegation.companies.members import lock_as_manager, require_manager
from services.identity.delegation.postal_addresses import store
from services.identity.delegation.postal_addresses.domain import PURPOSE, read_address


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
