"""Makes files survive a power failure. A new name is part of its folder, so the folder needs an `fsync`, too."""

from __future__ import annotations

import errno
import os
from pathlib import Path


def sync(path: Path) -> None:
    """Return when a file's content, or a folder's list of names, is on disk."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError as error:
        # some network file systems, such as SMB, cannot sync a folder. PostgreSQL ignores this, too
        if error.errno not in (errno.EINVAL, errno.EBADF) or not path.is_dir():
            raise
    finally:
        os.close(descriptor)


def sync_tree(folder: Path) -> None:
    """Sync a folder with everything in it."""
    with os.scandir(folder) as entries:
        for entry in entries:
            if entry.is_dir(follow_symlinks=False):
                sync_tree(Path(entry))
            elif entry.is_file(follow_symlinks=False):
                sync(Path(entry))
    sync(folder)


def make_folder(folder: Path, mode: int = 0o777) -> None:
    """Create a folder and its missing parents."""
    if not folder.parent.exists():
        make_folder(folder.parent)
    folder.mkdir(mode, exist_ok=True)
    # also if it existed, because whoever created it may not have synced it yet
    sync(folder.parent)


def rename(source: Path, target: Path) -> None:
    """Rename a closed file within its folder. The content is synced first, so that `target` is never incomplete."""
    sync(source)
    source.replace(target)
    sync(target.parent)


def write_atomically(path: Path, data: bytes, mode: int = 0o600) -> None:
    """If writing fails, the previous file stays unchanged."""
    new = path.with_name(f".{path.name}.new")
    new.unlink(missing_ok=True)
    new.touch(mode)
    new.write_bytes(data)
    rename(new, path)
