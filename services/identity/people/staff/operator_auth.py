"""Authorization of operators: checks who may change staff accounts on a page. This is an operator who has just signed
in there, with two factors except on a local platform.

So nobody can change staff accounts with a stolen access token, or in a browser that was left open. The person must be
an operator now. It is not enough that they were one when their token was issued.
"""

from __future__ import annotations

from onehall.contracts.errors import NotPermitted, SignInTooOld
from services.identity.authentication.auth_factors.domain import is_two_factors, needs_second_factor
from services.identity.authentication.auth_factors.reauthentication import require_fresh_owner
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core.accounts.domain import Account
from services.identity.core.accounts.roles import OPERATOR, require_operator
from services.identity.core.rate_limits.domain import STAFF_CHANGE
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.transaction import Transaction


def require_present_operator(tx: Transaction, secret: str) -> None:
    """Raise an error unless the caller is an operator who is signed in with the browser session `secret`. This is
    enough to read staff accounts. The errors are `NotPermitted` and `SessionEnded`."""
    require_operator(tx.actor)
    _require_still(require_owner(tx, secret).account)


def require_fresh_operator(tx: Transaction, secret: str, *, counted: bool = False) -> None:
    """Raise an error unless the caller is an operator who has just signed in, and so may change staff accounts. With
    `counted`, this counts as a change, because there is a rate limit.

    The errors are `NotPermitted`, `SessionEnded`, `SignInTooOld` and `TooManyAttempts`.
    """
    require_operator(tx.actor)
    _require_still(require_fresh_staff(tx, secret))
    if counted:
        count_change(tx)


def require_fresh_staff(tx: Transaction, secret: str) -> Account:
    """Return the caller's account if they have just signed in, with the factors that their roles need."""
    signed_in = require_fresh_owner(tx, secret)
    environment = tx.configuration.environment
    if needs_second_factor(signed_in.account.roles, environment) and not is_two_factors(signed_in.amr):
        raise SignInTooOld
    return signed_in.account


def count_change(tx: Transaction) -> None:
    enforce_rate_limit(tx, [tx.keys.limits.bucket(STAFF_CHANGE, tx.actor.subject)])


def _require_still(account: Account) -> None:
    if OPERATOR not in account.roles:
        raise NotPermitted("manage_staff")
