"""The RabbitMQ topology: declares exchanges, queues, retry queues, dead-letter queues and bindings at the message
broker.

The process that needs them first declares them, which may be a relay (it publishes events) or a subscriber. Declaring
is idempotent.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

from pika.exceptions import ChannelClosedByBroker

from onehall.contracts import topology

_ACCESS_REFUSED, _NOT_FOUND, _PRECONDITION_FAILED = 403, 404, 406


def declare(channel: Any, queues: Iterable[topology.Queue]) -> None:
    """Declare queues at the broker, with everything that belongs to them, and bind them to their events. `channel` is a
    `BlockingChannel` of pika."""
    for queue in queues:
        declare_unbound(channel, queue)
        bind(channel, queue)


def try_to_declare(connection: Any, queue: topology.Queue) -> bool:
    """Declare a queue at the broker. Return False if the broker does not allow it to our account. This happens as long
    as its accounts lack the permissions for a new queue."""
    return _is_accepted(connection, _ACCESS_REFUSED, lambda channel: declare(channel, [queue]))


def may_declare(connection: Any, queue: topology.Queue) -> bool:
    """Whether our account at the broker may declare this queue. To find out, this declares the exchange that belongs to
    the queue."""
    return _is_accepted(connection, _ACCESS_REFUSED, lambda channel: _declare_back(channel, queue))


def _is_accepted(connection: Any, error_code: int, operation: Callable[[Any], None]) -> bool:
    """Call `operation` with a new channel, and return whether the broker accepts what it does. Return False if the
    broker responds with the code `error_code`, and raise any other error. The channel is new, because the broker closes
    a channel after a refusal."""
    channel = connection.channel()
    try:
        operation(channel)
    except ChannelClosedByBroker as error:
        if error.reply_code != error_code:
            raise
        # since version 1.5, pika raises the same error again when it processes the connection's next events
        with suppress(ChannelClosedByBroker):
            connection.process_data_events()
        return False
    channel.close()
    return True


def declare_unbound(channel: Any, queue: topology.Queue) -> None:
    """Declare a queue at the broker, with everything that belongs to it, but without the bindings through which events
    reach it."""
    declare_exchange(channel, queue.source)
    _declare_back(channel, queue)
    for name, arguments in queue.declared.items():
        if name == queue.dead or queue.source == topology.ANSWERS:
            _declare_unless_mismatched(channel.connection, name, arguments)
        else:
            channel.queue_declare(queue=name, durable=True, auto_delete=False, arguments=arguments)
    for name in queue.parts:
        channel.queue_bind(queue=name, exchange=queue.back, routing_key=name)


def bind(channel: Any, queue: topology.Queue) -> None:
    """Bind a queue, so that it gets new events from now on. All patterns are sent in one round trip, because the relay
    publishes nothing until this is done."""
    exchange = topology.exchange(queue.source)
    for pattern in queue.patterns[:-1]:
        # pika's blocking channel does not offer `nowait`, but the channel below it does. If one binding fails, the
        # broker closes the channel, and the last call raises the error
        channel._impl.queue_bind(queue.name, exchange, pattern)
    for pattern in queue.patterns[-1:]:
        channel.queue_bind(queue.name, exchange, pattern)


def unbind(channel: Any, queue: topology.Queue) -> None:
    """Unbind a queue, so that it gets no new events. The queue must exist."""
    for pattern in queue.patterns:
        channel.queue_unbind(queue=queue.name, exchange=topology.exchange(queue.source), routing_key=pattern)


def clear_name(channel: Any, name: str, arguments: dict[str, Any]) -> None:
    """Make the broker forget the files of a deleted queue that had not come up.

    RabbitMQ 3.10 goes on looking for these files under the queue's name. So a new queue with this name works only until
    the broker is restarted. It forgets them when a queue with this name is deleted while it runs.
    """
    channel.queue_declare(queue=name, durable=True, auto_delete=False, arguments=arguments)
    channel.queue_delete(name)


def exists(connection: Any, name: str) -> bool:
    """Whether a queue with this name exists at the broker. `connection` is a `BlockingConnection` of pika."""
    return _is_accepted(connection, _NOT_FOUND, lambda channel: channel.queue_declare(name, passive=True))


def bindings(queue: topology.Queue) -> frozenset[tuple[str, str, str]]:
    """Return the bindings that a queue should have, as (exchange, queue, routing key). This includes those by which
    events come back from its retry queues."""
    subscribed = {(topology.exchange(queue.source), queue.name, pattern) for pattern in queue.patterns}
    return frozenset(subscribed | {(queue.back, name, name) for name in queue.parts})


def _declare_unless_mismatched(connection: Any, name: str, arguments: dict[str, Any]) -> None:
    """Declare a queue, but leave it as it is if it was declared with other arguments. It cannot be deleted and declared
    again: it holds dead letters or answers, which are stored nowhere else."""
    _is_accepted(
        connection,
        _PRECONDITION_FAILED,
        lambda channel: channel.queue_declare(queue=name, durable=True, auto_delete=False, arguments=arguments),
    )


def _declare_back(channel: Any, queue: topology.Queue) -> None:
    channel.exchange_declare(queue.back, "direct", durable=True, auto_delete=False)


def declare_exchange(channel: Any, source: str) -> None:
    channel.exchange_declare(topology.exchange(source), "topic", durable=True, auto_delete=False)
