"""Startup tuning (garbage collector and malloc): makes the start of a process faster, and sets how Python and the C
library use memory."""

from __future__ import annotations

import atexit
import ctypes
import gc
from collections.abc import Iterator
from contextlib import contextmanager

_M_MMAP_THRESHOLD = -3
_LARGE = 1 << 20
_NEVER = 1_000_000
_YOUNG_OBJECTS = 20_000
"""After how many new objects Python runs the garbage collector. By default it does so after some hundreds, which takes
a tenth of the gateway's time."""


@contextmanager
def fast_imports(*, keeps_blocks: bool = False) -> Iterator[None]:
    """Import modules inside this `with` block, which is faster. The garbage collector looks at each new object only
    once there, because what survives its import stays until the process ends. Otherwise Python would search all these
    objects for garbage again and again, which takes a quarter of the start time. Later collections leave them out, too.

    With `keeps_blocks`, the process keeps large blocks of memory, and uses them again. This is for a process that needs
    such blocks all the time.
    """
    if not keeps_blocks:
        _release_large_blocks()
    gc.set_threshold(_YOUNG_OBJECTS // 2, _NEVER, _NEVER)
    try:
        yield
    finally:
        gc.freeze()
        _collect_rarely()


def tune_for_command() -> None:
    """Tune a process that imports what it needs along the way, and ends soon. Python would search all its objects for
    garbage many times while it imports, and again at the exit, when the system frees the memory anyway."""
    _release_large_blocks()
    _collect_rarely()
    atexit.register(gc.freeze)


def release_free_memory() -> None:
    """Give the C library's free memory back to the system. By itself, glibc keeps small blocks for later use."""
    malloc_trim = getattr(ctypes.CDLL(None), "malloc_trim", None)
    if malloc_trim is not None:  # only glibc has it
        malloc_trim(0)


def _collect_rarely() -> None:
    gc.set_threshold(_YOUNG_OBJECTS, 20, 50)


def _release_large_blocks() -> None:
    """Let the C library give memory back to the system as soon as a block of a megabyte or more is free.

    By default glibc keeps such blocks for the thread that has used them, so a process that has once read some large
    files would stay large.
    """
    mallopt = getattr(ctypes.CDLL(None), "mallopt", None)
    if mallopt is not None:  # only glibc has it
        mallopt(_M_MMAP_THRESHOLD, _LARGE)
