"""Loads and saves what the relay knows about subscriptions, queues, and replays, which send past events to a queue. All
of it is in the publisher's database, to which this module has a connection of its own, besides the leader's."""

from __future__ import annotations

import json
import select
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from math import prod
from typing import Any

from chassis.config import demo_mode
from chassis.db.postgres import connect
from chassis.messaging.dead_letter_responses import ListedDeadLetter
from chassis.relay.consumer_progress import Watermark
from chassis.relay.filter_history import OF_SUBSCRIPTION, Change, FilterHistory
from chassis.relay.outbox_model import Row
from onehall.contracts import filters, topology
from onehall.contracts.filters import ANY

SPAN = 20_000
"""How many positions of the event history one statement reads at most. Only a few of these events may be for the
queue."""

MAX_POSITIONS = 3 * SPAN
"""How many positions of the event history are searched for the time of the oldest waiting event."""

# with the patterns that the broker knows: those from before the oldest change that is still to be made
_SUBSCRIPTIONS = f"""
SELECT owner, name, coalesce(
    (SELECT patterns FROM former_filters WHERE {OF_SUBSCRIPTION} AND until IS NULL ORDER BY id LIMIT 1), patterns
) FROM subscriptions WHERE ended_at IS NULL ORDER BY created_at, id
"""  # noqa: S608
_ENDED = "SELECT id::text, owner, name FROM subscriptions WHERE ended_at IS NOT NULL AND removed_at IS NULL"
_OF_DEMO = "SELECT owner, name FROM subscriptions WHERE name = %s AND created_by = %s AND ended_at IS NULL"
_WEBHOOKS = "SELECT owner, name FROM subscriptions WHERE delivery = 'webhook' AND removed_at IS NULL"
_OPEN = (
    "SELECT id::text, queue, position, until, requested_at FROM replays WHERE finished_at IS NULL"
    " ORDER BY requested_at, id"
)
_READ = (
    "SELECT position, id, event_id::text, routing_key, body, created_at FROM outbox"
    " WHERE position > %s AND position <= %s AND {heard} ORDER BY position LIMIT %s"
)
_READ_BACK = (
    "SELECT position, created_at FROM outbox"
    " WHERE position > %s AND position <= %s AND {heard} ORDER BY position DESC LIMIT %s"
)
_REGISTER = (
    "INSERT INTO queue_positions (queue, position, waiting, looked_at, handled) VALUES (%s, %s, 0, now(), %s)"
    " ON CONFLICT (queue) DO NOTHING"
)
_SAVE_POSITIONS = (
    "UPDATE queue_positions SET position = %s, waiting = new.waiting, looked_at = now()"
    " FROM unnest(%s::text[], %s::bigint[]) AS new (queue, waiting) WHERE queue_positions.queue = new.queue"
)
_SAVE_MARKS = """
WITH new (queue, handled, except_last) AS (SELECT * FROM unnest(%s::text[], %s::bigint[], %s::bigint[])), gone AS (
    DELETE FROM queue_dead_letters USING new WHERE queue_dead_letters.queue = new.queue
)
UPDATE queue_positions SET handled = new.handled, except_last = new.except_last
FROM new WHERE queue_positions.queue = new.queue
"""
_SAVE_MARK_WITH_DEAD = """
INSERT INTO queue_dead_letters (queue, handled, except_last, positions) VALUES (%s, %s, %s, %s)
ON CONFLICT (queue) DO UPDATE SET handled = excluded.handled, except_last = excluded.except_last,
    positions = excluded.positions, are_lost = false
"""
# a queue has a row in the second table only while it has dead letters, and that mark is the newer one
_QUEUE_STATES = """
SELECT queue, position, coalesce(dead.handled, known.handled), coalesce(dead.except_last, known.except_last)
FROM queue_positions AS known LEFT JOIN queue_dead_letters AS dead USING (queue)
"""
_LOST_DEAD = "SELECT unnest(positions) FROM queue_dead_letters WHERE queue = %s AND are_lost ORDER BY 1"
_WITH_LATER = """
SELECT DISTINCT later.position FROM unnest(%s::bigint[]) AS dead (position)
JOIN outbox AS event USING (position)
JOIN outbox AS later ON later.subject = event.subject AND later.sequence >= event.sequence
WHERE later.position IS NOT NULL ORDER BY 1
"""
_POSITIONS = """
SELECT position FROM outbox
JOIN unnest(%s::text[], %s::text[], %s::bigint[]) AS dead (event_id, subject, sequence) USING (subject, sequence)
WHERE position IS NOT NULL AND outbox.event_id::text = dead.event_id
"""
# locked in the order of their ids, as in the services, to avoid deadlocks
_SAVE_DEAD = f"""
WITH changed AS (
    SELECT subscriptions.id, new.dead FROM subscriptions
    JOIN unnest(%s::text[], %s::bigint[]) AS new (queue, dead) ON {OF_SUBSCRIPTION}
    WHERE removed_at IS NULL AND subscriptions.dead <> new.dead AND NOT EXISTS (
        SELECT FROM queue_requests
        WHERE queue_requests.queue = new.queue AND finished_at > now() - %s * interval '1 second'
    )
    ORDER BY subscriptions.id FOR NO KEY UPDATE OF subscriptions
)
UPDATE subscriptions SET dead = changed.dead,
    dead_since = CASE WHEN changed.dead > 0 THEN coalesce(dead_since, now()) END
FROM changed WHERE subscriptions.id = changed.id
"""  # noqa: S608
_SAVE_READERS = f"""
WITH changed AS (
    SELECT subscriptions.id, new.readers FROM subscriptions
    JOIN unnest(%s::text[], %s::integer[]) AS new (queue, readers) ON {OF_SUBSCRIPTION}
    WHERE removed_at IS NULL AND subscriptions.readers IS DISTINCT FROM new.readers
    ORDER BY subscriptions.id FOR NO KEY UPDATE OF subscriptions
)
UPDATE subscriptions SET readers = changed.readers FROM changed WHERE subscriptions.id = changed.id
"""  # noqa: S608
# an event that was made for one queue is sent after all events that happened before it
_REQUESTS = (
    "SELECT id::text, queue, action, events, body, done FROM queue_requests WHERE finished_at IS NULL"
    " AND (body IS NULL OR NOT EXISTS (SELECT FROM outbox WHERE position IS NULL)) ORDER BY requested_at, id"
)
_FINISH_REQUEST = "UPDATE queue_requests SET done = %s, finished_at = now() WHERE id = %s"
_SAVE_LISTING = (
    "UPDATE dead_letter_listings SET requested_at = NULL, listed_at = now(), total = %s, letters = %s WHERE queue = %s"
)
_FINISH = "UPDATE replays SET position = %s, finished_at = now() WHERE id = %s"
_START_OVER = (
    "UPDATE replays SET position = least(position, %s) WHERE queue = %s AND NOT is_repeat AND finished_at IS NULL"
)
_ADD = "INSERT INTO replays (queue, position, is_repeat, reason) VALUES (%s, %s, false, %s)"


