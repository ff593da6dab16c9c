"""The first step of a password reset: a person proves that an account is theirs without its password.

To prevent account enumeration, all responses are the same and take the same work until they have entered the first
right code. So nobody learns whether there is such an account, whether it can be recovered, or whether a code was sent.

An account that has reached its daily limit of codes is treated like an unknown account. Otherwise an attacker could use
the limit to learn that two identifiers, such as a phone number and a user name, belong to one account.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.identity.authentication.auth_factors import code_verification, recovery_codes
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.auth_factors.domain import Factors
from services.identity.authentication.otp.commands import begin_with_code, check_code, issue_code
from services.identity.authentication.otp.domain import (
    ADDRESS_OF,
    KINDS,
    MAIL,
    MAX_A_DAY_TO_ADDRESS,
    SMS,
    Proved,
    Recipient,
)
from services.identity.authentication.otp.sending import Allowance, send_to
from services.identity.authentication.security_notices.disputes import Dispute, get_dispute
from services.identity.core.accounts.domain import LOCALES
from services.identity.core.encryption import hash_secret, new_secret
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import PHONE, mask, normalize
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.device_cookies import KNOWN_DEVICES, find_device
from services.identity.core.rate_limits.domain import RECOVERY_ACCOUNT, RECOVERY_IP
from services.identity.core.transaction import Call, Transaction
from services.identity.people.account_recovery import store, waiting_period
from services.identity.people.account_recovery.domain import (
    ATTEMPT_LIFETIME,
    MAX_CODES_PER_DAY,
    PURPOSE,
    RECOVERY_CODE,
    TOTP,
    Waits,
    loses_factors,
    wait_for,
)
from services.identity.people.account_recovery.leftover_access import list_leftovers
from services.identity.people.account_recovery.store import Attempt

_MAX_NAME_LENGTH = 300
_OTHER = {MAIL: SMS, SMS: MAIL}


def begin(tx: Transaction, said: str, way: str | None, locale: str, device: str | None) -> str:
    """Begin an attempt to recover an account, and return a secret by which its next steps find it. A code is sent to
    the account by email or text message (`way`), if there is such an account and it has such an address. Without
    a `way`, it is one that the account has.

    `said` is the user name, email address, phone number or ID number that the person has entered. Raise `InvalidInput`.
    Raise `TooManyAttempts` if there were too many attempts for `said`, or too many codes from the caller's IP address.
    This does not depend on whether there is an account.
    """
    _validate(said, way, locale)
    person = store.find_person(tx.session, tx.keys.vault, said)
    # do not rate-limit browsers that the owner has used before, because strangers may have used up the attempts
    devices = tx.keys.cipher(KNOWN_DEVICES)
    is_known = find_device(devices, device, person.username if person else "", tx.now) is not None
    if not is_known:
        limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(RECOVERY_ACCOUNT, lookup.canonical(said))])
    allowance = Allowance(PURPOSE, MAX_A_DAY_TO_ADDRESS if is_known else MAX_CODES_PER_DAY)
    way = way or _choose_way(tx, said, person.subject if person else "")
    subject, challenge = send_to(tx, person.subject if person else None, way, locale, allowance)
    secret, now = new_secret(), tx.now
    attempt = Attempt(hash_secret(secret), subject, way, challenge, None, (), now, now + ATTEMPT_LIFETIME, locale)
    store.add_attempt(tx.session, attempt)
    return secret


def _choose_way(tx: Transaction, entered: str, subject: str) -> str:
    """Prefer the phone if a phone number was entered. This takes one statement, whether or not the account exists."""
    preferred = SMS if normalize(PHONE, entered) else MAIL
    address = persons.get_confirmed(tx.session, tx.keys.vault, subject, ADDRESS_OF[preferred])
    return preferred if address else _OTHER[preferred]


def _validate(entered: str, way: str | None, locale: str) -> None:
    errors = []
    if not entered.strip():
        errors.append(Fault(pointer="/name", rule="required", value=None))
    if len(entered) > _MAX_NAME_LENGTH:
        errors.append(Fault(pointer="/name", rule="maxLength", value=_MAX_NAME_LENGTH))
    if way is not None and way not in KINDS:
        errors.append(Fault(pointer="/way", rule="enum", value=list(KINDS)))
    if locale not in LOCALES:
        errors.append(Fault(pointer="/locale", rule="enum", value=list(LOCALES)))
    if errors:
        raise InvalidInput(errors)


def prove(call: Call, secret: str, code: str) -> dict[str, Any]:
    """Check the code that was sent to recover an account. Return how far the recovery is, like `show`.

    Raise `InvalidInput` for a wrong code, and `NotFound` if the attempt has expired.
    """
    with call.transaction() as tx:
        attempt = _require(tx, secret)
        buckets = tx.keys.limits.of_ip(RECOVERY_IP)
        limiter.enforce_rate_limit(tx, buckets)
        proved = check_code(tx, attempt.challenge, PURPOSE, code)
        # if no code was sent for this attempt, a code for an earlier one in the same browser says whose account it is
        is_theirs = proved is not None and attempt.subject in (None, proved.subject) and _is_present(tx, proved)
        if proved is not None and is_theirs:
            limit_store.refund(tx.session, buckets)
            attempt = _add_proof(tx, replace(attempt, subject=proved.subject, way=proved.kind), proved.kind)
        shown = _show(tx, attempt) if attempt.proofs else {}
    # raise the error after the transaction, because a wrong guess must be saved
    if not is_theirs:
        raise _wrong()
    return shown


def _is_present(tx: Transaction, proved: Proved) -> bool:
    """Return whether the account still has the address to which the code was sent."""
    kind = ADDRESS_OF[proved.kind]
    return persons.get_confirmed(tx.session, tx.keys.vault, proved.subject or "", kind) == proved.address


def show(tx: Transaction, secret: str) -> dict[str, Any]:
    """Return how far an attempt to recover an account is: how long the person must wait (`wait_seconds`), whether the
    account's second factors will be removed (`loses_factors`), and what else they can prove to wait less.

    `needs_card` means that this recovery leads nowhere, because two people say that the account is theirs. Only a clerk
    who has seen the identity card can help.

    They can prove `codes`, which are the kinds of codes that they may have. They can also prove the account's `other`
    address, which is masked. `other_sent` says whether a code was sent there.

    If they need not wait, `remains` lists what they are asked about when they set the new password (see the module
    `leftover_access`). Raise `NotFound` before the first right code.
    """
    attempt = _require(tx, secret)
    if not attempt.proofs:
        raise NotFound("recovery")
    return _show(tx, attempt)


def _show(tx: Transaction, attempt: Attempt) -> dict[str, Any]:
    factors = factor_store.get_factors(tx.session, attempt.subject or "")
    dispute = get_dispute(tx.session, attempt.subject or "", tx.now)
    other = _OTHER[attempt.way]
    address = persons.get_confirmed(tx.session, tx.keys.vault, attempt.subject or "", ADDRESS_OF[other])
    can_show = address is not None and other not in attempt.proofs
    wait = _wait(tx, attempt, factors, dispute)
    return {
        "way": attempt.way,
        "wait_seconds": int(wait.total_seconds()),
        "remains": [] if wait else list_leftovers(tx, attempt.subject or "", attempt.proofs, keeps_factors=True),
        "needs_card": dispute.needs_card,
        "loses_factors": loses_factors(attempt.proofs, factors),
        "codes": _codes_of(factors.has_totp, factors.recovery_codes, attempt),
        "other": {"way": other, "address": mask(ADDRESS_OF[other], address)} if can_show and address else None,
        "other_sent": attempt.other_challenge is not None and can_show,
    }


def needed_wait(tx: Transaction, attempt: Attempt, factors: Factors) -> timedelta:
    """Return how long the person must wait before they can set a new password. Raise `NotFound` if they cannot do so
    with codes, because the account has become one of staff, or only a clerk can help."""
    dispute = get_dispute(tx.session, attempt.subject or "", tx.now)
    if not attempt.proofs or dispute.needs_card or store.get_recoverable(tx.session, attempt.subject) is None:
        raise NotFound("recovery")
    return _wait(tx, attempt, factors, dispute)


def _wait(tx: Transaction, attempt: Attempt, factors: Factors, dispute: Dispute) -> timedelta:
    """Return how long the person must wait. If only a clerk can help, this is never 0: the person would otherwise get
    the page for a new password, which then refuses every one."""
    return wait_for(
        attempt.proofs,
        factors,
        Waits(*tx.configuration.recovery_waits),
        has_refused_factor=dispute.has_refused_factor,
        has_moved_address=dispute.has_moved_address or dispute.needs_card,
    )


def _codes_of(has_totp: bool, recovery: int, attempt: Attempt) -> list[str]:
    kinds = {TOTP: has_totp, RECOVERY_CODE: recovery > 0}
    return [kind for kind, has in kinds.items() if has and kind not in attempt.proofs]


def send_other(tx: Transaction, secret: str) -> None:
    """Send a code to the account's second address, so that the person can prove it, too. Raise `NotFound`, or
    `TooManyAttempts`.

    These errors say something about the account. That is allowed here, because the person has already proved the first
    address.
    """
    attempt = _require(tx, secret)
    other = _OTHER[attempt.way]
    account = store.get_recoverable(tx.session, attempt.subject)
    address = persons.get_confirmed(tx.session, tx.keys.vault, attempt.subject or "", ADDRESS_OF[other])
    if not attempt.proofs or account is None or address is None:
        raise NotFound("recovery")
    recipient = Recipient(address, other, attempt.subject, attempt.locale or account.locale)
    send = issue_code if attempt.other_challenge else begin_with_code
    challenge = send(tx, recipient, f"{PURPOSE}-other")
    store.save_attempt(tx.session, replace(attempt, other_challenge=challenge))


def prove_further(call: Call, secret: str, kind: str, given: str) -> dict[str, Any]:
    """Check one more proof that the account is the person's: a code from an app (`totp`), a recovery code (`recovery`),
    or a code to the second address (`mail` or `sms`). Return how far the recovery is now, like `show`. Raise the same
    errors as `prove`."""
    with call.transaction() as tx:
        attempt = _require(tx, secret)
        if not attempt.proofs:
            raise NotFound("recovery")
        check = _CHECKS.get(kind)
        is_right = check is not None and check(tx, attempt, given)
        if is_right:
            attempt = _add_proof(tx, attempt, kind)
        shown = _show(tx, attempt)
    if not is_right:
        raise _wrong()
    return shown


def _is_recovery_code(tx: Transaction, attempt: Attempt, given: str) -> bool:
    subject = attempt.subject or ""
    return factor_store.use_recovery_code(tx.session, subject, recovery_codes.hash_code(subject, given), tx.now)


def _is_totp(tx: Transaction, attempt: Attempt, given: str) -> bool:
    subject = attempt.subject or ""

    def check() -> bool:
        return code_verification.is_totp(tx, subject, given)

    # count wrong guesses together with those at sign-ins
    return code_verification.check_rate_limited(tx, subject, check)


def _is_other_code(tx: Transaction, attempt: Attempt, given: str) -> bool:
    if attempt.other_challenge is None:
        return False
    proved = check_code(tx, attempt.other_challenge, f"{PURPOSE}-other", given)
    return proved is not None and proved.subject == attempt.subject and proved.kind == _OTHER[attempt.way]


_CHECKS = {RECOVERY_CODE: _is_recovery_code, TOTP: _is_totp, MAIL: _is_other_code, SMS: _is_other_code}


def wait(tx: Transaction, secret: str) -> dict[str, Any]:
    """End the attempt and begin the waiting time, after which the person gets a link to set a new password. Return the
    time when the link is sent (`ready_at`), and whether it comes by email or text message (`way`).

    If the person need not wait, `ready_at` is None, and they can set the password at once. Raise `NotFound`.
    """
    # lock the account's recoveries before the attempt. Stopping them uses the same order, so the two cannot deadlock
    waiting_period.lock(tx.session, store.find_subject(tx.session, hash_secret(secret)) or "")
    attempt = _require(tx, secret)
    if attempt.subject is None:
        raise NotFound("recovery")
    factors = factor_store.get_factors(tx.session, attempt.subject)
    needed = needed_wait(tx, attempt, factors)
    if not needed:
        return {"ready_at": None, "way": attempt.way}
    store.take_attempt(tx.session, attempt.secret_hash)
    loses = loses_factors(attempt.proofs, factors)
    recovery = waiting_period.begin(
        tx, attempt.subject, attempt.way, loses_factors=loses, wait=needed, locale=attempt.locale
    )
    return {"ready_at": recovery.ready_at.isoformat(), "way": recovery.way}


def _add_proof(tx: Transaction, attempt: Attempt, proof: str) -> Attempt:
    proved = replace(attempt, proofs=tuple(sorted({*attempt.proofs, proof})))
    store.save_attempt(tx.session, proved)
    return proved


def _require(tx: Transaction, secret: str) -> Attempt:
    found = store.lock_attempt(tx.session, hash_secret(secret), tx.now)
    if found is None:
        raise NotFound("recovery")
    return found


def _wrong() -> InvalidInput:
    return InvalidInput([Fault(pointer="/code", rule="code", value=None)])
