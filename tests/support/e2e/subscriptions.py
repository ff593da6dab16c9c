"""Consumes a department's event subscription."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager

from onehall.departments import Subscriber


class ReceivedEvents:
    """The events that a subscriber has received. Each is a tuple: subject, type, and the id of the replay that has sent
    it again, if any."""

    def __init__(self) -> None:
        self.events: list[tuple[str, str, str | None]] = []

    def of(self, *numbers: str, replay: str | None = None) -> list[tuple[str, str]]:
        return [(number, kind) for number, kind, by in self.events if number in numbers and by == replay]


@contextmanager
def reading(subscriber: Subscriber) -> Iterator[ReceivedEvents]:
    received = ReceivedEvents()
    thread = threading.Thread(
        target=subscriber.run,
        args=[lambda envelope: received.events.append((envelope.subject, envelope.type, subscriber.replay))],
    )
    thread.start()
    try:
        yield received
    finally:
        subscriber.stop()
        thread.join()
