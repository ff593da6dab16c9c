"""Assisted password reset: a clerk or an operator helps a person to get their account back, without a wait. A clerk
does this for a citizen whose card they have seen, and an operator for a member of staff.

The person gets a code with which they can set a new password within an hour. The owner of the account is notified on
every channel, and can stop this.
"""

from __future__ import annotations

import uuid

from onehall.contracts import access, security
from onehall.contracts.errors import NotFound
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.counter_presence import enumeration_limit
from services.identity.authentication.counter_presence.domain import CLERK, mask_name, require_clerk
from services.identity.authentication.security_notices import commands as notices
from services.identity.authentication.security_notices.queries import make_code
from services.identity.core import store as identity_store
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import require_document
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import RECOVERY_COUNTER
from services.identity.core.secret_forms import require_first_use
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.mandates.store import has_guardian
from services.identity.people.account_recovery import store, waiting_period
from services.identity.people.account_recovery.domain import COUNTER, STAFF_LINK_LIFETIME
from services.identity.people.account_recovery.store import Recovery


def begin_at_counter(call: Call, id_number: str, form_key: str) -> dict[str, str]:
    """Begin to recover the account of a person at the counter. Return the `code` with which they set a new password,
    and their masked `name`. The account's second factors will be removed.

    `id_number` is the number of any identity document. If a clerk has opened the person's account, they get their first
    password in this way, too.

    Only a clerk at a hall may do this. Raise `NotPermitted` for others, and `InvalidInput` for a wrong number. Raise
    `NotFound` if no account has confirmed the number, or if the account belongs to the clerk, to a member of staff, or
    to a person for whom only a guardian signs in.

    Raise `TooManyAttempts` after too many recoveries, or after too many of these errors. They are counted together with
    unknown cards that the clerk reads.
    """
    require_clerk(call.actor)
    document = require_document(id_number)
    with call.transaction() as tx:
        enumeration_limit.count_unknown(tx)
        # check this rate limit before looking up the number. Otherwise this error would show that the number has an
        # account
        buckets = [tx.keys.limits.bucket(RECOVERY_COUNTER, tx.actor.subject)]
        limiter.enforce_rate_limit(tx, buckets)
        handed = _begin(tx, document, form_key)
        if handed is not None:
            enumeration_limit.refund_unknown(tx)
        else:
            limit_store.refund(tx.session, buckets)
    # raise the error after the transaction, because the count must be saved
    if handed is None:
        raise NotFound("person")
    return handed


def _begin(tx: Transaction, document: tuple[str, str], form_key: str) -> dict[str, str] | None:
    subject = persons.find(tx.session, tx.keys.vault, *document)
    account = identity_store.get_account(tx.session, subject or "")
    if account is None or account.roles or account.subject == tx.actor.subject or _is_ward(tx, account.subject):
        return None
    require_first_use(tx, form_key, account.subject)
    record_access(tx, DataAccess.by(tx.actor, account.subject, access.LOOK_UP, role=CLERK, purpose=access.COUNTER))
    loses = not factor_store.get_factors(tx.session, account.subject).is_empty
    code = hand_over(tx, account.subject, COUNTER, loses_factors=loses)
    return {"name": mask_name(account.name), "code": code}


def _is_ward(tx: Transaction, subject: str) -> bool:
    """Return whether only a guardian uses the account. It has no password then."""
    has_password = store.get_account_with_password(tx.session, subject) is not None
    return not has_password and has_guardian(tx.session, subject, tx.now)


def hand_over(tx: Transaction, subject: str, way: str, *, loses_factors: bool) -> str:
    waiting_period.lock(tx.session, subject)
    for known in store.list_of(tx.session, subject):
        if known.way == way:
            waiting_period.end(tx.session, known)
    until = tx.now + STAFF_LINK_LIFETIME
    recovery = Recovery(str(uuid.uuid4()), subject, way, loses_factors, tx.now, tx.now, until)
    store.add(tx.session, recovery)
    code = make_code(tx, notices.add_link(tx, subject, recovery.id, until))
    notices.notify_change(tx, subject, security.RECOVERY_READY)
    return code
