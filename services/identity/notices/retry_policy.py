"""The retry policy of logout notices, with backoff: decides what happens to a notice after an attempt to send it."""

from __future__ import annotations

import random
from datetime import timedelta

from chassis.webhooks import retry_policy
from chassis.webhooks.retry_policy import Result
from services.identity.authentication.sessions.domain import UNDELIVERABLE

DELIVERED, REFUSED, RETRIED = "delivered", "refused", "retried"
FINAL = (DELIVERED, REFUSED, UNDELIVERABLE)

# a client must respond with 200 after a successful logout (Back-Channel Logout 1.0, section 2.8), but some frameworks
# send 204
_DONE = (200, 204)
_BAD_REQUEST = 400


def outcome(result: Result, attempts: int) -> str:
    """Return the outcome of a logout notice after an attempt to send it: it was delivered or refused, is retried, or
    has failed for good. `attempts` is the number of this attempt and begins with 1."""
    if result.status_code in _DONE:
        return DELIVERED
    if result.status_code == _BAD_REQUEST:
        # the client says that the token is invalid or the logout failed (Back-Channel Logout 1.0, section 2.8). Another
        # attempt would get the same response
        return REFUSED
    return RETRIED if attempts <= len(retry_policy.DELAYS) else UNDELIVERABLE


def backoff(result: Result, attempts: int) -> timedelta:
    """Return the backoff before a logout notice is retried. It grows as for webhooks. A longer `Retry-After` of the
    client is honoured, up to an hour."""
    retry_after = timedelta(seconds=min(result.retry_after or 0, retry_policy.MAX_RETRY_AFTER))
    return max(retry_policy.delay(attempts, random.random()), retry_after)  # noqa: S311 jitter