@dataclass(frozen=True, slots=True)
class Replay:
    """A replay that is not finished: a queue gets events from the history. All events up to `position` were sent. With
    `until`, only a part of the history is sent again. Without it, the queue gets new events afterwards."""

    id: str
    queue: str
    position: int
    until: int | None
    requested_at: datetime

    @property
    def is_repeat(self) -> bool:
        return self.until is not None


@dataclass(frozen=True, slots=True)
class DeadLetter:
    """The fields by which the event of a dead letter is found in the history, which has no index of event ids."""

    event_id: str
    subject: str
    sequence: int


@dataclass(frozen=True, slots=True)
class QueueRequest:
    """What an operator or a subscription's owner has asked the relay to do (`chassis.messaging.queue_repair_requests`).

    - `events`: the ids of the dead letters that the request is about, or None for all of them.
    - `body`: an event to be sent to the queue.
    - `done`: how many dead letters were settled before this relay became the leader.
    """

    id: str
    queue: str
    action: str
    events: list[str] | None
    body: str | None
    done: int


@dataclass(frozen=True, slots=True)
class QueueState:
    """What is saved about an existing queue.

    Its subscriber has dealt with all events up to `handled`, except for dead letters. `intact` is the last position at
    which no event was missing from the queue.
    """

    handled: Watermark
    intact: int


