"""Rates and backlogs, from the last polls of the processes' statuses."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Final

from chassis.diagnostics.process_status import ProcessStatus, parse_time
from chassis.observability import statusz
from onehall.contracts import topology

RATE_WINDOW: Final = timedelta(seconds=10)
KEPT: Final = timedelta(seconds=60)
"""How long a poll is kept. A backlog may drain between two polls, so the page shows its peak for this long."""

OUTDATED: Final = timedelta(seconds=90)
"""Processes measure their backlogs at least every 35 seconds. An older number says nothing about the present."""

SENDER: Final = "sender-notify"
WEBHOOKS: Final = f"webhooks-{topology.SUBSCRIBABLE}"


@dataclass(frozen=True, slots=True)
class Measurement:
    """What waits in one outbox, queue or table."""

    waiting: int
    age: timedelta
    since: datetime | None = None
    dead: int = 0
    is_webhook: bool = False


@dataclass(frozen=True, slots=True)
class Backlog:
    """What waits in one or several places. `peak` is the highest number of the polls that are kept."""

    waiting: int
    peak: int
    age: timedelta
    since: datetime | None
    dead: int

    @property
    def is_draining(self) -> bool:
        return self.waiting < self.peak


class Poll:
    """The responses of all processes at one time. Backlogs are known by the name of their queue, or else by the name of
    the process that works them off."""

    def __init__(self, at: datetime, statuses: Sequence[ProcessStatus]) -> None:
        self.at = at
        self.replicas = {status.name: status.status for status in statuses if status.status}
        responses = self.replicas.values()
        self.queues = {queue["queue"] for status in responses for queue in status.get(statusz.QUEUES, ())}
        self.backlogs = _keep_newest(found for status in responses for found in _read_backlogs(status))
        self.deliveries = _keep_newest(
            found for status in responses for found in _read_queues(status, statusz.WEBHOOKS)
        )
        """The events that have left a webhook's queue, and wait until its receiver accepts them."""

    def measure(self, names: Sequence[str]) -> list[Measurement] | None:
        """Return all measurements for these names, or None if one is missing."""
        if not all(name in self.backlogs for name in names):
            return None
        in_queues = [self.backlogs[name] for name in names]
        return in_queues + [self.deliveries[name] for name in names if name in self.deliveries]


class Traffic:
    def __init__(self) -> None:
        self._polls: deque[Poll] = deque()

    def record(self, at: datetime, statuses: Sequence[ProcessStatus]) -> None:
        self._polls.append(Poll(at, statuses))
        while at - self._polls[0].at > KEPT:
            self._polls.popleft()

    def list_subscriptions(self) -> list[str]:
        """Return the names of the subscriptions' queues, as the relay knows them."""
        return sorted(name for name in self._polls[-1].queues if name.startswith(topology.SUBSCRIPTION_PREFIX))

    def is_webhook(self, queue: str) -> bool:
        return self._polls[-1].backlogs[queue].is_webhook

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
        # Version skew with 0.6: its processes have no counters
        if statusz.COUNTERS not in status:
            return None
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
    def is_continuous(self) -> bool:
        """Whether the processes were watched since the poll before. Some counters grow only then."""
        *earlier, latest = self._polls
        return bool(earlier) and (latest.at - earlier[-1].at).total_seconds() < statusz.WATCHED_SECONDS

    def backlog(self, *names: str) -> Backlog | None:
        """Return the sum of these backlogs, or None if one of them is not known."""
        latest = self._polls[-1].measure(names)
        if latest is None:
            return None
        earlier = [poll.measure(names) or [] for poll in self._polls]
        return Backlog(
            waiting=_sum_waiting(latest),
            peak=max(map(_sum_waiting, earlier)),
            age=max((measured.age for measured in latest), default=timedelta()),
            since=min((measured.since for measured in latest if measured.since), default=None),
            dead=sum(measured.dead for measured in latest),
        )


def _count(status: Mapping[str, Any], counters: Sequence[str]) -> int:
    return sum(status[statusz.COUNTERS].get(counter, 0) for counter in counters)


def _sum_waiting(measurements: Sequence[Measurement]) -> int:
    return sum(measured.waiting for measured in measurements)


def _keep_newest(measurements: Iterable[tuple[str, Measurement]]) -> dict[str, Measurement]:
    """Several replicas may have counted the same table."""
    return dict(sorted(measurements, key=lambda named: named[1].age, reverse=True))


def _read_backlogs(status: Mapping[str, Any]) -> Iterator[tuple[str, Measurement]]:
    yield from _read_queues(status, statusz.QUEUES)
    for entry in (statusz.UNSENT, statusz.MESSAGES):
        if (age := _age(status, status.get(f"{entry}_at"))) is not None:
            yield status["process"], Measurement(status[entry], age)
    if (age := _age(status, status.get(f"{statusz.WEBHOOKS}_at"))) is not None:
        yield WEBHOOKS, Measurement(sum(webhook["waiting"] for webhook in status[statusz.WEBHOOKS]), age)


def _read_queues(status: Mapping[str, Any], entry: str) -> Iterator[tuple[str, Measurement]]:
    for queue in status.get(entry, ()):
        if (age := _age(status, queue.get("at") or status.get(f"{entry}_at"))) is not None:
            since, is_webhook = parse_time(queue["since"]), bool(queue.get("is_webhook"))
            yield queue["queue"], Measurement(queue["waiting"], age, since, queue.get("dead", 0), is_webhook)


def _age(status: Mapping[str, Any], measured_at: str | None) -> timedelta | None:
    """Return the age of a measurement, or None if there is none or it is outdated."""
    if measured_at is None:
        return None
    # `now` is from the machine's clock, and measurements are from that of the database
    now = datetime.fromisoformat(status["now"]) - timedelta(seconds=status.get(statusz.CLOCK_AHEAD) or 0)
    age = max(now - datetime.fromisoformat(measured_at), timedelta())
    return age if age < OUTDATED else None
