"""A file lock that allows only one set-up of a checkout at a time.

The lock is on the checkout's folder itself. So it needs no file, and ends with the process that has it.
"""

from __future__ import annotations

import fcntl
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path


@contextmanager
def setup_lock(folder: Path, print_line: Callable[[str], None]) -> Iterator[None]:
    """Run the block while no other set-up of this checkout runs.

    If another set-up is running, wait until it has ended. It has then done what this one would do.
    """
    with _opened(folder) as descriptor:
        if not _try_to_lock(descriptor):
            print_line("another set-up runs here; waiting for its end")
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield


def is_being_set_up(folder: Path) -> bool:
    with _opened(folder) as descriptor:
        return not _try_to_lock(descriptor)


@contextmanager
def _opened(folder: Path) -> Iterator[int]:
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def _try_to_lock(descriptor: int) -> bool:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True
