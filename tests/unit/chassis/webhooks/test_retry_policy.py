"""The retry policy of webhooks: backoff, when a delivery fails for good, and the circuit breaker of its endpoint."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from itertools import pairwise

import pytest

from chassis.webhooks import retry_policy
from chassis.webhooks.retry_policy import CircuitBreaker, Result

NOW = datetime(2026, 11, 24, 7, 0, tzinfo=UTC)
SUCCESS = Result(NOW, 5, 200)
REFUSED = Result(NOW, 5, 503)


def failed(times: int, breaker: CircuitBreaker | None = None) -> CircuitBreaker:
    """Return the state of an endpoint's circuit breaker after this many failures in a row. No attempt is made while it
    is open."""
    breaker = breaker or CircuitBreaker()
    for _ in range(times):
        breaker = breaker.after(REFUSED, breaker.rests_until or NOW)
    return breaker


@pytest.mark.parametrize("status_code", [200, 201, 202, 204, 299])
def test_every_2xx_is_a_delivery(status_code: int) -> None:
    assert retry_policy.outcome(Result(NOW, 5, status_code), 1) == retry_policy.DELIVERED


@pytest.mark.parametrize("status_code", [100, 301, 302, 400, 401, 404, 409, 429, 500, 503, None])
def test_anything_else_is_retried(status_code: int | None) -> None:
    assert retry_policy.outcome(Result(NOW, 5, status_code), 1) == retry_policy.RETRIED


def test_410_is_gone_and_not_retried() -> None:
    assert retry_policy.outcome(Result(NOW, 5, 410), 1) == retry_policy.GONE


def test_delivery_fails_after_the_last_retry() -> None:
    last = len(retry_policy.DELAYS)
    assert [retry_policy.outcome(REFUSED, attempts) for attempts in (last, last + 1)] == [
        retry_policy.RETRIED,
        retry_policy.FAILED,
    ]


def test_backoff_grows_and_lasts_24_hours() -> None:
    assert all(shorter <= longer for shorter, longer in pairwise(retry_policy.DELAYS))
    assert timedelta(hours=23.5) < timedelta(seconds=sum(retry_policy.DELAYS)) <= timedelta(hours=24)


@pytest.mark.parametrize(("chance", "seconds"), [(0.0, 27.0), (0.5, 30.0), (1.0, 33.0)])
def test_a_delay_is_jittered_by_a_tenth(chance: float, seconds: float) -> None:
    assert retry_policy.delay(2, chance) == timedelta(seconds=seconds)


def test_after_one_failure_an_endpoint_has_one_request_at_a_time() -> None:
    assert CircuitBreaker().max_concurrency(NOW, 8) == 8
    assert failed(1).max_concurrency(NOW, 8) == 1
    assert failed(retry_policy.MAX_FAILURES - 1).max_concurrency(NOW, 8) == 1


def test_breaker_opens_after_max_failures_and_then_allows_one_probe() -> None:
    breaker = failed(retry_policy.MAX_FAILURES)
    assert breaker.rests_until == NOW + timedelta(seconds=retry_policy.FIRST_COOLDOWN)
    assert breaker.max_concurrency(NOW, 8) == 0
    assert breaker.max_concurrency(breaker.rests_until, 8) == 1


def test_each_failed_probe_doubles_the_open_time_up_to_a_maximum() -> None:
    open_seconds = []
    breaker = failed(retry_policy.MAX_FAILURES)
    for _ in range(7):
        at = breaker.rests_until
        assert at is not None
        breaker = breaker.after(REFUSED, at)
        assert breaker.rests_until is not None
        open_seconds.append((breaker.rests_until - at).total_seconds())
    assert open_seconds == [20, 40, 80, 160, 300, 300, 300]


def test_in_flight_failure_does_not_extend_the_open_time() -> None:
    breaker = failed(retry_policy.MAX_FAILURES)
    assert breaker.after(REFUSED, NOW) == breaker


def test_one_success_closes_the_breaker() -> None:
    assert failed(20).after(SUCCESS, NOW) == CircuitBreaker()


@pytest.mark.parametrize(
    ("retry_after", "expected"), [(120.0, 120.0), (1e9, retry_policy.MAX_RETRY_AFTER), (None, None)]
)
def test_retry_after_is_honoured_up_to_a_maximum(retry_after: float | None, expected: float | None) -> None:
    breaker = CircuitBreaker().after(Result(NOW, 5, 429, retry_after=retry_after), NOW)
    assert breaker.rests_until == (NOW + timedelta(seconds=expected) if expected else None)


def test_short_retry_after_does_not_shorten_the_open_time() -> None:
    breaker = failed(retry_policy.MAX_FAILURES - 1).after(Result(NOW, 5, 429, retry_after=1), NOW)
    assert breaker.rests_until == NOW + timedelta(seconds=retry_policy.FIRST_COOLDOWN)


def test_open_time_does_not_overflow() -> None:
    assert failed(2000).rests_until is not None


def test_busy_resolver_is_no_failure_of_the_endpoint() -> None:
    breaker = failed(retry_policy.MAX_FAILURES - 1)
    assert breaker.after(Result(NOW, 5, error=retry_policy.RESOLVER_BUSY), NOW) == breaker