class ReplayStore:
    """Reads and saves the relay's data in the publisher's database, which is at `url`. It also gets a notification when
    somebody asks for a replay (`NOTIFY replays`)."""

    def __init__(self, url: str, source: str) -> None:
        self._source = source
        self._connection = connect(url, "onehall-relay-replays")
        self._connection.autocommit = True
        self._cursor = self._connection.cursor()
        # always read by position, in order, because the planner does not know how few events pass a filter
        self._cursor.execute("SET enable_sort = off")
        self._cursor.execute("LISTEN replays")
        self.filter_history = FilterHistory(self._cursor)

    def wait(self, seconds: float) -> bool:
        """Wait until somebody asks for a replay or changes a filter, but no longer than `seconds`. Return whether
        somebody has."""
        # a notification that arrived during a statement was read together with its result, and `select` would wait for
        # another one
        if not self._connection.notifies:
            select.select([self._connection], [], [], seconds)
            self._connection.poll()
        is_woken = bool(self._connection.notifies)
        self._connection.notifies.clear()
        return is_woken

    def close(self) -> None:
        self._connection.close()

    # queues

    def queues(self) -> dict[str, topology.Queue]:
        """Return all queues that get events of this publisher, by name: those of services and those of subscriptions.
        Each has the patterns by which it is bound now."""
        queues = {queue.name: queue for queue in topology.service_queues(self._source)}
        if self._source == topology.SUBSCRIBABLE:
            subscribed = [topology.subscription_queue(*row) for row in self._rows(_SUBSCRIPTIONS)]
            queues |= {queue.name: queue for queue in subscribed}
        return queues

    def queues_from_outside(self) -> dict[str, topology.Queue]:
        return {queue.name: queue for queue in topology.queues_from_outside(self._source)}

    def changes(self) -> list[Change]:
        """Return the changes of filters that are not made at the broker yet, the newest first. Those of ended
        subscriptions are deleted, because nobody would make them, and new events would wait for them."""
        if self._source != topology.SUBSCRIBABLE:
            return []
        self.filter_history.drop_ended()
        return self.filter_history.changes()

    def demo_queues(self) -> set[str]:
        """Return the names of the queues in which the demo keeps events for its user's own subscriber."""
        if not demo_mode.is_demo():
            return set()
        rows = self._rows(_OF_DEMO, demo_mode.SUBSCRIPTION, demo_mode.SUBSCRIPTION_CREATOR)
        return {topology.subscription_queue(owner, name).name for owner, name in rows}

    def webhook_queues(self) -> set[str]:
        """Return the names of the queues that we read ourselves, to send their events to webhooks."""
        return {topology.subscription_queue(owner, name).name for owner, name in self._rows(_WEBHOOKS)}

    def ended(self) -> list[tuple[str, topology.Queue]]:
        """Return the subscriptions that have ended, but whose queues still exist, as pairs of their id and their
        queue."""
        if self._source != topology.SUBSCRIBABLE:
            return []
        return [(id_, topology.subscription_queue(owner, name)) for id_, owner, name in self._rows(_ENDED)]

    def forget(self, subscription: str, queue: topology.Queue) -> None:
        """Save that the queue of an ended subscription was deleted."""
        self._cursor.execute(
            "UPDATE replays SET finished_at = now() WHERE queue = %s AND finished_at IS NULL", (queue.name,)
        )
        self._cursor.execute(
            "UPDATE queue_requests SET finished_at = now() WHERE queue = %s AND finished_at IS NULL", (queue.name,)
        )
        self._cursor.execute("DELETE FROM queue_positions WHERE queue = %s", (queue.name,))
        self._cursor.execute("DELETE FROM queue_dead_letters WHERE queue = %s", (queue.name,))
        self._cursor.execute("DELETE FROM dead_letter_listings WHERE queue = %s", (queue.name,))
        self.filter_history.forget(queue)
        self._cursor.execute("UPDATE subscriptions SET removed_at = now() WHERE id = %s", (subscription,))

    def queue_states(self) -> dict[str, QueueState]:
        return {queue: QueueState(Watermark(*mark), position) for queue, position, *mark in self._rows(_QUEUE_STATES)}

    def is_registered(self, queue: str) -> bool:
        return bool(self._rows("SELECT FROM queue_positions WHERE queue = %s", queue))

    def register(self, queue: str, position: int) -> None:
        """Save that a queue exists and gets all events after `position`. Do nothing if this was saved before."""
        self._cursor.execute(_REGISTER, (queue, position, position))

    def save_positions(self, waiting: Mapping[str, int], position: int) -> None:
        """Save that these queues had all their events up to `position`. `waiting` says how many events wait in each."""
        self._cursor.execute(_SAVE_POSITIONS, (position, list(waiting), list(waiting.values())))

    def save_marks(self, marks: Mapping[str, Watermark]) -> None:
        """Save how far queues without dead letters were handled."""
        handled = [mark.position for mark in marks.values()]
        except_last = [mark.except_last for mark in marks.values()]
        self._cursor.execute(_SAVE_MARKS, (list(marks), handled, except_last))

    def save_mark_with_dead(self, queue: str, mark: Watermark, positions: Sequence[int]) -> None:
        """Save how far a queue was handled, except its dead letters at these positions of the history."""
        self._cursor.execute(_SAVE_MARK_WITH_DEAD, (queue, mark.position, mark.except_last, list(positions)))

    def positions_of(self, letters: Sequence[DeadLetter]) -> list[int]:
        """Return the positions of these events in the history. Events that are not there are left out."""
        columns = [[getattr(letter, name) for letter in letters] for name in ("event_id", "subject", "sequence")]
        return [position for (position,) in self._rows(_POSITIONS, *columns)]

    def mark_dead_lost(self, queue: str) -> None:
        """Save that a queue's dead letters may be lost, because a part of the queue was lost. This includes those that
        were just put back."""
        self._cursor.execute("UPDATE queue_dead_letters SET are_lost = true WHERE queue = %s", (queue,))

    def lost_dead(self, queue: str) -> list[int]:
        """Return the positions of a queue's dead letters that may be lost, in order."""
        return [position for (position,) in self._rows(_LOST_DEAD, queue)]

    def with_later(self, queue: topology.Queue, lost: Sequence[int]) -> list[int]:
        """Return the positions of lost dead letters, and of later events that may have been lost with them, in order.

        A service keeps the later events of the same case until the dead letter was handled, and then puts them back
        into the queue. They may be lost there.
        """
        return list(lost) if queue.is_subscription else [row[0] for row in self._rows(_WITH_LATER, list(lost))]

    def save_dead(self, dead: Mapping[str, int], seconds_old: int = 0) -> None:
        """Save how many dead letters the queues of subscriptions have, and since when there are any. The numbers are
        `seconds_old`. Queues whose dead letters were settled within that time are left out, because their numbers are
        not right any more."""
        self._cursor.execute(_SAVE_DEAD, (list(dead), list(dead.values()), seconds_old))

    def save_readers(self, readers: Mapping[str, int | None]) -> None:
        """Save how many programs read the queues of subscriptions. None says that it is not known."""
        self._cursor.execute(_SAVE_READERS, (list(readers), list(readers.values())))

    # requests of owners and operators

    def queue_requests(self) -> list[QueueRequest]:
        """Return the requests that are not finished, the oldest first."""
        return [QueueRequest(*row) for row in self._rows(_REQUESTS)]

    def save_done(self, request: QueueRequest, done: int) -> None:
        self._cursor.execute("UPDATE queue_requests SET done = %s WHERE id = %s", (done, request.id))

    def finish_request(self, request: QueueRequest, done: int) -> None:
        self._cursor.execute(_FINISH_REQUEST, (done, request.id))

    def requested_listings(self) -> list[str]:
        """Return the names of the queues whose dead letters an operator wants listed."""
        return [
            queue for (queue,) in self._rows("SELECT queue FROM dead_letter_listings WHERE requested_at IS NOT NULL")
        ]

    def save_listing(self, queue: str, total: int, letters: list[ListedDeadLetter]) -> None:
        """Replace a queue's listing. Do nothing if nobody has asked for one."""
        self._cursor.execute(_SAVE_LISTING, (total, json.dumps(letters), queue))

    # replays

    def open_replays(self) -> list[Replay]:
        """Return the replays that are not finished, the oldest first. In a replay, a queue gets events from the
        history."""
        return [Replay(*row) for row in self._rows(_OPEN)]

    def restore(self, queue: str, position: int, reason: str) -> None:
        """Send a queue all events after `position` again, and then let it get new events. If this is already under way
        for the queue, it begins again from there."""
        self._cursor.execute(_START_OVER, (position, queue))
        if not self._cursor.rowcount:
            self._cursor.execute(_ADD, (queue, position, reason))

    def advance(self, replay: Replay, position: int) -> None:
        self._cursor.execute("UPDATE replays SET position = %s WHERE id = %s", (position, replay.id))

    def finish(self, replay: Replay, position: int) -> None:
        self._cursor.execute(_FINISH, (position, replay.id))

    # the history

    def dropped(self) -> int:
        """Return the position up to which events were dropped from the history because they were too old."""
        return int(self._rows("SELECT dropped FROM history")[0][0])

    def read(self, replay: Replay, queue: topology.Queue, after: int, until: int, limit: int) -> tuple[list[Row], int]:
        """Return events from the history that a queue gets, from the positions after `after` and up to `until`. Also
        return the position up to which the history was read for this.

        At most `limit` events are returned, and at most `SPAN` positions are read. If somebody has asked to get a part
        of the history again, the filter applies that the queue had when they asked.
        """
        filter_history = self.filter_history
        filter_range = (
            filter_history.filter_when(queue, replay.requested_at)
            if replay.is_repeat
            else filter_history.filter_at(queue, after + 1)
        )
        end = min(until, after + SPAN, filter_range.until)
        condition, values = routing_condition(filter_range.patterns)
        rows = self._rows(_READ.format(heard=condition), after, end, *values, limit)
        return [Row(*row[1:]) for row in rows], rows[-1][0] if len(rows) == limit else end

    def handled(self, queue: topology.Queue) -> int:
        """Return the position up to which a queue has surely been handled, as far as it was saved."""
        mark = self.queue_states()[queue.name].handled
        if not mark.except_last:
            return mark.position
        last = self._count_back(queue, mark.position, mark.except_last, first=0)
        return int(last[0]) if last else 0

    def saved_at(self, queue: topology.Queue, position: int, count: int) -> datetime | None:
        """Return when the oldest of the events that wait in a queue was saved. `count` is how many wait. The event is
        found by counting back from `position`. Return None if it is more than `MAX_POSITIONS` back."""
        if count > MAX_POSITIONS:
            return None
        row = self._count_back(queue, position, count - 1, first=position - MAX_POSITIONS)
        return row[1] if row else None

    def _count_back(self, queue: topology.Queue, position: int, count: int, first: int) -> tuple[int, datetime] | None:
        """Return the position and the time of the event that is `count` events back from `position`. Only events that
        the queue gets are counted. Return None if there is no such event after `first`."""
        while position > max(first, 0):
            filter_range = self.filter_history.filter_at(queue, position)
            condition, values = routing_condition(filter_range.patterns)
            after, limit = max(position - SPAN, filter_range.after), min(count, SPAN) + 1
            rows: list[tuple[int, datetime]] = self._rows(
                _READ_BACK.format(heard=condition), after, position, *values, limit
            )
            if count < len(rows):
                return rows[count]
            count -= len(rows)
            position = after
        return None

    def _rows(self, statement: str, *values: Any) -> list[Any]:
        self._cursor.execute(statement, values or None)
        rows: list[Any] = self._cursor.fetchall()
        return rows


