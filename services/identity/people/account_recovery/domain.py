"""The rules for account recovery (password reset): which proofs are enough, and how long the owner has to stop it
(docs/develop/reasons/identity.md)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from datetime import timedelta

from services.identity.authentication.auth_factors.domain import Factors
from services.identity.authentication.otp.domain import KINDS

PURPOSE = "recovery"
ATTEMPT_LIFETIME = timedelta(minutes=30)
LINK_LIFETIME = timedelta(days=3)
"""How long a person who recovers an account can set a new password, after the time that they had to wait."""

STAFF_LINK_LIFETIME = timedelta(hours=1)
"""How long a person can set a new password with a code that an operator or a clerk has given them."""

MAX_CODES_PER_DAY = 4
"""How many codes for a recovery one account can get in a day. Strangers can ask for them, too. The other codes of the
day remain for signing in."""

TOTP, RECOVERY_CODE, COUNTER, OPERATOR = "totp", "recovery", "counter", "operator"
BY_STAFF = (COUNTER, OPERATOR)
"""The ways to recover an account in which a clerk or an operator has checked who the person is."""

_SECOND_FACTORS = (TOTP, RECOVERY_CODE)


@dataclass(frozen=True, slots=True)
class Waits:
    """How long a person who recovers an account must wait before they can set a new password: `usual` if one proof is
    missing, and `long` if two are missing."""

    usual: timedelta
    long: timedelta


def loses_factors(proofs: Collection[str], factors: Factors) -> bool:
    """Return whether the recovery removes the account's second factors. It does if the account has some and the person
    could not use any of them."""
    shown = set(proofs) & {*_SECOND_FACTORS, *factors.codes}
    return not factors.is_empty and not shown


def wait_for(
    proofs: Collection[str],
    factors: Factors,
    waits: Waits,
    *,
    has_refused_factor: bool,
    has_moved_address: bool = False,
) -> timedelta:
    """Return how long the person must wait before they can set a new password. They need not wait if they have given
    two independent proofs, and the account has no second factor that they could not use.

    `has_refused_factor` means that somebody has recently answered "this was not me", which removed a second factor. A
    thief who can read the person's messages could have done this to wait less. So the account counts as if it still had
    the factor.

    `has_moved_address` means that such an answer has put back or removed an address of the account. Somebody who has
    found the old phone could have given it, and can read both the text messages and the emails there. So nothing
    shortens the wait.
    """
    if has_moved_address:
        return waits.long
    addresses = len(set(proofs) & set(KINDS))
    has_two = addresses + bool(set(proofs) & set(_SECOND_FACTORS)) >= 2
    missing = (not has_two) + (loses_factors(proofs, factors) or (has_refused_factor and not has_two))
    return (timedelta(0), waits.usual, waits.long)[missing]
