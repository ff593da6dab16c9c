"""The event consumer of a Nameko service: reads its events from RabbitMQ, and calls the handler of each. There is one
queue for each service that publishes events.

Nameko's own event handlers lose a message if a handler raises or if the body cannot be read, and its publisher hangs if
the broker freezes. So this is our own consumer, based on kombu's mixin. It acknowledges an event after the commit. It
sends failed events to retry queues, and then to the dead-letter queue.

Events that come within a moment share a transaction. If one of them fails, each gets its own.

It publishes on the connection from which it reads, because the heartbeats of this connection notice a frozen broker.

A suspected poison message must be fetched alone, but RabbitMQ cannot change the prefetch of a running consumer. So we
peek at one event first, and let a second consumer fetch the others. The departments' library reconnects instead,
because switching consumers would activate a standby subscriber.
"""

from __future__ import annotations

import functools
import logging
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from amqp.basic_message import Message as AmqpMessage
from amqp.exceptions import AccessRefused
from kombu import Queue
from kombu.message import Message
from nameko.exceptions import ContainerBeingKilled
from nameko.extensions import Entrypoint, SharedExtension

from chassis.messaging import inbox, retry_headers
from chassis.messaging.amqp_channel import ConfirmingChannel, ResilientConsumer
from chassis.messaging.kombu_connection import Connection
from chassis.observability import dependency_health, metrics
from chassis.runtime.extensions import HttpServer, ServiceDatabase
from chassis.util import clock, failpoints
from chassis.util.batching import Batcher
from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE, Envelope, UnreadableEvent
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

ANY_OTHER = "*"
Settle = Callable[[Any, Any, Any], tuple[Any, Any]]
"""A function that is called when a Nameko worker has ended. It gets the worker, its result and its error."""

PREFETCH = 30
"""How many events a queue delivers before we acknowledge one. As many may share a transaction."""

_DEAD = "dead"
_CONFLICT_ERROR = "SequenceConflict"
_WAIT_SECONDS = 1.0
_STALLED_SECONDS = 120.0
"""After this time, the handler of an event counts as stuck, and the process as unhealthy. A database statement may take
far less time."""


class ReceivedEvent(NamedTuple):
    """An event that was read from a queue, with its message. The message must be acknowledged when the event was
    handled."""

    queue: topology.Queue
    message: Message
    envelope: Envelope


