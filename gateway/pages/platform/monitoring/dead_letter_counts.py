"""How many dead letters each queue has, as the leading relays report it in their statuses."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from chassis.diagnostics.backlogs import Backlogs
from chassis.diagnostics.process_status import ProcessStatus
from chassis.util import clock
from onehall.contracts import topology

ALL_SUBSCRIPTIONS = f"{topology.SUBSCRIPTION_PREFIX}*"
"""Stands for the subscriptions' queues while no relay reports which there are."""

_PUBLISHER_OF_QUEUE = {
    queue.name: publisher
    for publisher in topology.publishers()
    for queue in (*topology.service_queues(publisher), *topology.queues_from_outside(publisher))
}


@dataclass(frozen=True, slots=True)
class DeadLetterCount:
    """`dead` and `counted_at` are None if no relay has counted them recently."""

    queue: str
    dead: int | None = None
    counted_at: datetime | None = None

    @property
    def is_subscription(self) -> bool:
        return self.queue.startswith(topology.SUBSCRIPTION_PREFIX)

    @property
    def reader(self) -> str:
        """The service, department or organisation that reads the queue."""
        return self.queue.removeprefix(topology.SUBSCRIPTION_PREFIX).partition(".")[0]


def find_publisher(queue: str) -> str | None:
    """Return the service whose relay looks after a queue, or None if no queue can have this name."""
    if queue.startswith(topology.SUBSCRIPTION_PREFIX):
        return topology.SUBSCRIBABLE
    return _PUBLISHER_OF_QUEUE.get(queue)


def count_dead_letters(statuses: Sequence[ProcessStatus]) -> list[DeadLetterCount]:
    """Return a count for every queue: first those with dead letters, then the unknown ones, then the empty ones."""
    counts = {queue: DeadLetterCount(queue) for queue in (*_PUBLISHER_OF_QUEUE, ALL_SUBSCRIPTIONS)}
    backlogs = Backlogs(statuses)
    for name in backlogs.queues:
        measured = backlogs.waiting.get(name)
        counts[name] = (
            DeadLetterCount(name, measured.dead, clock.now() - measured.age) if measured else DeadLetterCount(name)
        )
        if find_publisher(name) == topology.SUBSCRIBABLE:
            counts.pop(ALL_SUBSCRIPTIONS, None)
    return sorted(
        counts.values(), key=lambda count: (not count.dead, count.dead == 0, count.is_subscription, count.queue)
    )
