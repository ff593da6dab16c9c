"""Measures regularly how many events wait in the outbox, for the metrics and the status page."""

from __future__ import annotations

from chassis.observability import dependency_health, metrics, statusz
from chassis.relay.event_loop import EventLoop
from chassis.relay.store import Backlog, OutboxStore

BACKLOG_SECONDS = 5.0


class BacklogMonitor:
    def __init__(self, source: str, store: OutboxStore, loop: EventLoop) -> None:
        self._source = source
        self._store = store
        self._loop = loop

    def measure(self) -> None:
        """Measure now, and again and again until the loop ends."""
        self._loop.in_database(self._store.backlog, then=self._report)

    def _report(self, backlog: Backlog) -> None:
        statusz.show_measurement(statusz.UNSENT, backlog.unsent)
        dependency_health.mark_up(dependency_health.DATABASE)
        if not backlog.unsent:
            # otherwise we do not know: a broker with an alarm accepts no messages, but keeps its connections
            dependency_health.mark_up(dependency_health.BROKER)
        metrics.outbox_unsent.labels(self._source).set(backlog.unsent)
        metrics.outbox_oldest_seconds.labels(self._source).set(backlog.oldest_seconds)
        self._loop.call_later(statusz.FRESH_SECONDS if statusz.is_watched() else BACKLOG_SECONDS, self.measure)
