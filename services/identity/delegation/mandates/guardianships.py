"""Confirms guardianships, opens the accounts of wards, and notifies those whom a new guardian concerns.

These notifications are not security notices, because "this was not me" would lock the reader's password, and leave the
guardian in place.
"""

from __future__ import annotations

import uuid
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any, Final

from chassis.domain.responses.guardianships import Proof
from chassis.messaging import outbox
from onehall.contracts import access, identity_documents, typed
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from onehall.contracts.events import AccountEvent, AccountRegistered, CoGuardianAdded, GuardianAdded
from services.identity.authentication.counter_presence.domain import CLERK, require_clerk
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


@dataclass(frozen=True, slots=True)
class Guardianship:
    """What a clerk enters to confirm a guardianship, after seeing the documents of both people. The ward is the person
    who has the guardian. If the ward is an adult, `until` is needed.

    The numbers can be from any identity document. If a number does not contain the day of birth, the day must be
    entered, too.
    """

    ward_id_number: object
    ward_name: object
    guardian_id_number: object
    until: object = None
    ward_birth_date: object = None
    guardian_birth_date: object = None


@dataclass(frozen=True, slots=True)
class IdentifiedPerson:
    """The identity document of a person, as (kind, number), and their day of birth."""

    document: tuple[str, str]
    born: date


def confirm_guardianship(tx: Transaction, seen: Guardianship) -> dict[str, Any]:
    """Confirm a guardianship, as a clerk at a hall. If the ward has no account, one is created, but nobody can sign in
    to it.

    The guardianship of a child ends when the child comes of age. Raise `NotPermitted` or `InvalidInput`. Raise
    `NotFound` if no account has confirmed the guardian's identity document, or if the clerk is the guardian or the
    ward.
    """
    session, actor, now = tx.session, tx.actor, tx.now
    require_clerk(actor)
    its_ward, its_guardian, name = _checked(seen)
    guardian = persons.find(session, tx.keys.vault, *its_guardian.document)
    if guardian is None or guardian == actor.subject:
        raise NotFound("person")
    if not domain.is_adult(its_guardian.born, now):
        raise InvalidInput([Fault(pointer="/guardian_id_number", rule="minimumAge", value=domain.MAJORITY)])
    ends_at = _end_of(its_ward.born, seen.until, now)
    ward = find_or_open_ward(tx, its_ward.document, name)
    if ward == actor.subject:
        raise NotFound("person")
    mandate = add_guardian(tx, ward, guardian, ends_at)
    return {"id": mandate.id, "ends_at": mandate.ends_at.isoformat()}


def add_guardian(tx: Transaction, ward: str, guardian: str, ends_at: datetime, proof: Proof | None = None) -> Mandate:
    """Save a guardianship that the calling clerk has checked. It replaces an earlier one of the same two people."""
    session, actor, now = tx.session, tx.actor, tx.now
    store.lock_account(session, ward)
    earlier_guardians = store.list_guardians(session, ward, now)
    store.end_guardianships(session, ward, guardian, "renewed", now)
    mandate = Mandate(
        id=str(uuid.uuid4()),
        kind=domain.GUARDIANSHIP,
        principal=ward,
        agent=guardian,
        named=None,
        item=None,
        number=None,
        created_at=now,
        ends_at=ends_at,
        accepted_at=now,
        confirmed_by=actor.subject,
        client=actor.client,
        proof=proof,
    )
    store.add(session, mandate)
    log_change(tx, ward)
    if guardian not in earlier_guardians:
        publish(tx, GuardianAdded(ward))
        for other in earlier_guardians:
            publish(tx, CoGuardianAdded(other))
    return mandate


def publish(tx: Transaction, event: AccountEvent) -> None:
    outbox.add(tx.session, event, sequence=identity_store.next_sequence(tx.session, event.account), actor=tx.actor)


def log_change(tx: Transaction, ward: str, detail: str | None = None) -> None:
    data_access = DataAccess.by(tx.actor, ward, access.MANDATE, role=CLERK, purpose=access.COUNTER)
    record_action(tx, replace(data_access, detail=detail))


def _checked(seen: Guardianship) -> tuple[IdentifiedPerson, IdentifiedPerson, str | None]:
    """Check what the clerk has entered about a guardianship, and return the ward, the guardian, and the ward's name.
    Raise `InvalidInput` with everything that is wrong."""
    errors: list[Fault] = []
    ward = identify("ward", seen.ward_id_number, seen.ward_birth_date, errors)
    guardian = identify("guardian", seen.guardian_id_number, seen.guardian_birth_date, errors)
    name = read_ward_name(seen.ward_name, errors)
    if ward and guardian and ward.document == guardian.document:
        errors.append(Fault(pointer="/guardian_id_number", rule="not", value="the ward"))
    if errors or ward is None or guardian is None:
        raise InvalidInput(errors)
    return ward, guardian, name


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


def _end_of(born: date, until: object, now: datetime) -> datetime:
    of_age = domain.majority(born)
    if of_age <= now:
        return domain.end_of(until, now)
    return of_age if until is None else min(of_age, domain.end_of(until, now))


def find_or_open_ward(tx: Transaction, document: tuple[str, str], name: str | None) -> str:
    """Return the account of the person who has the guardian, by their identity document. If there is none, create one.
    It has no password, so nobody can sign in to it."""
    session, vault, now = tx.session, tx.keys.vault, tx.now
    known = persons.find(session, vault, *document)
    if known is not None:
        return known
    if name is None:
        raise InvalidInput([Fault(pointer="/ward_name", rule="required", value=True)])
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
