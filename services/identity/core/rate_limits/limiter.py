"""Enforces rate limits: counts attempts, for example to enter a password, for an account, an IP address or a client.
Raises an error if there were too many."""

from __future__ import annotations

from collections.abc import Iterable

from chassis.db import rate_limits
from chassis.db.rate_limits import Bucket, Rule
from onehall.contracts.errors import TooManyAttempts
from services.identity.core.rate_limits import store
from services.identity.core.transaction import Transaction


def enforce_rate_limit(tx: Transaction, buckets: Iterable[Bucket]) -> None:
    """Count one attempt in each of these buckets, or raise `TooManyAttempts` if there were too many in one of them. A
    bucket is the count for one account, IP address or client.

    Call this before looking up the account or client that was named. So the error does not show whether it exists.
    """
    refused = store.take(tx.session, buckets, tx.now)
    if refused:
        raise rate_limit_error(refused)


def rate_limit_error(refused: Iterable[Rule]) -> TooManyAttempts:
    count(refused)
    return TooManyAttempts(max(rule.seconds for rule in refused))


def count(refused: Iterable[Rule]) -> None:
    """Count in the metrics which rate limits were reached."""
    for rule in refused:
        rate_limits.reached.labels(rule.name).inc()
