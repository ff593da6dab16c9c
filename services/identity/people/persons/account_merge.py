"""Merges two accounts of the same person ("joins" them, in stored names). This is needed if a clerk has opened an
account for somebody who later makes one themselves, or if an external login has made a second one.

It happens at a counter. The person's card shows that the clerk's account is theirs, because the account has the same
document. They say that the other account is theirs, too. Everything is moved there, and the clerk's account is closed,
because nobody can sign in to it.

Accounts that a partner or an import of cases has opened are merged in the same way (`merge_unclaimed`). Operators merge
the accounts that a clerk may not (`operator_merge`).

The two accounts must have the same ID number or the same name (`can_merge`). The clerk may find the other account by
its phone number, and a mistyped number would otherwise give a stranger the person's identity and cases.
"""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.domain.name_comparison import is_same_name
from chassis.messaging import outbox
from onehall.contracts import access, security
from onehall.contracts.actors import SYSTEM
from onehall.contracts.events import AccountsJoined
from services.identity.authentication.auth_factors.sign_in_methods import has_password
from services.identity.authentication.counter_presence.domain import CLERK
from services.identity.authentication.counter_presence.store import is_served
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.authentication.upstreams import store as upstreams
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import IN_PERSON
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import store, unclaimed_accounts
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import members
from services.identity.delegation.mandates import store as mandates
from services.identity.delegation.postal_addresses import store as postal
from services.identity.delegation.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.people.access_disputes import store as access_disputes
from services.identity.people.account_recovery import waiting_period
from services.identity.people.persons.account_erasure import erase

JOINED = "joined-at-counter"


def can_merge(tx: Transaction, source: str, account: Account, document: tuple[str, str]) -> bool:
    """Return whether the account `source` was opened at a counter or by an external login for the person who owns
    `account`, so that the two can be merged. `document` is the person's card, which `source` has confirmed.

    The person's own account must have the same document or the same name. Otherwise, if a wrong phone number was given
    or typed at the counter, a stranger would get the person's cases.
    """
    # lock the account, because another clerk may merge it at the same time, or the person may set a password for it
    waiting_period.lock(tx.session, source)
    identity_store.lock_account(tx.session, source)
    opened_for = identity_store.get_account(tx.session, source)
    if opened_for is None or opened_for.roles or has_password(tx, source):
        return False
    if mandates.has_guardian(tx.session, source, tx.now):
        return False
    entered = store.decrypt_particulars(tx.session, tx.keys.vault, account.subject).documents
    if identity_store.get_hash(tx.session, source) is not None:
        # without a link, the owner has locked it. With one, that login will open `account`, so another number there
        # must be a typing error: the clerk has seen a code from its phone
        may_be_theirs = (
            not entered or document in entered or is_served(tx.session, tx.actor.subject, account.subject, tx.now)
        )
        if not may_be_theirs or not upstreams.list_links(tx.session, source):
            return False
    return document in entered or is_same_name(opened_for.name, account.name)


def merge(tx: Transaction, source: str, account: Account) -> None:
    """Move everything from the account `source` to `account`, and close `source`. Other services do the same with their
    data when they get the event."""
    session, vault, subject = tx.session, tx.keys.vault, account.subject
    documents = store.list_confirmed_documents(session, vault, source)
    addresses = postal.load(session, tx.keys.cipher(POSTAL_ADDRESSES), [source, subject])
    sessions.end_sessions(tx, source, reason=Reason.CLOSED)
    # also move permissions to act for others, so that a guardian stays a guardian
    mandates.move(session, source, subject)
    members.move_all(tx, source, subject)
    access_disputes.move(session, source, subject)
    if upstreams.move_links(session, source, subject):
        _take_login(tx, source, subject, has_document=bool(documents))
    erase(tx, source)
    identity_store.set_merged(session, source, subject)
    for document in documents:
        store.save_document(session, vault, subject, document, confirmed_at=tx.now)
    if source in addresses and subject not in addresses:
        postal.save(session, tx.keys.cipher(POSTAL_ADDRESSES), subject, addresses[source], tx.now)
    outbox.add(session, AccountsJoined(str(uuid.uuid4()), source, subject), sequence=1, actor=SYSTEM)


def _take_login(tx: Transaction, source: str, subject: str, *, has_document: bool) -> None:
    """Finish moving an external login to the account `subject`, with the level of assurance that it has given."""
    if identity_store.get_hash(tx.session, subject) is None:
        # a clerk has opened the account. From now on it can be recovered like any other
        identity_store.set_password(tx.session, subject, password_hashing.DUMMY_HASH)
    for rise in store.list_levels(tx.session, source)[-1:] if has_document else ():
        store.raise_level(tx.session, subject, rise.level, rise.method, rise.by, tx.now)
    notify_change(tx, subject, security.UPSTREAM_ADDED)


def record_merge(tx: Transaction, subject: str) -> None:
    """Record in the access log that a clerk has merged another account into this one."""
    data_access = DataAccess.by(tx.actor, subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(data_access, detail=JOINED))


def merge_unclaimed(tx: Transaction, document: tuple[str, str], seen: str | None = None) -> str | None:
    """A partner or an import of cases may have opened accounts for the owner of this document (`unclaimed_accounts`).
    Merge them into the account that has confirmed the document. Return that account, or None if nothing was merged.

    `seen` is the account whose owner was just seen with the document, by a clerk or an external login. Without it, a
    clerk must have seen them earlier, as the account's level says. Otherwise nothing is merged: many people know
    somebody's name and number. They could confirm them online, and would get the cases.
    """
    holders = unclaimed_accounts.find_accounts(tx.session, tx.keys.vault, [document]).get(document, [])
    if len(holders) < 2 or not holders[0].is_confirmed or seen not in (None, holders[0].subject):
        return None
    account = identity_store.get_account(tx.session, holders[0].subject)
    if account is None or (seen is None and account.assurance < IN_PERSON):
        return None
    merged = None
    for holder in holders[1:]:
        if not is_same_name(holder.name, account.name):
            continue
        waiting_period.lock(tx.session, holder.subject)
        identity_store.lock_account(tx.session, holder.subject)
        # another clerk may have merged it at the same time
        if identity_store.get_account(tx.session, holder.subject) is not None:
            merge(tx, holder.subject, account)
            merged = account.subject
    return merged


def merge_unclaimed_at_counter(tx: Transaction, document: tuple[str, str], seen: str | None = None) -> bool:
    """Do the same as `merge_unclaimed` for a person whose card a clerk has seen. Return whether anything was merged."""
    subject = merge_unclaimed(tx, document, seen)
    if subject is not None:
        record_merge(tx, subject)
    return subject is not None
