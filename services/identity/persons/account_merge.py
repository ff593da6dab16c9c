"""Merges two accounts of the same person ("joins" them, in stored names). This is needed if a clerk has opened an
account for somebody who later makes one themselves, or if an external login has made a second one.

It happens at a counter. The person's card shows that the clerk's account is theirs, because the account has the same
document. They say that the other account is theirs, too. Everything is moved there, and the clerk's account is closed,
because nobody can sign in to it.

Accounts that a partner or an import of cases has opened are merged in the same way (`merge_unclaimed`). Operators merge
the accounts that a clerk may not (`operator_merge`).
"""

from __future__ import annotations

import uuid
from dataclasses import replace

from sqlalchemy import or_, update

from chassis.messaging import outbox
from contracts import access, security
from contracts.actors import SYSTEM
from contracts.events import AccountsJoined
from services.identity import password_hashing, tables
from services.identity import store as identity_store
from services.identity.account_recovery import waiting_period
from services.identity.account_recovery.store import set_password
from services.identity.accounts.domain import Account
from services.identity.assurance import IN_PERSON
from services.identity.audit_log.commands import note_act
from services.identity.audit_log.domain import Look
from services.identity.auth_factors.sign_in_methods import has_password
from services.identity.counter_presence.domain import CLERK
from services.identity.counter_presence.store import is_served
from services.identity.identifiers import store, unclaimed_accounts
from services.identity.mandates import store as mandates
from services.identity.persons.account_erasure import erase
from services.identity.postal_addresses import store as postal
from services.identity.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.security_notices.commands import note_change
from services.identity.sessions import commands as sessions
from services.identity.sessions.domain import Reason
from services.identity.text_validation import is_same_name
from services.identity.transaction import Transaction
from services.identity.upstreams import store as upstreams

JOINED = "joined-at-counter"


def can_join(tx: Transaction, former: str, account: Account, document: tuple[str, str]) -> bool:
    """Return whether the account `source` was opened at a counter or by an external login for the person who owns
    `account`, so that the two can be merged. `document` is the person's card, which `source` has confirmed.

    The person's own account must have the same document or the same name. Otherwise, if a wrong phone number was told
    or typed at the counter, a stranger would get the person's cases.
    """
    # lock the account, because another clerk may merge it at the same time, or the person may set a password for it
    waiting_period.lock(tx.session, former)
    identity_store.lock_account(tx.session, former)
    opened_for = identity_store.get_account(tx.session, former)
    if opened_for is None or opened_for.roles or has_password(tx, former):
        return False
    if mandates.has_guardian(tx.session, former, tx.now):
        return False
    said = store.open_particulars(tx.session, tx.keys.vault, account.subject).documents
    if identity_store.get_hash(tx.session, former) is not None:
        # without a link, the owner has locked it. With one, that login will open `account`, so another number there
        # must be a typing error: the clerk has seen a code from its phone
        may_be_theirs = not said or document in said or is_served(tx.session, tx.actor.subject, account.subject, tx.now)
        if not may_be_theirs or not upstreams.list_links(tx.session, former):
            return False
    return document in said or is_same_name(opened_for.name, account.name)


def join(tx: Transaction, former: str, account: Account) -> None:
    """Move everything from the account `source` to `account`, and close `source`. Other services do the same with their
    data when they get the event."""
    session, vault, subject = tx.session, tx.keys.vault, account.subject
    documents = store.list_confirmed_documents(session, vault, former)
    addresses = postal.open_of(session, tx.keys.seal(POSTAL_ADDRESSES), [former, subject])
    sessions.end_sessions(tx, former, reason=Reason.CLOSED)
    # also move permissions to act for others, so that a guardian stays a guardian
    mandates.move(session, former, subject)
    if upstreams.move_links(session, former, subject):
        _take_login(tx, former, subject, has_document=bool(documents))
    erase(tx, former)
    known = tables.accounts.c
    # accounts that were merged into the source earlier belong to this one from now on
    ended = update(tables.accounts).where(or_(known.subject == former, known.joined_to == former))
    session.execute(ended.values(joined_to=subject))
    for document in documents:
        store.save_document(session, vault, subject, document, confirmed_at=tx.now)
    if former in addresses and subject not in addresses:
        postal.save(session, tx.keys.seal(POSTAL_ADDRESSES), subject, addresses[former], tx.now)
    outbox.add(session, AccountsJoined(str(uuid.uuid4()), former, subject), sequence=1, actor=SYSTEM)


def _take_login(tx: Transaction, former: str, subject: str, *, has_document: bool) -> None:
    """Finish moving an external login to the account `subject`, with the level of assurance that it has given."""
    if identity_store.get_hash(tx.session, subject) is None:
        # a clerk has opened the account. From now on it can be recovered like any other
        set_password(tx.session, subject, password_hashing.NOBODY)
    for rise in store.list_levels(tx.session, former)[-1:] if has_document else ():
        store.raise_level(tx.session, subject, rise.level, rise.method, rise.by, tx.now)
    note_change(tx, subject, security.UPSTREAM_ADDED)


def note_joined(tx: Transaction, subject: str) -> None:
    """Record in the access log that a clerk has merged another account into this one."""
    look = Look.by(tx.actor, subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    note_act(tx, replace(look, detail=JOINED))


def follow(tx: Transaction, document: tuple[str, str], seen: str | None = None) -> str | None:
    """A partner or an import of cases may have opened accounts for the owner of this document (`identifiers.opened`).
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
    joined = None
    for holder in holders[1:]:
        if not is_same_name(holder.name, account.name):
            continue
        waiting_period.lock(tx.session, holder.subject)
        identity_store.lock_account(tx.session, holder.subject)
        # another clerk may have merged it at the same time
        if identity_store.get_account(tx.session, holder.subject) is not None:
            join(tx, holder.subject, account)
            joined = account.subject
    return joined


def follow_at_counter(tx: Transaction, document: tuple[str, str], seen: str | None = None) -> bool:
    """Do the same as `merge_unclaimed` for a person whose card a clerk has seen. Return whether anything was merged."""
    subject = follow(tx, document, seen)
    if subject is not None:
        note_joined(tx, subject)
    return subject is not None
