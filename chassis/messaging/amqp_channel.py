"""AMQP connections and channels on which a service both consumes and publishes, with publisher confirms.

Only one greenlet reads from a connection: the loop that drains it. The other greenlets only write, one at a time. The
broker's confirmations and returned messages arrive in that loop.
"""

from __future__ import annotations

import logging
import math
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from typing import Any

import amqp.connection
from amqp import spec
from amqp.basic_message import Message as AmqpMessage
from amqp.exceptions import AccessRefused, AMQPError, InternalError, NotFound
from amqp.serialization import PROPERTY_CLASSES, decode_properties_basic
from kombu.message import Message
from kombu.mixins import ConsumerMixin

from onehall.contracts.topology import DAMAGED_SECONDS

log = logging.getLogger(__name__)

# With this capability py-amqp reads from the connection at every publish, in the greenlet that publishes. The callback
# of a confirm would then run under the lock that this greenlet holds, and two readers could each get a part of a frame.
amqp.connection.Connection.negotiate_capabilities = amqp.connection.NEGOTIATE_CAPABILITIES | {
    "connection.blocked": False
}


def read_properties(content: bytes, offset: int) -> tuple[dict[str, Any], int]:
    """Read the properties of a message from the broker. The message may come from outside the platform.

    Return no properties if they are malformed, because py-amqp would end the loop that drains the connection. Drop
    `content_encoding` and `compression`, which our own messages do not need. py-amqp would decode the body by the first
    (for punycode this can take minutes), and kombu would unpack it by the second, before anybody has checked the
    message.
    """
    try:
        properties, end = decode_properties_basic(content, offset)
    except Exception as error:
        log.warning("the properties of a message are malformed and are ignored: %s", type(error).__name__)
        return {}, offset
    properties.pop("content_encoding", None)
    properties.get("application_headers", {}).pop("compression", None)
    return properties, end


PROPERTY_CLASSES[AmqpMessage.CLASS_ID] = read_properties

CONNECTION_ERRORS = (AMQPError, OSError, AttributeError)
"""The errors that writing on a lost connection can raise. AttributeError is among them, because a closed channel of
py-amqp has no connection object."""

_NUMBER = "x-publish"
_FIRST_WAIT_SECONDS = 0.5
_LONGEST_WAIT_SECONDS = 2
_MISSING_WAIT_SECONDS = 0.5
_READ_AHEAD_BYTES = 16_384

Callback = Callable[[], None]


def _read_ahead(transport: Any) -> None:
    """Let py-amqp read all that has arrived. It has a buffer, but would ask the socket nine times for a message."""
    receive = transport._quick_recv
    transport._quick_recv = lambda size: receive(max(size, _READ_AHEAD_BYTES))


@contextmanager
def in_one_packet(channel: Any) -> Iterator[None]:
    """Send what this `with` block writes at its end, so that the broker is woken once. Only Linux can do that."""
    if sys.platform != "linux":
        yield
        return
    connected = channel.connection.sock
    connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 1)
    try:
        yield
    finally:
        connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 0)


class ResilientConsumer(ConsumerMixin):
    """A loop that reads messages from queues, based on kombu. It reconnects quickly, and does not wait for a frozen
    broker to close the connection.

    It does not declare queues, and does not ask whether they exist, because RabbitMQ 4.3 requires the right to declare
    for this question. If a queue is missing, the broker closes the channel that wants to read it. So each queue has a
    channel of its own, and a missing queue is tried again while the others are read.

    If the files of a queue are damaged, the broker even closes the connection. So the others are read without this
    queue for a while.
    """

    is_consuming: bool = False
    """Whether all queues of the service are being read. It stays true while the broker is down, so that the process
    still counts as healthy."""

    _unread: tuple[Any, ...] = ()
    _next_attempt = 0.0
    _damaged: Mapping[str, float] = {}
    """For each queue that the broker could not open, when to try it again, on the monotonic clock."""

    def on_channel(self, queue: str, channel: Any) -> None:
        """Use the new channel on which `queue` will be read. Subclasses override this."""

    def on_missing_queue(self, connection: Any) -> None:
        """React to a queue that does not exist. This is called once for each such queue and connection. Subclasses
        override it."""

    def read_missing(self) -> None:
        """Try again to read the queues that did not exist before. A subclass calls this in `on_iteration`."""
        if self._unread and time.monotonic() >= self._next_attempt:
            self._unread = tuple(consumer for consumer in self._unread if not self._reads(consumer))
            self._next_attempt = time.monotonic() + _MISSING_WAIT_SECONDS
            self.is_consuming = not self._unread

    @contextmanager
    def establish_connection(self) -> Iterator[Any]:
        with self.create_connection() as connection:
            self._connect(connection)
            try:
                yield connection
            except connection.connection_errors:
                connection.collect()
                raise

    def _connect(self, connection: Any) -> None:
        def on_error(error: Exception, interval: float) -> None:
            self.is_consuming = True
            self.on_connection_error(error, interval)

        try:
            connection.ensure_connection(
                on_error,
                interval_start=_FIRST_WAIT_SECONDS,
                interval_step=_FIRST_WAIT_SECONDS,
                interval_max=_LONGEST_WAIT_SECONDS,
            )
        except AccessRefused:
            self.is_consuming = False
            raise
        _read_ahead(connection.connection.transport)
        # the service receives nothing until its queues are read
        self.is_consuming = False

    @contextmanager
    def _consume_from(self, *consumers: Any) -> Iterator[tuple[Any, ...]]:
        """Start to read the queues of these consumers. This replaces kombu's own method, in which a missing queue would
        end the connection, and with it the work on the other queues."""
        self._connection = consumers[0].channel.connection
        self._reported: set[str] = set()
        self._unread, self._next_attempt = consumers, 0.0
        with ExitStack() as reading:
            for consumer in consumers:
                reading.push(consumer)
            self.read_missing()
            yield consumers

    def _reads(self, consumer: Any) -> bool:
        (queue,) = consumer.queues
        if time.monotonic() < self._damaged.get(queue.name, 0):
            return False
        channel = self._connection.channel()
        self.on_channel(queue.name, channel)
        try:
            # `revive` reads the queues again that were read before, and `consume` those that were not
            consumer.revive(channel)
            consumer.consume()
        except (NotFound, AccessRefused) as error:
            channel.close()
            self._report_missing(queue.name, error)
            return False
        except InternalError:
            log.error("the broker cannot open the queue %s; the others are read without it", queue.name)  # noqa: TRY400
            self._damaged = {**self._damaged, queue.name: time.monotonic() + DAMAGED_SECONDS}
            raise
        return True

    def _report_missing(self, queue: str, error: AMQPError) -> None:
        if queue in self._reported:
            return
        if isinstance(error, AccessRefused):
            log.error("our account at the broker may not read the queue %s: check its permissions", queue)
        else:
            log.warning("the queue %s does not exist yet; waiting for it", queue)
            self.on_missing_queue(self._connection)
        self._reported.add(queue)


