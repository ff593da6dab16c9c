"""Gives a clerk a proof that a certain citizen stands at the counter, after reading the citizen's card or checking a
code on their phone."""

from __future__ import annotations

from typing import Any

from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.authentication.counter_presence import enumeration_limit, store
from services.identity.authentication.counter_presence.domain import (
    CLERK,
    CODE,
    ID_NUMBER,
    LIFETIME,
    Presence,
    mask_name,
    require_clerk,
)
from services.identity.authentication.otp.commands import begin_with_code, check_code
from services.identity.authentication.otp.domain import SMS, Recipient
from services.identity.core import store as identity_store
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import store as persons
from services.identity.core.transaction import Call, Transaction


def prove_by_id_number(call: Call, id_number: object) -> dict[str, Any]:
    """Return a proof that the owner of the card that a clerk has read stands at the counter: `{"presence_token",
    "expires_in", "name"}`. The name is masked.

    The card can be any identity document. Only a clerk at a hall may do this. Raise `NotPermitted` for others, and
    `InvalidInput` for a wrong number. Raise `NotFound` if no account has confirmed the number, or if it is the clerk's
    own, because nobody may serve themselves. Raise `TooManyAttempts` after too many unknown numbers.
    """
    require_clerk(call.actor)
    document = identifiers.require_document(id_number)
    with call.transaction() as tx:
        enumeration_limit.count_unknown(tx)
        subject = persons.find(tx.session, tx.keys.vault, *document)
        proved = _prove(tx, subject, ID_NUMBER) if subject else None
        if proved is not None:
            enumeration_limit.refund_unknown(tx)
    # raise the error after the transaction, because the count must be saved
    if proved is None:
        raise NotFound("person")
    return proved


def send_code(tx: Transaction, phone: object) -> dict[str, Any]:
    """Send a code to the phone of a citizen at the counter, if they have confirmed this number. Return `{"challenge"}`,
    the code's id, which must be sent back with the code.

    The response is the same if nobody has this number. Raise `NotPermitted`, `InvalidInput`, `TooManyAttempts`.
    """
    actor = tx.actor
    require_clerk(actor)
    number = identifiers.normalize(identifiers.PHONE, phone) if isinstance(phone, str) else None
    if number is None:
        raise InvalidInput([Fault(pointer="/phone", rule="format", value=identifiers.PHONE)])
    subject = persons.find(tx.session, tx.keys.vault, identifiers.PHONE, number)
    account = identity_store.get_account(tx.session, subject) if subject and subject != actor.subject else None
    recipient = Recipient(number, SMS, account.subject, account.locale) if account else Recipient(number)
    return {"challenge": begin_with_code(tx, recipient, _purpose(actor), requested_in=actor.subject)}


def prove_by_code(call: Call, challenge: object, code: object) -> dict[str, Any]:
    """Check the code that a citizen has read out from their phone at the counter. Return a proof that the citizen is
    there, in the form of `prove_by_id_number`.

    The code only works for the clerk who had it sent.
    """
    require_clerk(call.actor)
    given = isinstance(challenge, str) and isinstance(code, str)
    with call.transaction() as tx:
        read = check_code(tx, str(challenge), _purpose(tx.actor), str(code)) if given else None
        proved = _prove(tx, read.subject, CODE) if read and read.subject else None
    # raise the error after the transaction, because a wrong guess must be saved
    if proved is None:
        raise InvalidInput([Fault(pointer="/code", rule="wrong", value=None)])
    return proved


def _purpose(actor: Actor) -> str:
    """Return the purpose of a code for a citizen at the counter. It contains the clerk's account, so that only the
    clerk who had the code sent can use it."""
    return f"presence:{actor.subject}"


def _prove(tx: Transaction, subject: str, way: str) -> dict[str, Any] | None:
    account = identity_store.get_account(tx.session, subject)
    if account is None or subject == tx.actor.subject:
        return None
    # the clerk has learned that the number has an account, and parts of the name. So make an entry, even if they do
    # nothing with the proof
    record_access(tx, DataAccess.by(tx.actor, subject, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    return make_proof(tx, subject, account.name, way)


def make_proof(tx: Transaction, subject: str, name: str, way: str) -> dict[str, Any]:
    """Save a proof that a person stands at the clerk's counter, and return `{"presence_token", "expires_in", "name"}`.
    The caller must already have made the entry in the person's access log."""
    secret = new_secret()
    presence = Presence(hash_secret(secret), subject, tx.actor.subject, way, tx.now, tx.now + LIFETIME)
    store.add(tx.session, presence)
    return {
        "presence_token": secret,
        "expires_in": int(LIFETIME.total_seconds()),
        "name": mask_name(name),
    }
