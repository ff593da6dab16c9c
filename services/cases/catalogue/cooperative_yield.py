"""Time slicing for loops over all items. Nameko runs one greenlet at a time, so a long loop would stall every call."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from typing import Final

_SLICE_SECONDS: Final = 0.0005
"""A filing waits for a slice after each of its round trips, so slices are short."""


def sliced[T](values: Iterable[T]) -> Iterator[T]:
    """Yield the values, and let other greenlets run whenever the loop has used up a slice."""
    begun = time.perf_counter()
    for value in values:
        yield value
        if time.perf_counter() - begun > _SLICE_SECONDS:
            time.sleep(0)
            begun = time.perf_counter()


def let_others_run(_done: int, _total: int) -> None:
    """Let other requests run after each item, because Nameko runs one greenlet at a time."""
    time.sleep(0)
