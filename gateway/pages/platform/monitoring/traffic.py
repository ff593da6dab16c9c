"""Rates and backlogs, from the last polls of the processes' statuses."""

from __future__ import annotations

from collections import deque
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.diagnostics.backlogs import Backlogs, Measurement
from chassis.diagnostics.process_status import ProcessStatus
from chassis.observability import statusz
from onehall.contracts import topology

RATE_WINDOW: Final = timedelta(seconds=10)
KEPT: Final = timedelta(seconds=60)
"""How long a poll is kept. A backlog may drain between two polls, so the page shows its peak for this long."""


@dataclass(frozen=True, slots=True)
class Backlog:
    """What waits in one or several places. `peak` is the highest number of the polls that are kept."""

    waiting: int
    peak: int
    age: timedelta
    dead: int

    @property
    def is_draining(self) -> bool:
        return self.waiting < self.peak


class Poll:
    """The responses of all processes at one time."""

    def __init__(self, at: datetime, statuses: Sequence[ProcessStatus]) -> None:
        self.at = at
        self.replicas = {status.name: status.status for status in statuses if status.status}
        self.backlogs = Backlogs(statuses)


class Traffic:
    def __init__(self) -> None:
        self._polls: deque[Poll] = deque()

    def record(self, at: datetime, statuses: Sequence[ProcessStatus]) -> None:
        self._polls.append(Poll(at, statuses))
        while at - self._polls[0].at > KEPT:
            self._polls.popleft()

    def list_subscriptions(self) -> list[str]:
        """Return the names of the subscriptions' queues, as the relay knows them."""
        return sorted(name for name in self._polls[-1].backlogs.queues if name.startswith(topology.SUBSCRIPTION_PREFIX))

    def is_webhook(self, queue: str) -> bool:
        return self._polls[-1].backlogs.waiting[queue].is_webhook

    def rate(self, process: str, *counters: str) -> float | None:
        """Return by how much these counters grow per second, in all replicas of a process. Return None if that is not
        known for each replica that responds."""
        replicas = [name for name, status in self._polls[-1].replicas.items() if status["process"] == process]
        rates = [self._replica_rate(replica, counters) for replica in replicas]
        if not rates or None in rates:
            return None
        return sum(rate or 0.0 for rate in rates)

    def _replica_rate(self, replica: str, counters: Sequence[str]) -> float | None:
        *earlier, latest = self._polls
        status = latest.replicas[replica]
        # counters begin at zero again when a process restarts
        started = status["running_since"]
        comparable = [poll for poll in earlier if poll.replicas.get(replica, {}).get("running_since") == started]
        if not comparable:
            return None
        before = next((poll for poll in comparable if latest.at - poll.at <= RATE_WINDOW), comparable[-1])
        seconds = (latest.at - before.at).total_seconds()
        grown = _count(status, counters) - _count(before.replicas[replica], counters)
        return grown / seconds if seconds > 0 else None

    @property
    def is_first_poll(self) -> bool:
        return len(self._polls) == 1

    @property
    def is_continuous(self) -> bool:
        """Whether the processes were watched since the poll before. Some counters grow only then."""
        *earlier, latest = self._polls
        return bool(earlier) and (latest.at - earlier[-1].at).total_seconds() < statusz.WATCHED_SECONDS

    def backlog(self, *names: str) -> Backlog | None:
        """Return the sum of these backlogs, or None if one of them is not known."""
        latest = self._polls[-1].backlogs.measure(names)
        if latest is None:
            return None
        earlier = [poll.backlogs.measure(names) or [] for poll in self._polls]
        return Backlog(
            waiting=_sum_waiting(latest),
            peak=max(map(_sum_waiting, earlier)),
            age=max((measured.age for measured in latest), default=timedelta()),
            dead=sum(measured.dead for measured in latest),
        )


def _count(status: Mapping[str, Any], counters: Sequence[str]) -> int:
    return sum(status[statusz.COUNTERS].get(counter, 0) for counter in counters)


def _sum_waiting(measurements: Sequence[Measurement]) -> int:
    """The events that the demo keeps for the user's own subscriber are no backlog: they would never drain."""
    return sum(measured.waiting for measured in measurements if not measured.is_lag_exempt)
