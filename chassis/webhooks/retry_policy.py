"""The retry policy of webhooks (backoff with jitter, and a circuit breaker): decides when a request is retried, when it
fails for good, and when a webhook gets no requests for a while. These are pure functions, without clock, random numbers
and database.

A delivery is abandoned after a day. If we waited for ever, one event that an endpoint cannot accept would stop all
later events of that case.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import datetime, timedelta

DELAYS = (5, 30, 120, 600, 1800, 3600, 7200, 14400, 28800, 28800)
"""The backoff in seconds between the attempts to send an event. Together they are 24 hours minus 17 minutes."""

JITTER = 0.1
"""By which share each pause is made longer or shorter at random. So requests that failed together are not all retried
at the same moment."""

MAX_RETRY_AFTER = 3600.0
"""For how many seconds at most a webhook can ask us to send no request. If it asks for longer, this time counts."""

MAX_FAILURES = 5
"""After how many failed requests in a row a webhook gets no requests for a while."""

FIRST_COOLDOWN = 10.0
MAX_COOLDOWN = 300.0
"""For how many seconds at most a failing webhook gets no requests. After such a time it gets one request, and if that
fails, the next time is twice as long."""

RESOLVER_BUSY = "resolver-busy"
"""The error code for an attempt that ended before the webhook's host was looked up, because too many look-ups were
running. It does not count as a failure of the webhook."""

DELIVERED, RETRIED, FAILED, GONE = "delivered", "retried", "failed", "gone"


@dataclass(frozen=True, slots=True)
class Result:
    """The result of one request to a webhook: the status code of the response, or an error code if there was no
    response. `retry_after` is for how many seconds the webhook wants no request."""

    at: datetime
    milliseconds: int
    status_code: int | None = None
    error: str | None = None
    retry_after: float | None = None

    @property
    def is_success(self) -> bool:
        return self.status_code is not None and 200 <= self.status_code < 300

    @property
    def is_gone(self) -> bool:
        # RFC 9110, section 15.5.11: the owner asks for no more requests
        return self.status_code == 410


def outcome(result: Result, attempts: int) -> str:
    """Return what happens to an event after an attempt to send it: it is delivered, is retried or fails for good.
    `attempts` is the number of this attempt, from 1."""
    if result.is_success:
        return DELIVERED
    if result.is_gone:
        return GONE
    return RETRIED if attempts <= len(DELAYS) else FAILED


def delay(attempts: int, chance: float) -> timedelta:
    """Return the pause before the next attempt. `attempts` is how many there were, from 1. `chance` is a random number
    between 0 and 1, which changes the pause a little."""
    return timedelta(seconds=DELAYS[attempts - 1] * (1 + JITTER * (2 * chance - 1)))


@dataclass(frozen=True, slots=True)
class CircuitBreaker:
    """The circuit breaker of a webhook: how many attempts failed in a row, and until when it gets none because of
    that."""

    failures: int = 0
    rests_until: datetime | None = None

    def after(self, result: Result, now: datetime) -> CircuitBreaker:
        if result.is_success:
            return CircuitBreaker()
        if self.is_open(now) or result.error == RESOLVER_BUSY:
            # an attempt that was running when the breaker opened says nothing new, and neither does one that was never
            # sent
            return self
        failed = replace(self, failures=self.failures + 1)
        cooldown = max(failed._cooldown(), min(result.retry_after or 0, MAX_RETRY_AFTER))
        return replace(failed, rests_until=now + timedelta(seconds=cooldown) if cooldown else None)

    def is_open(self, now: datetime) -> bool:
        return self.rests_until is not None and now < self.rests_until

    def max_concurrency(self, now: datetime, limit: int) -> int:
        """Return how many requests to this webhook may run at the same time: none while the breaker is open, one after
        a failure, and otherwise `limit`."""
        if self.is_open(now):
            return 0
        return 1 if self.failures else limit

    def _cooldown(self) -> float:
        over = self.failures - MAX_FAILURES
        return 0 if over < 0 else min(FIRST_COOLDOWN * 2.0 ** min(over, 10), MAX_COOLDOWN)
