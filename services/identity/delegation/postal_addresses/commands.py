"""Reads, changes and removes the postal address of a person, and gives it to the officer who prints a letter."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from onehall.contracts import access
from onehall.contracts.actors import is_company
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core import store as identity_store
from services.identity.core.audit_log.commands import record_accesses
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction
from services.identity.delegation.postal_addresses import store
from services.identity.delegation.postal_addresses.domain import PURPOSE, read_address, require_owner_or_clerk

MAX_LETTERS = 100


def get_address(tx: Transaction) -> dict[str, str] | None:
    """Return the postal address of the person for whom the call is made, or None. If a clerk reads it, the person's
    access log gets an entry.

    Only the person themselves and a clerk who serves them at a counter may read it. Raise `NotPermitted` for others.
    """
    subject = require_owner_or_clerk(tx.actor)
    _record_clerk_access(tx, subject)
    return store.load(tx.session, tx.keys.cipher(PURPOSE), [subject]).get(subject)


def set_address(tx: Transaction, said: object) -> None:
    """Save a new postal address (`said`, as it was entered) for the person for whom the call is made. Raise
    `InvalidInput`, or the same errors as `get_address`."""
    subject = _require_writer(tx)
    address = read_address(said)
    if identity_store.get_account(tx.session, subject) is None:
        raise NotPermitted("use_postal_address")
    _record_clerk_access(tx, subject)
    store.save(tx.session, tx.keys.cipher(PURPOSE), subject, address, tx.now)


def remove_address(tx: Transaction) -> None:
    subject = _require_writer(tx)
    _record_clerk_access(tx, subject)
    store.remove(tx.session, subject)


def _require_writer(tx: Transaction) -> str:
    subject = require_owner_or_clerk(tx.actor)
    # the member at the counter may be a handler, and only managers decide where a company's letters go
    if tx.actor.is_company and not store.is_manager(tx.session, subject, tx.actor.member):
        raise NotPermitted("manage_company")
    return subject


def _record_clerk_access(tx: Transaction, subject: str) -> None:
    if tx.actor.act is not None:
        data_access = DataAccess.by(tx.actor, subject, access.CONTACT, role="clerk", purpose=access.COUNTER)
        record_accesses(tx, [replace(data_access, viewer=tx.actor.act)])


@dataclass(frozen=True, slots=True)
class Printer:
    """The officer who prints a letter, as the service `notify` has named them."""

    subject: str
    department: str
    hall: str | None = None


def list_for_letters(tx: Transaction, subjects: list[str], printer: Printer) -> dict[str, dict[str, Any]]:
    """Return the postal addresses of these people, by account, for letters that an officer (`printer`) prints now.
    People without one are left out. A company without one gets letters at its registered address.

    The access log of each person names this officer, not the client that makes the call. Raise `NotPermitted` unless
    the caller is a machine client that may read contacts.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("list_postal_addresses")
    if len(subjects) > MAX_LETTERS:
        raise InvalidInput([Fault(pointer="/subjects", rule="maxItems", value=MAX_LETTERS)])
    found = store.load(tx.session, tx.keys.cipher(PURPOSE), [each for each in subjects if is_text(each)])
    if companies := [subject for subject in subjects if is_text(subject) and is_company(subject)]:
        found = store.load_registered(tx.session, companies) | found
    record_accesses(tx, [_data_access(tx, subject, printer) for subject in found])
    return found


def _data_access(tx: Transaction, subject: str, printer: Printer) -> DataAccess:
    data_access = DataAccess.by(tx.actor, subject, access.CONTACT, role="officer", purpose=access.DELIVERY)
    return replace(data_access, viewer=printer.subject, department=printer.department, hall=printer.hall)
