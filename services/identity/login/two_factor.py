"""Two-factor authentication (2FA): the part of a sign-in after the password or the code, in which the person must prove
more. It ends when the session is opened."""

from __future__ import annotations

from dataclasses import replace
from datetime import datetime
from typing import Any

from onehall.contracts.errors import InvalidInput, SessionEnded, SignInRefused
from services.identity.authentication.auth_factors import code_verification, id_number_challenge, recovery_codes, store
from services.identity.authentication.auth_factors.domain import (
    ADDRESSED,
    BY_MESSAGE,
    KNOWLEDGE,
    KNOWN,
    PASSWORD,
    RECOVERY,
    SMS_CODE,
    STEP_LIFETIME,
    TOTP,
    Factors,
    PendingSignIn,
    amr_after,
    is_two_factors,
    kinds_after,
    needs_second_factor,
)
from services.identity.authentication.otp.commands import begin_with_code, check_code, issue_code
from services.identity.authentication.otp.domain import ADDRESS_OF
from services.identity.authentication.otp.sending import recipient_of
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.audit_log import sign_ins
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import mask
from services.identity.core.rate_limits.domain import KNOWLEDGE as KNOWLEDGE_LIMIT
from services.identity.core.transaction import Call, Transaction
from services.identity.login.browser_session import Browser, open_session

CODE_PURPOSE = "second-factor"


def begin(
    tx: Transaction,
    subject: str,
    browser: Browser,
    amr: tuple[str, ...] = (PASSWORD,),
    proved_at: datetime | None = None,
    *,
    needs_phone: bool = False,
) -> dict[str, Any]:
    """Continue a sign-in after the right password, or after an upstream has said who it is (`amr`). Open a session, or
    return `pending` if a second factor is needed first. `pending` is a secret by which the next step finds the
    sign-in. With `needs_phone`, the first step is a code to the account's phone, which makes the sign-in fresh."""
    factors = store.get_factors(tx.session, subject)
    account = identity_store.get_account(tx.session, subject)
    if account is None:
        raise SignInRefused
    must_enrol = not needs_phone and _must_enrol(tx, account, factors, amr)
    if factors.is_empty and not must_enrol and not needs_phone:
        return open_session(tx, subject, browser, browser.request_id, amr, proved_at)
    secret, request = new_secret(), browser.request_id
    pending = PendingSignIn(
        hash_secret(secret), subject, browser.channel, amr, request, must_enrol, tx.now, 0, proved_at, needs_phone
    )
    store.add_pending(tx.session, pending)
    return {"pending": secret, "must_enrol": must_enrol, "max_age": int(STEP_LIFETIME.total_seconds())}


def _must_enrol(tx: Transaction, account: Account, factors: Factors, amr: tuple[str, ...]) -> bool:
    needs_two = needs_second_factor(account.roles, tx.configuration.environment) and not is_two_factors(amr)
    return factors.is_empty and needs_two


def _next_kinds(pending: PendingSignIn, factors: Factors) -> tuple[str, ...]:
    """Return the kinds of proofs of which the person must give one next."""
    if pending.needs_phone:
        return (SMS_CODE,)
    return (KNOWN,) if pending.needs_knowledge else kinds_after(factors, pending.amr)


def get_pending(tx: Transaction, secret: str) -> dict[str, Any]:
    """Return what the page for the second factor shows: which factors the person can use, and to which addresses a code
    can be sent. Raise `SessionEnded`."""
    pending = require_pending(tx, secret)
    factors = store.get_factors(tx.session, pending.subject)
    particulars = dict(persons.decrypt_particulars(tx.session, tx.keys.vault, pending.subject).items())
    kinds = list(_next_kinds(pending, factors))
    sent_to = {
        kind: mask(ADDRESS_OF[kind], particulars[ADDRESS_OF[kind]])
        for kind in ((SMS_CODE,) if pending.needs_phone else factors.codes)
        if ADDRESS_OF[kind] in particulars
    }
    is_sent = store.get_code_challenge(tx.session, pending.secret_hash) is not None
    return {"kinds": kinds, "must_enrol": pending.must_enrol, "sent_to": sent_to, "is_sent": is_sent}


def require_pending(tx: Transaction, secret: str, *, lock: bool = False) -> PendingSignIn:
    """Return the sign-in with this secret, which still needs a proof. Raise `SessionEnded` if it is unknown or expired,
    or had too many wrong answers.

    The person must then begin the sign-in again.
    """
    pending = store.get_pending(tx.session, hash_secret(secret), tx.now, lock=lock)
    if pending is None:
        raise SessionEnded
    return pending


def send_code(tx: Transaction, secret: str, kind: str, locale: str | None = None) -> None:
    """Send a code as the second factor to the account's confirmed phone number or email address, in the language of the
    page.

    Raise `SessionEnded`, `InvalidInput`, `TooManyAttempts`.
    """
    pending = require_pending(tx, secret, lock=True)
    factors = store.get_factors(tx.session, pending.subject)
    if kind not in ADDRESSED or kind not in _next_kinds(pending, factors):
        raise InvalidInput([{"pointer": "/kind", "rule": "enum", "value": kind}])
    recipient = recipient_of(tx, pending.subject, kind)
    recipient = replace(recipient, locale=locale or recipient.locale)
    # whoever went back and begins the sign-in again may still have the code of a moment ago
    has_code = store.get_code_challenge(tx.session, pending.secret_hash) is not None
    send = issue_code if has_code else begin_with_code
    challenge = send(tx, recipient, CODE_PURPOSE)
    store.set_code_challenge(tx.session, pending.secret_hash, challenge)


