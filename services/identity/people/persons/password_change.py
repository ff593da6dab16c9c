"""Changes the password of an account. The person must enter the old one, the new one must follow the rules for
passwords, and all other sessions and recoveries end."""

from __future__ import annotations

from onehall.contracts.errors import Fault, InvalidInput
from services.identity.authentication.auth_factors import store
from services.identity.authentication.auth_factors.reauthentication import lock_fresh_owner, require_fresh_owner
from services.identity.authentication.security_notices.commands import notify_change
from services.identity.authentication.sessions import commands as sessions
from services.identity.authentication.sessions.domain import Reason
from services.identity.authentication.sessions.queries import require_owner
from services.identity.core import password_hashing, password_rules
from services.identity.core import store as identity_store
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limits
from services.identity.core.rate_limits.domain import PASSWORD_AGAIN
from services.identity.core.transaction import Call
from services.identity.people.account_recovery import waiting_period
from services.identity.people.account_recovery.password_reset import personal_details


def change_password(call: Call, secret: str, old: str, new: str) -> None:
    """Change the password of the account that is signed in with this session. Raise `SessionEnded`, `TooManyAttempts`,
    or `InvalidInput` if the old password is wrong or the new one breaks the rules.

    Somebody who signs in with an external login may have no password. They set the first one if they have just signed
    in (`require_fresh_owner`).
    """
    with call.transaction() as tx:
        account = require_owner(tx, secret).account
        known = identity_store.get_password_hash(tx.session, account.username)
        own = personal_details(tx, account.subject)
        # rate-limit the attempts, because somebody could guess the old password in a browser that the owner left open
        buckets = [tx.keys.limits.bucket(PASSWORD_AGAIN, account.subject)]
        limiter.enforce_rate_limit(tx, buckets)
        has_none = known is not None and known[1] == password_hashing.DUMMY_HASH
        if has_none:
            require_fresh_owner(tx, secret)
    if known is None or not (has_none or call.offload(password_hashing.verify_password, known[1], old)):
        raise InvalidInput([Fault(pointer="/old", rule="password", value="wrong")])
    call.offload(password_rules.require_acceptable, new, own, "/new")
    new_hash = call.offload(password_hashing.hash_password, new)
    with call.transaction() as tx:
        limits.refund(tx.session, buckets)
        # lock rows in the same order as a sign-in does, so that the two cannot deadlock (see the module
        # `waiting_period`)
        store.lock_all_pending(tx.session, account.subject)
        waiting_period.cancel_by_owner(tx, account.subject)
        if has_none:
            # no previous password shows whether the owner has answered "this was not me" in the meantime
            lock_fresh_owner(tx, secret)
        notify_change(tx, account.subject, "password-changed")
        if not identity_store.replace_password_hash(tx.session, account.subject, known[1], new_hash):
            raise InvalidInput([Fault(pointer="/old", rule="password", value="wrong")])
        # a sign-in with the old password may have begun until now
        store.remove_all_pending(tx.session, account.subject)
        sessions.end_sessions(tx, account.subject, except_for=secret, reason=Reason.CREDENTIALS_CHANGED)
