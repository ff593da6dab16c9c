"""Gives, accepts and ends permissions to act for another person (mandates). There is one function for each use case,
and each needs one transaction."""

from __future__ import annotations

import uuid
from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

from chassis.db.database import Session
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.security import MANDATE_GIVEN
from services.identity.authentication.auth_factors.sign_in_methods import require_not_refused
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core import store as identity_store
from services.identity.core.identifiers import domain as identifiers
from services.identity.core.identifiers import lookup
from services.identity.core.rate_limits.domain import MANDATE_REQUEST
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates import domain, offers, store
from services.identity.delegation.mandates.domain import Mandate
from services.identity.delegation.mandates.guardianships import end_mandate
from services.identity.delegation.mandates.queries import view
from services.identity.delegation.mandates.store import NamedMandate

_A_DAY = timedelta(days=1)


def grant(tx: Transaction, agent: object, item: object, number: object, until: object) -> dict[str, Any]:
    """Offer another person the permission to act for the caller, for one service item or one case. Return the offer.

    `agent` is the other person's ID number, phone number or user name. The response is the same if there is no such
    person. The caller gets a notice, because it may have been somebody else with their account. Raise `NotPermitted`,
    `TooManyAttempts`, or `InvalidInput`, for example if the caller has given too many permissions.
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
    enforce_rate_limit(tx, [tx.keys.limits.bucket(MANDATE_REQUEST, principal)])
    identifier = _read_identifier(named)
    mandate = Mandate(
        id=str(uuid.uuid4()),
        kind=domain.AUTHORISATION,
        principal=principal,
        agent=subject,
        named=identifiers.mask(*identifier) if identifier else named[:2] + "***",
        item=its_item,
        number=its_number,
        created_at=now,
        ends_at=ends_at,
        client=tx.actor.client,
    )
    store.add(session, mandate)
    if subject is not None:
        offers.notify_account(tx, mandate, subject)
    elif identifier is not None:
        offers.keep_for_holder(tx, mandate, identifier)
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
        end_mandate(tx, mandate, by)


def _require_not_too_many(session: Session, principal: str, now: datetime) -> None:
    if store.count_open(session, principal, now) >= domain.MAX_OPEN:
        raise InvalidInput([Fault(pointer="/agent", rule="maxItems", value=domain.MAX_OPEN)])
    if store.count_since(session, principal, now - _A_DAY) >= domain.MAX_PER_DAY:
        raise InvalidInput([Fault(pointer="/agent", rule="maxADay", value=domain.MAX_PER_DAY)])


def _read_identifier(named: str) -> tuple[str, str] | None:
    for kind in identifiers.KINDS:
        value = identifiers.normalize(kind, named)
        if value is not None:
            return kind, value
    return None


def _require(tx: Transaction, mandate_id: object) -> Mandate:
    """Return a permission to act that the caller has given or received. Its row stays locked until the transaction
    ends. Raise `NotFound`."""
    subject = domain.require_own(tx.actor)
    mandate = store.load(tx.session, mandate_id, lock=True)
    if mandate is None:
        raise NotFound("mandate")
    if mandate.agent is None and mandate.is_offered(tx.now) and store.claim(tx.session, mandate.id, subject):
        return replace(mandate, agent=subject)
    if subject not in (mandate.principal, mandate.agent):
        raise NotFound("mandate")
    return mandate
