"""Signs people in with a passkey (WebAuthn), either alone or as the second factor after the password."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import Any

from chassis.db import cooldown_keys
from onehall.contracts import security
from onehall.contracts.actors import CHANNELS
from onehall.contracts.errors import Fault, InvalidInput, SignInRefused
from services.identity.authentication.auth_factors import store
from services.identity.authentication.auth_factors.domain import PASSKEY, PendingSignIn, amr_after
from services.identity.authentication.auth_factors.passkeys import (
    SIGN_IN,
    begin_ceremony,
    parse,
    require_relying_party,
)
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.core.audit_log import sign_ins
from services.identity.core.encryption import hash_secret
from services.identity.core.rate_limits.domain import PASSKEY_IP
from services.identity.core.rate_limits.limiter import enforce_rate_limit
from services.identity.core.store import lock_account
from services.identity.core.transaction import Call, Transaction
from services.identity.login import two_factor
from services.identity.login.browser_session import Browser, open_session
from services.identity.people.account_recovery.waiting_period import lock as lock_recoveries

_CLONE_NOTICE_INTERVAL = timedelta(days=1)


def begin_sign_in(tx: Transaction, pending: str | None = None) -> dict[str, str]:
    """Begin a sign-in with a passkey. Return `options` for the browser's function `navigator.credentials.get`, and
    `ceremony`, an id that the browser must send back.

    `pending` is the secret of a sign-in for which the person has already given the password. Without it, the passkey
    itself says who signs in. Raise `TooManyAttempts` if there were too many from the caller's IP address.
    """
    from services.identity.authentication.auth_factors import passkey_protocol

    party = require_relying_party(tx)
    enforce_rate_limit(tx, tx.keys.limits.of_ip(PASSKEY_IP))
    subject = two_factor.require_pending(tx, pending).subject if pending else None
    known = store.list_passkeys(tx.session, subject) if subject else []
    options = passkey_protocol.make_sign_in_options(party, known)
    ceremony = begin_ceremony(tx, SIGN_IN, subject, options.challenge)
    return {"ceremony": ceremony, "options": options.json}


def finish_sign_in(
    call: Call, ceremony: str, credential: str, browser: Browser, *, pending: str | None = None
) -> dict[str, Any]:
    """Verify the passkey's response, and open the session. Raise `SignInRefused`, which does not say what was wrong."""
    if browser.channel not in CHANNELS:
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=browser.channel)])
    with call.transaction() as tx:
        begun = store.take_ceremony(tx.session, hash_secret(ceremony), SIGN_IN, tx.now)
    try:
        return _finish(call, begun, credential, browser, pending)
    except SignInRefused:
        sign_ins.commit_failure(call, _attempted_account(call, begun, credential), PASSKEY, browser.channel)
        raise


def _attempted_account(call: Call, begun: Any, credential: str) -> str | None:
    """Return the account whose password was given before, or else the owner of the passkey that the response names."""
    if begun is not None and begun.subject is not None:
        return str(begun.subject)
    try:
        credential_id = _credential_id(parse(credential))
    except InvalidInput:
        return None
    with call.transaction() as tx:
        return store.find_owner(tx.session, credential_id)


def _credential_id(parsed: dict[str, Any]) -> str:
    named = str(parsed.get("id"))[:1_500]
    return named if named.isprintable() else ""


def _finish(call: Call, begun: Any, credential: str, browser: Browser, pending: str | None) -> dict[str, Any]:
    if begun is None:
        raise SignInRefused
    with call.transaction() as tx:
        waiting = two_factor.require_pending(tx, pending, lock=True) if pending else None
        if begun.subject != (waiting.subject if waiting else None):
            raise SignInRefused
        row = _verified(tx, begun, credential)
        if row.is_copy:
            _notify_of_clone(tx, row)
            opened = None
        else:
            opened = _open_session(tx, row, waiting, browser)
    # raise the error after the transaction, because the notice to the owner about a copied passkey must be saved
    if opened is None:
        raise SignInRefused
    return opened


def _open_session(tx: Transaction, row: _Proved, waiting: PendingSignIn | None, browser: Browser) -> dict[str, Any]:
    store.use_passkey(tx.session, row.id, row.sign_count, is_backed_up=row.is_backed_up, now=tx.now)
    if waiting is not None:
        return two_factor.complete(tx, waiting, browser, PASSKEY, is_backed_up=row.is_backed_up)
    amr = amr_after((), PASSKEY, is_backed_up=row.is_backed_up)
    return open_session(tx, row.subject, browser, browser.request_id, amr, factor=PASSKEY)


def _notify_of_clone(tx: Transaction, row: _Proved) -> None:
    """Notify the owner that somebody has used a copy of their passkey. They are notified at most once a day."""
    if cooldown_keys.claim(
        tx.session, [cooldown_keys.key_of("passkey-copied", row.id)], _CLONE_NOTICE_INTERVAL, tx.now
    ):
        notify_change(tx, row.subject, security.PASSKEY_COPIED)


@dataclass(frozen=True, slots=True)
class _Proved:
    id: str
    subject: str
    sign_count: int
    is_backed_up: bool
    is_copy: bool


def _verified(tx: Transaction, begun: Any, credential: str) -> _Proved:
    """Verify the browser's response, and return the passkey that has signed it, and whether it was a copy of the
    passkey. Raise `SignInRefused`."""
    party = require_relying_party(tx)
    try:
        parsed = parse(credential)
    except InvalidInput:
        raise SignInRefused from None
    credential_id = _credential_id(parsed)
    if begun.subject is None:
        _lock_owner(tx, credential_id)
    row = store.get_passkey(tx.session, credential_id)
    if row is None or begun.subject not in (None, row.subject) or not _is_handle(parsed, row, begun):
        raise SignInRefused
    from services.identity.authentication.auth_factors import passkey_protocol

    proved = passkey_protocol.verify_sign_in(party, bytes(begun.challenge), parsed, bytes(row.public_key))
    if proved is None:
        raise SignInRefused
    # each use of a passkey raises its counter. If it has not risen, there is a copy of the passkey (WebAuthn, section
    # 7.2, step 22). If it is always 0, the passkey does not count
    count = proved.new_sign_count
    is_copy = (count != 0 or row.sign_count != 0) and count <= row.sign_count
    return _Proved(row.id, row.subject, count, proved.credential_backed_up, is_copy)


def _lock_owner(tx: Transaction, credential_id: str) -> None:
    """Lock the account before its passkey, as the owner's answer "this was not me" does. Otherwise the two could
    deadlock, and the answer would fail."""
    owner = store.find_owner(tx.session, credential_id)
    if owner is not None:
        lock_recoveries(tx.session, owner)
        lock_account(tx.session, owner)


def _is_handle(parsed: dict[str, Any], row: Any, begun: Any) -> bool:
    """Return whether the passkey's response names its owner (the user handle; WebAuthn, section 7.2, step 6).

    The response need not name anybody if the person has already given their password.
    """
    from services.identity.authentication.auth_factors import passkey_protocol

    response = parsed.get("response")
    handle = response.get("userHandle") if isinstance(response, dict) else None
    if not handle:
        return begun.subject is not None
    return passkey_protocol.is_handle_of(str(handle), row.subject)
