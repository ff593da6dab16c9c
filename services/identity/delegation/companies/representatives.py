"""Appoints a company's legal representative, and lets a clerk prove one. `persons.company_registry_checks` has the
proof by the company register."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.db import feature_gates
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, NotPermitted
from onehall.contracts.responses.companies import REPRESENTATIVE, CompanyFacts, Confirmation, LicenceChange
from services.identity.authentication.counter_presence.domain import CLERK, ID_NUMBER
from services.identity.core.assurance import COUNTER
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.rate_limits.domain import COUNTER_ACCOUNT
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import members, store
from services.identity.delegation.companies.announcement import announce
from services.identity.delegation.companies.domain import (
    RELEASE,
    SECOND_CLERK_PERIOD,
    CompanyMember,
    Licence,
    read_licence,
)


def require_enabled(tx: Transaction) -> None:
    """Raise `ActionNotAllowed` until `onehall upgrade finish` has run. Everything else needs a company, so only its
    creation is gated."""
    if not feature_gates.is_finished(tx.session, RELEASE):
        raise ActionNotAllowed("add_company", "upgrading")


def confirm(tx: Transaction, credit_code: object, name: object, address: object) -> Confirmation:
    """Confirm that the person at the counter represents a company, as the clerk who has read their card and seen the
    licence. A company that exists has cases and files, so its new representative needs two clerks. One clerk
    may enter a new name or address for the current representative, because that gives nobody access."""
    actor, person, clerk = tx.actor, tx.actor.subject, tx.actor.act
    if clerk is None or actor.role != CLERK or ID_NUMBER not in actor.checks or actor.is_company:
        raise NotPermitted("confirm_company")
    require_enabled(tx)
    licence = read_licence(credit_code, name, address)
    enforce_rate_limit(tx, [tx.keys.limits.bucket(COUNTER_ACCOUNT, clerk)])
    store.lock(tx.session, person)
    company, is_new = store.open_company(tx.session, licence, tx.now)
    if store.has_conflict(tx.session, clerk, company.subject, tx.now):
        raise NotPermitted("confirm_company")
    for account in (person, company.subject):
        data_access = DataAccess.by(actor, account, access.MANDATE, role=CLERK, purpose=access.COUNTER)
        record_action(tx, replace(data_access, viewer=clerk))
    current = members.find_representative(store.list_members(tx.session, company.subject, tx.now))
    is_waiting = company.candidate == person and tx.now < company.candidate_at + SECOND_CLERK_PERIOD
    if is_new or (current and current.person == person) or (is_waiting and company.candidate_clerk != clerk):
        # a printed licence does not show that the company was deregistered later
        licence = replace(licence, is_deregistered=company.is_deregistered)
        changes = _list_changes(store.get_facts(tx.session, company.subject), licence)
        membership = appoint(tx, company.subject, person, licence, COUNTER)
        return Confirmation(membership=membership, name=licence.name, changes=changes)
    store.update_company(tx.session, company.subject, candidate=person, candidate_clerk=clerk, candidate_at=tx.now)
    return Confirmation(membership=None, name=licence.name, changes=[])


def _list_changes(stored: CompanyFacts, licence: Licence) -> list[LicenceChange]:
    compared = (
        LicenceChange(field="name", before=stored["name"], after=licence.name),
        LicenceChange(field="address", before=stored["address"], after=licence.address),
    )
    return [change for change in compared if change["before"] != change["after"]]


def appoint(tx: Transaction, company: str, person: str, licence: Licence, proof: str) -> str:
    """Make the person the only representative, and return their membership. Both accounts are locked."""
    if store.save_licence(tx.session, company, licence):
        announce(tx.session, company, tx.now)
    everybody = store.list_members(tx.session, company, tx.now)
    previous, own = members.find_representative(everybody), members.find_member(everybody, person)
    if own is not None and own is previous:
        return own.id
    members.require_room(tx, person, company)
    if own is not None:
        members.remove(tx, own)
    is_announced = previous is not None and members.can_announce_removal(tx)
    if previous is not None and is_announced:
        members.remove(tx, previous, "replaced")
    elif previous is not None:
        # Version skew with 0.5: they hear of the new one only if their own event follows. The unique index needs this
        store.update_member(tx.session, previous.id, ended_at=tx.now)
    has_others = any(each not in (previous, own) for each in everybody)
    new = CompanyMember(str(uuid.uuid4()), company, person, REPRESENTATIVE, tx.now, tx.actor.hand, proof=proof)
    members.join(tx, replace(new, accepted_at=tx.now, needs_review=has_others))
    if previous is not None and not is_announced:
        members.remove(tx, previous)
    store.update_company(tx.session, company, candidate=None, candidate_clerk=None, candidate_at=None)
    return new.id
