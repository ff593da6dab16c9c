"""Remembers the faults that have just ended. Their alerts fire a little longer, and must not look like new faults."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Final

from chassis.diagnostics.findings import Finding, State
from gateway.monitoring.alerts import Alert, is_explained

RESOLVE_TIME: Final = timedelta(minutes=3)
"""How long an alert may take to resolve after its cause. One that fires longer is a problem of its own."""


class RecentFaults:
    def __init__(self) -> None:
        self._last_seen: dict[tuple[str, str], tuple[Finding, datetime]] = {}
        self._ended: list[tuple[Finding, datetime]] = []

    def record(self, now: datetime, findings: Sequence[Finding]) -> None:
        """A fault has ended only if its check has passed. It may also be missing because the check was not made."""
        for finding in findings:
            if finding.state == State.WRONG:
                self._last_seen[finding.code, finding.to_line().what] = (finding, now)
        self._last_seen = {key: seen for key, seen in self._last_seen.items() if now - seen[1] < RESOLVE_TIME}
        passed = {finding.to_line().what for finding in findings if finding.state == State.WELL}
        is_all_checked = all(finding.state != State.UNSEEN for finding in findings)
        self._ended = [seen for (_, what), seen in self._last_seen.items() if is_all_checked or what in passed]

    def explain(self, alert: Alert) -> bool:
        """Whether the alert began during a fault that causes it, and has just ended."""
        return is_explained(alert, [finding for finding, at in self._ended if alert.since <= at])
