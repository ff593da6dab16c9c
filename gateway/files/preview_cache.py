"""An LRU cache with a TTL for thumbnails and page images that were rendered from files.

Browsers must not cache them, because several people may use one computer. So they request the same pictures again each
time a page is opened, and rendering one takes longer than everything else in the page.
"""

from __future__ import annotations

import asyncio
import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Hashable
from typing import Final

MAX_BYTES: Final = 48 * 1024 * 1024
TTL_SECONDS: Final = 1800
"""How long a picture is cached after somebody last saw it. In this time, a person fills in a form, or decides a
case."""


class PreviewCache:
    """Caches the pictures that were seen last, in memory only. The caller checks each time who may see them.

    If several requests ask for the same picture at once, it is rendered once.
    """

    def __init__(self, max_bytes: int = MAX_BYTES, clock: Callable[[], float] = time.monotonic) -> None:
        self._max_bytes, self._clock = max_bytes, clock
        self._size = 0
        self._entries: OrderedDict[Hashable, tuple[float, bytes]] = OrderedDict()
        self._rendering: dict[Hashable, asyncio.Future[bytes | None]] = {}

    async def get(self, key: Hashable, draw: Callable[[], Awaitable[bytes | None]]) -> bytes | None:
        self._evict()
        if key in self._entries:
            _, image = self._entries[key]
            self._entries[key] = (self._clock(), image)
            self._entries.move_to_end(key)
            return image
        if key not in self._rendering:
            self._rendering[key] = asyncio.ensure_future(self._draw(key, draw))
        # whoever asked first may close the page, and others still wait
        return await asyncio.shield(self._rendering[key])

    async def _draw(self, key: Hashable, draw: Callable[[], Awaitable[bytes | None]]) -> bytes | None:
        try:
            image = await draw()
        finally:
            del self._rendering[key]
        if image is not None:
            self._entries[key] = (self._clock(), image)
            self._size += len(image)
            self._evict()
        return image

    def _evict(self) -> None:
        while self._entries:
            last_used, image = next(iter(self._entries.values()))
            if self._size <= self._max_bytes and self._clock() - last_used < TTL_SECONDS:
                return
            self._entries.popitem(last=False)
            self._size -= len(image)
