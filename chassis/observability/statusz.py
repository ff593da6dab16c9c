"""The status endpoint: shows the state of a process at `/statusz`, for `onehall doctor`. Like `/metrics`, this path is
not public."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import asdict
from datetime import UTC, datetime, timedelta
from typing import Any

from prometheus_client import Gauge

from chassis.config import hardening_checks
from chassis.observability import dependency_health, disk_space
from chassis.util import clock
from contracts.release import VERSION, commit

PATH = "/statusz"
CALENDAR_KNOWN_UNTIL = "calendar_known_until"
"""The entry with the last day up to which the mainland's days off were announced."""

CLOCK_AHEAD = "clock_ahead"
"""The entry that says how many seconds this machine's clock is ahead of the database's (`chassis.util.clock`). It is
null if the process has not read that clock."""

DISK_FREE = "disk_free"
"""The entry that says what is free on the disk of the process (`chassis.observability.disk_space.Free`)."""

_ahead = Gauge(
    "onehall_clock_ahead_seconds", "How far this machine's clock is ahead of the database's, or of a service's"
)
_ahead.set_function(lambda: (clock.ahead() or timedelta()).total_seconds())

_began = datetime.now(UTC)
_process = ""
_more: dict[str, Callable[[], Any]] = {}


def name(of_process: str) -> None:
    """Set the name of this process that `/statusz` shows, such as `relay-cases`."""
    global _process
    _process = of_process


def process() -> str:
    return _process


def tell(key: str, content: Callable[[], Any]) -> None:
    """Add an entry to what `/statusz` shows. `content` is called for each request, and must not block."""
    _more[key] = content


def forget(key: str) -> None:
    _more.pop(key, None)


def told() -> dict[str, Any]:
    ahead = clock.ahead()
    return {
        "process": _process,
        "now": _time(datetime.now(UTC)),
        CLOCK_AHEAD: None if ahead is None else round(ahead.total_seconds()),
        "version": VERSION,
        "commit": commit(),
        "running_since": _time(_began),
        DISK_FREE: disk_space.look()._asdict(),
        hardening_checks.ENTRY: hardening_checks.judge(os.environ, _process),
        "parts": {part: sight and _plain(asdict(sight)) for part, sight in dependency_health.seen().items()},
    } | {key: content() for key, content in list(_more.items())}


def _plain(values: dict[str, Any]) -> dict[str, Any]:
    return {key: _time(value) if isinstance(value, datetime) else value for key, value in values.items()}


def _time(at: datetime) -> str:
    return at.isoformat(timespec="seconds")
