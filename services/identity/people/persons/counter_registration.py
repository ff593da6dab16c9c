"""Lets a clerk open an account for a person at the counter who has none, with the data on their card.

A name and a number alone do not prove who somebody is. So nobody can sign in to the account until a clerk has seen the
card again (`account_recovery.assisted`, `persons.account_merge`).
"""

from __future__ import annotations

import uuid
from dataclasses import replace
from typing import Any

from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.events import AccountRegistered
from services.identity.authentication.counter_presence.commands import make_proof, prove_by_id_number
from services.identity.authentication.counter_presence.domain import CLERK, ID_NUMBER, require_clerk
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account, new_username
from services.identity.core.assurance import COUNTER, IN_PERSON
from services.identity.core.audit_log.commands import record_access, record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import store, unclaimed_accounts
from services.identity.core.identifiers.domain import require_document
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT, HALL_ACCOUNTS
from services.identity.core.transaction import Call, Transaction
from services.identity.people.persons.account_merge import merge_unclaimed_at_counter
from services.identity.people.persons.id_documents import Card, read_card
from services.identity.people.persons.registry_client import Outcome

OPENED = "opened-at-counter"
_HAS_ACCOUNT = Fault(pointer="/id_number", rule="unique", value="account")


def serve_card(call: Call, id_number: object) -> dict[str, Any]:
    """Do the same as `prove_by_id_number`. Cases that a partner has filed for the person before they had this account
    now belong to it, if a clerk has confirmed that it is theirs."""
    proof = prove_by_id_number(call, id_number)
    with call.transaction() as tx:
        merge_unclaimed_at_counter(tx, require_document(id_number))
    return proof


def register_at_counter(call: Call, id_number: object, name: object) -> dict[str, Any]:
    """Open an account for a person at the counter, with the data on their card. Return a proof that its owner is at the
    counter, in the form of `prove_by_id_number`.

    The card can be any identity document. The account gets the highest level of assurance, because the clerk has
    compared the person with the card.

    Only a clerk at a hall may do this. Raise `NotPermitted` for others, and `TooManyAttempts` if the clerk or the hall
    has opened too many accounts. Raise `InvalidInput` with one of these rules, and open no account:

    - `/id_number` `format`, `/name` `required`, `maxLength` or `characters`: the value is missing or wrong.
    - `/id_number` `unique` `account`: the person already has an account. Call `prove_by_id_number` with the same card.
    - `/id_number` `not` `own`: the number is the clerk's.
    - `/id_number` `locked`: the person has an account, but an operator has disabled it.
    - `/name` `registered`: the population register has another name for the number.
    """
    card = begin_at_counter(call, id_number, name)
    return finish_at_counter(call, card, None)


def begin_at_counter(call: Call, id_number: object, name: object) -> Card:
    """Check that a new account may be opened for this card. Return the card. Raise the errors of
    `register_at_counter`."""
    require_clerk(call.actor)
    card = read_card(id_number, name)
    with call.transaction() as tx:
        buckets = [tx.keys.limits.bucket(COUNTER_ACCOUNT, tx.actor.subject)]
        if tx.actor.counter is not None:
            buckets.append(tx.keys.limits.bucket(HALL_ACCOUNTS, tx.actor.counter))
        limiter.enforce_rate_limit(tx, buckets)
        error = _holder_error(tx, card)
        if error is not None:
            limit_store.refund(tx.session, buckets)
    # raise the error after the transaction, because the entry in the access log must be saved
    if error is not None:
        raise InvalidInput([error])
    return card


def finish_at_counter(call: Call, card: Card, outcome: Outcome | None) -> dict[str, Any]:
    """Open the account, unless the population register has another name for the number."""
    require_clerk(call.actor)
    if outcome is Outcome.NO_MATCH:
        # do not refund the attempt, because a clerk could otherwise try out names until one fits
        raise InvalidInput([Fault(pointer="/name", rule="registered", value=None)])
    with call.transaction() as tx:
        proof = _open(tx, card)
    if proof is None:
        # a clerk at another counter has opened the account at the same time
        raise InvalidInput([_HAS_ACCOUNT])
    return proof


def _holder_error(tx: Transaction, card: Card) -> Fault | None:
    """Return what prevents a new account for this card, or None. It is an error if the number already has an account.
    The clerk then learns this about the person, so their access log gets an entry."""
    holder = store.find(tx.session, tx.keys.vault, *card.document)
    if holder is None:
        return None
    if holder == tx.actor.subject:
        return Fault(pointer="/id_number", rule="not", value="own")
    record_access(tx, DataAccess.by(tx.actor, holder, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    if identity_store.get_account(tx.session, holder) is None:
        return Fault(pointer="/id_number", rule="locked", value=None)
    return _HAS_ACCOUNT


def _open(tx: Transaction, card: Card) -> dict[str, Any] | None:
    session, vault, actor = tx.session, tx.keys.vault, tx.actor
    if not store.is_free(session, vault, "", *card.document):
        return None
    # a partner may have opened an account for this person. From now on it is theirs, with its cases
    subject = unclaimed_accounts.claim(session, vault, card.document, card.name, tx.now)
    if subject is None:
        account = Account(subject=str(uuid.uuid4()), username=new_username(), name=card.name)
        subject = account.subject
        identity_store.add_account(session, account, None, tx.now)
        store.save_document(session, vault, subject, card.document, confirmed_at=tx.now)
        sequence = 1
    else:
        sequence = identity_store.next_sequence(session, subject)
    store.raise_level(session, subject, IN_PERSON, COUNTER, actor.subject, tx.now)
    outbox.add(session, AccountRegistered(subject), sequence=sequence, actor=SYSTEM)
    data_access = DataAccess.by(actor, subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(data_access, detail=OPENED))
    return make_proof(tx, subject, card.name, ID_NUMBER)
