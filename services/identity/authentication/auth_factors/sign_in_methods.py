"""Sign-in methods: whether the owner of an account can sign in to it now, without recovering it: with a password, a
passkey, or an upstream that is open."""

from __future__ import annotations

from typing import Any, TypedDict

from onehall.contracts.errors import Fault, InvalidInput, NotFound, SessionEnded
from services.identity.authentication.auth_factors import store as factors
from services.identity.authentication.upstreams import login_buttons
from services.identity.authentication.upstreams import store as upstreams
from services.identity.authentication.upstreams.domain import NOT_FOR, WECHAT
from services.identity.core import password_hashing, store
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import DOCUMENTS, EMAIL, PHONE
from services.identity.core.transaction import Transaction


def has_password(tx: Transaction, subject: str) -> bool:
    return store.get_hash(tx.session, subject) not in (None, password_hashing.DUMMY_HASH)


def has_wechat(tx: Transaction, subject: str) -> bool:
    """Return whether WeChat signs this person in."""
    return any(link.is_open and link.kind == WECHAT for link in upstreams.list_links(tx.session, subject))


def can_confirm_by_phone(tx: Transaction, subject: str) -> bool:
    """Return whether a code to the phone makes a sign-in through an upstream a fresh one. Whoever has a password uses
    that: a phone on which the upstream's app is signed in must not replace it."""
    return not has_password(tx, subject) and PHONE in persons.list_confirmed(tx.session, subject)


def may_add_first_address(tx: Transaction, subject: str) -> bool:
    """Return whether the account has neither a password nor an address. Its owner adds the first one without a fresh
    proof, because there is nothing with which they could give one."""
    known = persons.decrypt_particulars(tx.session, tx.keys.vault, subject)
    return not (known.phone or known.email or has_password(tx, subject))


class ReauthenticationMethods(TypedDict):
    """How the owner of an account can prove now who they are. `upstreams` are the names of those that can give such a
    proof.

    The rest is for owners who cannot: `add_phone_with` is the upstream through which they can add a phone number.
    `help` says who lets them set a password: a `recovery`, a clerk at a `counter`, or an `operator`.
    """

    has_password: bool
    has_passkey: bool
    upstreams: list[str]
    add_phone_with: str | None
    help: list[str]


def get_reauthentication_methods(tx: Transaction, account: Account) -> ReauthenticationMethods:
    subject, may_use_upstream = account.subject, set(account.roles).isdisjoint(NOT_FOR)
    links = [each for each in upstreams.list_links(tx.session, subject) if _is_usual(each) and may_use_upstream]
    confirmed, by_phone = persons.list_confirmed(tx.session, subject), can_confirm_by_phone(tx, subject)
    helpers = {
        "recovery": not account.roles and (PHONE in confirmed or EMAIL in confirmed),
        "counter": not account.roles and any(kind in confirmed for kind in DOCUMENTS),
        "operator": bool(account.roles),
    }
    return ReauthenticationMethods(
        has_password=has_password(tx, subject),
        has_passkey=factors.get_factors(tx.session, subject).passkeys > 0,
        upstreams=[each.name for each in links if by_phone or each.tells_time],
        add_phone_with=links[0].name if links and may_add_first_address(tx, subject) else None,
        help=[name for name, can in helpers.items() if can],
    )


def require_sign_in_method(tx: Transaction, account: Account) -> None:
    """Raise `InvalidInput` if the owner could no longer sign in without recovering the account. Without an upstream,
    everybody who has signed in has a password."""
    if login_buttons.any_exist(tx.session) and not (
        has_password(tx, account.subject) or _has_other_method(tx, account)
    ):
        raise InvalidInput([Fault(pointer="/kind", rule="lastWay", value=None)])


def require_not_refused(tx: Transaction, subject: str) -> None:
    """Raise `SessionEnded` if the owner has answered "this was not me", and has not recovered the account yet. The
    caller has locked the account.

    This is for calls with an access token, which may already be running when the owner answers. Other calls fail
    anyway, because their session has ended.
    """
    if store.get_hash(tx.session, subject) != password_hashing.DUMMY_HASH:
        return
    # that answer has removed all links. Somebody whose upstream is closed still has theirs, and goes on
    if not (factors.get_factors(tx.session, subject).passkeys or upstreams.list_links(tx.session, subject)):
        raise SessionEnded


def count_locked_out(tx: Transaction, upstream: str) -> int:
    """Return how many people have to recover their account if they can no longer sign in with this upstream. Raise
    `NotFound`."""
    if upstreams.get(tx.session, upstream) is None:
        raise NotFound("upstream", upstream)
    return factors.count_dependent_on_upstream(tx.session, upstream, password_hashing.DUMMY_HASH)


def _has_other_method(tx: Transaction, account: Account) -> bool:
    if factors.get_factors(tx.session, account.subject).passkeys:
        return True
    may_use_upstream = set(account.roles).isdisjoint(NOT_FOR) and login_buttons.any_exist(tx.session)
    return may_use_upstream and any(_is_usual(each) for each in upstreams.list_links(tx.session, account.subject))


def _is_usual(link: Any) -> bool:
    """Somebody who had only WeChat could never change their account again."""
    return bool(link.is_open and link.kind != WECHAT)
