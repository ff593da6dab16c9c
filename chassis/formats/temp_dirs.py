"""Temporary directories for child processes. They contain personal data, and a process that is killed cannot clean up,
so the gateway owns them."""

from __future__ import annotations

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Final

_PREFIX: Final = "onehall-scratch-"


@contextmanager
def folder() -> Iterator[str]:
    """Yield a new folder, and remove it with its content afterwards."""
    with tempfile.TemporaryDirectory(prefix=_PREFIX) as path, _locked(path, fcntl.LOCK_EX):
        yield path


def remove_abandoned() -> None:
    """Remove the folders of gateways that were killed. Other gateways may share the machine: they lock theirs."""
    for path in Path(tempfile.gettempdir()).glob(f"{_PREFIX}*"):
        with suppress(OSError), _locked(path, fcntl.LOCK_EX | fcntl.LOCK_NB):
            # an empty one may be so new that its owner has not locked it yet
            if any(path.iterdir()):
                shutil.rmtree(path)


@contextmanager
def _locked(path: str | Path, operation: int) -> Iterator[None]:
    descriptor = os.open(path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        fcntl.flock(descriptor, operation)
        yield
    finally:
        os.close(descriptor)
