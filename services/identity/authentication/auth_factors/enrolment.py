"""2FA enrolment: adds and removes second factors. The owner of the account can do this, and also a person who cannot
sign in before they have a second factor."""

from __future__ import annotations

from datetime import datetime, timedelta

from chassis.db.database import Session
from onehall.contracts.errors import Fault, InvalidInput, NotFound, SessionEnded
from services.identity.authentication.auth_factors import recovery_codes, sign_in_methods, store, totp, upstream_links
from services.identity.authentication.auth_factors.domain import (
    KEY_PURPOSE,
    MAIL_CODE,
    PASSKEY,
    RECOVERY,
    SMS_CODE,
    TOTP,
    needs_second_factor,
)
from services.identity.authentication.auth_factors.reauthentication import lock_fresh_owner, require_fresh_owner
from services.identity.authentication.otp import sending
from services.identity.authentication.otp.commands import begin_with_code, check_code
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core import store as identity_store
from services.identity.core.encryption import Cipher, DecryptionError
from services.identity.core.secret_forms import require_first_use
from services.identity.core.transaction import Call, Transaction

CODE_PURPOSE = "add-factor"
_LIFETIME = timedelta(minutes=15)
"""How long a person can take to enter the first code from a new authenticator app."""


def begin_totp(tx: Transaction, secret: str, earlier: str | None = None) -> dict[str, str]:
    """Return a secret and a QR code with which the person sets up an authenticator app. Raise `SessionEnded`, or
    `SignInTooOld` if the person has not just signed in."""
    return offer_totp(tx, require_fresh_owner(tx, secret).account.subject, earlier)


def offer_totp(tx: Transaction, subject: str, earlier: str | None) -> dict[str, str]:
    """Return a secret for an authenticator app, also as a provisioning URI and a QR code.

    `sealed` is the same secret, encrypted. The browser sends it back together with the first code. So nothing is stored
    for an app that the person never sets up. `earlier` is the `sealed` of an offer that the browser has shown before.
    The app may have that secret already, so the offer is repeated until it expires.
    """
    account = identity_store.get_account(tx.session, subject)
    if account is None:
        raise SessionEnded
    cipher = tx.keys.cipher(KEY_PURPOSE)
    sealed = earlier or ""
    secret = _decrypt_offer(cipher, subject, sealed, tx.now)
    if secret is None:
        secret = totp.new_secret()
        until = int((tx.now + _LIFETIME).timestamp())
        sealed = cipher.encrypt(f"{until}.{secret}".encode(), _associated_data(subject)).hex()
    uri = totp.provisioning_uri(secret, account.shown)
    return {"secret": secret, "uri": uri, "qr": totp.qr_code(uri), "sealed": sealed}


def _associated_data(subject: str) -> bytes:
    return f"{subject}\0enrolment".encode()


def finish_totp(tx: Transaction, secret: str, sealed: str, code: str) -> list[str]:
    """Add an authenticator app as a second factor if its first code is right. Return new recovery codes if the account
    had none. Raise `InvalidInput` for a wrong code."""
    subject = lock_fresh_owner(tx, secret).account.subject
    save_totp(tx, subject, sealed, code)
    return first_recovery_codes(tx.session, subject)


def save_totp(tx: Transaction, subject: str, encrypted: str, code: str) -> None:
    cipher = tx.keys.cipher(KEY_PURPOSE)
    secret = _decrypt_offer(cipher, subject, encrypted, tx.now)
    step = totp.matching_step(secret, code, tx.now, None) if secret else None
    if secret is None or step is None:
        raise InvalidInput([Fault(pointer="/code", rule="code", value=None)])
    store.save_totp(tx.session, subject, cipher.encrypt(secret.encode(), subject.encode()), step, tx.now)
    notify_change(tx, subject, "totp-added")


def _decrypt_offer(cipher: Cipher, subject: str, encrypted: str, now: datetime) -> str | None:
    try:
        until, _, secret = cipher.decrypt(bytes.fromhex(encrypted), _associated_data(subject)).decode().partition(".")
    except ValueError, DecryptionError:
        return None
    return secret if now.timestamp() < int(until) else None


