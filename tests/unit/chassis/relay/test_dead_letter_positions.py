"""The relay knows which events are dead letters of a queue, also while others are requeued and new ones come."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from chassis.relay import dead_letter_positions
from chassis.relay.consumer_progress import QueueCounts
from chassis.relay.dead_letter_positions import READ_SECONDS, DeadLetterPositions
from onehall.contracts import topology

QUEUE = topology.service_queue("rating", "cases")


class Broker:
    """A fake of the connection, the history and the clock. `dead` has the positions of the dead letters."""

    def __init__(self) -> None:
        self.dead: list[int] = []
        self.seconds = 0.0

    def channel(self) -> Broker:
        return self

    def close(self) -> None:
        pass

    def monotonic(self) -> float:
        return self.seconds

    def take(self, _channel: Any, _queue: str, _limit: int) -> Iterator[tuple[None, None, int]]:
        return ((None, None, position) for position in self.dead)

    def positions_of(self, letters: list[int]) -> list[int]:
        return list(letters)


@pytest.fixture
def broker(monkeypatch: pytest.MonkeyPatch) -> Broker:
    broker = Broker()
    monkeypatch.setattr(dead_letter_positions, "take", broker.take)
    monkeypatch.setattr(dead_letter_positions, "time", broker)
    monkeypatch.setattr(dead_letter_positions, "_read", lambda body: body)
    return broker


def test_dead_letter_requeued_while_another_arrived_is_not_handled(broker: Broker) -> None:
    """Both numbers of the queue may be from before: one dead letter, and nothing that waits."""
    letters, one = DeadLetterPositions(broker, broker), QueueCounts(dead=1)  # type: ignore[arg-type]
    broker.dead = [7]
    assert letters.find(QUEUE, one, 10) == [7]
    broker.dead, broker.seconds = [12], READ_SECONDS
    assert letters.find(QUEUE, one, 20) is None
    broker.seconds += READ_SECONDS
    assert letters.find(QUEUE, one, 30) == [12]
