"""The free space on the disk on which this process runs. With Compose, all data is there, too."""

from __future__ import annotations

import shutil
from typing import NamedTuple

LOW_FREE_RATIO = 0.1
"""A disk counts as filling up if less than this share of it is free. The alert `DiskFilling` uses the same number."""


class FreeSpace(NamedTuple):
    """The free space on a disk: in bytes, and as a share of the whole disk."""

    size: int
    ratio: float


def free_space() -> FreeSpace:
    """Return the free space on the disk now. The space that the system reserves for root does not count, because we
    cannot use it."""
    _, used, free = shutil.disk_usage(".")
    return FreeSpace(free, free / (used + free) if used + free else 1.0)
