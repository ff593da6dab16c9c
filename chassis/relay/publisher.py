"""Publishes the events in the outbox table while this relay is the leader.

Each event takes four steps:

1. It is *read* from the outbox, the oldest first.
2. It is *published*, and is then in flight. Hundreds of events are in flight at once.
3. The broker *confirms* it.
4. It is *marked* as sent, and gets its position in the history.

Only a confirmed event is marked, so none is lost: after a failure, the next leader sends all unmarked events again.
The steps run on one `EventLoop`, so they need no locks.
"""

from __future__ import annotations

import threading
from collections.abc import Sequence
from concurrent.futures import Future
from typing import Any

import pika
from pika.exceptions import AMQPConnectionError

from chassis.observability import dependency_health, metrics
from chassis.relay.backlog_monitor import BacklogMonitor
from chassis.relay.event_loop import EventLoop
from chassis.relay.outbox_model import Row
from chassis.relay.publish_spans import PublishSpans
from chassis.relay.publisher_confirms import Confirms
from chassis.relay.replay_channel import ReplayChannel
from chassis.relay.store import OutboxListener, OutboxStore
from chassis.relay.subscription_traffic import SubscriptionTraffic
from chassis.util import failpoints
from onehall.contracts import topology

WINDOW = 1000
"""How many published messages may wait for the broker's confirmation at the same time."""

BATCH = 500
"""How many rows are read from the database at a time. About as many are marked at a time."""

POLL_SECONDS = 5.0
"""How often the relay reads the outbox table without a notification of new rows. Usually a notification wakes it, but
one may be lost with its connection."""

PAUSE_EACH = 0.015
MAX_PAUSE = 0.05
"""The pause after a read, in seconds: for each further transaction whose events it has found, and at most. A batch
costs the relay, the broker and the consumers little more than one event does."""

_ENDED = AMQPConnectionError("the term as leader has ended")


def pause_after(rows: Sequence[Row]) -> float:
    """Return for how many seconds new events are collected after these were read.

    There is no pause while the relay keeps up with single commits, nor while it works off a backlog. Below 66 commits
    a second, each pause is shorter than the one before.
    """
    if not rows or len(rows) == BATCH:
        return 0.0
    # the events of a transaction have the same time
    transactions = len({row.created_at for row in rows})
    return min(MAX_PAUSE, (transactions - 1) * PAUSE_EACH)