def routing_condition(patterns: Sequence[str]) -> tuple[str, list[object]]:
    """Return an SQL condition, and its values, that selects the events for a queue: those with a routing key that
    matches one of the patterns.

    An event has its own `routing_key`, and a few events have more, which are tested in the same way. The patterns of a
    subscription are all combinations of some parts. So each part is tested by itself. A regular expression with 500
    alternatives would cost PostgreSQL a millisecond and more for every event that is read.
    """
    condition, values = _key_condition(patterns)
    others = f"EXISTS (SELECT FROM unnest(other_keys) AS other (routing_key) WHERE {condition})"
    return f"(({condition}) OR (other_keys IS NOT NULL AND {others}))", [*values, *values]


def _key_condition(patterns: Sequence[str]) -> tuple[str, list[object]]:
    """Return the same condition as `routing_condition`, but only for the key in the column `routing_key`."""
    split = [pattern.split(".") for pattern in patterns]
    return (
        _of_types(split)
        or _each_by_itself(split, 1)
        # the patterns may be all combinations of whole types (`case.closed`, `evidence.requested`) with the other
        # parts, but not of single words
        or _each_by_itself(split, 2)
        or ("'.' || routing_key ~ %s", [f"^({'|'.join(map(filters.to_regex, patterns))})$"])
    )


