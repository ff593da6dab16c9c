"""The AMQP channel for replays, which sends events from the history to one queue only. They go through the queue's own
exchange, named `back`."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from concurrent.futures import Future
from typing import Any

import pika
from pika.exceptions import AMQPConnectionError

from chassis.relay.batch_publish import Connection
from chassis.relay.outbox_model import Row
from chassis.relay.publisher_confirms import Confirms


class QueueLost(Exception):
    """Raised when a queue does not exist: the broker has returned a message that was sent to this queue only. The
    argument is the queue's name."""


class ReplayChannel:
    """Sends events from the history to one queue, one batch at a time. It runs on the publisher's event loop. `fail` is
    called with an error that must end publishing."""

    def __init__(self, fail: Callable[[BaseException], None]) -> None:
        self._fail = fail
        self._in_flight: Confirms[Row] = Confirms()
        self._batch: Future[None] = Future()
        self._queue = ""
        self._is_lost = False

    def open(self, connection: Connection, channel: Any) -> None:
        self._connection = connection
        self._channel = channel

    def send(self, batch: Future[None], queue: str, rows: Sequence[Row], replay: str | None) -> None:
        """Send a batch of at least one event to a queue. The future `batch` is done when the broker has confirmed all
        of them. It fails with `QueueLost` if the queue does not exist."""
        self._batch, self._queue, self._is_lost = batch, queue, False
        for row in rows:
            self._in_flight.add(row)
        self._connection.publish_to(self._channel, queue, rows, replay)

    def abandon(self, error: BaseException) -> None:
        if not self._batch.done():
            self._batch.set_exception(error)

    def on_confirm(self, frame: Any) -> None:
        method = frame.method
        if isinstance(method, pika.spec.Basic.Nack):
            self._fail(AMQPConnectionError("the broker refused an event of a replay, which goes on from before it"))
            return
        self._in_flight.take(method.delivery_tag, method.multiple)
        if self._in_flight:
            return
        if self._is_lost:
            self._batch.set_exception(QueueLost(self._queue))
        else:
            self._batch.set_result(None)

    def on_return(self, *_: object) -> None:
        """Remember that the broker has returned a message, because its queue does not exist. The broker still confirms
        the same message after this."""
        self._is_lost = True
