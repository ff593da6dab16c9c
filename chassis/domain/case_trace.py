"""Judges where each event of a case is, for `onehall case show` and for the operators' page.

Our own services store how far they are. A department's subscriber reports nothing, so its progress is inferred from
what the relay has counted in its queue.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Any, Final

from chassis.domain.responses.case_trace import (
    CaseEvents,
    InboxProgress,
    StoredQueue,
    TracedEvent,
    TracedMessage,
    WebhookDelivery,
)
from onehall.contracts import topology
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted

SOURCE: Final = topology.SUBSCRIBABLE
MAX_EVENTS: Final = 200
"""How many events of a case the page shows: the newest ones."""

_BROKER_LAG: Final = timedelta(seconds=6)
"""The broker's numbers are up to 5 s old, so a count may miss a younger event."""
_STALE_AFTER: Final = timedelta(seconds=90)
"""An idle relay counts every 30 s."""


class Progress(StrEnum):
    """Where an event is on its way to one service or subscriber."""

    UNPUBLISHED = "unpublished"
    WAITING = "waiting"
    KEPT = "kept"
    """It is in a queue in which the demo keeps events for its user's own subscriber."""
    UNCOUNTED = "uncounted"
    """It is newer than the last count of the queue."""
    REPLAYING = "replaying"
    RETRYING = "retrying"
    HANDLED = "handled"
    DELIVERED = "delivered"
    TAKEN = "taken"
    """Inferred: it is no longer in the queue, and is no dead letter."""
    NOT_KEPT = "not-kept"
    """It has left a webhook's queue, and its delivery, which may have failed, was deleted since."""
    PARKED = "parked"
    DEAD = "dead"
    MAYBE_DEAD = "maybe-dead"
    FAILED = "failed"
    DISABLED = "disabled"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class QueueCount:
    """The relay's last count of a queue. `since` is the time of the oldest waiting event, and `at` that of
    the count."""

    waiting: int
    dead: int
    since: datetime | None
    at: datetime
    is_lag_exempt: bool = False


@dataclass(frozen=True, slots=True)
class Observations:
    """Everything that is known about the events of one case.

    - `inboxes`: the progress of each service that gets the events, or None if it is not known.
    - `dead_letters`: the ids of the case's dead letters by queue, or None if they were not read.
    """

    case: CaseEvents
    inboxes: Mapping[str, InboxProgress | None]
    counts: Mapping[str, QueueCount]
    dead_letters: Mapping[str, Collection[str]] | None = None


def require_operator(actor: Actor) -> None:
    if not actor.is_operator:
        raise NotPermitted("follow_case")


def read_counts(statuses: Iterable[Mapping[str, Any] | None]) -> dict[str, QueueCount]:
    """Return the counts of the queues by name, from the responses of the processes' status endpoints."""
    counts = {}
    for status in statuses:
        for queue in (status or {}).get("queues", ()):
            since = datetime.fromisoformat(queue["since"]) if queue["since"] else None
            at = datetime.fromisoformat(queue["at"])
            counts[queue["queue"]] = QueueCount(queue["waiting"], queue["dead"], since, at, queue["is_lag_exempt"])
    return counts


def has_failed(message: TracedMessage) -> bool:
    """A message that nobody needed any more, or to somebody without such an address, is no failure."""
    return message["status"] == "failed" and message["reason"] not in ("expired", "no-address")


def locate(event: TracedEvent, seen: Observations) -> dict[str, Progress]:
    """Return where an event is for each service by its name, and for each subscriber by the name of its queue."""
    position = event["position"]
    if position is None:
        return dict.fromkeys([*seen.inboxes, *event["subscribers"]], Progress.UNPUBLISHED)
    found = {}
    for service, inbox in seen.inboxes.items():
        found[service] = _locate_at_service(_InQueue(event, position, f"{service}.{SOURCE}", seen), inbox)
    for queue, delivery in event["subscribers"].items():
        found[queue] = _locate_at_subscriber(_InQueue(event, position, queue, seen), delivery)
    for queue, letters in (seen.dead_letters or {}).items():
        name = queue if queue in event["subscribers"] else queue.removesuffix(f".{SOURCE}")
        if name in found and event["id"] in letters:
            found[name] = Progress.DEAD
    return found


