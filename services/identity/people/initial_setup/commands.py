"""The link that creates the first operator. The command line prints it, and whoever opens it chooses a user name and a
password. Only the hash of its code is stored."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Final

from chassis.db import change_log
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, NotFound
from services.identity.core.account_creation import register_account
from services.identity.core.accounts.domain import Account
from services.identity.core.accounts.roles import OPERATOR, Post
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers.domain import Particulars
from services.identity.core.transaction import Call, Transaction
from services.identity.people.initial_setup import store
from services.identity.people.staff.commands import record_change
from services.identity.people.staff.import_validation import MAX_NAME

LINK_HOURS: Final = 24


def issue_link(tx: Transaction) -> str | None:
    """Return the code of a new link, which replaces an earlier one. Return None if there is an operator already."""
    store.lock_links(tx.session)
    store.delete_link(tx.session)
    if store.has_operator(tx.session):
        return None
    code = new_secret()
    store.add_link(tx.session, hash_secret(code), tx.now + timedelta(hours=LINK_HOURS))
    change_log.record(tx.session, "link", "first operator", "printed", tx.actor.subject)
    return code


def require_link(tx: Transaction, code: str) -> None:
    """Raise `NotFound` unless the link works. No rate limit is needed, because nobody can guess 256 random bits."""
    if not store.is_usable(tx.session, hash_secret(code), tx.now):
        raise NotFound("link", "")


def create_operator(call: Call, code: str, name: str, username: str, password: str, locale: str) -> None:
    """Create the first operator, and use the link up. Raise `NotFound`, `InvalidInput` or `UsernameTaken`; after the
    last two, the link still works."""
    # check before the slow hash of the password, and before anybody learns which user names are taken
    with call.transaction() as tx:
        require_link(tx, code)

    def use_link(tx: Transaction, subject: str) -> None:
        store.lock_links(tx.session)
        if not store.is_usable(tx.session, hash_secret(code), tx.now, without=subject):
            raise NotFound("link", "")
        store.delete_link(tx.session)
        record_change(replace(tx, actor=Actor(subject, "web", "web")), subject, f"added {Post((OPERATOR,)).words}")

    errors = [] if name.strip() else [Fault(pointer="/name", rule="required", value=None)]
    errors += [Fault(pointer="/name", rule="maxLength", value=MAX_NAME)] if len(name) > MAX_NAME else []
    account = Account("", username, name, locale, roles=(OPERATOR,))
    register_account(call, account, Particulars(), password, confirm=use_link, errors=errors)
