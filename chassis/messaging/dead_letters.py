"""Reads dead-letter queues, which hold events that a subscriber could not handle. An operator or the subscriber can
send them to the queue again (redrive), or discard them.

To show a message we take it without acknowledging it. Messages that were not redriven or discarded go back when the
channel closes.

A redrive publishes the event with a confirmation, and acknowledges the dead letter afterwards. If the process is killed
in between, the event comes twice, and the second one is dropped as a duplicate.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import datetime
from typing import Any

import pika
from pika.adapters.utils.connection_workflow import AMQPConnectorException
from pika.exceptions import AMQPConnectionError, ChannelClosedByBroker

from chassis.messaging import retry_headers
from chassis.net.pika_url import parse_amqp_uri
from chassis.util import failpoints
from onehall.contracts import topology
from onehall.contracts.dead_letters import id_in, take
from onehall.contracts.envelope import CONTENT_TYPE, REPLAY_HEADER, Envelope, UnreadableEvent
from onehall.contracts.errors import ServiceUnavailable

_NOT_FOUND = 404
_CONNECTION_ERRORS = (AMQPConnectionError, AMQPConnectorException)
MAX_READ = 10_000
"""How many dead letters of one queue are read at a time."""

BLOCKED_SECONDS = 10
"""How many seconds a command waits for a broker that accepts no messages, because it has a memory or disk alarm."""


@dataclass(frozen=True, slots=True)
class DeadLetter:
    """An event that a subscriber could not handle, as it was read from the dead-letter queue.

    `envelope` is None if the message cannot be read, or does not come from the service whose events the queue gets.
    """

    queue: topology.Queue
    tag: int
    body: bytes
    envelope: Envelope | None
    headers: Mapping[str, Any]

    @property
    def replay(self) -> str | None:
        """The id of the replay that has sent the event again, if there was one."""
        return self.headers.get(REPLAY_HEADER)

    @property
    def retries(self) -> int:
        """How often one of our services has retried the event."""
        retries = self.headers.get(retry_headers.ATTEMPT)
        return retries if isinstance(retries, int) else 0

    @property
    def error(self) -> str | None:
        """The class of the exception for which it was last retried, if that was recorded."""
        error = self.headers.get(retry_headers.ERROR)
        return error if isinstance(error, str) and error.isidentifier() else None

    @property
    def is_over_delivery_limit(self) -> bool:
        """Whether the broker has given up, because the event was never acknowledged (`topology.DELIVERY_LIMIT`)."""
        return any(death.get("reason") == "delivery_limit" for death in self.headers.get("x-death", ()))

    @property
    def event_id(self) -> str:
        """The event's id, by which an operator chooses this dead letter. If the message cannot be read, it still gets
        an id."""
        return id_in(self.body)

    @property
    def order(self) -> tuple[str, int]:
        """The key by which dead letters are sorted before they are sent again, so that the events of each case stay in
        order."""
        return (self.envelope.subject, self.envelope.sequence) if self.envelope else ("", self.tag)


@dataclass(frozen=True, slots=True)
class Filter:
    """The conditions of a search for dead letters. A field that is None sets no condition."""

    event_id: str | None = None
    type: str | None = None
    subject: str | None = None
    since: datetime | None = None
    until: datetime | None = None

    def matches(self, letter: DeadLetter) -> bool:
        envelope = letter.envelope
        if envelope is None:
            return self == Filter()
        return (
            self.event_id in (None, envelope.id)
            and self.type in (None, envelope.type)
            and self.subject in (None, envelope.subject)
            and (self.since is None or envelope.time >= self.since)
            and (self.until is None or envelope.time < self.until)
        )


class DeadLetters:
    """Reads and settles the dead letters of one queue, on one channel. `total` is how many there were when it began to
    read."""

    def __init__(self, channel: Any, queue: topology.Queue) -> None:
        self._channel = channel
        self._queue = queue
        self.total = 0
        channel.confirm_delivery()

    def take(self, filters: Filter) -> list[DeadLetter]:
        """Return the dead letters that match `filters`. The events of each case are in order. Nobody else can read them
        until this channel closes."""
        return sorted(
            (letter for letter in self.take_each() if filters.matches(letter)), key=lambda letter: letter.order
        )

    def redrive(self, letter: DeadLetter) -> None:
        """Send the event to its subscriber's queue again, and remove the dead letter. The attempts to handle it are
        counted from the beginning."""
        publish(self._channel, self._queue, letter.body, letter.replay)
        failpoints.reach("dead-letter.published")
        self._channel.basic_ack(letter.tag)

    def discard(self, letter: DeadLetter) -> None:
        """Remove a dead letter, so that its event is never handled. For a service,
        `chassis.messaging.dead_letter_discard` does it."""
        self._channel.basic_ack(letter.tag)

    def send(self, envelope: Envelope) -> None:
        """Send an event to the subscriber's queue."""
        publish(self._channel, self._queue, envelope.to_json().encode(), None)

    def take_each(self, limit: int = MAX_READ) -> Iterator[DeadLetter]:
        """Read the first `limit` dead letters of the queue, in their order."""
        try:
            for method, properties, body in take(self._channel, self._queue.dead, limit):
                if isinstance(method, pika.spec.Basic.GetOk):
                    self.total = (method.message_count or 0) + 1
                headers = properties.headers or {}
                yield DeadLetter(self._queue, method.delivery_tag, body, _read(self._queue, body), headers)
        except ChannelClosedByBroker as error:
            # the queue of a subscription that has just begun or ended may not exist, and then it has no dead letters
            if error.reply_code != _NOT_FOUND:
                raise


@contextmanager
def open_channel(amqp_uri: str) -> Iterator[Any]:
    """Open a channel for dead letters. Raise `ServiceUnavailable("broker")` if the broker is down, or if the connection
    is lost inside the `with` block."""
    try:
        parameters = parse_amqp_uri(amqp_uri)
        parameters.blocked_connection_timeout = BLOCKED_SECONDS
        connection = pika.BlockingConnection(parameters)
        try:
            yield connection.channel()
        finally:
            if connection.is_open:
                connection.close()
    except _CONNECTION_ERRORS as error:
        raise ServiceUnavailable("broker") from error


def queues(subscriber: str | None, subscriptions: Iterable[topology.Queue]) -> list[topology.Queue]:
    """Return the queues of all subscribers, or only those of one. `subscriber` is the name of a service or the full
    name of a queue."""
    ours = [queue for source in topology.sources() for queue in topology.service_queues(source)]
    known = [*ours, *subscriptions]
    return [queue for queue in known if subscriber in (None, queue.name, queue.name.split(".")[0])]


def publish(channel: Any, queue: topology.Queue, body: bytes, replay: str | None) -> None:
    """Send an event to one queue only. Other queues that get such events do not get it again."""
    # without the replay's id, a subscriber that has handled the event before would take it for a duplicate
    headers = {REPLAY_HEADER: replay} if replay else None
    properties = pika.BasicProperties(content_type=CONTENT_TYPE, delivery_mode=2, headers=headers)
    channel.basic_publish(queue.back, queue.name, body, properties, mandatory=True)


def _read(queue: topology.Queue, body: bytes) -> Envelope | None:
    """Read the event in a dead letter. Return None if it cannot be read, or if it does not come from the service whose
    events this queue gets. Such an event is forged, and must not count as handled."""
    try:
        envelope = Envelope.from_json(body)
    except UnreadableEvent:
        return None
    return envelope if envelope.source == queue.source else None
