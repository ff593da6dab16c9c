"""The status endpoint: shows the state of a process at `/statusz`, for `onehall doctor` and the Platform page. Like
`/metrics`, this path is not public."""

from __future__ import annotations

import math
import os
import time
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

LOST_FILE = "lost_file"
"""The entry that says that a stored file was missing or damaged. Its time is when that was last noticed."""

SIGNATURES = "signatures"
"""The entry with the date of the virus signatures. It is null if the scanner names none."""

UNSENT = "unsent"
QUEUES = "queues"
MESSAGES = "messages"
WEBHOOKS = "webhooks"
"""The entries with backlogs. Each has a second entry with the time of the measurement, such as `unsent_at`. A backlog
without that time is unknown."""

WATCHED_SECONDS = 10.0
"""For how long a process counts as watched after a request for its status."""

FRESH_SECONDS = 2.0
"""How often a watched process repeats a cheap measurement. The Platform page polls at this interval."""

_ahead = Gauge(
    "onehall_clock_ahead_seconds", "How far this machine's clock is ahead of the database's, or of a service's"
)
_ahead.set_function(lambda: (clock.ahead() or timedelta()).total_seconds())

_started_at = datetime.now(UTC)
_process = ""
_entries: dict[str, Callable[[], Any]] = {}
_measurements: dict[str, tuple[Any, datetime]] = {}
_requested_at = -math.inf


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
    _measurements.pop(key, None)


def show_measurement(key: str, value: Any, measured_at: datetime | None = None) -> None:
    """Show a value, and in the entry `<key>_at` when it was measured. By default that is now."""
    _measurements[key] = (value, measured_at or clock.now())


def has_measurement(key: str) -> bool:
    return key in _measurements


def is_watched() -> bool:
    """Whether somebody polls the status, as an open Platform page does. Only then is it worth measuring more often."""
    return time.monotonic() - _requested_at < WATCHED_SECONDS


def answer_request() -> dict[str, Any]:
    """Return the status for somebody who asks for it. The process then counts as watched."""
    global _requested_at
    _requested_at = time.monotonic()
    return snapshot()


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
        **{key: content() for key, content in list(_entries.items())},
        **_describe_measurements(),
    }


def _describe_measurements() -> dict[str, Any]:
    entries = {}
    for key, (value, measured_at) in list(_measurements.items()):
        entries[key] = value
        entries[f"{key}_at"] = _time(measured_at)
    return entries


def _plain(values: dict[str, Any]) -> dict[str, Any]:
    return {key: _time(value) if isinstance(value, datetime) else value for key, value in values.items()}


def _time(at: datetime) -> str:
    return at.isoformat(timespec="seconds")
