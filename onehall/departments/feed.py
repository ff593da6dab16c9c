"""Consumes the messages of one queue, and reconnects to the broker when the connection is lost.

A connection of pika responds to the broker's heartbeats only while a thread works on it. So the connection has its own
thread, and the broker does not close it even if a handler takes minutes. The handler runs in the application's thread,
which asks for the messages and also has the application's database connections. That thread never uses the connection
itself: it passes its calls to the connection's thread with `add_callback_threadsafe`.
"""

from __future__ import annotations

import logging
import threading
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from queue import SimpleQueue

import pika
from pika import exceptions
from pika.adapters.blocking_connection import BlockingChannel

from onehall.contracts.envelope import REPLAY_HEADER
from onehall.contracts.topology import is_suspicious
from onehall.departments.connecting import close, connect, parameters_of, text_of, user_of
from onehall.departments.credentials import ClientCredentials
from onehall.departments.errors import AccessRefused, BrokerUnreachable, BusError, QueueNotFound
from onehall.departments.renewal import Renewal, in_connection

# departments configure their logging by this released name
_LOG = logging.getLogger("departments.feed")
_POLL_SECONDS = 1.0
_RECONNECT_SECONDS = (0.2, 1.0, 2.0, 5.0)
_REFUSED_SECONDS = (1.0, 5.0, 15.0, 60.0)
"""The backoff between attempts to connect after the broker has refused access. The first delays are short, because a
broker that is still starting may also refuse. Later ones are long, because a person may have to give the access
first."""
_ACCESS_REFUSED, _NOT_FOUND = 403, 404


@dataclass(frozen=True, slots=True)
class Delivery:
    """One message that is not yet acknowledged, and the channel that delivered it.

    `replay` is set if the department has asked for a replay, and is the id of that request. `is_suspicious` is true if
    the broker has delivered the message often without an acknowledgement. `prefetch` is how many messages the channel
    may have at once. `taken_back` is set when the messages of the channel are requeued.
    """

    channel: BlockingChannel
    tag: int
    body: bytes
    replay: str | None
    is_suspicious: bool
    prefetch: int
    taken_back: threading.Event

    @property
    def is_current(self) -> bool:
        """Whether this consumer may still acknowledge the message. If not, the broker delivers the message again, maybe
        to another consumer."""
        return bool(self.channel.is_open) and not self.taken_back.is_set()


