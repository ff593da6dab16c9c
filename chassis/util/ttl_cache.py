"""An in-memory TTL cache that holds values for some seconds. It is for values that may be slightly stale without doing
harm."""

from __future__ import annotations

import time
from collections.abc import Awaitable, Callable, Hashable


class TimedCache[Value]:
    def __init__(self, seconds: float, size: int, clock: Callable[[], float] = time.monotonic) -> None:
        self._seconds = seconds
        self._size = size
        self._clock = clock
        self._entries: dict[Hashable, tuple[float, Value]] = {}

    async def get(self, key: Hashable, load: Callable[[], Awaitable[Value]]) -> Value:
        entry = self._entries.get(key)
        now = self._clock()
        if entry is not None and now - entry[0] < self._seconds:
            return entry[1]
        value = await load()
        if len(self._entries) >= self._size:
            self._entries.clear()
        self._entries[key] = (now, value)
        return value

    def forget(self, key: Hashable) -> None:
        self._entries.pop(key, None)
