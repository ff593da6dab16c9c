"""Syncs an account's name when it has changed at an upstream (an external login)."""

from __future__ import annotations

from dataclasses import replace

from onehall.contracts import typed
from services.identity.authentication.upstreams.base import Person
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers import store as persons
from services.identity.core.transaction import Transaction
from services.identity.login.pending_upstream_logins import document_of
from services.identity.people.persons.id_documents import name_errors


def sync_name(tx: Transaction, account: Account, person: Person) -> Account:
    """Give the account the name that the upstream sends, if the upstream is a source for it. Return the account."""
    name = typed.text(person.name)
    if not name or name == account.name or name_errors(name) or not _is_source(tx, account, person):
        return account
    if account.name in ("".join(name.split()), "".join(reversed(name.split()))):
        # the same Chinese name, from a provider that joins its parts in the Western way and does not send them
        return account
    identity_store.set_name(tx.session, account.subject, name)
    return replace(account, name=name)


def _is_source(tx: Transaction, account: Account, person: Person) -> bool:
    """A checked name changes only with the same checked document. A name that nobody has checked follows the upstream
    if it came from there, which is so if the account has no password."""
    document = document_of(person)
    if document is not None:
        return persons.get_confirmed(tx.session, tx.keys.vault, account.subject, document[0]) == document[1]
    return (
        account.assurance < CHECKED
        and identity_store.get_hash(tx.session, account.subject) == password_hashing.DUMMY_HASH
    )
