"""Appoints a company's legal representative, and lets a clerk prove one. `persons.company_registry_checks` has the
proof by the company register."""

from __future__ import annotations

import uuid
from dataclasses import replace

from chassis.domain.responses.companies import REPRESENTATIVE, CompanyFacts, Confirmation, LicenceChange
from onehall.contracts import access
from onehall.contracts.errors import NotPermitted
from onehall.contracts.events.companies import REJOINS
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
    SECOND_CLERK_PERIOD,
    CompanyMember,
    Licence,
    read_licence,
)


def confirm(tx: Transaction, credit_code: object, name: object, address: object) -> Confirmation:
    """Confirm that the person at the counter represents a company, as the clerk who has read their card and seen the
    licence. A company that exists has cases and files, so its new representative needs two clerks. One clerk
    may enter a new name or address for the current representative, because that gives nobody access."""
    actor, person, clerk = tx.actor, tx.actor.subject, tx.actor.act
    if clerk is None or actor.role != CLERK or ID_NUMBER not in actor.checks or actor.is_company:
        raise NotPermitted("confirm_company")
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
        members.remove(tx, own, REJOINS)
    if previous is not None:
        members.remove(tx, previous, "replaced")
    has_others = any(each not in (previous, own) for each in everybody)
    new = CompanyMember(str(uuid.uuid4()), company, person, REPRESENTATIVE, tx.now, tx.actor.hand, proof=proof)
    members.join(tx, replace(new, accepted_at=tx.now, needs_review=has_others))
    store.update_company(tx.session, company, candidate=None, candidate_clerk=None, candidate_at=None)
    return new.id
