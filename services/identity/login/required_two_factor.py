"""Mandatory two-factor authentication (2FA): lets a person add their first second factor during the sign-in. Staff must
have one, so they cannot sign in before they have added it."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import SessionEnded
from services.identity.authentication.auth_factors import enrolment, passkeys, store
from services.identity.authentication.auth_factors.domain import PASSKEY, TOTP
from services.identity.authentication.auth_factors.passkeys import NewPasskey
from services.identity.core import store as identity_store
from services.identity.core.encryption import hash_secret
from services.identity.core.transaction import Call, Transaction
from services.identity.login import two_factor
from services.identity.login.browser_session import Browser


def begin_required_totp(tx: Transaction, pending: str, earlier: str | None = None) -> dict[str, str]:
    """Return a secret and a QR code to set up an authenticator app, like `enrolment.begin_totp`. Raise
    `SessionEnded` if the sign-in `pending` has expired or needs no new factor."""
    waiting = two_factor.require_pending(tx, pending)
    if not waiting.must_enrol:
        raise SessionEnded
    return enrolment.offer_totp(tx, waiting.subject, earlier)


def finish_required_totp(
    call: Call,
    pending: str,
    encrypted: str,
    code: str,
    *,
    previous: str | None = None,
    browser: str | None = None,
) -> dict[str, Any]:
    """Add the authenticator app as a second factor, and open the session for which the person was signing in. The
    result also contains new `recovery_codes`."""
    with call.transaction() as tx:
        waiting = two_factor.require_pending(tx, pending, lock=True)
        # lock the account. If the person signs in twice at the same time, only one of the sign-ins can add the first
        # factor
        identity_store.lock_account(tx.session, waiting.subject)
        if not waiting.must_enrol or not store.get_factors(tx.session, waiting.subject).is_empty:
            raise SessionEnded
        enrolment.save_totp(tx, waiting.subject, encrypted, code)
        codes = enrolment.first_recovery_codes(tx.session, waiting.subject)
        here = Browser(waiting.channel, None, previous, browser)
        return two_factor.complete(tx, waiting, here, TOTP) | {"recovery_codes": codes}


def begin_required_passkey(tx: Transaction, pending: str) -> dict[str, str]:
    """Begin to add a passkey during the sign-in. Return `options` for the browser and the id `ceremony`, like
    `passkeys.begin_registration`. Raise `SessionEnded`, `InvalidInput`."""
    waiting = two_factor.require_pending(tx, pending)
    account = identity_store.get_account(tx.session, waiting.subject)
    if not waiting.must_enrol or account is None:
        raise SessionEnded
    return passkeys.offer(tx, account)


def finish_required_passkey(call: Call, pending: str, new: NewPasskey, browser: Browser) -> dict[str, Any]:
    """Add the passkey as a second factor, and open the session for which the person was signing in. The result also
    contains new `recovery_codes`.

    Raise `SessionEnded`, `InvalidInput`.
    """
    with call.transaction() as tx:
        begun = store.take_ceremony(tx.session, hash_secret(new.ceremony), passkeys.REGISTER, tx.now)
    with call.transaction() as tx:
        waiting = two_factor.require_pending(tx, pending, lock=True)
        # lock the account. If the person signs in twice at the same time, only one of the sign-ins can add the first
        # factor
        identity_store.lock_account(tx.session, waiting.subject)
        if not waiting.must_enrol or not store.get_factors(tx.session, waiting.subject).is_empty:
            raise SessionEnded
        is_backed_up = passkeys.verify_and_save(tx, begun, waiting.subject, new)
        codes = enrolment.first_recovery_codes(tx.session, waiting.subject)
        opened = two_factor.complete(tx, waiting, browser, PASSKEY, is_backed_up=is_backed_up)
        return opened | {"recovery_codes": codes}
