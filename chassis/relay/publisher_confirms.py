"""Publisher confirms: keeps track of published messages that the broker has not confirmed yet."""

from __future__ import annotations

from collections import deque


class Confirms[T]:
    """The messages of one channel that the broker has not confirmed yet. A message is named by its delivery tag, which
    counts the messages of the channel from 1. The broker may confirm them in any order.

    The broker confirms a message when all its queues have it. So a message for fewer queues may be confirmed before an
    earlier one. It is held back here until all earlier messages are confirmed too.
    """

    def __init__(self) -> None:
        self._waiting: deque[T] = deque()
        self._early: set[int] = set()
        self._first = 1

    def add(self, item: T) -> None:
        """Add a message that was just published."""
        self._waiting.append(item)

    def take(self, tag: int, multiple: bool) -> list[T]:
        """Save that the broker has confirmed the message `tag`, and with `multiple` also all messages before it. Return
        the messages that are finished now: they are confirmed, and so is every message before them."""
        if not multiple and tag != self._first:
            self._early.add(tag)
            return []
        last = tag
        if self._early:
            while last + 1 in self._early:
                last += 1
            self._early = {early for early in self._early if early > last}
        taken = [self._waiting.popleft() for _ in range(last - self._first + 1)]
        self._first = last + 1
        return taken

    def __len__(self) -> int:
        """How many messages are not confirmed yet."""
        return len(self._waiting)

    def items(self) -> list[T]:
        """Return the messages that were published, but were not returned by `take` yet."""
        return list(self._waiting)
