"""Lets a clerk act for somebody who is not at the counter, because somebody else has brought their written authority.

Nobody has seen the person's face. So an account that is opened in this way is like one that a partner has opened: it
does not reserve the ID number, nobody can sign in to it, and it does not get the level of assurance for people who were
seen in person (`persons.opening`).
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from contracts import access
from contracts.errors import Fault, InvalidInput, SessionEnded
from services.identity.assurance import AUTHORITY
from services.identity.audit_log.commands import note_act, note_look
from services.identity.audit_log.domain import Look
from services.identity.counter_presence import domain as presence
from services.identity.counter_presence.commands import make_proof
from services.identity.counter_presence.domain import CLERK, require_clerk
from services.identity.counter_presence.store import find_visitor
from services.identity.encryption import hash_secret
from services.identity.identifiers import store
from services.identity.persons.account_provisioning import Found, find_or_open
from services.identity.persons.id_documents import Card, read_card
from services.identity.rate_limits import limiter
from services.identity.rate_limits import store as limit_store
from services.identity.rate_limits.domain import COUNTER_ACCOUNT, HALL_ACCOUNTS
from services.identity.transaction import Call, Transaction

OPENED: Final = "opened-by-authority"


def prove_by_authority(call: Call, id_number: object, name: object, visit: str) -> dict[str, Any]:
    """Return a proof with which the clerk can act for the person with this identity document, in the form of
    `prove_by_id_number`. `visit` is the secret of the messenger's open visit. The messenger is the person who has
    brought the written authority.

    The name and the number must belong together, so that a mistyped number opens no stranger's account. The person's
    access log names the clerk and the messenger. Raise `NotPermitted`, `TooManyAttempts`, `SessionEnded` if the visit
    is over, or `InvalidInput`.
    """
    require_clerk(call.actor)
    card = read_card(id_number, name)
    with call.transaction() as tx:
        messenger = find_visitor(tx.session, hash_secret(visit), tx.actor.subject, tx.now)
        if messenger is None:
            raise SessionEnded
        limits = tx.keys.limits
        tries = [limits.bucket(COUNTER_ACCOUNT, tx.actor.subject)]
        if tx.actor.counter is not None:
            tries.append(limits.bucket(HALL_ACCOUNTS, tx.actor.counter))
        limiter.require_tries(tx, tries)
        (found,) = find_or_open(tx, [card], AUTHORITY)
        fault = _fault_of(tx, card, found, messenger)
        proof = None
        if found is not None and fault is None:
            if not found.is_new:
                limit_store.put_back(tx.session, tries)
            _note(tx, found, messenger)
            proof = make_proof(tx, found.subject, card.name, presence.AUTHORITY)
    # raise the error after the transaction, because the count must be saved
    if proof is None:
        raise InvalidInput([fault] if fault else [])
    return proof


def _fault_of(tx: Transaction, card: Card, found: Found | None, messenger: str) -> Fault | None:
    if found is None:
        # the clerk has learned that the number has an account with another name
        holder = str(store.find(tx.session, tx.keys.vault, *card.document))
        note_look(tx, Look.by(tx.actor, holder, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
        return Fault(pointer="/name", rule="same", value="id_number")
    is_own = found.subject in (messenger, tx.actor.subject)
    return Fault(pointer="/id_number", rule="not", value="own") if is_own else None


def _note(tx: Transaction, found: Found, messenger: str) -> None:
    """Add to the access log who has opened the account, and who has brought the authority."""
    look = Look.by(tx.actor, found.subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    if found.is_new:
        note_act(tx, replace(look, detail=OPENED))
    brought = replace(look, viewer=messenger, role=access.AGENT, department=None, what=access.IDENTITY)
    note_act(tx, replace(brought, purpose=access.ON_BEHALF))