class Publisher:
    """Publishes the events of the service `source`, for one term as leader."""

    def __init__(self, source: str, amqp_uri: str, store: OutboxStore, listener: OutboxListener) -> None:
        self.position = store.last_position()
        """The position in the history of the last event that was marked."""
        self.traffic = SubscriptionTraffic()
        """Counts the events for each subscription. Each check of the queues replaces it."""
        self.ready = threading.Event()
        """This is set when publishing begins, and also when it has ended, so that nobody waits for ever."""

        self._may_have_unread = True
        self._is_reading = False
        self._is_collecting = False
        self._in_flight: Confirms[Row] = Confirms()
        self._confirmed: list[Row] = []
        self._marking: list[Row] = []
        self._paused: Future[int] | None = None

        self._source = source
        self._exchange = topology.exchange(source)
        self._store = store
        self._listener = listener
        self._listener_socket = listener.fileno()
        self._spans = PublishSpans()
        self._loop = EventLoop(amqp_uri, on_open=self._on_connection_open)
        self._replay_channel = ReplayChannel(self._loop.fail)

    def run(self) -> None:
        """Publish until `stop` is called. If the broker or the database fails, raise its error."""
        try:
            self._loop.run()
        finally:
            self._abandon()
        if self._loop.error is not None:
            raise self._loop.error

    # The four steps

    def _advance(self) -> None:
        """Begin whatever can be done now. Each step calls this when it has finished."""
        if self._loop.is_ending:
            return
        if self._can_read():
            self._read()
        if self._can_mark():
            self._mark()
        if self._paused is not None and self._is_drained():
            self._notify_paused(self._paused)

    def _can_read(self) -> bool:
        if self._is_reading or self._is_collecting or self._paused is not None:
            return False
        return self._may_have_unread and self._has_room_for_batch()

    def _has_room_for_batch(self) -> bool:
        return len(self._in_flight) + BATCH <= WINDOW

    def _read(self) -> None:
        self._may_have_unread = False
        self._is_reading = True
        # Until they are marked, these rows look unsent to the database.
        under_way = [row.id for row in (*self._in_flight.items(), *self._confirmed, *self._marking)]
        self._loop.in_database(self._store.read, under_way, BATCH, then=self._publish)

    def _publish(self, rows: list[Row]) -> None:
        self._is_reading = False
        for row in rows:
            self._in_flight.add(row)
        self._spans.start(rows)
        self._loop.connection.publish(self._channel, self._exchange, rows)
        if len(rows) == BATCH:
            self._may_have_unread = True
        if seconds := pause_after(rows):
            self._collect(seconds)
        self._advance()

    def _collect(self, seconds: float) -> None:
        """Read nothing for a while. Notifications wait in their socket, so that each commit does not wake the relay."""
        self._is_collecting = True
        self._loop.stop_watching(self._listener_socket)
        self._loop.call_later(seconds, self._end_collecting)

    def _end_collecting(self) -> None:
        self._is_collecting = False
        self._loop.call_when_readable(self._listener_socket, self._on_notification)
        self._advance()

    def _on_confirm(self, frame: Any) -> None:
        method = frame.method
        if isinstance(method, pika.spec.Basic.Nack):
            self._loop.fail(AMQPConnectionError("the broker refused an event; all unconfirmed ones are sent again"))
            return
        confirmed = self._in_flight.take(method.delivery_tag, method.multiple)
        self._confirmed += confirmed
        self._spans.end(confirmed)
        self._advance()

    def _on_return(self, *_: object) -> None:
        """The broker returns an event if no queue is bound for its type, and confirms it all the same."""
        metrics.relay_unroutable.labels(self._source).inc()

    def _can_mark(self) -> bool:
        """One batch is marked at a time, because its positions follow those of the batch before it."""
        if self._marking or not self._confirmed:
            return False
        return len(self._confirmed) >= BATCH or not self._in_flight

    def _mark(self) -> None:
        self._marking = self._confirmed
        self._confirmed = []
        self._loop.in_database(self._save_marks, self._marking, then=self._on_marked)

    def _save_marks(self, rows: list[Row]) -> int:
        failpoints.reach("relay.confirmed")
        self._store.mark(rows, self.position + 1)
        return len(rows)

    def _on_marked(self, count: int) -> None:
        self.traffic.count(self._marking)
        self._marking = []
        dependency_health.mark_up(dependency_health.BROKER)
        self.position += count
        metrics.relay_published.labels(self._source).inc(count)
        self._advance()

    # Starting, and waking up for new events

    def _on_connection_open(self) -> None:
        self._loop.open_channel(self._on_confirm, self._on_return, then=self._on_channel_open)

    def _on_channel_open(self, channel: Any) -> None:
        self._channel = channel
        replays = self._replay_channel
        self._loop.open_channel(replays.on_confirm, replays.on_return, then=self._on_replay_channel_open)

    def _on_replay_channel_open(self, channel: Any) -> None:
        self._replay_channel.open(self._loop.connection, channel)
        self._loop.call_when_readable(self._listener_socket, self._on_notification)
        self.ready.set()
        self._poll()
        BacklogMonitor(self._source, self._store, self._loop).measure()

    def _on_notification(self, *_: object) -> None:
        try:
            self._listener.drain()
        except Exception as error:
            self._loop.fail(error)
            return
        self._wake()

    def _poll(self) -> None:
        """Polling also shows that the connection to the database was lost while nothing happened."""
        self._wake()
        self._loop.call_later(POLL_SECONDS, self._poll)

    def _wake(self) -> None:
        self._may_have_unread = True
        self._advance()

    # Ending. Signal handlers and other threads may call `stop` and `fail`

    def stop(self) -> None:
        self._loop.call_soon(self._loop.end)

    def fail(self, error: BaseException) -> None:
        """Stop publishing because of an error in another thread. `run` then raises this error."""
        self._loop.call_soon(lambda: self._loop.fail(error))

    @property
    def last_db_response(self) -> float:
        """The monotonic time at which the database last responded. The health check reads it."""
        return self._loop.last_db_response

    def _abandon(self) -> None:
        """Fail each future for which another thread waits, because nothing will complete it now."""
        self.ready.set()
        self._replay_channel.abandon(_ENDED)
        self._spans.abandon(self._loop.error or _ENDED)
        if self._paused is not None and not self._paused.done():
            self._paused.set_exception(_ENDED)

    # For the maintenance thread, which replays past events and changes queues. Each future fails when the term ends

    @property
    def is_busy(self) -> bool:
        """Whether more new events wait than can be published at once. Replays then slow down."""
        return self._may_have_unread and not self._has_room_for_batch()

    def send(self, queue: str, rows: Sequence[Row], replay: str | None) -> Future[None]:
        """Send events from the history to one queue only, as `ReplayChannel.send` describes.

        If somebody has asked to get these events again, the messages carry the id `replay` of this request.
        """
        batch: Future[None] = Future()

        def on_loop() -> None:
            if self._loop.is_ending:
                batch.set_exception(_ENDED)
            else:
                self._replay_channel.send(batch, queue, rows, replay)

        self._loop.call_soon(on_loop)
        return batch

    def pause(self) -> Future[int]:
        """Publish no new events until `resume` is called. The future is done when all published events are confirmed
        and marked. Its result is the position of the last one."""
        paused: Future[int] = Future()

        def on_loop() -> None:
            if self._loop.is_ending:
                paused.set_exception(_ENDED)
            else:
                self._paused = paused
                self._advance()

        self._loop.call_soon(on_loop)
        return paused

    def resume(self) -> None:
        def on_loop() -> None:
            self._paused = None
            self._wake()

        self._loop.call_soon(on_loop)

    def _is_drained(self) -> bool:
        return not (self._is_reading or self._in_flight or self._confirmed or self._marking)

    def _notify_paused(self, paused: Future[int]) -> None:
        """First the database must respond on the leader's connection. A relay that has lost this connection is not the
        leader any more, and must not change queues or bindings."""

        def resolve(position: int) -> None:
            if not paused.done():
                paused.set_result(position)

        self._loop.in_database(self._store.last_position, then=resolve)
