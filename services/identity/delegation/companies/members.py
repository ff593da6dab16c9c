"""Invites, admits and removes a company's members. Each change locks the company first, and checks rights after that.

Rights come from the company, not from the member who granted them. So handlers stay when their manager leaves.
"""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from chassis.domain.confirmed_warnings import require_confirmed
from chassis.domain.responses.companies import MANAGER, MAX_COMPANIES, MAX_MANAGERS, MAX_MEMBERS, REPRESENTATIVE
from chassis.messaging import outbox
from onehall.contracts import typed
from onehall.contracts.action_warnings import ONLY_REPRESENTATIVE
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted, StepUpRequired
from onehall.contracts.events import CompanyMembersChanged
from onehall.contracts.events.companies import REJOINS
from services.identity.authentication.auth_factors.sign_in_methods import require_not_refused
from services.identity.core import store as identity_store
from services.identity.core.assurance import CHECKED
from services.identity.core.identifiers import invited as invited_identifiers
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import PHONE, mask, require_document
from services.identity.core.rate_limits.domain import COMPANY_INVITATION
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import store
from services.identity.delegation.companies.announcement import announce
from services.identity.delegation.companies.domain import (
    INVITATION_LIFETIME,
    MANAGED_ROLES,
    MAX_COMPANIES_OF_STAFF,
    CompanyMember,
    invalid,
    require_items,
)
from services.identity.delegation.mandates.domain import require_known_client


def require_member(tx: Transaction, membership: object) -> CompanyMember:
    """Return the caller's own membership with this id. Raise `NotFound`."""
    member = store.load_accepted(tx.session, membership, require_known_client(tx.actor), tx.now)
    if member is None:
        raise NotFound("company")
    return member


def require_manager(tx: Transaction, membership: object) -> CompanyMember:
    member = require_member(tx, membership)
    if not MANAGED_ROLES[member.role]:
        raise NotPermitted("manage_company")
    return member


def lock_as_manager(tx: Transaction, membership: object) -> CompanyMember:
    store.lock(tx.session, require_manager(tx, membership).company)
    require_not_refused(tx, tx.actor.subject)
    # the caller may have been removed while we waited for the lock
    return require_manager(tx, membership)


def invite(tx: Transaction, membership: str, person: object, role: str, items: Sequence[str] = ()) -> str:
    """Invite the owner of a phone or ID number, and return the invitation's id. Nothing shows whether they have an
    account. It replaces an open invitation to the same number. A member gets the new rights at once, and the id is that
    of their membership."""
    session, vault = tx.session, tx.keys.vault
    own = lock_as_manager(tx, membership)
    covered = _require_rights(own, role, items)
    phone = typed.phone(person) if isinstance(person, str) else None
    number = (PHONE, phone) if phone else require_document(person, "/person")
    invited, index = persons.find(session, vault, *number), vault.encrypt(own.company, *number).index
    if invited == own.person:
        raise invalid("/person", "not", "yourself")
    members = store.list_members(session, own.company, tx.now)
    _require_representative(members, "invite_member")
    member = find_member(members, str(invited))
    if member is not None and own.can_manage(member):
        return change_rights(tx, member.id, role, covered)
    indexes = vault.indexes(*number)
    if earlier := next((each for each in members if each.named_index in indexes and own.can_remove(each)), None):
        if (earlier.role, earlier.items) == (role, covered):
            return earlier.id
        remove(tx, earlier)
        members.remove(earlier)
    if len(members) >= MAX_MEMBERS:
        raise invalid("/person", "maxItems", MAX_MEMBERS)
    _require_room_in_role(members, role)
    enforce_rate_limit(tx, [tx.keys.limits.bucket(COMPANY_INVITATION, own.company)])
    invitation = CompanyMember(
        str(uuid.uuid4()), own.company, invited, role, tx.now, tx.actor.subject, covered, mask(*number), index
    )
    store.add(session, invitation)
    invited_identifiers.keep(session, vault, own.company, number, tx.now + INVITATION_LIFETIME)
    if invited is not None:
        publish(tx, invitation, "invited")
    return invitation.id


