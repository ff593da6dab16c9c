"""Verifies six-digit codes (OTP, TOTP) under a rate limit. Somebody could guess them, so all wrong codes for an account
are counted together, whatever they are for."""

from __future__ import annotations

from collections.abc import Callable

from chassis.db.rate_limits import Rule
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.auth_factors import totp
from services.identity.authentication.auth_factors.domain import KEY_PURPOSE
from services.identity.core.rate_limits import limiter, store
from services.identity.core.rate_limits.domain import SECOND_FACTOR
from services.identity.core.transaction import Transaction


def check_rate_limited(tx: Transaction, subject: str, check: Callable[[], bool], rule: Rule = SECOND_FACTOR) -> bool:
    """Call `check` and return its result, which says whether the person's answer is right. If the account has no
    attempts left, return False without calling it.

    An attempt is counted before the check, so that guesses at the same time are counted one after the other. A right
    answer refunds the attempt. The caller must also commit after a wrong answer, so that it counts.
    """
    buckets = [tx.keys.limits.bucket(rule, subject)]
    refused = store.take(tx.session, buckets, tx.now)
    limiter.count(refused)
    if refused or not check():
        return False
    store.refund(tx.session, buckets)
    return True


def is_totp(tx: Transaction, subject: str, given: str) -> bool:
    """Return whether this is the code that the account's authenticator app shows now. Each code is accepted only
    once."""
    row = factor_store.get_totp(tx.session, subject, lock=True)
    if row is None:
        return False
    secret = tx.keys.cipher(KEY_PURPOSE).decrypt_or_none(bytes(row.secret), subject.encode())
    # if the app's secret cannot be decrypted, no code is right. The person can use another factor or a recovery code
    step = totp.matching_step(secret.decode(), given, tx.now, row.last_step) if secret else None
    if step is None:
        return False
    factor_store.use_totp(tx.session, subject, step, tx.now)
    return True
