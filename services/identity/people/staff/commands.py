"""Changes the roles of staff, and disables and enables accounts. Each change is recorded in the access log in the same
transaction.

The caller (`tx.actor`) is an operator with an account, or somebody at the command line, who is known by the login name
there. The access log is used, because its hash chain shows that nobody has removed an entry
(docs/develop/reasons/personal-data.md).
"""

from __future__ import annotations

import uuid
from collections.abc import Collection, Mapping, Sequence
from functools import partial

from chassis.messaging import outbox
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from onehall.contracts.events import StaffAppointed, StaffEvent, StaffLeft
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.auth_factors.domain import RECOVERY
from services.identity.authentication.security_notices import commands as notices
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.core import store as identity_store
from services.identity.core.account_creation import require_own_name
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.accounts.roles import OPERATOR, Post, staff_errors
from services.identity.core.audit_log.commands import record_actions
from services.identity.core.audit_log.domain import administrative_access
from services.identity.core.transaction import Transaction
from services.identity.people.account_recovery import store as recoveries
from services.identity.people.account_recovery.assisted import hand_over
from services.identity.people.account_recovery.domain import OPERATOR as BY_OPERATOR
from services.identity.people.staff import new_staff, revoked_upstream_roles, role_mapping_store, store
from services.identity.people.staff.store import Member


def record_change(tx: Transaction, subject: str, detail: str) -> None:
    """Record in the access log who has changed what in an account. Auditors and the owner of the account can read
    it."""
    record_changes(tx, {subject: detail})


def record_changes(tx: Transaction, details: Mapping[str, str]) -> None:
    """Do what `record_change` does for several accounts, with one statement."""
    about = partial(administrative_access, what=access.STAFF, role=OPERATOR, purpose=access.ADMINISTRATION)
    record_actions(tx, [about(tx.actor, subject, detail=detail) for subject, detail in details.items()])


def record_added(tx: Transaction, posts: Mapping[str, Post]) -> None:
    """Record new staff accounts, by subject, for auditors and for the supervisors of their departments."""
    record_changes(tx, {subject: f"added {post.words}" for subject, post in posts.items()})
    new_staff.record(tx, posts)


def grant(
    tx: Transaction,
    username: str,
    roles: Collection[str],
    *,
    department: str | None = None,
    hall: str | None = None,
    region: str | None = None,
    by_office: bool = False,
) -> Post:
    """Give an account more roles, or another department, hall or region. Return its new post, which is all of these.

    If the person moves to another department, they lose the roles that they had before, and all their sessions and
    tokens end. With a new role, third-party clients must ask the person again whether they may use the account. An
    operator who grants a paused role lifts the pause. `by_office` says that the change follows the person's groups.
    Raise `InvalidInput`, `NotFound`, or `NotPermitted` for the caller's own account.
    """
    member = require_member(tx, username)
    post = plan_grant(member.post, roles, department, hall, region)
    require_own_name(tx.session, post.department, None)
    _change(tx, member, post, "granted")
    if not by_office:
        _overrule_office(tx, member, post, roles)
        if not set(roles).isdisjoint(member.paused_roles):
            resume(tx, username)
    return post


def revoke(tx: Transaction, username: str, roles: Collection[str], *, by_office: bool = False) -> Post:
    """Take roles away from an account. If `roles` is empty, take all. Return its new post (roles, department and hall).

    Tokens with these roles stop working. If no role is left, all sessions and tokens end.
    Raise `NotFound`, `InvalidInput`, `NotPermitted`.
    """
    member = require_member(tx, username)
    post = plan_revoke(member.post, roles)
    _change(tx, member, post, "revoked")
    if not by_office:
        _overrule_office(tx, member, post, ())
    return post


def plan_grant(
    before: Post, roles: Collection[str], department: str | None, hall: str | None, region: str | None
) -> Post:
    """Return the post that `grant` would save. Raise `InvalidInput`."""
    post = before.granted(roles, department, hall, region)
    if not post.roles:
        raise InvalidInput([Fault(pointer="/roles", rule="minItems", value=1)])
    if errors := staff_errors(post.roles, post.department, post.hall, post.region):
        raise InvalidInput(errors)
    return post