def change_rights(tx: Transaction, membership: str, role: str, items: Sequence[str] = ()) -> str:
    """Give a member other rights, and return the id of their membership. Its tokens carry the rights, so the membership
    ends with them, and a new one begins."""
    member = _lock_company_of(tx, membership)
    members = store.list_members(tx.session, member.company, tx.now)
    caller = find_member(members, require_known_client(tx.actor))
    if caller is None or member.is_invitation:
        raise NotFound("company")
    own = lock_as_manager(tx, caller.id)
    if not own.can_manage(member):
        raise NotPermitted("manage_company")
    covered = _require_rights(own, role, items)
    if (role, covered) == (member.role, member.items):
        return member.id
    members.remove(member)
    _require_room_in_role(members, role)
    remove(tx, member, REJOINS)
    # recovery from a stolen account finds by `offered_by` whom the thief has given rights
    changed = replace(member, offered_at=tx.now, offered_by=tx.actor.subject)
    changed = replace(changed, id=str(uuid.uuid4()), role=role, items=covered)
    store.add(tx.session, changed)
    publish(tx, changed, "joined", "changed")
    return changed.id


def _require_rights(giver: CompanyMember, role: str, items: Sequence[str]) -> tuple[str, ...]:
    if role not in MANAGED_ROLES[giver.role]:
        raise invalid("/role", "enum", list(MANAGED_ROLES[giver.role]))
    return require_items(role, items)


def _require_room_in_role(members: Sequence[CompanyMember], role: str) -> None:
    if role == MANAGER and sum(member.role == MANAGER for member in members) >= MAX_MANAGERS:
        raise invalid("/role", "maxItems", MAX_MANAGERS)


def accept(tx: Transaction, membership: str) -> None:
    """Accept an invitation to the caller. This is idempotent."""
    person = require_known_client(tx.actor)
    store.lock(tx.session, person)
    invitation = _lock_company_of(tx, membership, of=person)
    if not invitation.is_invitation:
        return
    if tx.actor.acr < CHECKED:
        raise StepUpRequired(CHECKED)
    members = store.list_members(tx.session, invitation.company, tx.now)
    if _require_representative(members, "accept_membership").person == person:
        raise ActionNotAllowed("accept_membership", REPRESENTATIVE)
    require_room(tx, person, invitation.company)
    if previous := find_member(members, person):
        remove(tx, previous, REJOINS)
    accepted = {"person": person, "accepted_at": tx.now, "named": None, "named_index": None}
    # the end of the previous membership has ended this invitation, too
    store.update_member(tx.session, invitation.id, **accepted, ended_at=None, ended_by=None)
    publish(tx, replace(invitation, person=person), "joined")


def end(tx: Transaction, membership: str, confirmed: Sequence[str] = ()) -> None:
    """Remove a member or withdraw an invitation. With their own id, the caller leaves or declines."""
    person = require_known_client(tx.actor)
    member = _lock_company_of(tx, membership)
    if store.load(tx.session, membership, tx.now, of=person) is None:
        own = find_member(store.list_members(tx.session, member.company, tx.now), person)
        if own is None:
            raise NotFound("company")
        if not own.can_remove(member):
            raise NotPermitted("end_membership")
        remove(tx, member, "removed")
    else:
        if member.role == REPRESENTATIVE:
            require_confirmed([ONLY_REPRESENTATIVE], confirmed)
        remove(tx, member)


def review(tx: Transaction, membership: str, keep: bool) -> None:
    """Keep or remove everybody else, as a new representative. A repeated call changes nothing."""
    own = lock_as_manager(tx, membership)
    if own.role != REPRESENTATIVE:
        raise NotPermitted("review_members")
    store.update_member(tx.session, own.id, needs_review=False)
    if own.needs_review and not keep:
        for member in store.list_members(tx.session, own.company, tx.now):
            if member.id != own.id:
                remove(tx, member, "removed")


def leave_all(tx: Transaction, person: str) -> None:
    for member in _lock_memberships(tx, person):
        remove(tx, member)
    store.forget_candidate(tx.session, person)