class EventConsumer(SharedExtension, ResilientConsumer):
    """Reads the queues of a service, on a connection of its own, and has each event handled."""

    http = HttpServer()
    database = ServiceDatabase()

    def __init__(self) -> None:
        super().__init__()
        self._entrypoints: dict[str, Entrypoint] = {}
        self._at_once: set[str] = set()
        self._stopping = False
        self._channels: dict[str, ConfirmingChannel] = {}
        self._last_iteration = time.monotonic()
        self._in_flight: dict[Message, float] = {}

    def setup(self) -> None:
        service = self.container.service_name
        self.queues = [topology.service_queue(service, source) for source in topology.SUBSCRIPTIONS.get(service, ())]
        self.connection = Connection(
            self.container.config["AMQP_URI"], heartbeat=self.container.config["HEARTBEAT"], connect_timeout=5
        )
        self._batcher = Batcher(self._handle, PREFETCH, self._in_greenlet)
        for queue in self.queues:
            metrics.consumer_events.labels(service, queue.source, _DEAD)
        self.http.add_check("/healthz", self.is_alive)
        # `identity` counts as ready while it waits for a queue that the relay of a new version declares, because people
        # must be able to sign in
        may_wait = service == topology.ACCESS_LOG or not self.queues
        self.http.add_check("/readyz", lambda: self.is_consuming or may_wait or self._waits_for_staff())

    def _waits_for_staff(self) -> bool:
        """Whether all queues are being read except the one with changes of staff. Then the service counts as ready
        anyway: cases are handled even while that queue waits for the relay (the process that publishes events) of a new
        version."""
        missing = {queue.name for consumer in self._unread for queue in consumer.queues}
        return missing == {topology.service_queue(self.container.service_name, "identity").name}

    def register_batch_handler(self, entrypoint: Entrypoint) -> None:
        """Set the entrypoint for the method that handles a batch of events in one transaction."""
        self._batch_entrypoint = entrypoint

    def register(self, entrypoint: Entrypoint, types: tuple[str, ...], *, at_once: bool) -> None:
        self._entrypoints |= dict.fromkeys(types, entrypoint)
        self._at_once |= set(types if at_once else ())

    def start(self) -> None:
        if self.queues:
            self._thread = self.container.spawn_managed_thread(self.run)

    def stop_consuming(self) -> None:
        """Read no more messages. Events that are being handled are still finished and acknowledged before `stop`."""
        self._stopping = True

    def stop(self) -> None:
        self.should_stop = True
        if self.queues:
            self._thread.wait()

    def is_alive(self) -> bool:
        """Whether the process is healthy: the loop that reads messages runs, or keeps trying to reach the broker, and
        no event is stuck."""
        oldest = min((self._last_iteration, *self._in_flight.values()))
        return not self.queues or time.monotonic() - oldest < _STALLED_SECONDS

    # kombu's hooks

    def on_channel(self, queue: str, channel: Any) -> None:
        self._channels[queue] = ConfirmingChannel(channel)

    def get_consumers(self, consumer: Callable[..., Any], channel: Any) -> list[Any]:
        self._in_flight.clear()
        readers = [consumer(queues=[Queue(queue.name, no_declare=True)], prefetch_count=1) for queue in self.queues]
        for queue, reader in zip(self.queues, readers, strict=True):
            reader.on_message = functools.partial(self._on_first, queue, reader)
        return readers

    def consume(self, *args: Any, **kwargs: Any) -> Iterator[None]:
        """kombu retries after a refused password, but does not call `on_connection_error` for it."""
        try:
            yield from super().consume(*args, **kwargs)
        except AccessRefused:
            dependency_health.mark_down(dependency_health.BROKER, "no-permission")
            raise

    def on_iteration(self) -> None:
        self._last_iteration = time.monotonic()
        dependency_health.mark_up(dependency_health.BROKER)
        self.read_missing()

    def on_connection_error(self, exc: Exception, interval: float) -> None:
        self._last_iteration = time.monotonic()
        dependency_health.mark_down(dependency_health.BROKER, dependency_health.error_code_of(exc))
        log.warning("no connection to the broker (%s); trying again in %s s", type(exc).__name__, interval)

    # from message to worker

    def _on_first(self, queue: topology.Queue, reader: Any, message: Message) -> None:
        """Handle the first message from a queue. At first the broker sends only one, and from now on `PREFETCH`.
        But if this message may have crashed a process before, it is handled alone."""
        if not topology.is_suspicious(message.delivery_info["redelivered"], message.headers):
            reader.on_message = functools.partial(self._on_message, queue)
            self._channel_of(message).set_prefetch(reader, PREFETCH)
        self._on_message(queue, message)

    def _on_message(self, queue: topology.Queue, message: Message) -> None:
        self._channel_of(message).track(message)
        if not self._stopping:
            self.container.spawn_managed_thread(functools.partial(self._receive, queue, message), identifier=queue.name)

    def _receive(self, queue: topology.Queue, message: Message) -> None:
        try:
            envelope = Envelope.from_json(message.body)
        except UnreadableEvent as error:
            if _is_external(message):
                self._drop(queue, message, "unreadable")
            else:
                log.error("an event in the queue %s cannot be read and becomes a dead letter: %s", queue.name, error)  # noqa: TRY400
                self._dead_letter(queue, message)
            return
        if envelope.source != queue.source or _has_forged_sender(message, envelope):
            self._drop(queue, message, "forged")
        elif queue.is_from_outside:
            # the sender is outside the platform, and its id would appear in our logs and in events to others
            self._spawn(ReceivedEvent(queue, message, replace(envelope, correlationid=None)))
        else:
            self._spawn(ReceivedEvent(queue, message, envelope))

    def _spawn(self, received: ReceivedEvent) -> None:
        if received.envelope.type in self._at_once:
            self._handle_alone(received)
        else:
            self._in_flight[received.message] = time.monotonic()
            self._batcher.add(received)

    def _in_greenlet(self, function: Callable[[], None]) -> None:
        self.container.spawn_managed_thread(function, identifier="events")

    def _entrypoint_of(self, envelope: Envelope) -> Entrypoint:
        return self._entrypoints.get(envelope.type) or self._entrypoints[ANY_OTHER]

    def _handle(self, events: Sequence[ReceivedEvent]) -> None:
        if len(events) == 1:
            self._handle_alone(events[0])
            return
        # each event locks its subject, and sorted events cannot deadlock with another batch. Handlers that lock more
        # rows do so at the end (`chassis.db.database.at_end`), or are marked `at_once`
        events = sorted(events, key=lambda received: _sort_key(received.envelope))
        handlers = [(self._entrypoint_of(received.envelope).method_name, received.envelope) for received in events]
        self._run_worker(self._batch_entrypoint, handlers, {}, functools.partial(self._settle_batch, events))

    def _handle_alone(self, received: ReceivedEvent) -> None:
        self._in_flight[received.message] = time.monotonic()
        envelope = received.envelope
        context = {"correlation_id": envelope.correlationid, "traceparent": envelope.traceparent}
        self._run_worker(self._entrypoint_of(envelope), envelope, context, functools.partial(self._settle, *received))

    def _run_worker(self, entrypoint: Entrypoint, argument: object, context: dict[str, Any], settle: Settle) -> None:
        try:
            self.container.spawn_worker(entrypoint, (argument,), {}, context_data=context, handle_result=settle)
        except ContainerBeingKilled:
            log.info("this process is ending; another replica gets its events")

    # from worker to message

    def _settle_batch(
        self, events: Sequence[ReceivedEvent], worker: Any, receipts: Any, exc_info: Any
    ) -> tuple[Any, Any]:
        if exc_info is None:
            self._finish(events, receipts)
            return receipts, exc_info
        for received in events:
            if isinstance(exc_info[1], ServiceUnavailable):
                self._settle(*received, worker, None, exc_info)
            else:
                # in another greenlet, because this one still counts as one of the service's workers
                self._in_greenlet(functools.partial(self._handle_alone, received))
        return receipts, exc_info

    def _settle(
        self, queue: topology.Queue, message: Message, envelope: Envelope, _: Any, result: Any, exc_info: Any
    ) -> tuple[Any, Any]:
        if exc_info is None:
            self._finish([ReceivedEvent(queue, message, envelope)], [result])
        elif isinstance(exc_info[1], ServiceUnavailable):
            self._wait(queue, message, envelope)
        else:
            self._retry(queue, message, type(exc_info[1]).__name__)
        self._in_flight.pop(message, None)
        return result, exc_info

    def _finish(self, events: Sequence[ReceivedEvent], receipts: Sequence[inbox.Receipt]) -> None:
        """Acknowledge events whose transaction is committed. All events of a channel are acknowledged at once."""
        handled: defaultdict[ConfirmingChannel, list[Message]] = defaultdict(list)
        for received, receipt in zip(events, receipts, strict=True):
            failpoints.reach(f"committed.{received.envelope.type}")
            if receipt.successor is not None:
                self.send_back(receipt.successor)
            if receipt.outcome is inbox.Outcome.CONFLICT:
                self._dead_letter_conflict(received)
            else:
                handled[self._channel_of(received.message)].append(received.message)
        for channel, messages in handled.items():
            channel.ack(*messages)
        now = clock.now()
        for (queue, message, envelope), receipt in zip(events, receipts, strict=True):
            self._in_flight.pop(message, None)
            self._count(queue, receipt.outcome)
            if receipt.outcome is inbox.Outcome.DONE:
                # an event from outside may have a time in the future, because the sender's clock is ahead
                lag = max(0.0, (now - envelope.time).total_seconds())
                metrics.consumer_lag_seconds.labels(self.container.service_name, queue.source).observe(lag)

    def _wait(self, queue: topology.Queue, message: Message, envelope: Envelope) -> None:
        """Handle an event again later, because the database is down or another transaction has locked a row.

        The event has not caused this, so it does not count as an attempt. Until then, the event keeps its place in the
        queue but occupies no worker. It is handled alone, so that it does not delay other events.
        """
        self._later(queue, message, functools.partial(self._handle_alone, ReceivedEvent(queue, message, envelope)))

    def _later(self, queue: topology.Queue, message: Message, action: Callable[[], None]) -> None:
        def again() -> None:
            time.sleep(_WAIT_SECONDS)
            # if the connection was lost, the broker has already given the message to another consumer
            if not self._stopping and self._channel_of(message).is_open:
                action()

        self.container.spawn_managed_thread(again, identifier=queue.name)

    def _retry(self, queue: topology.Queue, message: Message, error: str) -> None:
        # only a message from a retry queue has had attempts. In other messages, somebody outside may have written this
        # header
        is_retry = message.delivery_info["exchange"] == queue.back
        attempt = message.headers.get(retry_headers.ATTEMPT, 0) if is_retry else 0
        if attempt >= len(topology.RETRY_DELAYS):
            self._dead_letter(queue, message, error)
        else:
            self._try_again(queue, message, attempt + 1, error)
            self._count(queue, "retried")

    def _try_again(self, queue: topology.Queue, message: Message, attempt: int, error: str | None) -> None:
        # the broker refuses the message while the relay has not restored a lost queue. Until then we keep the message
        # unacknowledged
        once_more = functools.partial(self._try_again, queue, message, attempt, error)
        later = functools.partial(self._later, queue, message, once_more)
        self._move(queue, message, queue.retry(topology.RETRY_DELAYS[attempt - 1]), attempt, error, later)

    def _dead_letter(self, queue: topology.Queue, message: Message, error: str | None = None) -> None:
        if queue.is_from_outside:
            # if the dead-letter queue is full, the event repeats its last attempt until there is room
            last = functools.partial(self._try_again, queue, message, len(topology.RETRY_DELAYS), error)
            self._move(queue, message, queue.dead, len(topology.RETRY_DELAYS) if error else 0, error, last)
        else:
            self._channel_of(message).reject(message)
        self._count(queue, _DEAD)

    def _dead_letter_conflict(self, received: ReceivedEvent) -> None:
        """A conflict is not retried: once a later event has moved the cursor, it would pass for a duplicate."""
        queue, message, envelope = received
        log.error(
            "event %s has the sequence of another one and becomes a dead letter: the database of %s has lost commits",
            envelope.id,
            queue.source,
        )
        reject = functools.partial(self._channel_of(message).reject, message)
        self._move(queue, message, queue.dead, 0, _CONFLICT_ERROR, refused=reject)

    def _move(
        self,
        queue: topology.Queue,
        message: Message,
        to: str,
        attempt: int,
        error: str | None,
        refused: Callable[[], None],
    ) -> None:
        """Move a message to another queue that belongs to its queue: a retry queue, or the dead letters. Only the body
        is kept, and none of the headers and properties."""
        channel = self._channel_of(message)
        moved = _persistent(message.body, attempt, error)
        channel.publish(moved, queue.back, to, confirmed=lambda: channel.ack(message), refused=refused)

    def _drop(self, queue: topology.Queue, message: Message, reason: str) -> None:
        """Remove a message from its queue without handling it. This is for unreadable or forged messages from outside
        the platform. They must not become dead letters: an operator could send them to the queue again, and the broker
        would then not check the sender."""
        log.error(
            "an event from outside the platform, sent as %s, was deleted because it is %s",
            message.delivery_info["routing_key"],
            reason,
        )
        self._channel_of(message).ack(message)
        self._count(queue, reason)

    def send_back(self, envelope: Envelope) -> None:
        """Put a parked event back into its queue, because the event for which it had to wait was handled. Its row is
        deleted when the broker has confirmed it."""

        def forget() -> None:
            self.container.spawn_managed_thread(functools.partial(self._unpark, envelope), identifier="unpark")

        def leave() -> None:
            log.info("parked event %s could not be put back into its queue; trying again later", envelope.id)

        queue = topology.service_queue(self.container.service_name, envelope.source)
        if channel := self._channels.get(queue.name):
            message = _persistent(envelope.to_json(), 0)
            channel.publish(message, queue.back, queue.name, confirmed=forget, refused=leave)

    def _unpark(self, envelope: Envelope) -> None:
        try:
            with self.database.database.transaction() as session:
                inbox.unpark(session, envelope)
        except ServiceUnavailable:
            log.info(
                "parked event %s is in its queue again, but also still a row: it comes twice, and is handled once",
                envelope.id,
            )

    def _channel_of(self, message: Message) -> ConfirmingChannel:
        """Return the channel that has delivered a message. It must also be acknowledged there, because its delivery tag
        has no meaning on another channel."""
        channel: ConfirmingChannel = message.channel.confirming
        return channel

    def _count(self, queue: topology.Queue, outcome: str) -> None:
        metrics.consumer_events.labels(self.container.service_name, queue.source, outcome).inc()


def _sort_key(envelope: Envelope) -> tuple[str, str, int]:
    return envelope.source, envelope.subject, envelope.sequence


def _is_external(message: Message) -> bool:
    """Whether somebody outside the platform has published this message. Messages from a retry queue were checked
    before, and nobody outside can write there."""
    return bool(message.delivery_info["exchange"] == topology.exchange(topology.ANSWERS))


def _has_forged_sender(message: Message, envelope: Envelope) -> bool:
    """Whether an event from outside the platform names a false sender. The routing key of the message has the true one,
    because the broker has checked it."""
    return _is_external(message) and message.delivery_info["routing_key"] != envelope.data.routing_key


def _persistent(body: str | bytes, attempt: int, error: str | None = None) -> AmqpMessage:
    headers: dict[str, object] = {retry_headers.ATTEMPT: attempt}
    if error is not None:
        headers[retry_headers.ERROR] = error
    return AmqpMessage(body, content_type=CONTENT_TYPE, delivery_mode=2, application_headers=headers)
