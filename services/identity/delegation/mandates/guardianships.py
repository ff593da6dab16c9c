"""Saves and ends guardianships that a clerk has checked, opens the accounts of wards, and notifies those concerned.

These notifications are not security notices, because "this was not me" would lock the reader's password, and leave the
guardian in place.
"""

from __future__ import annotations

import uuid
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Final

from chassis.domain.responses.guardianships import PROOFS, Proof
from chassis.messaging import outbox
from onehall.contracts import access, identity_documents, typed
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, NotFound, NotPermitted
from onehall.contracts.events import (
    AccountEvent,
    AccountRegistered,
    CoGuardianAdded,
    GuardianAdded,
    GuardianshipEnded,
    GuardianshipToCheck,
    GuardianshipWaiting,
    WardCasesHeld,
)
from services.identity.authentication.counter_presence.domain import CLERK
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import COUNTER, IN_PERSON
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers import unclaimed_accounts
from services.identity.core.text_validation import is_name
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, store
from services.identity.delegation.mandates.domain import Mandate

WARD_PREFIX: Final = "ward-"
"""The user name of an account that was opened for a ward begins with this."""
_RENEWED: Final = "renewed"


@dataclass(frozen=True, slots=True)
class IdentifiedPerson:
    """The identity document of a person, as (kind, number), and their day of birth."""

    document: tuple[str, str]
    born: date


def add_guardian(tx: Transaction, ward: str, guardian: str, ends_at: datetime, proof: Proof) -> Mandate:
    """Save a guardianship that is not in force yet. The ward's account must be locked."""
    mandate = Mandate(
        id=str(uuid.uuid4()),
        kind=domain.GUARDIANSHIP,
        principal=ward,
        agent=guardian,
        named=None,
        item=None,
        number=None,
        created_at=tx.now,
        ends_at=ends_at,
        confirmed_by=tx.actor.subject,
        client=tx.actor.client,
        proof=proof,
    )
    for earlier in list_of_ward(tx, ward):
        # a live or resting one stays until this one is in force
        if earlier.agent == guardian and earlier.is_waiting(tx.now) and earlier.rests_since is None:
            store.end(tx.session, earlier.id, _RENEWED, tx.now)
    store.add(tx.session, mandate)
    log_change(tx, ward)
    return mandate


def put_in_force(tx: Transaction, mandate: Mandate) -> None:
    """Let the guardian act from now on. This replaces other guardianships of the same two people."""
    ward = mandate.principal
    earlier_guardians = store.list_guardians(tx.session, ward, tx.now)
    store.accept(tx.session, mandate.id, tx.now)
    for earlier in list_of_ward(tx, ward):
        if earlier.agent == mandate.agent and earlier.id != mandate.id:
            end_mandate(tx, earlier, _RENEWED)
    if mandate.agent not in earlier_guardians:
        publish(tx, GuardianAdded(ward))
        for other in earlier_guardians:
            publish(tx, CoGuardianAdded(other))


def announce_waiting(tx: Transaction, mandate: Mandate) -> None:
    for account in (mandate.principal, str(mandate.agent)):
        publish(tx, GuardianshipWaiting(account))


def ask_second_clerks(tx: Transaction, mandate: Mandate) -> None:
    """Notify the first clerk's colleagues. If the hall has none, the guardian goes to another, so notify all clerks."""
    halls = store.list_clerks(tx.session)
    excluded = {mandate.confirmed_by, *list_family(tx, mandate.principal)}
    clerks = sorted(halls.keys() - excluded)
    colleagues = [clerk for clerk in clerks if halls[clerk] == tx.actor.hall]
    events = [GuardianshipToCheck(str(uuid.uuid4()), clerk) for clerk in colleagues or clerks]
    if events:
        outbox.add_alone(tx.session, events, tx.actor)


def end_as_clerk(tx: Transaction, mandate: Mandate) -> None:
    """End a guardianship, and notify its two people and the guardians in force. Raise `NotPermitted` for the clerk's
    own ward."""
    ward = mandate.principal
    if tx.actor.subject in list_family(tx, ward):
        raise NotPermitted("end_guardianship")
    guardians = {str(mandate.agent), *store.list_guardians(tx.session, ward, tx.now)}
    end_mandate(tx, mandate, CLERK)
    log_change(tx, ward, "guardianship-ended")
    # sorted, so that all callers lock the accounts in the same order
    for account in (ward, *sorted(guardians)):
        publish(tx, GuardianshipEnded(account))


def end_mandate(tx: Transaction, mandate: Mandate, by: str) -> None:
    store.end(tx.session, mandate.id, by, tx.now)
    if mandate.rests_since is not None:
        announce_hold(tx, mandate.principal)


def announce_hold(tx: Transaction, ward: str) -> None:
    """Tell `cases` until when a guardianship of this ward rests. If none does any longer, that is today."""
    last_day = domain.local_day(tx.now)
    for mandate in list_of_ward(tx, ward):
        if mandate.rests_since is not None:
            last_day = max(last_day, domain.local_day(mandate.ends_at))
    held = WardCasesHeld(notice=str(uuid.uuid4()), account=ward, until=last_day.isoformat())
    outbox.add(tx.session, held, sequence=1, actor=SYSTEM)


