"""Finds the security notice that contains a code. Wrong codes are rate-limited by the caller's IP address."""

from __future__ import annotations

from typing import Any

from onehall.contracts.errors import NotFound
from services.identity.authentication.security_notices import store
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import RECOVERY_IP
from services.identity.core.transaction import Call


def require_notice(call: Call, code: str) -> Any:
    """Return the security notice that contains this code. Raise `NotFound` if the code is unknown, expired or was used,
    and `TooManyAttempts` after too many wrong codes."""
    buckets = call.keys.limits.of_ip(RECOVERY_IP)
    with call.transaction() as tx:
        limiter.enforce_rate_limit(tx, buckets)
        found = store.find(tx.session, tx.keys.notices.hashes(code), tx.now)
        if found is not None:
            limit_store.refund(tx.session, buckets)
    # raise the error after the transaction, because a wrong code must be counted
    if found is None:
        raise NotFound("notice")
    return found
