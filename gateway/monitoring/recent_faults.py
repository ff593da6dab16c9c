"""Remembers the faults that have just ended. Their alerts fire a little longer, and must not look like new faults."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import Final

from chassis.diagnostics.findings import Finding, State
from gateway.monitoring.alerts import Alert, is_explained

RESOLVE_TIME: Final = timedelta(minutes=3)
"""How long an alert may take to resolve after its cause. One that fires longer is a problem of its own."""


class RecentFaults:
    def __init__(self) -> None:
        self._last_seen: dict[tuple[str, str], tuple[Finding, datetime]] = {}

    def record(self, now: datetime, findings: Iterable[Finding]) -> None:
        for finding in findings:
            if finding.state == State.WRONG:
                self._last_seen[finding.code, finding.to_line().what] = (finding, now)
        self._last_seen = {key: seen for key, seen in self._last_seen.items() if now - seen[1] < RESOLVE_TIME}

    def explain(self, alert: Alert) -> bool:
        """Whether the alert began during a recent fault that causes it."""
        return is_explained(alert, [finding for finding, at in self._last_seen.values() if alert.since <= at])