def remove_invited_since(tx: Transaction, person: str, since: datetime) -> None:
    """Remove whom this account has invited since a thief may have used it, and whom those have invited."""
    for own in _lock_memberships(tx, person):
        everybody = store.list_members(tx.session, own.company, tx.now)
        recent = [member for member in everybody if member.offered_at > since and member.role != REPRESENTATIVE]
        # a change of rights renews `offered_at`, so somebody can be listed before the member who invited them
        suspects = [person]
        while suspects:
            inviter = suspects.pop()
            for member in [member for member in recent if member.offered_by == inviter]:
                recent.remove(member)
                remove(tx, member, "removed")
                if not member.is_invitation:
                    suspects.append(str(member.person))


def move_all(tx: Transaction, source: str, account: str) -> None:
    """Move memberships to the person's other account. Where both are members, the wider rights stay."""
    for member in _lock_memberships(tx, source):
        other = find_member(store.list_members(tx.session, member.company, tx.now), account)
        if other is not None and _rights(other) >= _rights(member):
            remove(tx, member)
            continue
        remove(tx, member, REJOINS)
        if other is not None:
            remove(tx, other, REJOINS)
        join(tx, replace(member, id=str(uuid.uuid4()), person=account))
    store.move(tx.session, source, account)


def _rights(member: CompanyMember) -> tuple[int, bool]:
    return len(MANAGED_ROLES[member.role]), not member.items


def _lock_memberships(tx: Transaction, person: str) -> list[CompanyMember]:
    for company in sorted({row.company for row in store.list_of_person(tx.session, person, tx.now)}):
        store.lock(tx.session, company)
    return [store.member_of(row) for row in store.list_of_person(tx.session, person, tx.now) if row.accepted_at]


def _lock_company_of(tx: Transaction, membership: str, of: str | None = None) -> CompanyMember:
    if member := store.load(tx.session, membership, tx.now, of=of):
        store.lock(tx.session, member.company)
        member = store.load(tx.session, membership, tx.now, of=of)
    if member is None:
        raise NotFound("company")
    return member


def find_member(members: Sequence[CompanyMember], person: str) -> CompanyMember | None:
    return next((each for each in members if each.person == person and not each.is_invitation), None)


def find_representative(members: Sequence[CompanyMember]) -> CompanyMember | None:
    return next((each for each in members if each.role == REPRESENTATIVE), None)


def _require_representative(members: Sequence[CompanyMember], action: str) -> CompanyMember:
    representative = find_representative(members)
    if representative is None:
        raise ActionNotAllowed(action, "no-representative")
    return representative


def require_room(tx: Transaction, person: str, company: str) -> None:
    """Raise `InvalidInput` if the person, whose account is locked, belongs to too many other companies."""
    account = identity_store.get_account(tx.session, person)
    if account is None:
        raise NotFound("person")
    limit = MAX_COMPANIES_OF_STAFF if account.roles else MAX_COMPANIES
    rows = store.list_of_person(tx.session, person, tx.now)
    if sum(row.accepted_at is not None and row.company != company for row in rows) >= limit:
        raise invalid("/credit_code", "maxItems", limit)


def join(tx: Transaction, member: CompanyMember) -> None:
    store.add(tx.session, member)
    publish(tx, member, "joined")


def remove(tx: Transaction, member: CompanyMember, cause: str = "-") -> None:
    """End a membership or an invitation. `CompanyMembersChanged` explains the `cause`."""
    store.update_member(tx.session, member.id, ended_at=tx.now, ended_by=tx.actor.hand)
    if not member.is_invitation:
        # otherwise they could come back, or bring somebody in, after they have left
        store.end_invitations(tx.session, member.company, str(member.person), tx.actor.hand, tx.now)
        publish(tx, member, "left", cause)


def publish(tx: Transaction, member: CompanyMember, change: str, cause: str = "-") -> None:
    items = " ".join(member.items) or "-"
    event = CompanyMembersChanged(member.company, str(member.person), change, member.role, items, cause)
    outbox.add(tx.session, event, sequence=identity_store.next_sequence(tx.session, member.company), actor=tx.actor)
    if change != "invited":
        announce(tx.session, member.company, tx.now)
