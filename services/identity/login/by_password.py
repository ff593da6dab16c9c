"""Signs people in with a password.

Checking a password takes 25 ms. So it is done between two transactions, and no database connection waits for it.
"""

from __future__ import annotations

from typing import Any

from onehall.contracts.actors import CHANNELS
from onehall.contracts.errors import Fault, InvalidInput, SignInRefused
from services.identity.core import password_hashing, store
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.transaction import Call
from services.identity.login import two_factor
from services.identity.login.browser_session import Browser


def sign_in(call: Call, username: str, password: str, browser: Browser) -> dict[str, Any]:
    """Check the password and open a session. If a second factor is needed first, return `pending`, a secret by which
    `two_factor` finds the sign-in. Raise `SignInRefused`. This takes the same time, whether the user name or the
    password is wrong."""
    if browser.channel not in CHANNELS:
        raise InvalidInput([Fault(pointer="/channel", rule="enum", value=browser.channel)])
    subject, password_hash = _require_password(call, username, password)

    stronger_hash = None
    if password_hashing.needs_rehash(password_hash):
        stronger_hash = call.offload(password_hashing.hash_password, password)

    with call.transaction() as tx:
        begun = two_factor.begin(tx, subject, browser)
        # check the hash again. If the password was changed in the meantime, all sessions have ended, and the old
        # password must not open a new one
        if not store.has_password_hash(tx.session, subject, password_hash):
            raise SignInRefused
        if stronger_hash is not None:
            store.replace_password_hash(tx.session, subject, password_hash, stronger_hash)
        return begun


def _require_password(call: Call, username: str, password: str) -> tuple[str, str]:
    """Return the account's subject and its password hash, or raise `SignInRefused`."""
    with call.transaction() as tx:
        known = store.get_password_hash(tx.session, normalize_username(username) or "")
    if known is None:
        # Check the password against a dummy hash, so that the response time does not reveal which user names exist.
        call.offload(password_hashing.verify_password, None, password)
        raise SignInRefused
    subject, password_hash = known
    if not call.offload(password_hashing.verify_password, password_hash, password):
        raise SignInRefused
    return subject, password_hash
