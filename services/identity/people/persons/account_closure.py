"""Account closure: closes a person's account permanently, at their own request."""

from __future__ import annotations

from chassis.messaging import outbox
from onehall.contracts.errors import NotPermitted, SignInRefused
from onehall.contracts.events import AccountClosed
from services.identity.authentication.auth_factors.reauthentication import lock_fresh_owner
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.companies import members
from services.identity.people.persons.account_erasure import erase
from services.identity.people.persons.assurance_levels import require_person


def close_account(call: Call, password: str, session: str | None = None) -> None:
    """Close the caller's account permanently. Their cases keep the account's permanent id, which says nothing about the
    person.

    Somebody who signs in with an external login may have no password. They must have just signed in with the browser
    session `session`. Raise `SignInRefused` for a wrong password, or an error of `require_fresh_owner`. Raise
    `NotPermitted` for staff, because an operator closes their accounts.
    """
    with call.transaction() as tx:
        account = require_person(tx)
        known = identity_store.get_password_hash(tx.session, account.username)
    if account.roles:
        raise NotPermitted("close_account")
    password_hash = known[1] if known else None
    has_none = password_hash == password_hashing.DUMMY_HASH and session is not None
    if not has_none and not call.offload(password_hashing.verify_password, password_hash, password):
        raise SignInRefused
    with call.transaction() as tx:
        # the owner may have answered "this was not me" a moment ago, because somebody else uses the account
        if has_none:
            lock_fresh_owner(tx, session or "")
        elif not identity_store.has_password_hash(tx.session, account.subject, password_hash or ""):
            raise SignInRefused
        _close(tx)


def _close(tx: Transaction) -> None:
    session, subject = tx.session, tx.actor.subject
    sequence = identity_store.next_sequence(session, subject)
    # end the sessions first. After that, nobody would know any more which clients must be notified that the session has
    # ended
    sessions.end_sessions(tx, subject, reason=Reason.CLOSED)
    members.leave_all(tx, subject)
    outbox.add(session, AccountClosed(subject), sequence=sequence, actor=tx.actor)
    erase(tx, subject)
