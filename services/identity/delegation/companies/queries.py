"""What members read about their companies."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from chassis.domain.responses.companies import HANDLER, CompanyView, Member, Membership, Memberships
from services.identity.authentication.counter_presence.domain import CLERK
from services.identity.core.audit_log.queries import list_page
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import store
from services.identity.delegation.companies.domain import MANAGED_ROLES, CompanyMember
from services.identity.delegation.companies.members import find_representative, require_manager, require_member
from services.identity.delegation.mandates.domain import require_known_client


def list_companies(tx: Transaction, *, has_register: bool) -> Memberships:
    """Return the memberships and invitations of the caller, or of the person who stands at the clerk's counter."""
    actor = tx.actor
    is_served = actor.act is not None and actor.role == CLERK and not actor.is_absent
    # a silent session may choose for which company it acts
    person = actor.subject if is_served else require_known_client(replace(actor, is_silent=False))
    rows = store.list_of_person(tx.session, person, tx.now)
    return Memberships(
        memberships=[_membership(store.member_of(row), row._mapping) for row in rows],
        is_enabled=True,
        has_register=has_register,
    )


def get_company(tx: Transaction, membership: str) -> CompanyView:
    own = require_member(tx, membership)
    facts, names = store.get_facts(tx.session, own.company), store.list_names(tx.session, own.company)
    members = store.list_members(tx.session, own.company, tx.now)
    if own.role == HANDLER:
        members = [each for each in members if each == own or not (each.role == HANDLER or each.is_invitation)]
    members.sort(key=lambda each: (each.is_invitation, -len(MANAGED_ROLES[each.role])))
    return CompanyView(
        **facts,
        own=_membership(own, facts),
        members=[_member(each, own, names) for each in members],
        can_invite=list(MANAGED_ROLES[own.role]) if find_representative(members) else [],
    )


def list_access_log(
    tx: Transaction, membership: str, cursor: str | None = None, limit: int | None = None
) -> dict[str, Any]:
    return list_page(tx, require_manager(tx, membership).company, None, cursor, limit)


def _membership(member: CompanyMember, company: Any) -> Membership:
    return Membership(
        id=member.id,
        company=member.company,
        name=company["name"],
        credit_code=company["credit_code"],
        role=member.role,
        items=list(member.items),
        is_invitation=member.is_invitation,
        needs_review=member.needs_review,
        is_deregistered=company["is_deregistered"],
    )


def _member(member: CompanyMember, reader: CompanyMember, names: dict[str, str]) -> Member:
    return Member(
        id=member.id,
        name=member.named or names.get(str(member.person), ""),
        role=member.role,
        items=list(member.items),
        is_invitation=member.is_invitation,
        since=(member.accepted_at or member.offered_at).isoformat(),
        can_remove=reader.can_remove(member),
    )