@dataclass(frozen=True, slots=True)
class _InQueue:
    """What is known about a published event in one queue."""

    event: TracedEvent
    position: int
    queue: str
    seen: Observations

    @property
    def stored(self) -> StoredQueue | None:
        return self.seen.case["queues"].get(self.queue)

    @property
    def count(self) -> QueueCount | None:
        """The last count, or None if there is none or it is too old to rely on."""
        count = self.seen.counts.get(self.queue)
        if self.stored is None or count is None:
            return None
        checked_at = datetime.fromisoformat(self.stored["counted_at"])
        # a queue that is down passes the relay's check, but keeps its old numbers
        counted_at = min(checked_at, count.at)
        return count if datetime.fromisoformat(self.seen.case["read_at"]) - counted_at < _STALE_AFTER else None

    @property
    def is_counted(self) -> bool:
        if self.stored is None or self.position > self.stored["counted_until"]:
            return False
        age = datetime.fromisoformat(self.stored["counted_at"]) - datetime.fromisoformat(self.event["at"])
        return age >= _BROKER_LAG

    @property
    def is_replaying(self) -> bool:
        after = self.stored["replaying_after"] if self.stored else None
        return after is not None and self.position > after

    @property
    def is_dead(self) -> bool:
        """Whether the relay has found the event among the dead letters, and nobody has read them more recently."""
        if self.seen.dead_letters is not None or self.stored is None or self.count is None:
            return False
        # if the number has changed since the relay read them, this one may have been redriven
        return self.position in self.stored["dead"] and self.count.dead == len(self.stored["dead"])

    @property
    def may_be_dead(self) -> bool:
        return self.seen.dead_letters is None and self.count is not None and self.count.dead > 0


def _locate_at_service(queued: _InQueue, inbox: InboxProgress | None) -> Progress:
    sequence = queued.event["sequence"]
    if inbox is not None and sequence <= inbox["done"]:
        return Progress.HANDLED
    if queued.is_dead:
        return Progress.DEAD
    if inbox is None:
        return Progress.UNKNOWN
    if sequence in inbox["parked"]:
        return Progress.PARKED
    if queued.is_replaying:
        return Progress.REPLAYING
    return Progress.MAYBE_DEAD if queued.is_counted and queued.may_be_dead else Progress.WAITING


def _locate_at_subscriber(queued: _InQueue, delivery: WebhookDelivery | None) -> Progress:
    if delivery is not None:
        return _locate_at_webhook(delivery)
    progress = _infer_from_queue(queued)
    if progress is Progress.TAKEN and queued.stored and queued.stored["is_webhook"]:
        return Progress.NOT_KEPT
    if progress is Progress.WAITING and queued.count and queued.count.is_lag_exempt:
        return Progress.KEPT
    return progress


def _infer_from_queue(queued: _InQueue) -> Progress:
    if queued.is_dead:
        return Progress.DEAD
    if queued.is_replaying:
        return Progress.REPLAYING
    stored = queued.stored
    if stored is None:
        return Progress.UNKNOWN
    if queued.position <= stored["handled_until"] and queued.position not in stored["dead"]:
        return Progress.TAKEN
    count = queued.count
    if count is None:
        return Progress.UNKNOWN
    if not queued.is_counted:
        return Progress.UNCOUNTED
    # the two numbers may be from different counts
    if count.waiting or stored["waiting"]:
        if count.since is None or datetime.fromisoformat(queued.event["at"]) >= count.since:
            return Progress.WAITING
        if not stored["is_oldest_known"]:
            return Progress.UNKNOWN
    return Progress.MAYBE_DEAD if queued.may_be_dead else Progress.TAKEN


def _locate_at_webhook(delivery: WebhookDelivery) -> Progress:
    if delivery["status"] == "delivered":
        return Progress.DELIVERED
    if delivery["status"] == "failed":
        return Progress.FAILED
    if delivery["is_disabled"]:
        return Progress.DISABLED
    return Progress.RETRYING if delivery["attempts"] else Progress.WAITING
