"""Passive health checks of this process's dependencies, such as its database, the broker and the mail server.

Code that uses a dependency records here whether it has worked. `onehall doctor` reads the status at `/statusz`
(`chassis.observability.statusz`). So showing the status causes no requests to the dependencies.
"""

from __future__ import annotations

import errno
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime

from prometheus_client import Gauge, Histogram

from chassis.util import clock

DATABASE = "database"
BROKER = "broker"
BROKER_MANAGEMENT = "broker-management"
BROKER_RESOURCES = "broker-resources"
"""The broker's memory and disk. If there is too little of one, the broker has an alarm and accepts no messages."""

REGISTER_OF_PERSONS = "register of persons"
COMPANY_REGISTER = "company register"
FILES = "files"
SCANNER = "virus scanner"
SEALS = "seal service"

BLOCKED = "accepts-no-messages"
"""The error code of a broker that has a memory or disk alarm."""

WRONG_SCHEMA = "wrong-schema"
"""The error code of a database that `chassis.db.schema_check` refuses."""

STANDBY_MISSING = "standby-missing"
"""The error code of a database whose commits wait for a synchronous standby."""


def provider(name: str) -> str:
    """Return the name under which the state of a provider is recorded. Providers send emails, text messages or other
    messages to people."""
    return f"provider {name}"


def register(name: str) -> str:
    return f"register {name}"


def upstream(name: str) -> str:
    """Return the name under which the state of an upstream is recorded. An upstream is an external login with which
    people sign in here."""
    return f"upstream {name}"


def office(name: str) -> str:
    """Return the name under which it is recorded whether an upstream (an external login) still reports who works at its
    office."""
    return f"office {name}"


@dataclass(frozen=True, slots=True)
class DependencyStatus:
    """The status of a dependency, such as the database, when it was last used.

    `fault` is an error code such as `read-only`, or None if the dependency worked. It is never the text of an error,
    because that may name a person. `since` is when this status began, and `at` when it was last seen.
    """

    fault: str | None
    since: datetime
    at: datetime


_ERRORS = {
    errno.ENOSPC: "disk-full",
    errno.EROFS: "read-only",
    errno.EACCES: "no-permission",
    errno.ECONNREFUSED: "refuses-connections",
}

_ANSWERED, _FAILED = "answered", "failed"
_seconds = Histogram(
    "onehall_outside_seconds",
    "Duration of a request to something outside OneHall, such as the mail server",
    ["part", "outcome"],
    buckets=(0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30),
)
_timed: set[str] = set()
# absent until the process first uses the dependency. A standby replica reports only failures
_up = Gauge("onehall_dependency_up", "1 if a dependency, such as the broker, worked when it was last used", ["part"])
_blocked = Gauge("onehall_broker_blocked", "1 if the broker was last found to have an alarm and to accept no messages")

_statuses: dict[str, DependencyStatus | None] = {}
_failed_checks: set[str] = set()


def expect(*dependencies: str) -> None:
    """Register the dependencies, such as the database, of this process. Otherwise the status would not show them before
    their first use, which may be much later."""
    for dependency in dependencies:
        _statuses.setdefault(dependency, None)


def forget(*dependencies: str) -> None:
    """Remove the status of dependencies that this process has stopped using. It would never see the end of a fault."""
    for dependency in dependencies:
        status = _statuses.pop(dependency, None)
        # An old 1 would hide the failure of the next leader. A 0 stays: replicas take turns to lead during an outage,
        # and each gap would restart an alert's wait
        if status and status.fault is None:
            _up.remove(dependency)


def mark_up(dependency: str) -> None:
    if dependency not in _failed_checks:
        _record(dependency, None)


def mark_down(dependency: str, error_code: str) -> None:
    _record(dependency, error_code)


@contextmanager
def tracking(dependency: str, errors: type[Exception] | tuple[type[Exception], ...]) -> Iterator[None]:
    """Record whether a dependency, such as the database, works. It is up if the `with` block succeeds, and down if the
    block raises one of `errors`."""
    try:
        yield
    except errors as error:
        mark_down(dependency, error_code_of(error))
        raise
    mark_up(dependency)


@contextmanager
def checking(dependency: str, errors: type[Exception] | tuple[type[Exception], ...]) -> Iterator[None]:
    """Like `tracking`, for a periodic health check. After a failure, only a later check can mark the dependency as up.
    Otherwise each request that still works, such as a download from a full store, would restart an alert's wait."""
    with tracking(dependency, errors):
        try:
            yield
        except errors:
            _failed_checks.add(dependency)
            raise
        _failed_checks.discard(dependency)


def error_code_of(error: BaseException) -> str:
    """Return a short code for the kind of an error. The text of the error is not used, because it may contain an
    address or a name."""
    return _ERRORS.get(getattr(error, "errno", None) or 0, type(error).__name__)


@contextmanager
def timed(dependency: str, errors: type[Exception] | tuple[type[Exception], ...] = Exception) -> Iterator[None]:
    """Measure for Prometheus how long one request to a dependency, such as the database, takes, and whether it fails.
    It has failed if the `with` block raises one of `errors`."""
    if dependency not in _timed:
        _timed.add(dependency)
        # the counter must exist before the first failure, or Prometheus does not see this failure
        _seconds.labels(dependency, _FAILED)
    began, outcome = time.perf_counter(), _ANSWERED
    try:
        yield
    except errors:
        outcome = _FAILED
        raise
    finally:
        _seconds.labels(dependency, outcome).observe(time.perf_counter() - began)


def statuses() -> dict[str, DependencyStatus | None]:
    return dict(_statuses)


def seconds_unused(dependency: str) -> float:
    """Return how many seconds ago a dependency, such as the mail server, was last used. This is infinite if it never
    was."""
    status = _statuses.get(dependency)
    return (clock.now() - status.at).total_seconds() if status else float("inf")


def _record(dependency: str, error_code: str | None) -> None:
    now = clock.now()
    before = _statuses.get(dependency)
    is_as_before = before is not None and (before.fault is None) == (error_code is None)
    _statuses[dependency] = DependencyStatus(error_code, before.since if before and is_as_before else now, now)
    _up.labels(dependency).set(error_code is None)
    if dependency == BROKER:
        _blocked.set(error_code == BLOCKED)
