"""Acknowledging messages, several at once where that is possible."""

from __future__ import annotations

import time
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any, cast
from unittest.mock import Mock

import pytest
from amqp.exceptions import InternalError
from kombu import Queue
from kombu.message import Message

from chassis.messaging import amqp_channel as channels
from chassis.messaging.amqp_channel import ConfirmingChannel, ResilientConsumer
from onehall.contracts.topology import DAMAGED_SECONDS


@dataclass
class Broker:
    """The broker's side of a channel. As RabbitMQ does, it refuses a tag that is not open."""

    unsettled: set[int] = field(default_factory=set)
    frames: int = 0
    is_open: bool = True
    events: defaultdict[str, set[Any]] = field(default_factory=lambda: defaultdict(set))

    def confirm_select(self) -> None: ...

    def settle(self, tag: int, *, multiple: bool) -> None:
        assert tag in self.unsettled
        self.frames += 1
        self.unsettled -= {each for each in self.unsettled if each == tag or (multiple and each < tag)}


@dataclass
class Delivered:
    broker: Broker
    delivery_tag: int

    def ack(self, *, multiple: bool = False) -> None:
        self.broker.settle(self.delivery_tag, multiple=multiple)

    def reject(self, *, requeue: bool) -> None:
        self.broker.settle(self.delivery_tag, multiple=False)


@pytest.mark.parametrize(
    ("acknowledged", "expected_frames"),
    [
        ([[1, 2, 3, 4, 5]], 1),
        ([[3, 1, 2]], 1),
        # the first message is still being handled, so each of the others is acknowledged by itself
        ([[2, 3, 4]], 3),
        ([[2, 3], [1, 4], [5]], 4),
        ([[1, 2, 4]], 2),
    ],
)
def test_only_what_is_handled_is_acknowledged(acknowledged: list[list[int]], expected_frames: int) -> None:
    broker = Broker()
    channel = ConfirmingChannel(broker)
    messages = {tag: cast(Message, Delivered(broker, tag)) for tag in range(1, 6)}
    for tag, message in messages.items():
        broker.unsettled.add(tag)
        channel.track(message)
    for tags in acknowledged:
        channel.ack(*(messages[tag] for tag in tags))
    assert (broker.unsettled, broker.frames) == (set(messages).difference(*acknowledged), expected_frames)


def test_rejected_message_does_not_prevent_a_batch_ack() -> None:
    broker = Broker({1, 2, 3})
    channel = ConfirmingChannel(broker)
    first, *others = (cast(Message, Delivered(broker, tag)) for tag in (1, 2, 3))
    for message in (first, *others):
        channel.track(message)
    channel.reject(first)
    channel.ack(*others)
    assert (broker.unsettled, broker.frames) == (set(), 2)


@dataclass
class Reader:
    """A kombu consumer of one queue. `channel` stands for the connection, too."""

    name: str
    damaged: set[str]
    reads: bool = False

    @property
    def channel(self) -> Any:
        return Mock()

    @property
    def queues(self) -> list[Queue]:
        return [Queue(self.name)]

    def __enter__(self) -> None: ...

    def __exit__(self, *_: object) -> None:
        self.reads = False

    def revive(self, _: object) -> None: ...

    def consume(self) -> None:
        if self.name in self.damaged:
            raise InternalError
        self.reads = True


def test_the_other_queues_are_read_without_a_damaged_one(monkeypatch: pytest.MonkeyPatch) -> None:
    damaged = {"second"}
    readers = [Reader(name, damaged) for name in ("first", "second", "third")]
    service = ResilientConsumer()
    with pytest.raises(InternalError), service._consume_from(*readers):
        pass
    with service._consume_from(*readers):
        assert [reader.reads for reader in readers] == [True, False, True]
        assert not service.is_consuming
    # it has been replaced, and enough time has passed
    damaged.clear()
    now = time.monotonic()
    monkeypatch.setattr(channels.time, "monotonic", lambda: now + DAMAGED_SECONDS)
    with service._consume_from(*readers):
        assert all(reader.reads for reader in readers)
        assert service.is_consuming
