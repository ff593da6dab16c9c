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

MOST_BYTES: Final = 48 * 1024 * 1024
SECONDS: Final = 1800
"""How long a picture is cached after somebody last saw it. In this time, a person fills in a form, or decides a
case."""


class MadePictures:
    """Caches the pictures that were seen last, in memory only. The caller checks each time who may see them.

    If several requests ask for the same picture at once, it is rendered once.
    """

    def __init__(self, most: int = MOST_BYTES, clock: Callable[[], float] = time.monotonic) -> None:
        self._most, self._clock = most, clock
        self._size = 0
        self._made: OrderedDict[Hashable, tuple[float, bytes]] = OrderedDict()
        self._drawn: dict[Hashable, asyncio.Future[bytes | None]] = {}

    async def get(self, key: Hashable, draw: Callable[[], Awaitable[bytes | None]]) -> bytes | None:
        self._forget_old()
        if key in self._made:
            _, made = self._made[key]
            self._made[key] = (self._clock(), made)
            self._made.move_to_end(key)
            return made
        if key not in self._drawn:
            self._drawn[key] = asyncio.ensure_future(self._draw(key, draw))
        # whoever asked first may close the page, and others still wait
        return await asyncio.shield(self._drawn[key])

    async def _draw(self, key: Hashable, draw: Callable[[], Awaitable[bytes | None]]) -> bytes | None:
        try:
            made = await draw()
        finally:
            del self._drawn[key]
        if made is not None:
            self._made[key] = (self._clock(), made)
            self._size += len(made)
            self._forget_old()
        return made

    def _forget_old(self) -> None:
        while self._made:
            seen, made = next(iter(self._made.values()))
            if self._size <= self._most and self._clock() - seen < SECONDS:
                return
            self._made.popitem(last=False)
            self._size -= len(made)
