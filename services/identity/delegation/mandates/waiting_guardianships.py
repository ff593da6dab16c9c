"""Guardianships that wait for a second clerk, and open nothing until then.

A clerk of any hall can be the second one, because a hall may have only one. The list masks both names, and the second
clerk copies the ward's number and the guardian's name from the proof. So nobody countersigns without the document.
"""

from __future__ import annotations

from typing import Final

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.guardianships import (
    PROOFS,
    PROOFS_FOR_ADULTS,
    Countersignature,
    Proof,
    WaitingGuardianship,
    WaitingGuardianships,
)
from chassis.util import pagination
from chassis.util.timestamps import time_view
from onehall.contracts import identity_documents
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import GuardianshipCountersigned
from services.identity.authentication.counter_presence import enumeration_limit
from services.identity.authentication.counter_presence.domain import mask_name, require_clerk
from services.identity.core.identifiers import store as persons
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.mandates import domain, guardianships, store
from services.identity.delegation.mandates.domain import Mandate

PAGE_SIZE: Final = 50


def list_waiting_guardianships(tx: Transaction, cursor: str | None = None) -> WaitingGuardianships:
    require_clerk(tx.actor)
    before = pagination.decode_time_and_id(cursor)
    found = store.list_waiting(tx.session, tx.actor.subject, tx.now, before, PAGE_SIZE + 1)
    following = None
    if len(found) > PAGE_SIZE:
        last = found[PAGE_SIZE - 1].mandate
        following = pagination.encode_time_and_id(last.created_at, last.id)
    return WaitingGuardianships(items=[_view(tx, waiting) for waiting in found[:PAGE_SIZE]], next=following)


def get_waiting_guardianship(tx: Transaction, guardianship: str) -> WaitingGuardianship:
    require_clerk(tx.actor)
    return _view(tx, _require_waiting(tx, store.load(tx.session, guardianship)))


def countersign_guardianship(call: Call, guardianship: str, read: Countersignature) -> None:
    """Put a waiting guardianship in force. Raise `NotFound`, `InvalidInput` or `TooManyAttempts`. Raise `NotPermitted`
    for the first clerk, through whichever client, and for another guardian of the same ward."""
    require_clerk(call.actor)
    with call.transaction() as tx:
        enumeration_limit.count_unknown(tx)
        waiting = _require_waiting(tx, guardianships.lock(tx, guardianship))
        mandate = waiting.mandate
        if not _is_second_clerk(tx, mandate) or tx.actor.subject in guardianships.list_family(tx, mandate.principal):
            raise NotPermitted("countersign_guardianship")
        errors = _compare(tx, waiting, read)
        proof = guardianships.read_proof(read["proof"], _list_proofs(tx, mandate), errors)
        if proof is not None and not errors:
            enumeration_limit.refund_unknown(tx)
            _countersign(tx, mandate, proof)
            return
    # raise the error after the transaction, because the count must be saved
    raise InvalidInput(errors)


def _list_proofs(tx: Transaction, mandate: Mandate) -> tuple[Proof, ...]:
    born = guardianships.find_birth_date(tx, mandate.principal)
    is_adult = born is not None and domain.is_adult(born, tx.now)
    if is_adult or mandate.proof in PROOFS_FOR_ADULTS:
        return PROOFS_FOR_ADULTS
    return PROOFS


def _require_waiting(tx: Transaction, mandate: Mandate | None) -> store.Waiting:
    if mandate is None:
        raise NotFound("mandate")
    waiting = store.load_waiting(tx.session, tx.actor.subject, tx.now, mandate.id)
    if waiting is None:
        raise NotFound("mandate")
    return waiting


def _is_second_clerk(tx: Transaction, mandate: Mandate) -> bool:
    """A program with the role is no second person."""
    return tx.actor.subject not in (mandate.confirmed_by, tx.actor.client)


def _compare(tx: Transaction, waiting: store.Waiting, read: Countersignature) -> list[Fault]:
    errors = []
    document = identity_documents.recognized(read["ward_id_number"])
    if document is None or persons.find(tx.session, tx.keys.vault, *document) != waiting.mandate.principal:
        errors.append(Fault(pointer="/ward_id_number", rule="asRecorded", value=None))
    if not is_same_name(read["guardian_name"], waiting.guardian):
        errors.append(Fault(pointer="/guardian_name", rule="asRecorded", value=None))
    return errors


def _countersign(tx: Transaction, mandate: Mandate, proof: Proof) -> None:
    # first, because a change to a mandate in force revokes its tokens
    store.countersign(tx.session, mandate.id, tx.actor.subject, proof)
    guardianships.put_in_force(tx, mandate)
    guardianships.log_change(tx, mandate.principal)
    guardianships.publish(tx, GuardianshipCountersigned(str(mandate.agent)))
    if mandate.rests_since is not None:
        guardianships.announce_hold(tx, mandate.principal)


def _view(tx: Transaction, waiting: store.Waiting) -> WaitingGuardianship:
    mandate = waiting.mandate
    return WaitingGuardianship(
        id=mandate.id,
        ward=mask_name(waiting.ward),
        guardian=mask_name(waiting.guardian),
        recorded_by=waiting.recorder,
        created_at=time_view(mandate.created_at),
        ends_at=time_view(mandate.ends_at),
        can_countersign=_is_second_clerk(tx, mandate),
    )
