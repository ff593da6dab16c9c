"""Role sync: gives staff roles according to their groups at their office's external login (the upstream), and revokes
the roles when they leave.

An account has its roles from one upstream at most. Roles that an operator has given stay, unless a group gives them,
too: from then on they count as roles from the upstream. They are paused while the upstream refuses the person's token.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from onehall.contracts import security
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotFound
from services.identity.authentication.security_notices import commands as notices
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.authentication.upstreams.base import Person
from services.identity.core.account_creation import require_own_name
from services.identity.core.accounts.roles import EXCLUSIVE_ROLES, Post
from services.identity.core.transaction import Transaction
from services.identity.people.staff import commands, revoked_upstream_roles, role_mapping_store, store
from services.identity.people.staff.role_mapping_rules import Change, Rules
from services.identity.people.staff.role_mapping_rules import Person as Colleague
from services.identity.people.staff.role_mapping_store import Given, Office
from services.identity.people.staff.store import Member

PURPOSE = "office-renewals"
"""The encryption purpose for the refresh tokens with which we ask an upstream about a person again."""

GROUPS_UNKNOWN = "groups-left-out"


def save_rules(tx: Transaction, upstream: str, rules: Rules, *, has_list: bool) -> None:
    """Save which groups of an upstream give which roles. `has_list` says whether it lists who works there. Raise
    `NotFound`, or `InvalidInput` if a department has the name of an organisation."""
    if upstream_store.get(tx.session, upstream) is None:
        raise NotFound("upstream", upstream)
    for department in sorted({post.department for _, post in rules.posts if post.department}):
        require_own_name(tx.session, department, None)
    role_mapping_store.save(tx.session, Office(upstream, rules, has_list))


def sync_roles_at_sign_in(tx: Transaction, upstream: str, person: Person, subject: str) -> bool:
    """Give somebody who signs in with an upstream the roles of their groups there. Return whether an operator vouches
    that everybody signs in there with two factors."""
    office = role_mapping_store.get(tx.session, upstream)
    if office is None:
        return False
    # the person has not asked for these roles, so the platform gives them
    system = replace(tx, actor=SYSTEM)
    known = role_mapping_store.get_given(tx.session, subject)
    own = known if known is not None and known.upstream == upstream else None
    groups = tuple(sorted(person.groups)) if person.has_all_groups else own.groups if own else ()
    # if the upstream has a list, only that says who has left
    if not groups and (office.has_list or own is None):
        return office.rules.vouches
    if _give(system, subject, Given(upstream, groups, office.rules.post_of(groups))) and not office.has_list:
        encrypted = _encrypt(tx, subject, person.renewal) if person.renewal else None
        role_mapping_store.record_sign_in(
            tx.session, subject, encrypted, None if person.has_all_groups else GROUPS_UNKNOWN
        )
        if own is not None and own.is_refused:
            settle_pause(system, subject)
    return office.rules.vouches


def change(tx: Transaction, upstream: str, changed: Change) -> None:
    """Change a person's roles according to the office's list. Somebody who has left also loses the link with the
    upstream, and gets a notice."""
    subject = changed.person.subject
    _give(tx, subject, Given(upstream, changed.groups, changed.post), has_left=changed.has_left)
    if changed.has_left and changed.person.ids and upstream_store.remove_links(tx.session, subject, upstream):
        notices.notify_change(tx, subject, security.UPSTREAM_REMOVED)


def list_staff(tx: Transaction, upstream: str) -> list[Colleague]:
    """Return everybody who has roles from the upstream."""
    if role_mapping_store.get(tx.session, upstream) is None:
        return []
    return [person for person in role_mapping_store.list_people(tx.session, upstream) if person.held]


def dismiss_all(tx: Transaction, upstream: str) -> list[Colleague]:
    """Revoke all roles that come from an upstream which is removed in this transaction. Return who had any."""
    # nobody may sign in and get roles between this and the removal
    upstream_store.lock(tx.session, upstream)
    staff = list_staff(tx, upstream)
    for person in staff:
        _give(tx, person.subject, Given(upstream, (), Post()), has_left=True)
    return staff


def settle_pause(tx: Transaction, subject: str) -> None:
    """Pause the roles of somebody whose token the upstream refuses, and end their sessions. Tokens also expire, so the
    person keeps their cases, and has the roles again after the next sign-in there."""
    member = _lock(tx, subject)
    if member is not None:
        given = role_mapping_store.get_given(tx.session, subject)
        commands.set_paused(tx, member, given.paused(member.post.roles) if given else ())


# Tokens


def decrypt_renewals(tx: Transaction, upstream: str) -> dict[str, tuple[bytes, str | None]]:
    """Return the tokens with which we ask the upstream about its staff, by account. Each is a pair: encrypted, and
    decrypted. The second is None if the key is lost."""
    found = role_mapping_store.list_renewals(tx.session, upstream)
    return {subject: (encrypted, _decrypt(tx, subject, encrypted)) for subject, encrypted in found.items()}


def replace_token(tx: Transaction, subject: str, previous: bytes, token: str) -> None:
    role_mapping_store.replace_renewal(tx.session, subject, previous, renewal=_encrypt(tx, subject, token))


def record_check(tx: Transaction, subject: str, previous: bytes, person: Person) -> None:
    """Save the tokens that the upstream has returned for the encrypted token `previous`."""
    tokens = {"renewal": person.renewal, "sign_out_hint": person.session}
    encrypted = {column: _encrypt(tx, subject, token) for column, token in tokens.items() if token}
    error = None if person.has_all_groups else GROUPS_UNKNOWN
    role_mapping_store.replace_renewal(tx.session, subject, previous, check_error=error, **encrypted)


def decrypt_sign_out_hint(tx: Transaction, upstream: str, their_subject: str) -> str | None:
    """Return the ID token of this person's last refresh, or None if there was none since their sign-in."""
    found = role_mapping_store.get_sign_out_hint(tx.session, upstream, their_subject)
    return _decrypt(tx, *found) if found else None


