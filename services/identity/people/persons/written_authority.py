"""Lets a clerk act for somebody who is not at the counter, because somebody else has brought their written authority.

Nobody has seen the person's face. So an account that is opened in this way is like one that a partner has opened: it
does not reserve the ID number, nobody can sign in to it, and it does not get the level of assurance for people who were
seen in person (`persons.account_provisioning`).
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, SessionEnded
from services.identity.authentication.counter_presence import domain as presence
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import CLERK, require_clerk
from services.identity.authentication.counter_presence.store import find_visitor
from services.identity.core.assurance import AUTHORITY
from services.identity.core.audit_log.commands import record_access, record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.encryption import hash_secret
from services.identity.core.identifiers import store
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT, HALL_ACCOUNTS
from services.identity.core.transaction import Call, Transaction
from services.identity.people.persons.account_provisioning import ProvisionedAccount, find_or_open
from services.identity.people.persons.id_documents import Card, read_card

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
        buckets = [limits.bucket(COUNTER_ACCOUNT, tx.actor.subject)]
        if tx.actor.counter is not None:
            buckets.append(limits.bucket(HALL_ACCOUNTS, tx.actor.counter))
        limiter.enforce_rate_limit(tx, buckets)
        (found,) = find_or_open(tx, [card], AUTHORITY)
        error = _error_of(tx, card, found, messenger)
        proof = None
        if found is not None and error is None:
            if not found.is_new:
                limit_store.refund(tx.session, buckets)
            _record(tx, found, messenger)
            proof = make_proof(tx, found.subject, card.name, presence.AUTHORITY)
    # raise the error after the transaction, because the count must be saved
    if proof is None:
        raise InvalidInput([error] if error else [])
    return proof


def _error_of(tx: Transaction, card: Card, found: ProvisionedAccount | None, messenger: str) -> Fault | None:
    if found is None:
        # the clerk has learned that the number has an account with another name
        holder = str(store.find(tx.session, tx.keys.vault, *card.document))
        record_access(tx, DataAccess.by(tx.actor, holder, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
        return Fault(pointer="/name", rule="same", value="id_number")
    is_own = found.subject in (messenger, tx.actor.subject)
    return Fault(pointer="/id_number", rule="not", value="own") if is_own else None


def _record(tx: Transaction, found: ProvisionedAccount, messenger: str) -> None:
    """Add to the access log who has opened the account, and who has brought the authority."""
    data_access = DataAccess.by(tx.actor, found.subject, access.ACCOUNT, role=CLERK, purpose=access.COUNTER)
    if found.is_new:
        record_action(tx, replace(data_access, detail=OPENED))
    brought = replace(data_access, viewer=messenger, role=access.AGENT, department=None, what=access.IDENTITY)
    record_action(tx, replace(brought, purpose=access.ON_BEHALF))