def _tag(message: Message) -> int:
    return int(message.delivery_tag)


class ConfirmingChannel:
    """A py-amqp channel that publishes with confirmations. Its methods raise no error if the connection is lost,
    because the broker delivers unfinished messages again."""

    def __init__(self, channel: Any) -> None:
        self._channel = channel
        # frames of two greenlets must not mix on the socket
        self._writing = threading.Lock()
        self._published = 0
        self._returned: set[int] = set()
        self._waiting: dict[int, tuple[Callback, Callback]] = {}
        self._unsettled: set[int] = set()
        """The delivery tags of messages that are neither acknowledged nor refused."""
        # a message knows the channel that delivered it, and finds this object through the channel
        channel.confirming = self
        channel.confirm_select()
        channel.events["basic_return"].add(self._on_return)
        channel.events["basic_ack"].add(lambda tag, multiple: self._settle(tag, multiple, confirmed=True))
        channel.events["basic_nack"].add(lambda tag, multiple: self._settle(tag, multiple, confirmed=False))

    @property
    def is_open(self) -> bool:
        return bool(self._channel.is_open)

    def publish(
        self, message: AmqpMessage, exchange: str, queue: str, *, confirmed: Callback, refused: Callback
    ) -> None:
        """Send a message to one queue, which is bound to `exchange` by its name.

        `confirmed` is called when the broker has the message. `refused` is called if the broker could not take it, or
        if the queue does not exist. If the connection is lost, neither is called.
        """
        with self._ignoring_connection_loss():
            self._published += 1
            self._waiting[self._published] = (confirmed, refused)
            message.properties["application_headers"][_NUMBER] = self._published
            self._channel.basic_publish(message, exchange=exchange, routing_key=queue, mandatory=True)

    def set_prefetch(self, consumer: Any, prefetch: int) -> None:
        """Let a kombu consumer have up to `prefetch` messages that are not acknowledged yet.

        The consumer is cancelled and started again, because the broker reads this number only at the start. We do not
        wait for replies, because a frozen broker would then block the loop that notices it.
        """
        (queue,) = consumer.queues
        with self._ignoring_connection_loss():
            for tag in consumer._active_tags.values():
                self._channel.basic_cancel(tag, nowait=True)
            consumer._active_tags.clear()
            self._channel.send_method(spec.Basic.Qos, "lBb", (0, prefetch, False))
            consumer._basic_consume(queue)

    def track(self, message: Message) -> None:
        """Remember that a message has come. Call this for every message, also for those that nobody handles."""
        self._unsettled.add(message.delivery_tag)

    def ack(self, *messages: Message) -> None:
        """Acknowledge messages. One acknowledgement covers all of them up to the first message that is still being
        handled. The later ones are acknowledged one by one."""
        # under the lock, because a tag that is acknowledged twice closes the channel
        with self._ignoring_connection_loss():
            self._unsettled.difference_update(message.delivery_tag for message in messages)
            first = min(self._unsettled, default=math.inf)
            batch = [message for message in messages if message.delivery_tag < first]
            if batch:
                max(batch, key=_tag).ack(multiple=len(batch) > 1)
            for message in messages:
                if message.delivery_tag > first:
                    message.ack()

    def reject(self, message: Message) -> None:
        """Reject a message, so that it moves to the dead letters of its queue."""
        with self._ignoring_connection_loss():
            self._unsettled.discard(message.delivery_tag)
            message.reject(requeue=False)

    @contextmanager
    def _ignoring_connection_loss(self) -> Iterator[None]:
        with self._writing:
            try:
                yield
            except CONNECTION_ERRORS as error:
                log.info("the connection to the broker is lost (%s); the broker will deliver the message again", error)

    def _on_return(self, _: Any, __: str, ___: str, message: AmqpMessage) -> None:
        """Handle a message that the broker has returned, because its queue does not exist. Only remember it here: the
        broker still confirms the message afterwards."""
        self._returned.add(message.headers[_NUMBER])

    def _settle(self, tag: int, multiple: bool, *, confirmed: bool) -> None:
        for settled in [number for number in self._waiting if number == tag or (multiple and number < tag)]:
            on_confirmed, on_refused = self._waiting.pop(settled)
            (on_confirmed if confirmed and settled not in self._returned else on_refused)()
            self._returned.discard(settled)