def _encrypt(tx: Transaction, subject: str, token: str) -> bytes:
    return tx.keys.cipher(PURPOSE).encrypt(token.encode(), subject.encode())


def _decrypt(tx: Transaction, subject: str, encrypted: bytes) -> str | None:
    decrypted = tx.keys.cipher(PURPOSE).decrypt_or_none(encrypted, subject.encode())
    return None if decrypted is None else decrypted.decode()


# Roles


def _lock(tx: Transaction, subject: str) -> Member | None:
    username = store.get_username(tx.session, subject)
    return None if username is None else store.lock_member(tx.session, username)


def _give(tx: Transaction, subject: str, given: Given, *, has_left: bool = False) -> bool:
    """Replace the roles that a person has from an upstream. Return False if nothing was changed, because the account
    is closed or follows another upstream."""
    member = _lock(tx, subject)
    if member is None:
        return False
    known = role_mapping_store.get_given(tx.session, subject)
    if known is not None and known.upstream != given.upstream:
        if known.binds(member.post.roles) or not given.post.roles:
            return False
        role_mapping_store.remove_given(tx.session, subject)
        known = None
    if given != known:
        _replace_roles(tx, member, known.post if known else Post(), given)
    if has_left:
        role_mapping_store.remove_given(tx.session, subject)
    elif given != known:
        role_mapping_store.save_given(tx.session, subject, given)
    if member.paused_roles or (known is not None and known.is_refused):
        # roles that are added during a pause are paused, too
        settle_pause(tx, subject)
    return True


def _replace_roles(tx: Transaction, member: Member, before: Post, given: Given) -> None:
    after = revoked_upstream_roles.apply(tx.session, member.subject, given)
    if before == given.post or not set(member.post.roles).isdisjoint(EXCLUSIVE_ROLES):
        return
    if lost := _lost(before, given.post, member.post.roles):
        commands.revoke(tx, member.username, lost, by_office=True)
    if after.roles:
        commands.grant(tx, member.username, after.roles, department=after.department, hall=after.hall, by_office=True)


def _lost(before: Post, after: Post, roles: Collection[str]) -> list[str]:
    """Return which of the person's `roles` end. If the new post has no department or no hall any more, all roles of the
    previous post end first, because granting roles would keep the previous department or hall."""
    is_freed = (before.department and not after.department) or (before.hall and not after.hall)
    return [role for role in before.roles if role in roles and (is_freed or role not in after.roles)]
