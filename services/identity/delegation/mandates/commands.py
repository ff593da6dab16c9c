"""Gives, accepts and ends permissions to act for another person (mandates). There is one function for each use case,
and each needs one transaction."""

from __future__ import annotations

import uuid
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any

from chassis.db.database import Session
from chassis.messaging import outbox
from onehall.contracts import access, identity_documents, typed
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import AccountRegistered
from onehall.contracts.security import MANDATE_GIVEN
from services.identity.authentication.auth_factors.sign_in_methods import require_not_refused
from services.identity.authentication.counter_presence.domain import CLERK, require_clerk
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import COUNTER, IN_PERSON
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import lookup, unclaimed_accounts
from services.identity.core.identifiers import store as persons
from services.identity.core.text_validation import is_name, is_text
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, store
from services.identity.delegation.mandates.domain import Mandate
from services.identity.delegation.mandates.queries import view
from services.identity.delegation.mandates.store import NamedMandate

_A_DAY = timedelta(days=1)


def grant(tx: Transaction, agent: object, item: object, number: object, until: object) -> dict[str, Any]:
    """Offer another person the permission to act for the caller, for one service item or one case. Return the offer.

    `agent` is the other person's ID number, phone number or user name. The response is the same if there is no such
    person. The caller gets a notice, because it may have been somebody else with their account. Raise `NotPermitted`,
    or `InvalidInput`, for example if the caller has given too many permissions.
    """
    session, now = tx.session, tx.now
    principal = domain.require_known_client(tx.actor)
    named = agent.strip() if isinstance(agent, str) else ""
    if not named or len(named) > domain.MAX_NAME_LENGTH or not is_text(named):
        raise InvalidInput([Fault(pointer="/agent", rule="required", value=True)])
    its_item, its_number = domain.require_scope(item, number)
    ends_at = domain.end_of(until, now)
    store.lock_account(session, principal)
    require_not_refused(tx, principal)
    _require_not_too_many(session, principal, now)
    subject = lookup.find(session, tx.keys.vault, named)
    if subject == principal:
        raise InvalidInput([Fault(pointer="/agent", rule="not", value="yourself")])
    mandate = Mandate(
        id=str(uuid.uuid4()),
        kind=domain.AUTHORISATION,
        principal=principal,
        agent=subject,
        named=_masked(named),
        item=its_item,
        number=its_number,
        created_at=now,
        ends_at=ends_at,
        client=tx.actor.client,
    )
    store.add(session, mandate)
    notify_change(tx, principal, MANDATE_GIVEN)
    account = identity_store.get_account(session, principal)
    return view(NamedMandate(mandate, account.name if account else "", None), principal, now)


def accept(tx: Transaction, mandate_id: object) -> None:
    """Accept the permission to act for another person, as the person to whom it was offered. Raise `NotFound` for
    everybody else, and `NotPermitted` for clients that have registered themselves."""
    domain.require_known_client(tx.actor)
    mandate = _require(tx, mandate_id)
    if mandate.agent != tx.actor.subject:
        raise NotFound("mandate")
    if mandate.is_live(tx.now):
        return
    if not mandate.is_offered(tx.now):
        raise NotFound("mandate")
    store.accept(tx.session, mandate.id, tx.now)


def end(tx: Transaction, mandate_id: object) -> None:
    """End a permission to act for another person at once, also one that was not yet accepted. Both people can do this.
    Only a person who has a guardian cannot end the guardianship."""
    mandate = _require(tx, mandate_id)
    by = "agent" if mandate.agent == tx.actor.subject else "principal"
    if mandate.kind == domain.GUARDIANSHIP and by == "principal":
        raise NotPermitted("end_guardianship")
    if mandate.ended_at is None:
        store.end(tx.session, mandate.id, by, tx.now)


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
    if domain.majority(its_guardian.born) > now:
        raise InvalidInput([Fault(pointer="/guardian_id_number", rule="minimumAge", value=domain.MAJORITY)])
    ends_at = _end_of(its_ward.born, seen.until, now)
    ward = _find_or_open(tx, its_ward.document, name)
    if ward == actor.subject:
        raise NotFound("person")
    store.lock_account(session, ward)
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
    )
    store.add(session, mandate)
    record_action(tx, DataAccess.by(actor, ward, access.MANDATE, role=CLERK, purpose=access.COUNTER))
    return {"id": mandate.id, "ends_at": mandate.ends_at.isoformat()}


def _require_not_too_many(session: Session, principal: str, now: datetime) -> None:
    if store.count_open(session, principal, now) >= domain.MAX_OPEN:
        raise InvalidInput([Fault(pointer="/agent", rule="maxItems", value=domain.MAX_OPEN)])
    if store.count_since(session, principal, now - _A_DAY) >= domain.MAX_PER_DAY:
        raise InvalidInput([Fault(pointer="/agent", rule="maxADay", value=domain.MAX_PER_DAY)])


def _masked(named: str) -> str:
    for kind in identifiers.KINDS:
        value = identifiers.normalize(kind, named)
        if value is not None:
            return identifiers.mask(kind, value)
    return named[:2] + "***"


def _require(tx: Transaction, mandate_id: object) -> Mandate:
    """Return a permission to act that the caller has given or received. Its row stays locked until the transaction
    ends. Raise `NotFound`."""
    subject = domain.require_own(tx.actor)
    mandate = store.load(tx.session, mandate_id, lock=True)
    if mandate is None or subject not in (mandate.principal, mandate.agent):
        raise NotFound("mandate")
    return mandate


def _checked(seen: Guardianship) -> tuple[IdentifiedPerson, IdentifiedPerson, str | None]:
    """Check what the clerk has entered about a guardianship, and return the ward, the guardian, and the ward's name.
    Raise `InvalidInput` with everything that is wrong."""
    errors: list[Fault] = []
    ward = _identified("ward", seen.ward_id_number, seen.ward_birth_date, errors)
    guardian = _identified("guardian", seen.guardian_id_number, seen.guardian_birth_date, errors)
    name = typed.text(seen.ward_name) if isinstance(seen.ward_name, str) else None
    if name is not None and not (0 < len(name) <= 100 and is_name(name)):
        errors.append(Fault(pointer="/ward_name", rule="maxLength", value=100))
    if ward and guardian and ward.document == guardian.document:
        errors.append(Fault(pointer="/guardian_id_number", rule="not", value="the ward"))
    if errors or ward is None or guardian is None:
        raise InvalidInput(errors)
    return ward, guardian, name


def _identified(who: str, number: object, entered: object, errors: list[Fault]) -> IdentifiedPerson | None:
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


def _find_or_open(tx: Transaction, document: tuple[str, str], name: str | None) -> str:
    """Return the account of the person who has the guardian, by their identity document. If there is none, create one.
    It has no password, so nobody can sign in to it."""
    session, vault, now = tx.session, tx.keys.vault, tx.now
    known = persons.find(session, vault, *document)
    if known is not None:
        return known
    if name is None:
        raise InvalidInput([Fault(pointer="/ward_name", rule="required", value=True)])
    account = Account(
        subject=str(uuid.uuid4()), username=f"ward-{uuid.uuid4().hex[:16]}", name=name, assurance=IN_PERSON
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
