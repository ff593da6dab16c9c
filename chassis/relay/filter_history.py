"""The filter history (the table `filter_history`): stores the filters that subscriptions had before their owners
changed them, in the publisher's database.

Each previous filter applies up to one position of the event history. So we always use the same filter for an event:
when it is published, when a queue gets the history, and when we count back which events wait in a queue.

Positions begin at 1, so a filter that applied up to 0 is used for no event. It still counts as a change that its owner
has made.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from chassis.messaging.event_history import LAST_POSITION
from onehall.contracts import topology

_LAST = 2**63 - 1
"""A number that is higher than every position in the event history. It means that a filter has no end."""

OF_SUBSCRIPTION = f"queue = '{topology.SUBSCRIPTION_PREFIX}' || owner || '.' || name"
"""The SQL condition that finds the subscription to which a previous filter belongs."""

# one statement reads both tables, because a filter may be changed between two statements
_OPEN = f"""
SELECT former_filters.id, owner, name, former_filters.patterns, subscriptions.patterns
FROM former_filters JOIN subscriptions ON {OF_SUBSCRIPTION} AND ended_at IS NULL
WHERE until IS NULL ORDER BY former_filters.id DESC
"""  # noqa: S608
_OLDEST_OPEN = "SELECT min(id) FROM former_filters WHERE until IS NULL"
_DROP_ENDED = f"""
UPDATE former_filters SET until = 0
WHERE until IS NULL AND NOT EXISTS (SELECT FROM subscriptions WHERE {OF_SUBSCRIPTION} AND ended_at IS NULL)
"""  # noqa: S608
# a queue that is going live needs no second replay: it is bound by its new filter anyway
_PASS = f"""
WITH last AS ({LAST_POSITION} AS position), passed AS (
    UPDATE former_filters SET until = position FROM last WHERE until IS NULL RETURNING queue
), late AS (
    INSERT INTO replays (queue, position, is_repeat, reason)
    SELECT DISTINCT queue, position, false, 'late change of its filter' FROM passed, last
    WHERE NOT EXISTS (SELECT FROM replays WHERE queue = passed.queue AND NOT is_repeat AND finished_at IS NULL)
)
SELECT DISTINCT queue FROM passed
"""  # noqa: S608
_IS_PUBLISHED = "SELECT NOT EXISTS (SELECT FROM outbox WHERE position IS NULL AND id < %s)"
# after the end of an agreement, nothing that it allowed is sent from the history
_PATTERNS = (
    "SELECT CASE WHEN agreements.ended_at IS NOT NULL OR agreements.ends_at <= now() THEN ARRAY[]::text[]"
    " ELSE patterns END, until FROM former_filters LEFT JOIN agreements ON agreements.id = agreement"
)
_AT = f"{_PATTERNS} WHERE queue = %s AND until >= %s ORDER BY until, former_filters.id LIMIT 1"
_WHEN = f"{_PATTERNS} WHERE queue = %s AND changed_at > %s ORDER BY former_filters.id LIMIT 1"
_BEFORE = "SELECT coalesce(max(until), 0) FROM former_filters WHERE queue = %s AND until < %s"


@dataclass(frozen=True, slots=True)
class Change:
    """A change of a subscription's filter that is not made at the broker yet. `before` and `after` are the queue with
    its old and its new patterns. Outbox rows with a lower id than `id` still follow the old ones."""

    id: int
    before: topology.Queue
    after: topology.Queue


@dataclass(frozen=True, slots=True)
class FilterRange:
    """A subscription's filter for a part of the event history: the `patterns` apply to the positions after `after` and
    up to `until`."""

    patterns: Sequence[str]
    after: int = 0
    until: int = _LAST


class FilterHistory:
    """Reads and changes the table of previous filters. `cursor` must belong to a connection in autocommit mode."""

    def __init__(self, cursor: Any) -> None:
        self._cursor = cursor

    def changes(self) -> list[Change]:
        """Return the changes of filters that are not made at the broker yet, the newest first."""
        changes: list[Change] = []
        queues: dict[str, topology.Queue] = {}
        for id_, owner, name, previous, newest in self._rows(_OPEN):
            queue = topology.subscription_queue(owner, name, newest)
            after = queues.get(queue.name, queue)
            queues[queue.name] = replace(after, patterns=tuple(previous))
            changes.append(Change(id_, queues[queue.name], after))
        return changes

    def drop_ended(self) -> None:
        """Delete the changes of filters whose subscription has ended."""
        self._cursor.execute(_DROP_ENDED)

    def oldest_open(self) -> int | None:
        """Return the id of the oldest change of a filter that is not made at the broker yet, or None. New events wait
        until it is made."""
        oldest: int | None = self._rows(_OLDEST_OPEN)[0][0]
        return oldest

    def pass_open(self) -> list[str]:
        """Publish new events without waiting any longer for changes of filters. Return the queues for which changes
        were waiting. These queues get the recent history again, with their new filters."""
        return [queue for (queue,) in self._rows(_PASS)]

    def is_due(self, change: Change) -> bool:
        """Whether a change of a filter can be made now, because all events that follow the old filter are published."""
        return bool(self._rows(_IS_PUBLISHED, change.id)[0][0])

    def settle(self, change: Change, position: int) -> None:
        """Save that a change of a filter was made: the new filter applies to all events after `position`."""
        self._cursor.execute(
            "UPDATE former_filters SET until = %s WHERE id = %s AND until IS NULL", (position, change.id)
        )

    def filter_at(self, queue: topology.Queue, position: int) -> FilterRange:
        """Return the filter that a queue had for the event at this position of the history."""
        if not _is_changeable(queue):
            return FilterRange(queue.patterns)
        previous = self._rows(_AT, queue.name, position)
        patterns, until = previous[0] if previous else (queue.patterns, _LAST)
        return FilterRange(patterns, self._rows(_BEFORE, queue.name, position)[0][0], until)

    def filter_when(self, queue: topology.Queue, time: datetime) -> FilterRange:
        """Return the filter for a part of the history that somebody has asked to get again. `time` is when they asked.
        The filter that the queue had then applies to the whole part."""
        previous = self._rows(_WHEN, queue.name, time) if _is_changeable(queue) else []
        return FilterRange(previous[0][0] if previous else queue.patterns)

    def patterns(self, queue: topology.Queue) -> list[str]:
        """Return all patterns by which a queue may still be bound at the broker, including those of previous
        filters."""
        if not _is_changeable(queue):
            return list(queue.patterns)
        previous = self._rows("SELECT DISTINCT unnest(patterns) FROM former_filters WHERE queue = %s", queue.name)
        return list({*queue.patterns, *(pattern for (pattern,) in previous)})

    def forget(self, queue: topology.Queue) -> None:
        """Delete the previous filters of a queue, because another subscription may get its name."""
        self._cursor.execute("UPDATE former_filters SET until = 0 WHERE queue = %s", (queue.name,))

    def _rows(self, statement: str, *values: object) -> list[Any]:
        self._cursor.execute(statement, values or None)
        rows: list[Any] = self._cursor.fetchall()
        return rows


def _is_changeable(queue: topology.Queue) -> bool:
    """Whether a queue belongs to a subscription, so that its filter can change. Other publishers' databases do not even
    have the table of previous filters."""
    return queue.name.startswith(topology.SUBSCRIPTION_PREFIX)
