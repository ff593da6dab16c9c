"""An object is on disk before the store confirms it, because a database names it right afterwards."""

from __future__ import annotations

import errno
import os
import stat
from pathlib import Path
from uuid import uuid4

import pytest

from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from tests.support.factories.encryption_keys import FILE_KEYS

ID, PART = str(uuid4()), part_name(0)


def test_content_is_synced_before_the_rename_and_the_folder_after_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    root = tmp_path / "files"
    file = root / ID / f"{PART}.{FILE_KEYS.ids[0]}"
    synced = []
    monkeypatch.setattr(os, "fsync", lambda descriptor: synced.append((os.fstat(descriptor).st_ino, file.exists())))
    FileStore(root.as_uri(), keys=FILE_KEYS).write(ID, PART, b"%PDF")
    expected = [(tmp_path, False), (root, False), (file, False), (file.parent, True)]
    assert synced == [(path.stat().st_ino, is_renamed) for path, is_renamed in expected]


def test_a_failed_sync_fails_the_write(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def fail_for_files(descriptor: int) -> None:
        if stat.S_ISREG(os.fstat(descriptor).st_mode):
            raise OSError(errno.EIO, "the disk fails")

    monkeypatch.setattr(os, "fsync", fail_for_files)
    store = FileStore(tmp_path.as_uri(), keys=FILE_KEYS)
    with pytest.raises(OSError, match="the disk fails"):
        store.write(ID, PART, b"%PDF")
    assert not store.has_file(ID)


def test_a_file_system_that_cannot_sync_folders_works(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse_folders(descriptor: int) -> None:
        if stat.S_ISDIR(os.fstat(descriptor).st_mode):
            raise OSError(errno.EINVAL, "not supported")

    monkeypatch.setattr(os, "fsync", refuse_folders)
    store = FileStore(tmp_path.as_uri(), keys=FILE_KEYS)
    store.write(ID, PART, b"%PDF")
    assert store.read(ID, PART) == b"%PDF"
