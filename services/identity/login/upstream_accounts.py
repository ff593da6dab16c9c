"""Gives a person who came back from an upstream an account: a new one, or the one that they have already.

Accounts are linked by the upstream's permanent id of a person. If the upstream's verified ID number matches an existing
account, the person must sign in to that account once before it is linked. Otherwise an upstream's mistake could open
another person's account.

A phone number, an email address or a name never links an account automatically. Families share phones, and numbers get
new owners.
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any

from chassis.domain.name_comparison import is_same_name
from chassis.messaging import outbox
from onehall.contracts import identity_documents, typed
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import AccountRegistered
from services.identity.authentication.auth_factors.reauthentication import lock_fresh_owner
from services.identity.authentication.auth_factors.sign_in_methods import has_password
from services.identity.authentication.auth_factors.upstream_links import link
from services.identity.authentication.push_endpoints import domain as endpoints
from services.identity.authentication.sessions.push_subscriptions import add_endpoint
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.domain import NOT_FOR, WECHAT, Why
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account, new_username, require_valid_account
from services.identity.core.assurance import CHECKED, IN_PERSON
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import EMAIL, PHONE, Particulars, normalize
from services.identity.core.text_validation import is_name
from services.identity.core.transaction import Transaction
from services.identity.login.pending_upstream_logins import document_of, take_arrival
from services.identity.people.account_recovery import waiting_period
from services.identity.people.persons import account_merge
from services.identity.people.staff.role_sync import sync_roles_at_sign_in

METHOD = "upstream"
"""The `method` that is saved if an upstream has checked the identity of a person."""


def register(tx: Transaction, response: UpstreamResponse, why: Why, locale: str) -> str:
    """Make an account for a person who has none that they can use, and link it. Return its permanent id.

    The account has no password, so the person signs in with the upstream, or recovers it. What the upstream has checked
    counts as confirmed. If a clerk has opened an account with the same document (`Why.COUNTER`), the document stays
    with that one until a clerk merges the two.
    """
    person, session, vault = response.person, tx.session, tx.keys.vault
    account = Account(str(uuid.uuid4()), new_username(), typed.text(person.name), locale=locale)
    require_valid_account(account)
    # with no hash at all, a clerk could merge the account with any other one that has the same name
    identity_store.add_account(session, account, password_hashing.DUMMY_HASH, tx.now)
    document, is_free = document_of(person), why is not Why.COUNTER
    if document is not None:
        persons.save_document(session, vault, account.subject, document, confirmed_at=tx.now if is_free else None)
        if is_free:
            persons.raise_level(session, account.subject, _level_of(tx, response), METHOD, None, tx.now)
    _save_addresses(tx, account.subject, {PHONE: person.phone, EMAIL: person.email})
    store.add_link(session, response.upstream, person.subject, account.subject, tx.now)
    outbox.add(session, AccountRegistered(account.subject), sequence=1, actor=SYSTEM)
    return account.subject


def _save_addresses(tx: Transaction, subject: str, addresses: dict[str, str | None]) -> None:
    """Save the phone number and the email address that the upstream has confirmed. With them, the person can recover
    the account. One that another account has is left out."""
    for kind, raw in addresses.items():
        value = normalize(kind, raw) if raw else None
        if value is not None and persons.is_free(tx.session, tx.keys.vault, subject, kind, value):
            persons.save(tx.session, tx.keys.vault, subject, Particulars(**{kind: value}), confirmed_at=tx.now)


def record_use(tx: Transaction, response: UpstreamResponse) -> bool:
    """Record that the person has used their link. Return False if they have none."""
    reports_time = response.person.signed_in_at is not None
    return store.record_use(tx.session, response.upstream, response.person.subject, tx.now, reports_time=reports_time)


def has_address(tx: Transaction, subject: str) -> bool:
    """Return whether the account has a phone number or an email address, with which its owner can recover it."""
    known = persons.decrypt_particulars(tx.session, tx.keys.vault, subject)
    return bool(known.phone or known.email)


def connect(tx: Transaction, session: str, arrival: str, wants_notifications: bool = False) -> dict[str, Any]:
    """Link the account that is signed in with this browser session, because the person has said that it is theirs. Give
    it the roles of the person's groups there. Return the page `next` that they originally requested. With
    `wants_notifications`, a WeChat login also gets their notifications.

    They must have just signed in, with all their factors. Raise the errors of `require_fresh_owner`, and `SessionEnded`
    if they took too long. Raise `InvalidInput` if the account belongs to somebody else, as the two ID numbers say, or
    if the upstream was closed in the meantime.
    """
    arrived = take_arrival(tx, arrival)
    response, person, document = arrived.answer, arrived.answer.person, document_of(arrived.answer.person)
    # lock in the same order as a sign-in: the person, the document, the account
    kind = store.lock_person(tx.session, response.upstream, person.subject)
    if kind is None:
        raise InvalidInput([Fault(pointer="/account", rule="not", value="open")])
    if document is not None:
        persons.is_free(tx.session, tx.keys.vault, tx.actor.subject, *document)
    waiting_period.lock(tx.session, tx.actor.subject)
    account = lock_fresh_owner(tx, session).account
    linked = store.find_account(tx.session, response.upstream, person.subject)
    is_wechat = kind == WECHAT
    if is_wechat and account.roles:
        raise InvalidInput([Fault(pointer="/account", rule="not", value="staff")])
    if not set(account.roles).isdisjoint(NOT_FOR):
        raise InvalidInput([Fault(pointer="/account", rule="not", value="upstream")])
    if linked not in (None, account.subject) or (document and not _is_theirs(tx, account, document, person.name)):
        raise InvalidInput([Fault(pointer="/account", rule="not", value="another")])
    if linked is None:
        link(tx, account.subject, response.upstream, person.subject)
        record_use(tx, response)
    if document is not None:
        _confirm(tx, account, document, person.name, _level_of(tx, response))
        if person.has_shown_face:
            account_merge.merge_unclaimed(tx, document, account.subject)
    if not is_wechat:
        sync_roles_at_sign_in(tx, response.upstream, person, account.subject)
    elif wants_notifications:
        add_endpoint(tx, session, endpoints.WECHAT, {"endpoint": person.subject}, "WeChat")
    return {"next": arrived.next}


def _is_theirs(tx: Transaction, account: Account, document: tuple[str, str], name: str) -> bool:
    """Return whether the account may belong to the owner of this document, because no confirmed number contradicts
    it."""
    kind, number = document
    session, vault = tx.session, tx.keys.vault
    known = persons.get_confirmed(session, vault, account.subject, kind)
    is_free = persons.is_free(session, vault, account.subject, kind, number)
    is_at_counter = (
        not is_free and identity_store.get_hash(session, str(persons.find(session, vault, *document))) is None
    )
    # a new number after a renewal proves nothing, so the name must be the same
    is_renewed = known is not None and identity_documents.is_renewable(kind, known, number)
    is_same = known in (None, number) or (is_renewed and is_same_name(account.name, name))
    return is_same and (is_free or is_at_counter)


def update_assurance(tx: Transaction, response: UpstreamResponse, account: Account) -> None:
    """Raise the level of a linked account if the upstream has checked more about the person since their last sign-in.
    The caller has locked the account, and has checked that it has confirmed no other number."""
    document, name = document_of(response.person), typed.text(response.person.name)
    if document is None or account.assurance >= IN_PERSON or account.assurance >= (level := _level_of(tx, response)):
        return
    session, vault = tx.session, tx.keys.vault
    holder = persons.find(session, vault, *document)
    if holder == account.subject and is_same_name(account.name, name):
        persons.raise_level(session, account.subject, level, METHOD, None, tx.now)
    elif holder is None and persons.is_free(session, vault, account.subject, *document):
        if name != account.name and is_name(name) and _has_unchecked_name(tx, account, document):
            identity_store.set_name(session, account.subject, name)
            account = replace(account, name=name)
        _confirm(tx, account, document, name, level)


def _has_unchecked_name(tx: Transaction, account: Account, document: tuple[str, str]) -> bool:
    """Return whether the account's name is only what the person called themselves at the upstream. An account with a
    password or another number may be that of a relative, who must not get this person's identity."""
    if account.assurance >= CHECKED or account.roles or has_password(tx, account.subject):
        return False
    return set(persons.decrypt_particulars(tx.session, tx.keys.vault, account.subject).documents) <= {document}


def _level_of(tx: Transaction, response: UpstreamResponse) -> int:
    """Return the level of assurance that the upstream gives to somebody whose document it has checked."""
    upstream = store.get(tx.session, response.upstream) if response.person.has_shown_face else None
    return IN_PERSON if upstream is not None and upstream.added_options.get("face_gives_level_3") else CHECKED


def _confirm(tx: Transaction, account: Account, document: tuple[str, str], name: str, level: int) -> None:
    """Save the document as confirmed if the account has the person's name. Then its level of assurance rises, too."""
    session, vault = tx.session, tx.keys.vault
    if is_same_name(account.name, name) and persons.is_free(session, vault, account.subject, *document):
        persons.save_document(session, vault, account.subject, document, confirmed_at=tx.now)
        persons.raise_level(session, account.subject, level, METHOD, None, tx.now)
