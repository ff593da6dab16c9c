"""Lets an operator merge two accounts of one person, of which an external login has made one."""

from __future__ import annotations

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.upstreams import store as upstream_store
from services.identity.authentication.upstreams.domain import NOT_FOR
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as persons
from services.identity.core.transaction import Transaction
from services.identity.delegation.mandates.store import has_guardian
from services.identity.people.account_recovery import waiting_period
from services.identity.people.persons import account_merge
from services.identity.people.staff import commands, new_staff, store

JOINED = "joined"


def require_mergeable(tx: Transaction, source: str, target: str, *, other_name: bool) -> tuple[Account, Account]:
    """Lock and return the accounts with these user names if `source` may be merged into `target`. `other_name` allows
    that their names differ. Raise `NotFound`, or `InvalidInput` whose `value` is the reason."""
    subjects = [store.find_subject(tx.session, username) or "" for username in (source, target)]
    for subject in sorted(subjects):
        waiting_period.lock(tx.session, subject)
    for subject in sorted(subjects):
        identity_store.lock_account(tx.session, subject)
    members = [commands.require_member(tx, username) for username in (source, target)]
    one, other = (identity_store.get_account(tx.session, member.subject) for member in members)
    if one is None or other is None:
        raise _refusal("disabled")
    reasons = {
        "same": one.subject == other.subject,
        "unlinked": not upstream_store.list_links(tx.session, one.subject),
        "administrator": not {*one.roles, *other.roles}.isdisjoint(NOT_FOR),
        "ward": any(has_guardian(tx.session, subject, tx.now) for subject in subjects),
        "other-number": _have_other_numbers(tx, one.subject, other.subject),
        "other-name": not other_name and not is_same_name(one.name, other.name),
    }
    for reason, holds in reasons.items():
        if holds:
            raise _refusal(reason)
    return one, other


def merge_accounts(tx: Transaction, source: str, target: str, *, other_name: bool = False) -> None:
    """Move the cases, external logins and confirmed documents of the account `source` to `target`, and close `source`.
    Raise the errors of `require_mergeable`.

    Roles do not move. Those of an office come back at the next sign-in there.
    """
    one, other = require_mergeable(tx, source, target, other_name=other_name)
    if one.roles:
        commands.publish_left(tx, one.subject)
    account_merge.merge(tx, one.subject, other)
    commands.record_change(tx, other.subject, JOINED)
    # the external logins of `source` now open `target`
    new_staff.record_credentials(tx, [other.subject], "merge")


def _have_other_numbers(tx: Transaction, one: str, other: str) -> bool:
    ours, theirs = (dict(persons.list_confirmed_documents(tx.session, tx.keys.vault, each)) for each in (one, other))
    return any(theirs.get(kind, number) != number for kind, number in ours.items())


def _refusal(reason: str) -> InvalidInput:
    return InvalidInput([Fault(pointer="/account", rule="not", value=reason)])
