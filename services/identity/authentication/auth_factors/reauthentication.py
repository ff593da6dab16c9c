"""Requires recent authentication (step-up) to change the password and the second factors of an account. Only its owner
may do so, in the browser in which they have just signed in.

An access token is not enough, because the owner may have given it to an app, or somebody may have stolen it from one.
"""

from __future__ import annotations

from datetime import datetime

from onehall.contracts.errors import SignInTooOld
from services.identity.authentication.auth_factors import store
from services.identity.authentication.auth_factors.domain import (
    REAUTHENTICATION_WINDOW,
    Factors,
    has_no_password,
    is_two_factors,
)
from services.identity.authentication.sessions.domain import BrowserSession
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core import store as identity_store
from services.identity.core.transaction import Transaction


def require_fresh_owner(tx: Transaction, secret: str) -> BrowserSession:
    """Return the browser session of the account's owner, if they have just signed in with all their factors.

    They need the password and the second factor if the account has one, or a passkey. A code instead of the password is
    not enough, because somebody who found the phone could take over the account. An upstream is enough if the person
    has just signed in there, too, or has no password and has confirmed the sign-in with a code to their phone. Raise
    `SignInTooOld`, or an error of `require_owner`.
    """
    signed_in = require_owner(tx, secret)
    if not is_fresh_owner(signed_in, store.get_factors(tx.session, signed_in.account.subject), tx.now):
        raise SignInTooOld
    return signed_in


def require_fresh_session(tx: Transaction, secret: str) -> BrowserSession:
    """Return the browser session of the account's owner, if they have signed in here a moment ago, with all their
    factors. An upstream may have signed them in hours ago. Raise the errors of `require_fresh_owner`."""
    signed_in = require_owner(tx, secret)
    if not is_fresh_session(signed_in, store.get_factors(tx.session, signed_in.account.subject), tx.now):
        raise SignInTooOld
    return signed_in


def is_fresh_session(signed_in: BrowserSession, factors: Factors, now: datetime) -> bool:
    has_all = not has_no_password(signed_in.amr) and (factors.is_empty or is_two_factors(signed_in.amr))
    return has_all and now - signed_in.signed_in_at <= REAUTHENTICATION_WINDOW


def is_fresh_owner(signed_in: BrowserSession, factors: Factors, now: datetime) -> bool:
    return is_fresh_session(signed_in, factors, now) and now - signed_in.auth_time <= REAUTHENTICATION_WINDOW


def lock_fresh_owner(tx: Transaction, secret: str) -> BrowserSession:
    """Do the same as `require_fresh_owner`, and lock the account until the transaction ends. Whoever adds or removes a
    way to sign in must call this.

    The owner may answer "this was not me" at the same moment, because somebody else uses the session. With the lock,
    either that answer also undoes the change, or the session has ended and the change is refused.
    """
    identity_store.lock_account(tx.session, tx.actor.subject)
    return require_fresh_owner(tx, secret)
