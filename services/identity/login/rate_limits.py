"""Rate limiting of sign-in attempts. This stops brute-force guessing of passwords, but does not lock people out in
browsers that they have used before."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import Any

from onehall.contracts import security
from onehall.contracts.errors import SignInRefused
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.audit_log import sign_ins
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers.lookup import Person
from services.identity.core.rate_limits import device_cookies, limiter, store
from services.identity.core.rate_limits.device_cookies import KNOWN_DEVICES
from services.identity.core.rate_limits.domain import SIGN_IN_ACCOUNT, SIGN_IN_DEVICE, SIGN_IN_IP
from services.identity.core.rate_limits.store import Bucket
from services.identity.core.transaction import Call, Transaction

SignIn = Callable[[str], dict[str, Any]]
"""A function that signs in the account with this user name, or raises `SignInRefused`."""


def limit_sign_in(
    call: Call, entered: str, password: str, device: str | None, sign_in: SignIn, channel: str = "web"
) -> dict[str, Any]:
    """Call `sign_in` for the person whom the text `entered` means, if there were not too many wrong passwords before.

    `entered` is a user name, phone number, email address or ID number. `device` is the cookie by which an account knows
    this browser. If the result contains a session, it also contains a new cookie.

    Raise `TooManyAttempts` if there were too many wrong passwords from the caller's IP address. This is checked first
    and does not depend on `entered`. For one account, wrong passwords are counted together, whichever of its names was
    entered. If there were too many, the sign-in is refused as if the password were wrong, and takes the same time.
    """
    with call.transaction() as tx:
        candidates = lookup.list_named(tx.session, tx.keys.vault, entered)
    for person in candidates[:-1]:
        # this number or address of one person is also the user name of another. The password shows which of them signs
        # in
        with suppress(SignInRefused):
            return _limit(call, entered, person, password, device, sign_in)
    try:
        return _limit(call, entered, candidates[-1] if candidates else None, password, device, sign_in)
    except SignInRefused:
        # an unknown name causes the same statements, and no entry
        for subject in [person.subject for person in candidates] or [""]:
            sign_ins.commit_failure(call, subject, sign_ins.PASSWORD, channel)
        raise


def _limit(
    call: Call, entered: str, person: Person | None, password: str, device: str | None, sign_in: SignIn
) -> dict[str, Any]:
    with call.transaction() as tx:
        taken, is_refused = _count_attempt(tx, entered, person, device)
    if is_refused:
        call.offload(password_hashing.verify_password, None, password)
        raise SignInRefused
    # if this raises an error, the attempts are not refunded
    result = sign_in(person.username if person else "")
    with call.transaction() as tx:
        for bucket in taken:
            # refund them one by one, in the order in which they were taken. So several sign-ins of one person cannot
            # deadlock
            store.refund(tx.session, [bucket])
        return remember_device(tx, result, device)


def remember_device(tx: Transaction, result: dict[str, Any], device: str | None) -> dict[str, Any]:
    """Add a cookie to the result of a sign-in (`result`), by which the account knows this browser from now on. Without
    a session in the result, because a second factor is still needed, it stays as it is.

    If the browser is new to the account, the owner gets a notice. This happens in the same transaction, before anybody
    can use the session.
    """
    if "session" not in result:
        return result
    cipher = tx.keys.cipher(KNOWN_DEVICES)
    account = identity_store.get_account(tx.session, result["subject"])
    username = account.username if account else ""
    is_known = device_cookies.find_device(cipher, device, username, tx.now) is not None
    # send no notice about the very first browser, because the person has registered there
    if account and not is_known and not identity_store.is_first_sign_in(tx.session, account.subject):
        notify_change(tx, account.subject, security.NEW_DEVICE)
    return result | {"device": device_cookies.remember(cipher, device, username, tx.now)}


def _count_attempt(
    tx: Transaction, entered: str, person: Person | None, cookie: str | None
) -> tuple[list[Bucket], bool]:
    """Count one sign-in attempt. Return the buckets in which it was counted, and whether the rate limit of this account
    is exceeded. If `entered` means no existing account, the attempts are counted for this text."""
    session, now, keys = tx.session, tx.now, tx.keys.limits
    known = device_cookies.find_device(tx.keys.cipher(KNOWN_DEVICES), cookie, person.username if person else "", now)
    if known is not None:
        own = [keys.bucket(SIGN_IN_DEVICE, known.id)]
        if not store.take(session, own, now):
            return own, False
        limiter.count([SIGN_IN_DEVICE])
    # the browser is unknown, or it is known but has guessed too often. Both are limited in the same way
    who = ("account", person.subject) if person else ("nobody", lookup.canonical(entered))
    by_ip, account = keys.of_ip(SIGN_IN_IP), [keys.bucket(SIGN_IN_ACCOUNT, *who)]
    limiter.enforce_rate_limit(tx, by_ip)
    refused = store.take(session, account, now)
    limiter.count(refused)
    return [*by_ip, *account], bool(refused)
