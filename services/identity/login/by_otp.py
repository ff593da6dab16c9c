"""Passwordless login with a one-time code (OTP) from a text message.

The code only proves that somebody has the phone. But a phone may be lost, and its number may get a new owner. So the
person must also answer a question that only they can answer. This is so in known browsers, too, because they are often
on the same phone. After that, a second factor is needed if the account has one. It cannot be the same phone.

Staff cannot sign in like this, nor can people who have not given an ID number here, or whose only second factor is that
phone. Whoever has connected WeChat needs a second factor, because a sign-in with WeChat shows the ID number to anybody
who holds the phone. All these get no code, but the page shows the same as for others.

Like NIST, we do not count knowledge of an ID number (`kba`) as a factor, so it does not raise the assurance level.
After this kind of sign-in, the person cannot change the account's credentials. They cannot stop a recovery either,
because the real owner may have begun it after losing the password.
"""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import Fault, InvalidInput, SignInRefused
from services.identity.authentication.auth_factors import id_number_challenge, sign_in_methods, store
from services.identity.authentication.auth_factors.domain import BY_MESSAGE, STEP_LIFETIME, PendingSignIn, kinds_after
from services.identity.authentication.otp.commands import check_code
from services.identity.authentication.otp.domain import MAX_A_DAY_TO_ADDRESS, SMS
from services.identity.authentication.otp.sending import Allowance, send_to
from services.identity.core import password_hashing
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import LOCALES
from services.identity.core.audit_log import sign_ins
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers import lookup
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits.device_cookies import KNOWN_DEVICES, find_device
from services.identity.core.rate_limits.domain import SIGN_IN_CODE
from services.identity.core.transaction import Call, Transaction
from services.identity.login.browser_session import Browser

PURPOSE = "sign-in"
MAX_CODES_PER_DAY = 3
"""How many codes for signing in one account can get in a day. Strangers can ask for them, too. The other codes of the
day remain for second factors and for recovering the account."""


def begin(tx: Transaction, said: str, locale: str, device: str | None) -> str:
    """Send a code for signing in by text message, and return the code's id (its challenge), which must be sent back
    with the digits. `said` is the person's user name, phone number, email address or ID number.

    The response and the work for it are the same if there is no such person. Raise `InvalidInput`. Raise
    `TooManyAttempts` if there were too many codes for `said`, or from the caller's IP address.
    """
    if not said.strip():
        raise InvalidInput([Fault(pointer="/username", rule="required", value=None)])
    if locale not in LOCALES:
        raise InvalidInput([Fault(pointer="/locale", rule="enum", value=list(LOCALES))])
    person = next(iter(lookup.list_named(tx.session, tx.keys.vault, said)), None)
    devices = tx.keys.cipher(KNOWN_DEVICES)
    is_known = find_device(devices, device, person.username if person else "", tx.now) is not None
    if not is_known:
        limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(SIGN_IN_CODE, lookup.canonical(said))])
    may_use_codes = _may_use_codes(tx, person.subject if person else "")
    to = person.subject if person and may_use_codes else None
    allowance = Allowance(PURPOSE, MAX_A_DAY_TO_ADDRESS if is_known else MAX_CODES_PER_DAY)
    challenge = send_to(tx, to, SMS, locale, allowance)[1]
    # staff get no code, so their attempt has already failed
    sign_ins.record_failure(tx, person.subject if person else None, sign_ins.CODE, tx.actor.channel)
    return challenge


def _may_use_codes(tx: Transaction, subject: str) -> bool:
    factors = store.get_factors(tx.session, subject)
    has_second_factor = bool(kinds_after(factors, BY_MESSAGE))
    # asked for everybody, so that the work reveals nothing about the account
    has_wechat = sign_in_methods.has_wechat(tx, subject)
    is_id_number_enough = factors.is_empty and not has_wechat
    # the answer "this was not me" removes the password and all external logins, so only a recovery opens the account
    is_open = store.is_open_to_codes(tx.session, subject, password_hashing.DUMMY_HASH)
    has_id_number = id_number_challenge.can_be_asked(tx.session, tx.keys.vault, subject)
    return is_open and has_id_number and (has_second_factor or is_id_number_enough)


def prove(call: Call, challenge: str, code: str, browser: Browser) -> dict[str, Any]:
    """Check the code for signing in. Return `pending`, a secret by which `two_factor` finds the sign-in. It still needs
    the answer to a question that only the person can answer.

    Raise `SignInRefused` for a wrong code. Wrong codes are counted.
    """
    with call.transaction() as tx:
        proved = check_code(tx, challenge, PURPOSE, code)
        subject = proved.subject if proved else None
        # the owner may answer "this was not me" at this moment, which ends all sign-ins that are under way
        identity_store.lock_account(tx.session, subject or "")
        pending = _add_pending(tx, subject, browser) if subject and _may_use_codes(tx, subject) else None
    # raise the error after the transaction, because a wrong guess must be saved
    if pending is None:
        raise SignInRefused
    return {"pending": pending, "max_age": int(STEP_LIFETIME.total_seconds())}


def _add_pending(tx: Transaction, subject: str, browser: Browser) -> str:
    secret = new_secret()
    waiting = PendingSignIn(
        hash_secret(secret), subject, browser.channel, BY_MESSAGE, browser.request_id, False, tx.now, attempts=0
    )
    store.add_pending(tx.session, waiting)
    return secret