def plan_revoke(before: Post, roles: Collection[str]) -> Post:
    """Return the post that `revoke` would save. Raise `InvalidInput`."""
    missing = [role for role in roles if role not in before.roles]
    if missing:
        raise InvalidInput([Fault(pointer="/roles", rule="has", value=role) for role in missing])
    post = before.revoked(roles or before.roles)
    if errors := staff_errors(post.roles, post.department, post.hall, post.region):
        raise InvalidInput(errors)
    return post


def resume(tx: Transaction, username: str) -> bool:
    """Lift the pause of a person's roles. Return False if there is none. Their office's login cannot check them until
    they sign in there again. Raise `NotFound`, or `NotPermitted` for the caller's own account."""
    member = require_member(tx, username)
    if member.paused_roles:
        role_mapping_store.forget_refusal(tx.session, member.subject)
        set_paused(tx, member, ())
    return bool(member.paused_roles)


def set_paused(tx: Transaction, member: Member, roles: Collection[str]) -> None:
    """Pause these roles, and resume all others. Other services are not notified, so the person's cases stay
    assigned."""
    if set(roles) == set(member.paused_roles):
        return
    identity_store.set_paused(tx.session, member.subject, roles)
    if set(roles) - set(member.paused_roles):
        sessions.end_sessions(tx, member.subject, reason=Reason.UPSTREAM_ENDED)
    else:
        # a client that was allowed during the pause has no consent for the roles
        sessions.end_apps_with_staff_roles(tx, member.subject)
    record_change(tx, member.subject, "paused" if roles else "resumed")


def disable(tx: Transaction, username: str) -> None:
    """Disable an account. Nobody can sign in to it, and every password is refused as if it were wrong. Its sessions and
    tokens end, and so do visits of citizens whom the person is serving.

    If the account is already disabled, this only notifies other services again that its owner has left. Raise
    `NotFound`, or `NotPermitted` for the caller's own account.
    """
    member = require_member(tx, username)
    _publish_post(tx, member.subject, Post(), has_left=True)
    if member.disabled_at is not None:
        return
    # the account is locked here, and also while a session is opened. So a session that is opened at the same time
    # either ends here, or finds that the account is disabled
    identity_store.set_disabled(tx.session, member.subject, tx.now)
    sessions.end_sessions(tx, member.subject, reason=Reason.DISABLED)
    record_change(tx, member.subject, "disabled")


def enable(tx: Transaction, username: str) -> None:
    """Enable a disabled account, so that its owner can sign in again with the same roles as before. Raise `NotFound`,
    or `NotPermitted` for the caller's own account."""
    member = require_member(tx, username)
    if member.disabled_at is not None:
        identity_store.set_disabled(tx.session, member.subject, None)
        _publish_post(tx, member.subject, member.post, has_left=False)
        record_change(tx, member.subject, "enabled")
        new_staff.record(tx, {member.subject: member.post})


def reset_factors(tx: Transaction, username: str) -> None:
    """Remove the second factors of a person who has lost them. The operator must have checked who the person is.

    Staff must add a new factor at the next sign-in. Sessions and tokens end, because nobody knows who has the old
    factor now. The owner is notified on every channel. Raise `NotFound`, or `NotPermitted` for the caller's own
    account.
    """
    member = require_member(tx, username)
    had = [kind for kind in factors.get_factors(tx.session, member.subject).kinds if kind != RECOVERY]
    factors.remove_second_factors(tx.session, member.subject)
    factors.remove_all_pending(tx.session, member.subject)
    sessions.end_sessions(tx, member.subject, reason=Reason.CREDENTIALS_CHANGED)
    for kind in had:
        notices.notify_change(tx, member.subject, f"{kind}-removed")
    record_change(tx, member.subject, "factors-reset")
    new_staff.record(tx, {member.subject: member.post}, "factors")


