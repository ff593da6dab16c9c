"""Reads events from the outbox table and marks those that were published. It uses one database connection, which also
holds the advisory lock that makes this relay the leader."""

from __future__ import annotations

import logging
import time
from collections.abc import Sequence
from typing import Any, NamedTuple

import psycopg2

from chassis.db.postgres import TCP_TIMEOUTS, connect, require_writable
from chassis.messaging.event_history import LAST_POSITION
from chassis.relay.filter_history import FilterHistory
from chassis.relay.outbox_model import Row
from onehall.contracts import topology

log = logging.getLogger(__name__)

MAX_WAIT_SECONDS = 10.0
"""How long new events wait until the filter of one queue is changed. After that they are published anyway, and this
queue may get some of them twice or too early."""

# one leader for each database. The number only has to differ from the other advisory locks there
_LEADER_LOCK = 0x0B0C

# the statement names the months and ids of the rows, so that it reads neither the history nor a long backlog
_MARK = (
    "UPDATE outbox SET position = marked.position"
    " FROM unnest(%s::bigint[], %s::bigint[]) AS marked (id, position)"
    " WHERE outbox.id = marked.id AND outbox.position IS NULL"
    " AND outbox.created_at BETWEEN %s AND %s AND outbox.id BETWEEN %s AND %s"
)
# all rows that are unsent and not in flight. A transaction that commits late only adds one more such row, so no row is
# skipped
_PREPARE_READ = (
    "PREPARE read_unsent (bigint[], int) AS SELECT id, event_id::text, routing_key, body, created_at, other_keys"
    " FROM outbox WHERE position IS NULL AND id <> ALL ($1){until} ORDER BY id LIMIT $2"
)
# what was committed after a change of a filter waits until the bindings are changed (`chassis.relay.rebinder`). Whoever
# sees such an event sees the change, too
_UNTIL_CHANGE = " AND id < coalesce((SELECT min(id) FROM former_filters WHERE until IS NULL), 9223372036854775807)"
_READ = "EXECUTE read_unsent (%s, %s)"
_BACKLOG = (
    "SELECT count(*), coalesce(extract(epoch FROM now() - min(created_at)), 0) FROM outbox WHERE position IS NULL"
)


class Backlog(NamedTuple):
    """How many events were not published yet, and the age of the oldest one."""

    unsent: int
    oldest_seconds: float


class OutboxStore:
    """Reads and marks the events in the outbox table. `url` is the database of the service `source`. If the connection
    is lost, this relay is not the leader any more, and no more rows can be marked."""

    def __init__(self, url: str, source: str) -> None:
        self._connection = connect(url, "onehall-relay")
        self._connection.autocommit = True
        self._cursor = self._connection.cursor()
        # do not wait for the disk after a mark, because the next rows wait for the mark. If the server dies, its last
        # marks are lost, and these events are sent again, as if the relay had died before the mark. What is saved later
        # about a position reaches the disk after the mark, so it cannot outlive the mark
        self._cursor.execute("SET synchronous_commit = off")
        # always read by index, in order, because the planner does not know how long a backlog is, and would sort it.
        # Plan only once, because planning takes longer than reading, and takes longer with each month
        self._cursor.execute("SET enable_sort = off; SET plan_cache_mode = force_generic_plan")
        self._filters = FilterHistory(self._cursor) if source == topology.SUBSCRIBABLE else None
        self._cursor.execute(_PREPARE_READ.format(until=_UNTIL_CHANGE if self._filters else ""))
        self._change: int | None = None
        self._waits_since = 0.0

    def try_lead(self) -> bool:
        """Try to become the leader, and return whether this relay is the leader now. It does not wait for the lock,
        because a waiting session would hold back VACUUM.

        Raise `psycopg2.Error` instead of leading on a server that has become read-only: another server may have
        replaced it.
        """
        self._cursor.execute("SELECT pg_try_advisory_lock(%s)", (_LEADER_LOCK,))
        is_leader = bool(self._fetch_one()[0])
        if is_leader:
            require_writable(self._connection)
        return is_leader

    def last_position(self) -> int:
        self._cursor.execute(LAST_POSITION)
        return int(self._fetch_one()[0])

    def mark(self, rows: Sequence[Row], first_position: int) -> None:
        """Mark events as published. Each one gets its position in the history, in the order of the rows' ids, beginning
        with `first_position`.

        A position never changes after the commit, so it always means the same event.
        """
        ids = sorted(row.id for row in rows)
        times = [row.created_at for row in rows]
        positions = list(range(first_position, first_position + len(ids)))
        self._cursor.execute(_MARK, (ids, positions, min(times), max(times), ids[0], ids[-1]))

    def read(self, in_flight: Sequence[int], limit: int) -> list[Row]:
        """Return the oldest events that were not sent yet, at most `limit`. `in_flight` are the ids of rows that are
        being sent now."""
        self._cursor.execute(_READ, (list(in_flight), limit))
        rows = [Row(*values) for values in self._cursor.fetchall()]
        if rows or in_flight or self._filters is None or not self._waits_too_long(self._filters):
            return rows
        log.warning(
            "changing the filters of %s takes too long; new events no longer wait for it, and these queues "
            "get recent ones again",
            self._filters.pass_open(),
        )
        return self.read(in_flight, limit)

    def _waits_too_long(self, filters: FilterHistory) -> bool:
        """Whether new events have waited for the same change of a filter for longer than `MAX_WAIT_SECONDS`."""
        change = filters.oldest_open()
        if change != self._change:
            self._change, self._waits_since = change, time.monotonic()
        return change is not None and time.monotonic() - self._waits_since > MAX_WAIT_SECONDS

    def backlog(self) -> Backlog:
        self._cursor.execute(_BACKLOG)
        count, age = self._fetch_one()
        return Backlog(int(count), float(age))

    def close(self) -> None:
        self._connection.close()

    def _fetch_one(self) -> tuple[Any, ...]:
        row: tuple[Any, ...] | None = self._cursor.fetchone()
        assert row is not None  # noqa: S101  an aggregate always has a row
        return row


class OutboxListener:
    """A second database connection that only waits for notifications of new events (`NOTIFY outbox`). `fileno()`
    becomes readable when one arrives."""

    def __init__(self, url: str) -> None:
        self._connection = psycopg2.connect(url, application_name="onehall-relay-listen", **TCP_TIMEOUTS)
        self._connection.autocommit = True
        self._connection.cursor().execute("LISTEN outbox")

    def fileno(self) -> int:
        return int(self._connection.fileno())

    def drain(self) -> None:
        """Read all notifications that have arrived. Their content does not matter, because they say only that there are
        new events."""
        self._connection.poll()
        self._connection.notifies.clear()

    def close(self) -> None:
        self._connection.close()
