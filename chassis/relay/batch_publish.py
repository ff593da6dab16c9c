"""Batch publishing: writes many messages to the broker at once, which makes publishing much cheaper. pika makes three
writes and about two dozen calls for each message.

The bytes here still come from pika. But parts that are the same for many messages are made only once: the method for a
routing key, and the header for the size of a body, except for the event's id in it.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import lru_cache
from typing import Any

import pika
from pika import frame
from pika.spec import PERSISTENT_DELIVERY_MODE, Basic, BasicProperties

from chassis.relay.outbox_model import Row
from onehall.contracts import topology
from onehall.contracts.envelope import CONTENT_TYPE

REPLAY_HEADER = "onehall-replay"
OTHER_KEYS_HEADER = "BCC"
"""The header of a message that has its additional routing keys (RabbitMQ's "sender-selected distribution"). Each queue
gets the message once, and the broker confirms it once. The broker removes the header before the message is
delivered."""

_ANY_ID = "00000000-0000-0000-0000-000000000000"
_CACHE_SIZE = 4096


class Connection(pika.SelectConnection):
    """A connection to the broker that publishes many messages at once. Every message is persistent, and is returned if
    it reaches no queue."""

    def publish(self, channel: Any, exchange: str, rows: Iterable[Row]) -> None:
        """Publish events by their routing keys. A queue that is bound to several keys of an event gets it once."""
        self._publish(channel.channel_number, ((exchange, row.routing_key, row) for row in rows), None, is_by_keys=True)

    def publish_to(self, channel: Any, queue: str, rows: Iterable[Row], replay: str | None) -> None:
        """Send events to one queue only, through its own exchange named `back`. `replay` is the id of the request if
        somebody has asked to get these events again."""
        back = topology.back(queue)
        self._publish(channel.channel_number, ((back, queue, row) for row in rows), replay)

    def _publish(
        self,
        channel: int,
        messages: Iterable[tuple[str, str, Row]],
        replay: str | None,
        *,
        is_by_keys: bool = False,
    ) -> None:
        frame_size = self._body_max_length
        pieces: list[bytes] = []
        for exchange, routing_key, row in messages:
            body = row.body.encode()
            others = tuple(row.other_keys) if is_by_keys and row.other_keys else ()
            header, rest = _header(channel, len(body), replay, others)
            pieces += (_method(channel, exchange, routing_key), header, row.event_id.encode(), rest)
            pieces += [
                frame.Body(channel, body[at : at + frame_size]).marshal() for at in range(0, len(body), frame_size)
            ]
        if pieces:
            self._output_marshaled_frames([b"".join(pieces)])


@lru_cache(_CACHE_SIZE)
def _method(channel: int, exchange: str, routing_key: str) -> bytes:
    method = Basic.Publish(exchange=exchange, routing_key=routing_key, mandatory=True)
    marshalled: bytes = frame.Method(channel, method).marshal()
    return marshalled


@lru_cache(_CACHE_SIZE)
def _header(channel: int, size: int, replay: str | None, other_keys: tuple[str, ...]) -> tuple[bytes, bytes]:
    """Return the bytes of a message's header in two parts: before and after the event's id."""
    headers = ({REPLAY_HEADER: replay} if replay else {}) | ({OTHER_KEYS_HEADER: [*other_keys]} if other_keys else {})
    properties = BasicProperties(
        content_type=CONTENT_TYPE,
        delivery_mode=PERSISTENT_DELIVERY_MODE,
        message_id=_ANY_ID,
        headers=headers or None,
    )
    before, _, behind = frame.Header(channel, size, properties).marshal().partition(_ANY_ID.encode())
    return before, behind
