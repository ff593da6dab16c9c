"""Deduplication: remembers which events a department's subscriber has handled, so that it handles each event once.

An event may be delivered again. It is the same event if `source` and `id` are the same, as CloudEvents says. Another
subscription gets the same event as well, and its subscriber has to handle it, too. So each queue has its own part of a
record (`for_queue`).
"""

from __future__ import annotations

import sqlite3
from collections import OrderedDict
from collections.abc import Callable
from contextlib import ExitStack
from datetime import timedelta
from pathlib import Path
from time import time
from typing import Protocol

from onehall.departments.callbacks import call_to_completion
from onehall.departments.errors import FileNotUsable

DEAD = ".dead"
"""The suffix of the name of a dead-letter queue."""


class Dedupe(Protocol):
    """The interface of a deduplication store, a record of handled events. `Subscriber` calls `contains` before a
    handler runs, and `add` after it.

    `event_id` is the event's id. If the department has asked for a replay, which sends past events again, it is
    `<replay>/<id>`.

    If a process dies after the handler and before `add`, it handles this one event twice. To prevent that, write
    `source` and `id` in the handler's own database transaction, into a table with a unique key on both.

    Use one record for each subscription. If several share it, it also needs a method `for_queue(queue)`, which returns
    the part for one queue. `MemoryDedupe` and `SqliteDedupe` have it.
    """

    def contains(self, source: str, event_id: str) -> bool: ...

    def add(self, source: str, event_id: str) -> None: ...


def part_of(dedupe: Dedupe, queue: str) -> Dedupe:
    """Return the part of a record that belongs to a queue. Dead letters belong to the queue that they come from."""
    for_queue: Callable[[str], Dedupe] | None = getattr(dedupe, "for_queue", None)
    if not for_queue:
        return dedupe
    part: Dedupe = call_to_completion("dedupe.for_queue", for_queue, queue.removesuffix(DEAD))
    return part


class _Part:
    """The part of a record that belongs to one queue: its entries name the queue before the source."""

    def __init__(self, record: Dedupe, queue: str) -> None:
        self._record = record
        self._queue = queue

    def contains(self, source: str, event_id: str) -> bool:
        return self._record.contains(f"{self._queue}/{source}", event_id)

    def add(self, source: str, event_id: str) -> None:
        call_to_completion("dedupe.add", self._record.add, f"{self._queue}/{source}", event_id)


class MemoryDedupe:
    """A record of handled events in memory. It has the last `limit` events (about 200 bytes each), and is empty after a
    restart."""

    def __init__(self, limit: int = 100_000) -> None:
        self._limit = limit
        self._handled: OrderedDict[tuple[str, str], None] = OrderedDict()
        self._first_queue = ""

    def contains(self, source: str, event_id: str) -> bool:
        return (source, event_id) in self._handled

    def add(self, source: str, event_id: str) -> None:
        self._handled[source, event_id] = None
        self._handled.move_to_end((source, event_id))
        if len(self._handled) > self._limit:
            self._handled.popitem(last=False)

    def for_queue(self, queue: str) -> Dedupe:
        """Return the part of this record that belongs to a queue. Entries that name no queue belong to the first queue
        that uses the record."""
        self._first_queue = self._first_queue or queue
        return self if queue == self._first_queue else _Part(self, queue)


class SqliteDedupe:
    """A record of handled events in a file, which also survives a restart. Events older than `keep` are deleted from
    it.

    The file's folder is made if it is missing. Raises `FileNotUsable` if the file cannot be opened. Only the thread
    that calls `Subscriber.run` may use this object. `now` returns a Unix timestamp.
    """

    _PRUNE_EVERY = 10_000

    def __init__(self, path: str | Path, keep: timedelta = timedelta(days=90), now: Callable[[], float] = time) -> None:
        self._keep = keep
        self._now = now
        self._added = 0
        try:
            Path(path).parent.mkdir(parents=True, exist_ok=True)
            self._connection = sqlite3.connect(Path(path), isolation_level=None)
            with ExitStack() as on_error:
                on_error.callback(self.close)
                self._prepare(self._connection)
                self._prune()
                on_error.pop_all()
        except (OSError, sqlite3.Error) as error:
            raise FileNotUsable(f"handled events cannot be saved in {path}: {error}") from error

    def contains(self, source: str, event_id: str) -> bool:
        found = self._connection.execute("SELECT 1 FROM handled WHERE source = ? AND id = ?", (source, event_id))
        return found.fetchone() is not None

    def add(self, source: str, event_id: str) -> None:
        self._connection.execute("INSERT OR IGNORE INTO handled VALUES (?, ?, ?)", (source, event_id, self._now()))
        self._added += 1
        if self._added % self._PRUNE_EVERY == 0:
            self._prune()

    def for_queue(self, queue: str) -> Dedupe:
        """Return the part of this file that belongs to a queue.

        Entries that name no queue belong to the first queue that uses the file. So a file that was written by this
        library up to release 0.4 is valid, and such a library can go on with it.
        """
        try:
            self._connection.execute("INSERT OR IGNORE INTO first_queue VALUES (1, ?)", (queue,))
            (first,) = self._connection.execute("SELECT queue FROM first_queue").fetchone()
        except sqlite3.Error as error:
            raise FileNotUsable(f"handled events cannot be saved: {error}") from error
        return self if queue == first else _Part(self, queue)

    def close(self) -> None:
        self._connection.close()

    @staticmethod
    def _prepare(connection: sqlite3.Connection) -> None:
        # NORMAL does not wait for the disk after each event. If the process is killed, nothing is lost. After a power
        # cut, the last few events may be missing here, and are then handled a second time
        connection.execute("PRAGMA journal_mode = WAL")
        connection.execute("PRAGMA synchronous = NORMAL")
        connection.execute(
            "CREATE TABLE IF NOT EXISTS handled (source TEXT, id TEXT, at REAL NOT NULL, PRIMARY KEY (source, id))"
            " WITHOUT ROWID"
        )
        connection.execute(
            "CREATE TABLE IF NOT EXISTS first_queue (id INTEGER PRIMARY KEY CHECK (id = 1), queue TEXT NOT NULL)"
        )

    def _prune(self) -> None:
        self._connection.execute("DELETE FROM handled WHERE at < ?", (self._now() - self._keep.total_seconds(),))