def verify(
    call: Call, secret: str, kind: str, given: str, *, previous: str | None = None, browser: str | None = None
) -> dict[str, Any]:
    """Check what the person has entered after the password or the code. If it is right, open the session. If a second
    factor is still missing after that, return `pending` again.

    Raise `SignInRefused` for a wrong answer, and `SessionEnded` after too many of them.
    """
    with call.transaction() as tx:
        pending = require_pending(tx, secret, lock=True)
        if pending.must_enrol:
            raise SessionEnded
        store.count_attempt(tx.session, pending.secret_hash)
        proved = _proved(tx, pending, kind, given)
        here = Browser(pending.channel, None, previous, browser)
        opened = _advance(tx, pending, here, proved, secret) if proved else None
        if opened is None:
            # `kind` comes from the browser
            method = kind if kind in (TOTP, RECOVERY, *ADDRESSED) else sign_ins.OTHER
            sign_ins.record_failure(tx, pending.subject, method, pending.channel)
    # raise the error after the transaction, because a wrong answer must be counted
    if opened is None:
        raise SignInRefused
    return opened


def _advance(tx: Transaction, pending: PendingSignIn, browser: Browser, kind: str, secret: str) -> dict[str, Any]:
    if pending.needs_phone:
        return _after_phone(tx, pending, browser, secret)
    if kind != KNOWN:
        return complete(tx, pending, browser, kind)
    amr = (*pending.amr, KNOWLEDGE)
    if store.get_factors(tx.session, pending.subject).is_empty:
        store.remove_pending(tx.session, pending.secret_hash)
        return open_session(tx, pending.subject, browser, pending.request, amr, pending.proved_at)
    return _keep_pending(tx, replace(pending, amr=amr), secret)


def _after_phone(tx: Transaction, pending: PendingSignIn, browser: Browser, secret: str) -> dict[str, Any]:
    """Continue a sign-in through an upstream after the right code from the phone. The code is a second factor only if
    the owner has chosen it as one, and never replaces another: the upstream's app is often on the same phone."""
    factors = store.get_factors(tx.session, pending.subject)
    account = identity_store.get_account(tx.session, pending.subject)
    if account is None:
        raise SignInRefused
    amr = (*pending.amr, *BY_MESSAGE)
    must_enrol = _must_enrol(tx, account, factors, amr)
    proved = replace(pending, amr=amr, must_enrol=must_enrol, proved_at=tx.now, needs_phone=False)
    if must_enrol or set(factors.kinds) - {SMS_CODE, RECOVERY}:
        return _keep_pending(tx, proved, secret)
    if not factors.is_empty:
        return complete(tx, proved, browser, SMS_CODE)
    store.remove_pending(tx.session, pending.secret_hash)
    return open_session(tx, pending.subject, browser, pending.request, amr)


def _keep_pending(tx: Transaction, pending: PendingSignIn, secret: str) -> dict[str, Any]:
    # whoever was right at the last attempt would otherwise have none left for the next step
    store.save_progress(tx.session, replace(pending, attempts=0))
    return {"pending": secret, "max_age": int((pending.begun_at + STEP_LIFETIME - tx.now).total_seconds())}


def complete(
    tx: Transaction, pending: PendingSignIn, browser: Browser, kind: str, *, is_backed_up: bool = False
) -> dict[str, Any]:
    """End the sign-in and open the session, because the second factor was right. The session belongs to the channel in
    which the sign-in began. Raise `SignInRefused` if the code to the phone is still missing."""
    if pending.needs_phone:
        raise SignInRefused
    store.remove_pending(tx.session, pending.secret_hash)
    amr = amr_after(pending.amr, kind, is_backed_up=is_backed_up)
    here = replace(browser, channel=pending.channel)
    return open_session(tx, pending.subject, here, pending.request, amr, pending.proved_at, factor=kind)


def _proved(tx: Transaction, pending: PendingSignIn, kind: str, given: str) -> str | None:
    """Return which kind of factor the answer proves, or None if it is wrong."""
    subject = pending.subject
    if pending.needs_phone:
        is_right = kind == SMS_CODE and _sent_by(tx, pending, given) == SMS_CODE
    elif pending.needs_knowledge or kind == KNOWN:
        is_right = pending.needs_knowledge and kind == KNOWN and is_known(tx, subject, given)
    elif kind == RECOVERY:
        is_right = store.use_recovery_code(tx.session, subject, recovery_codes.hash_code(subject, given), tx.now)
    elif kind == TOTP:
        is_right = code_verification.check_rate_limited(
            tx, subject, lambda: code_verification.is_totp(tx, subject, given)
        )
    else:
        possible = [
            each for each in kinds_after(store.get_factors(tx.session, subject), pending.amr) if each in ADDRESSED
        ]
        proved = _sent_by(tx, pending, given) if kind in possible else None
        return proved if proved in possible else None
    return kind if is_right else None


def is_known(tx: Transaction, subject: str, given: str) -> bool:
    def check() -> bool:
        return id_number_challenge.is_known(tx.session, tx.keys.vault, subject, given)

    return code_verification.check_rate_limited(tx, subject, check, KNOWLEDGE_LIMIT)


def _sent_by(tx: Transaction, pending: PendingSignIn, given: str) -> str | None:
    """Return whether this code was sent to the person by text message or by email, or None if it is wrong.

    Somebody who had one sent by each may enter either of them. Tokens say which kind of factor was used.
    """
    kinds: list[str] = []

    def check() -> bool:
        challenge = store.get_code_challenge(tx.session, pending.secret_hash)
        proved = check_code(tx, challenge, CODE_PURPOSE, given) if challenge else None
        if proved is not None and proved.subject == pending.subject:
            kinds.append(proved.kind)
        return bool(kinds)

    return kinds[0] if code_verification.check_rate_limited(tx, pending.subject, check) else None
