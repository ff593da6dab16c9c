"""Remembers the faults that have just ended. Their alerts fire a little longer, and must not look like new faults."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Final

from chassis.diagnostics.findings import Finding, State
from gateway.pages.platform.monitoring.alerts import Alert, is_explained

RESOLVE_TIME: Final = timedelta(minutes=3)
"""How long an alert may take to resolve after its cause. One that fires longer is a problem of its own."""

_MARGIN: Final = timedelta(seconds=30)
"""Prometheus may notice a fault before the page does."""


@dataclass(frozen=True, slots=True)
class _Fault:
    finding: Finding
    began_at: datetime
    last_seen_at: datetime


class RecentFaults:
    def __init__(self) -> None:
        self._faults: dict[tuple[str, str], _Fault] = {}
        self._ended: list[_Fault] = []

    def record(self, now: datetime, findings: Sequence[Finding]) -> None:
        """A fault has ended only if its check has passed. It may also be missing because the check was not made."""
        self._faults = {key: fault for key, fault in self._faults.items() if now - fault.last_seen_at < RESOLVE_TIME}
        for finding in findings:
            if finding.state == State.WRONG:
                key = finding.code, finding.to_line().what
                began_at = self._faults[key].began_at if key in self._faults else finding.since or now
                self._faults[key] = _Fault(finding, began_at, now)
        passed = {finding.to_line().what for finding in findings if finding.state == State.WELL}
        is_all_checked = all(finding.state != State.UNSEEN for finding in findings)
        self._ended = [fault for (_, what), fault in self._faults.items() if is_all_checked or what in passed]

    def explain(self, alert: Alert) -> bool:
        """Whether the alert began during a fault that causes it, and has just ended."""
        during = [fault for fault in self._ended if fault.began_at - _MARGIN <= alert.since <= fault.last_seen_at]
        return is_explained(alert, [fault.finding for fault in during])