def _of_types(split: Sequence[Sequence[str]]) -> tuple[str, list[object]] | None:
    """Return the same condition as `routing_condition`, for patterns that each take all events of a type
    (`case.closed.#`), as those of a service do."""
    if not split or any(list(words[2:]) != ["#"] or {ANY, "#"} & {*words[:2]} for words in split):
        return None
    has_no_empty_word = "strpos(routing_key || '.', '..') = 0"
    types = [".".join(words[:2]) for words in split]
    return f"{_word(0)} || '.' || {_word(1)} = ANY (%s) AND {has_no_empty_word}", [types]


def _each_by_itself(split: Sequence[Sequence[str]], words_of_first: int) -> tuple[str, list[object]] | None:
    """Return the same condition as `routing_condition`, for patterns that are all combinations of their parts. The
    first part has `words_of_first` words."""
    parts = [[".".join(words[:words_of_first]), *words[words_of_first:]] for words in split]
    columns = [list(dict.fromkeys(column)) for column in zip(*parts, strict=False)]
    is_product = len({*map(len, split)}) == 1 and prod(map(len, columns)) == len({*map(tuple, split)})
    words = [word for column in columns if column != [ANY] for part in column for word in part.split(".")]
    if not is_product or ANY in words or "#" in words:
        return None
    expressions = [
        " || '.' || ".join(map(_word, range(words_of_first))),
        *map(_word, range(words_of_first, len(split[0]))),
    ]
    tests = [
        f"{expression} <> ''" if column == [ANY] else f"{expression} = ANY (%s)"
        for expression, column in zip(expressions, columns, strict=True)
    ]
    return " AND ".join([*tests, f"{_word(len(split[0]))} = ''"]), [column for column in columns if column != [ANY]]


def _word(at: int) -> str:
    return f"split_part(routing_key, '.', {at + 1})"
