"""Counts the new events that go to each subscription's queue, for the rates on the Platform page.

The broker does not say where it has routed an event, so the routing keys are compared with the queues' patterns. This
is done only while `/statusz` is polled: the counters give true rates, but no totals. Replays are not counted.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from itertools import product

from chassis.observability import counters, statusz
from chassis.relay.outbox_model import Row
from onehall.contracts import filters, topology


class SubscriptionTraffic:
    """Counts for those of `queues` that belong to subscriptions."""

    def __init__(self, queues: Iterable[topology.Queue] = ()) -> None:
        self._queues = [queue for queue in queues if queue.is_subscription]
        self._by_pattern: defaultdict[str, list[str]] = defaultdict(list)
        self._of_any_length: list[str] = []

    def count(self, rows: Iterable[Row]) -> None:
        if not self._queues or not statusz.is_watched():
            return
        if not self._by_pattern:
            self._index_patterns()
        batch = Counter((row.routing_key, *(row.other_keys or ())) for row in rows)
        for keys, events in batch.items():
            # a queue gets an event once, even if several of its keys match
            for queue in {queue for key in keys for queue in self._find_queues(key)}:
                counters.add(f"{counters.PUBLISHED}.{queue}", events)

    def _index_patterns(self) -> None:
        for queue in self._queues:
            for pattern in queue.patterns:
                self._by_pattern[pattern].append(queue.name)
        self._of_any_length = [pattern for pattern in self._by_pattern if "#" in pattern]

    def _find_queues(self, key: str) -> list[str]:
        """Look up the 64 patterns that can match a key of six words, because the queues may have many thousands."""
        patterns = [".".join(words) for words in product(*((word, filters.ANY) for word in key.split(".")))]
        patterns += [pattern for pattern in self._of_any_length if filters.matches([pattern], key)]
        return [queue for pattern in patterns for queue in self._by_pattern.get(pattern, ())]