def lock(tx: Transaction, guardianship: str) -> Mandate:
    """Return a live or waiting guardianship, and lock the ward's account. Raise `NotFound`."""
    mandate = store.load(tx.session, guardianship)
    if mandate is None or mandate.kind != domain.GUARDIANSHIP:
        raise NotFound("mandate")
    store.lock_account(tx.session, mandate.principal)
    mandate = store.load(tx.session, guardianship, lock=True)
    if mandate is None or mandate.status(tx.now) == domain.ENDED:
        raise NotFound("mandate")
    return mandate


def list_of_ward(tx: Transaction, ward: str) -> list[Mandate]:
    """Return the ward's live and waiting guardianships."""
    found = store.list_guardianships(tx.session, ward, tx.now)
    return [named.mandate for named in found if named.mandate.principal == ward]


def list_family(tx: Transaction, ward: str) -> list[str]:
    """Return the ward, and all guardians including those who wait."""
    return [ward, *(str(mandate.agent) for mandate in list_of_ward(tx, ward))]


def find_birth_date(tx: Transaction, account: str) -> date | None:
    """Return the day of birth, if the number of a confirmed document contains it."""
    for document in persons.list_confirmed_documents(tx.session, tx.keys.vault, account):
        if born := identity_documents.birth_date(*document):
            return born
    return None


def is_opened_for_ward(tx: Transaction, account: Account) -> bool:
    """Return whether the account was opened with a guardianship, and its owner has never had a way to sign in."""
    return account.username.startswith(WARD_PREFIX) and identity_store.get_hash(tx.session, account.subject) is None


def read_proof(entered: str, allowed: tuple[Proof, ...], errors: list[Fault]) -> Proof | None:
    for proof in allowed:
        if proof == entered:
            return proof
    if entered in PROOFS:
        errors.append(Fault(pointer="/proof", rule="enum", value=list(allowed)))
    else:
        errors.append(Fault(pointer="/proof", rule="required", value=True))
    return None


def publish(tx: Transaction, event: AccountEvent) -> None:
    outbox.add(tx.session, event, sequence=identity_store.next_sequence(tx.session, event.account), actor=tx.actor)


def log_change(tx: Transaction, ward: str, detail: str | None = None) -> None:
    data_access = DataAccess.by(tx.actor, ward, access.MANDATE, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(data_access, detail=detail))


def read_ward_name(entered: object, errors: list[Fault]) -> str | None:
    name = typed.text(entered) if isinstance(entered, str) else None
    if name is not None and not (0 < len(name) <= 100 and is_name(name)):
        errors.append(Fault(pointer="/ward_name", rule="maxLength", value=100))
    return name


def identify(who: str, number: object, entered: object, errors: list[Fault]) -> IdentifiedPerson | None:
    """Return the identity document and the day of birth of the ward or the guardian. If something is wrong, add the
    error to `errors` and return None.

    `entered` is the day of birth that the clerk has entered. It is used if the document's number does not contain the
    day.
    """
    document = identity_documents.recognized(number) if isinstance(number, str) else None
    if document is None:
        errors.append(Fault(pointer=f"/{who}_id_number", rule="format", value=identifiers.ID_NUMBER))
        return None
    day = typed.day(entered) if isinstance(entered, str) else None
    born = identity_documents.birth_date(*document) or (date.fromisoformat(day) if day else None)
    if born is None:
        errors.append(Fault(pointer=f"/{who}_birth_date", rule="format" if entered else "required", value="date"))
        return None
    return IdentifiedPerson(document, born)


def find_or_open_ward(tx: Transaction, document: tuple[str, str], name: str) -> str:
    """Return the account of the person who has the guardian, by their identity document. If there is none, create one.
    It has no password, so nobody can sign in to it."""
    session, vault, now = tx.session, tx.keys.vault, tx.now
    known = persons.find(session, vault, *document)
    if known is not None:
        return known
    account = Account(
        subject=str(uuid.uuid4()), username=f"{WARD_PREFIX}{uuid.uuid4().hex[:16]}", name=name, assurance=IN_PERSON
    )
    if not persons.is_free(session, vault, account.subject, *document):
        # a clerk at another counter has created the account at the same time
        return persons.find(session, vault, *document) or account.subject
    known = unclaimed_accounts.claim(session, vault, document, name, now)
    if known is not None:
        # a partner has filed for the child before
        persons.raise_level(session, known, IN_PERSON, COUNTER, tx.actor.subject, now)
        registered = AccountRegistered(known)
        outbox.add(session, registered, sequence=identity_store.next_sequence(session, known), actor=SYSTEM)
        return known
    identity_store.add_account(session, account, None, now)
    persons.save_document(session, vault, account.subject, document, confirmed_at=now)
    outbox.add(session, AccountRegistered(account.subject), sequence=1, actor=SYSTEM)
    return account.subject