def begin_by_operator(tx: Transaction, username: str, *, loses_factors: bool) -> str:
    """Return a code with which a member of staff can set a new password. The access log records which operator has made
    it. Raise `NotFound`, or `NotPermitted` for the caller's own account."""
    member = require_member(tx, username)
    if recoveries.get_account_with_password(tx.session, member.subject) is None:
        raise NotFound("account", username)
    record_change(tx, member.subject, "recovery-handed")
    new_staff.record(tx, {member.subject: member.post}, "password")
    return hand_over(tx, member.subject, BY_OPERATOR, loses_factors=loses_factors)


def require_member(tx: Transaction, username: str) -> Member:
    """Return the account that an operator wants to change. It stays locked until the transaction ends. Raise
    `NotFound`. Raise `NotPermitted` for the operator's own account, because nobody may give themselves a role."""
    member = store.lock_member(tx.session, normalize_username(username) or "")
    if member is None:
        raise NotFound("account", username)
    if member.subject == tx.actor.subject:
        raise NotPermitted("manage_own_account")
    return member


def publish_left(tx: Transaction, subject: str) -> None:
    """Give the work of a member of staff to others, because their account is about to be closed."""
    _publish_post(tx, subject, Post(), has_left=True)


def _overrule_office(tx: Transaction, member: Member, post: Post, granted: Collection[str]) -> None:
    """Remember what an operator has changed in the roles that come from the person's office."""
    given = role_mapping_store.get_given(tx.session, member.subject)
    if given is None:
        return
    has_moved = post.has_left(member.post) and post.has_left(given.post)
    had = set(given.post.roles) & set(member.post.roles)
    revoked = had if has_moved else had - set(post.roles)
    # a role in another department is not the one that the office gives
    restored = () if post.has_left(given.post) else granted
    revoked_upstream_roles.record(tx.session, member.subject, given, revoked=revoked, granted=restored)


def _publish_post(tx: Transaction, subject: str, post: Post, *, has_left: bool) -> None:
    """Publish an event that notifies other services of a person's new post (roles, department and hall), because they
    assign work to staff. `has_left` means that the person's work must be given to others. For a disabled account, the
    post is empty."""
    publish(tx, [post_event(subject, post, has_left=has_left)])


def publish(tx: Transaction, events: Sequence[StaffEvent]) -> None:
    outbox.add_alone(tx.session, events, tx.actor)


def post_event(subject: str, post: Post, *, has_left: bool) -> StaffEvent:
    event_type = StaffLeft if has_left else StaffAppointed
    return event_type(
        notice=str(uuid.uuid4()),
        account=subject,
        roles=" ".join(post.roles) or "-",
        department=post.department or "-",
        hall=post.hall or "-",
    )


def _change(tx: Transaction, member: Member, post: Post, done: str) -> None:
    # send the event even if nothing has changed. So an operator can repeat the command for people whose departure
    # `cases` has not heard of
    has_left = member.disabled_at is not None or not post.roles or post.needs_reassignment(member.post)
    _publish_post(tx, member.subject, Post() if member.disabled_at else post, has_left=has_left)
    if post == member.post:
        return
    identity_store.save_post(tx.session, member.subject, post)
    if member.paused_roles:
        identity_store.set_paused(
            tx.session, member.subject, [role for role in member.paused_roles if role in post.roles]
        )
    if post.has_left(member.post):
        sessions.end_sessions(tx, member.subject, reason=Reason.LEFT)
    if set(post.roles) - set(member.post.roles):
        sessions.end_apps_with_staff_roles(tx, member.subject)
    record_change(tx, member.subject, f"{done} {post.words}")
    if member.disabled_at is not None:
        return
    if post.has_gained(member.post):
        new_staff.record(tx, {member.subject: post})
    elif member.post.hall and not post.hall:
        # without a hall, an officer sees the cases of all regions
        new_staff.record(tx, {member.subject: post}, "hall")