class Feed:
    """Reads the messages of `queue` until it is closed. The queue must exist, because a department's account may not
    make one.

    With `credentials` it signs in with access tokens, so `amqp_uri` must not contain an account.
    """

    def __init__(self, amqp_uri: str, queue: str, prefetch: int, credentials: ClientCredentials | None) -> None:
        self._parameters = parameters_of(amqp_uri, f"onehall-subscribe {queue}", credentials)
        self._credentials = credentials
        self._queue = queue
        self._max_prefetch = self._prefetch = prefetch
        self._deliveries: SimpleQueue[Delivery | None] = SimpleQueue()
        self._closing = threading.Event()
        self._finished = False
        self._error: Exception | None = None
        self._channel: BlockingChannel | None = None
        self._taken_back = threading.Event()
        self._abandoned: BlockingChannel | None = None
        self._thread = threading.Thread(target=self._run, name=f"feed {queue}", daemon=True)

    def open(self) -> None:
        """Connect and begin to read. Raises `BusError` if this fails. If the connection is lost later, there is no
        error: the feed connects again."""
        self._channel = self._consume()
        self._thread.start()

    def get(self) -> Delivery | None:
        """Wait for the next message and return it. Returns None after a call of `wake`. If the connection's thread has
        ended with an error, raises this error."""
        while True:
            delivery = self._deliveries.get()
            if self._error is not None:
                raise self._error
            if delivery is None:
                return None
            if delivery.is_suspicious and delivery.prefetch != 1 and delivery.is_current:
                self._requeue(delivery)
            if delivery.channel is not self._abandoned:
                return delivery

    def wake(self) -> None:
        """Make a waiting `get` return None. Any thread and any signal handler may call this."""
        self._deliveries.put(None)

    def acknowledge(self, delivery: Delivery) -> None:
        self._settle(delivery, partial(delivery.channel.basic_ack, delivery.tag))

    def reject(self, delivery: Delivery) -> None:
        """Send a message that cannot be handled to the dead-letter queue."""
        self._settle(delivery, partial(delivery.channel.basic_reject, delivery.tag, requeue=False))

    def close(self) -> None:
        """Send all acknowledgements, return the other messages to the queue, and close the connection."""
        self._closing.set()
        # the connection runs its callbacks in order, so `_finish` runs after all acknowledgements
        if self._channel is not None:
            in_connection(self._channel.connection, self._finish)
        self._thread.join()

    def _settle(self, delivery: Delivery, ack_or_reject: Callable[[], None]) -> None:
        def run() -> None:
            if not delivery.is_current:
                return
            if delivery.is_suspicious or delivery.prefetch == self._max_prefetch:
                ack_or_reject()
                return
            # this message was read alone. From now on, read many messages at a time again. First cancel the consumers,
            # because otherwise the broker would send one more message after the acknowledgement. That message would
            # return to the queue behind later ones. Cancel the oldest consumer last: it is the one that gets messages,
            # and after it the next would
            for consumer in reversed(delivery.channel.consumer_tags):
                delivery.channel.basic_cancel(consumer)
            ack_or_reject()
            self._prefetch = self._max_prefetch
            delivery.taken_back.set()

        in_connection(delivery.channel.connection, run)

    def _requeue(self, delivery: Delivery) -> None:
        """Return this message and all later ones to the queue, so that it is read alone the next time. The
        acknowledgements of earlier messages are sent first."""
        self._abandoned = delivery.channel
        self._prefetch = 1
        in_connection(delivery.channel.connection, delivery.taken_back.set)

    def _finish(self) -> None:
        self._finished = True

    def _run(self) -> None:
        try:
            self._read_and_reconnect()
        except Exception as error:
            # catch every error, because otherwise the thread that waits for messages would wait for ever
            self._error = error
            if self._channel is not None:
                close(self._channel.connection)
            self.wake()

    def _read_and_reconnect(self) -> None:
        while not self._closing.is_set():
            if self._channel is None:
                self._channel = self._reconnect()
            else:
                self._read(self._channel)
                self._channel = None
        if self._channel is not None:
            # a connection was made while `close` was called
            close(self._channel.connection)

    def _read(self, channel: BlockingChannel) -> None:
        connection, prefetch = channel.connection, self._prefetch
        reason = "it ended"
        try:
            while channel.is_open and not self._taken_back.is_set() and not self._finished:
                connection.process_data_events(time_limit=_POLL_SECONDS)
        except exceptions.AMQPError as error:
            reason = text_of(error)
        close(connection)
        if self._prefetch != prefetch:
            _LOG.info(
                "now reading %d events at once from %s: one that comes back often is read alone",
                self._prefetch,
                self._queue,
            )
        elif not self._closing.is_set():
            _LOG.warning("lost the connection to %s (%s); connecting again", self._queue, reason)

    def _reconnect(self) -> BlockingChannel | None:
        """Try to connect, with backoff, until it works or until `close` is called. Return the new channel, or None
        after `close`. Each reason for a failure is logged only once in a row."""
        pause, failures, last_logged = _RECONNECT_SECONDS[0], 0, ""
        while not self._closing.wait(pause):
            try:
                channel = self._consume()
            except BusError as error:
                if str(error) != last_logged:
                    last_logged = str(error)
                    _LOG.warning("%s; trying again until it works", last_logged)
                pauses = _REFUSED_SECONDS if isinstance(error, AccessRefused) else _RECONNECT_SECONDS
                pause = pauses[min(failures, len(pauses) - 1)]
                failures += 1
            else:
                _LOG.warning("reading %s", self._queue)
                return channel
        return None

    def _consume(self) -> BlockingChannel:
        token = self._credentials.fetch_token() if self._credentials else None
        connection = connect(self._parameters, token)
        taken_back = self._taken_back = threading.Event()
        try:
            channel = connection.channel()
            # do not connect first with a second consumer and then end the old one: between the two, the queue may begin
            # to deliver to another client
            prefetch = self._prefetch
            channel.basic_qos(prefetch_count=prefetch)
            # from version 4.3 on, RabbitMQ leaves the channel open if a message was not acknowledged in time. It
            # cancels the consumer and gives its messages to the next one, which may be the one that `Renewal` has
            # started on the same channel
            channel.add_on_cancel_callback(lambda _: taken_back.set())
            consume = partial(channel.basic_consume, self._queue, partial(self._on_message, taken_back, prefetch))
            consume()
        except exceptions.AMQPError as error:
            close(connection)
            raise _refusal(self._queue, user_of(self._parameters), error) from error
        if self._credentials is not None and token is not None:
            Renewal(channel, consume, self._credentials.fetch_token, token)
        return channel

    def _on_message(
        self,
        taken_back: threading.Event,
        prefetch: int,
        channel: BlockingChannel,
        method: pika.spec.Basic.Deliver,
        properties: pika.BasicProperties,
        body: bytes,
    ) -> None:
        headers = properties.headers or {}
        often = is_suspicious(bool(method.redelivered), headers)
        tag, replay = method.delivery_tag or 0, headers.get(REPLAY_HEADER)
        self._deliveries.put(Delivery(channel, tag, body, replay, often, prefetch, taken_back))


def _refusal(queue: str, user: str, error: exceptions.AMQPError) -> BusError:
    code = getattr(error, "reply_code", 0)
    if code == _NOT_FOUND:
        return QueueNotFound(f"there is no queue {queue!r}: check the names of the department and the subscription")
    if code == _ACCESS_REFUSED:
        return AccessRefused(
            f"{user!r} may not read queue {queue!r}, only queues of its own department or organisation"
        )
    return BrokerUnreachable(f"reading queue {queue!r} failed: {text_of(error)}")
