"""A local platform stores its uploads where its backup looks for them, however their folder is spelled."""

from __future__ import annotations

import json
from pathlib import Path
from uuid import uuid4

import pytest

from cli.local import misplaced_files
from cli.local.backup import is_store_elsewhere
from cli.local.platform import Platform
from cli.local.state import State
from gateway.files.store import FileStore
from tests.support.factories.encryption_keys import FILE_KEYS

PORT = 20_000
FILE, PART = str(uuid4()), f"{0:012}-{0:016x}"


@pytest.mark.parametrize("name", ["state", "政务 大厅"])
def test_uploads_are_in_the_state_folder(tmp_path: Path, name: str) -> None:
    platform = Platform(tmp_path / name, PORT, settings={})
    FileStore(platform.environment["ONEHALL_FILES_URL"], keys=FILE_KEYS).write(FILE, PART, b"a paper", is_public=True)
    assert (platform.state.files / FILE / PART).read_bytes() == b"a paper"


@pytest.mark.parametrize("name", ["state", "政务 大厅"])
def test_both_releases_find_the_uploads_of_the_older_one(tmp_path: Path, name: str) -> None:
    state = State(tmp_path / name)
    state.create()
    older = FileStore(state.files.as_uri(), keys=FILE_KEYS)
    older.write(FILE, PART, b"a paper", is_public=True)
    for _ in range(2):
        misplaced_files.move_home(state)
        assert (state.files / FILE / PART).read_bytes() == older.read(FILE, PART) == b"a paper"


@pytest.mark.parametrize(("path", "is_elsewhere"), [("state/files/", False), ("link/files", False), ("files", True)])
def test_another_spelling_of_the_own_store_is_backed_up(tmp_path: Path, path: str, is_elsewhere: bool) -> None:
    platform = Platform(tmp_path / "state", PORT, settings={})
    platform.state.create()
    (tmp_path / "link").symlink_to(platform.state.folder)
    platform.state.settings.write_text(json.dumps({"ONEHALL_FILES_URL": f"file://{tmp_path}/{path}"}))
    assert is_store_elsewhere(platform) == is_elsewhere
