"""The status endpoint: shows the state of a process at `/statusz`, for `onehall doctor` and the Platform page. Like
`/metrics`, this path is not public."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from typing import Any

from prometheus_client import Gauge

from chassis.config import hardening_checks
from chassis.observability import counters, dependency_health, disk_space
from chassis.util import clock
from onehall.contracts.release import VERSION, commit

PATH = "/statusz"
CALENDAR_KNOWN_UNTIL = "calendar_known_until"
"""The entry with the last day up to which the mainland's days off were announced."""

CLOCK_AHEAD = "clock_ahead"
"""The entry that says how many seconds this machine's clock is ahead of the database's (`chassis.util.clock`). It is
null if the process has not read that clock."""

COUNTERS = "counters"
"""The entry that says how much work the process has done since it started (`chassis.observability.counters`)."""

DISK_FREE = "disk_free"
"""The entry that says what is free on the disk of the process (`chassis.observability.disk_space.FreeSpace`)."""

_ahead = Gauge(
    "onehall_clock_ahead_seconds", "How far this machine's clock is ahead of the database's, or of a service's"
)
_ahead.set_function(lambda: (clock.ahead() or timedelta()).total_seconds())

_started_at = datetime.now(UTC)
_process = ""
_entries: dict[str, Callable[[], Any]] = {}


def name(of_process: str) -> None:
    """Set the name of this process that `/statusz` shows, such as `relay-cases`."""
    global _process
    _process = of_process


def process() -> str:
    return _process


def add_entry(key: str, content: Callable[[], Any]) -> None:
    """Add an entry to what `/statusz` shows. `content` is called for each request, and must not block."""
    _entries[key] = content


def remove_entry(key: str) -> None:
    _entries.pop(key, None)


def snapshot() -> dict[str, Any]:
    ahead = clock.ahead()
    return {
        "process": _process,
        "now": _time(datetime.now(UTC)),
        CLOCK_AHEAD: None if ahead is None else round(ahead.total_seconds()),
        "version": VERSION,
        "commit": commit(),
        "running_since": _time(_started_at),
        DISK_FREE: disk_space.free_space()._asdict(),
        hardening_checks.ENTRY: hardening_checks.find_violations(os.environ, _process),
        COUNTERS: counters.totals(),
        "parts": {
            dependency: status and _plain(asdict(status)) for dependency, status in dependency_health.statuses().items()
        },
    } | {key: content() for key, content in list(_entries.items())}


def _plain(values: dict[str, Any]) -> dict[str, Any]:
    return {key: _time(value) if isinstance(value, datetime) else value for key, value in values.items()}


def _time(at: datetime) -> str:
    return at.isoformat(timespec="seconds")
