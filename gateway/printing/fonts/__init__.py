"""The fonts of documents. `gateway.printing.fonts.build` fetches them.

The first `make run` of a checkout fetches them while the pages already work, and holds a lock on this folder meanwhile.
Unlike a marker file, the lock ends with its process, so nobody waits for fonts that will not come.
"""

from __future__ import annotations

import asyncio
import fcntl
import os
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Final

FONTS: Final = Path(__file__).parent / "build"
"""This folder appears only when it is complete."""
_POLL_SECONDS: Final = 0.2


def announce_fonts() -> AbstractContextManager[None]:
    """While the block runs, `wait_for_fonts` waits in all processes."""
    return _lock(fcntl.LOCK_SH)


def wait_for_fonts() -> None:
    """Block while the fonts are announced and not there yet. They may still be missing afterwards."""
    while not FONTS.is_dir() and _are_announced():
        time.sleep(_POLL_SECONDS)


async def await_fonts() -> None:
    """Like `wait_for_fonts`, for the event loop."""
    await asyncio.to_thread(wait_for_fonts)


def _are_announced() -> bool:
    try:
        with _lock(fcntl.LOCK_EX | fcntl.LOCK_NB):
            return False
    except BlockingIOError:
        return True


@contextmanager
def _lock(operation: int) -> Iterator[None]:
    descriptor = os.open(FONTS.parent, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, operation)
        yield
    finally:
        os.close(descriptor)