def begin_code_factor(tx: Transaction, secret: str, kind: str) -> str:
    """Begin to add codes by email or text message as a second factor. This sends a code to the account's address, and
    returns the code's id (its challenge). The browser must send this id back together with the digits."""
    subject = require_fresh_owner(tx, secret).account.subject
    if kind not in (SMS_CODE, MAIL_CODE):
        raise InvalidInput([Fault(pointer="/kind", rule="enum", value=kind)])
    return begin_with_code(tx, sending.recipient_of(tx, subject, kind), CODE_PURPOSE, requested_in=secret)


def finish_code_factor(call: Call, secret: str, challenge: str, code: str) -> list[str]:
    """Add codes by email or text message as a second factor if the first code is right. Return new recovery codes if
    the account had none. Raise `InvalidInput` for a wrong code."""
    with call.transaction() as tx:
        # a sign-in also locks codes before the account
        proved = check_code(tx, challenge, CODE_PURPOSE, code)
        subject = lock_fresh_owner(tx, secret).account.subject
        is_theirs = proved is not None and proved.subject == subject
        codes: list[str] = []
        if proved is not None and is_theirs:
            store.save_code_factor(tx.session, subject, proved.kind, tx.now)
            notify_change(tx, subject, f"{proved.kind}-added")
            codes = first_recovery_codes(tx.session, subject)
    # raise the error after the transaction, because the wrong guess must be saved
    if not is_theirs:
        raise InvalidInput([Fault(pointer="/code", rule="code", value=None)])
    return codes


def remove_factor(
    tx: Transaction, secret: str, kind: str, which: str | None, stops_notifications: bool = False
) -> None:
    """Remove a second factor from the account, or its link with an upstream. Raise `NotFound` if the account does not
    have it. Raise `InvalidInput` if the owner could then no longer sign in, or if it is the last second factor of a
    member of staff, who must have one.

    With the last factor, the recovery codes are removed, too, because they do not count as a factor. With
    `stops_notifications`, the chat of a WeChat login is removed with it.
    """
    account = lock_fresh_owner(tx, secret).account
    if kind == upstream_links.KIND:
        upstream_links.unlink(tx, account.subject, which or "", stops_notifications=stops_notifications)
    elif not _remove(tx.session, account.subject, kind, which):
        raise NotFound("factor", kind)
    if kind in (PASSKEY, upstream_links.KIND):
        sign_in_methods.require_sign_in_method(tx, account)
    notify_change(tx, account.subject, f"{kind}-removed")
    # staff whose office vouches for two factors have none here, and may still remove a link
    if kind == upstream_links.KIND or not store.get_factors(tx.session, account.subject).is_empty:
        return
    if needs_second_factor(account.roles, tx.configuration.environment):
        raise InvalidInput([Fault(pointer="/kind", rule="lastFactor", value=kind)])
    store.replace_recovery_codes(tx.session, account.subject, [])


def _remove(session: Session, subject: str, kind: str, which: str | None) -> bool:
    if kind == TOTP:
        return store.remove_totp(session, subject)
    if kind == PASSKEY:
        return store.remove_passkey(session, subject, which or "")
    return kind in (SMS_CODE, MAIL_CODE) and store.remove_code_factor(session, subject, kind)


def renew_recovery_codes(tx: Transaction, secret: str, form_key: str) -> list[str]:
    """Return ten new recovery codes for the account. The old ones stop working. Raise `NotFound` if the account has no
    second factor."""
    subject = lock_fresh_owner(tx, secret).account.subject
    if store.get_factors(tx.session, subject).is_empty:
        raise NotFound("factor", RECOVERY)
    require_first_use(tx, form_key, subject)
    notify_change(tx, subject, "recovery-renewed")
    return _new_recovery_codes(tx.session, subject)


def first_recovery_codes(session: Session, subject: str) -> list[str]:
    """Return new recovery codes if the account has none yet, otherwise an empty list. Codes are shown only once, when
    they are made."""
    return [] if store.get_factors(session, subject).recovery_codes else _new_recovery_codes(session, subject)


def _new_recovery_codes(session: Session, subject: str) -> list[str]:
    codes = recovery_codes.new_codes()
    store.replace_recovery_codes(session, subject, (recovery_codes.hash_code(subject, code) for code in codes))
    return codes
