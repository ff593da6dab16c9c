"""What `onehall backup` and `onehall restore` refuse, with a reason, before they change anything."""

from __future__ import annotations

import errno
import hashlib
import json
from pathlib import Path
from unittest.mock import MagicMock

import pytest
from click.testing import CliRunner

from chassis.crypto.key_ids import key_id
from cli.local import backup_reader, database, key_backup, restore
from cli.local.__main__ import main
from cli.local.backup import back_up
from cli.local.console import Failure
from cli.local.platform import Platform
from cli.local.restore import restore_backup
from cli.local.state import State

PORT = 20_000
"""A port at which nothing listens, because these tests do not start the platform."""


@pytest.fixture
def platform(tmp_path: Path) -> Platform:
    return Platform(tmp_path / "state", PORT, settings={})


def test_several_servers_are_refused(tmp_path: Path) -> None:
    external = {"ONEHALL_CASES_DATABASE_URL": "postgresql://cases:secret@db.example/cases"}
    for act in (back_up, restore_backup):
        with pytest.raises(Failure, match="cannot copy at one moment"):
            act(Platform(tmp_path / "state", PORT, settings=external), tmp_path / "copy", tmp_path / "keys")


def test_backup_requires_a_running_platform(platform: Platform, tmp_path: Path) -> None:
    with pytest.raises(Failure, match="onehall up"):
        back_up(platform, tmp_path / "copy", tmp_path / "keys")
    assert not (tmp_path / "copy").exists()


@pytest.mark.parametrize("note", [None, "{", json.dumps({"format": 2}), json.dumps({"format": 1})])
def test_a_folder_that_is_no_whole_backup_changes_nothing(platform: Platform, tmp_path: Path, note: str | None) -> None:
    (tmp_path / "copy").mkdir()
    if note is not None:
        (tmp_path / "copy" / "backup.json").write_text(note)
    with pytest.raises(Failure):
        restore_backup(platform, tmp_path / "copy")
    assert not platform.state.database.exists()


@pytest.fixture
def copy(platform: Platform, tmp_path: Path) -> Path:
    """The backup of another platform."""
    copy, state = tmp_path / "copy", platform.state
    for folder in (copy / "databases", copy / "secrets", state.database):
        folder.mkdir(parents=True)
    (copy / "databases" / "PG_VERSION").write_text("17")
    (copy / "secrets" / state.secrets.name).write_text("others")
    note = {"format": 1, "moment": "2027-01-02T03:00:00Z", "secrets": hashlib.sha256(b"others").hexdigest()}
    (copy / "backup.json").write_text(json.dumps(note))
    (state.database / "rows").write_text("ours")
    state.secrets.write_text("ours")
    return copy


def test_a_full_disk_changes_nothing(platform: Platform, copy: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    state = platform.state

    def fill_the_disk(*_: object) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.setattr(backup_reader, "run_program", lambda *_: None)
    monkeypatch.setattr(database, "binary_for", lambda *_: "pg_verifybackup")
    monkeypatch.setattr(database, "install_copy", fill_the_disk)
    with pytest.raises(OSError, match="No space"):
        restore_backup(platform, copy)
    assert (state.database / "rows").read_text() == state.secrets.read_text() == "ours"
    assert not list(state.folder.glob("before-restore-*"))


@pytest.mark.usefixtures("no_servers")
def test_another_platform_inherits_no_emails(platform: Platform, copy: Path) -> None:
    platform.state.mail.mkdir()
    (platform.state.mail / "code").touch()
    _, aside = restore_backup(platform, copy)
    assert aside
    assert list(platform.state.folder.rglob("code")) == [aside / "mail" / "code"]


@pytest.fixture
def no_servers(monkeypatch: pytest.MonkeyPatch) -> None:
    def open_databases(_reader: object, scratch: State) -> MagicMock:
        scratch.database.mkdir()
        return MagicMock()

    monkeypatch.setattr(backup_reader.BackupReader, "open_databases", open_databases)
    monkeypatch.setattr(restore, "_finish", lambda *_: "")


def name_own_secrets(platform: Platform, copy: Path, **more: object) -> None:
    """Make the copy a backup of this platform, without `secrets/`."""
    secrets = json.dumps({"rpc": "secret", "cases-key": "A" * 43}, indent=2) + "\n"
    platform.state.secrets.write_text(secrets)
    (copy / "secrets" / "secrets.json").unlink()
    manifest = {"format": 1, "moment": "2027-01-02T03:00:00Z", "secrets": hashlib.sha256(secrets.encode()).hexdigest()}
    (copy / "backup.json").write_text(json.dumps(manifest | more))


@pytest.mark.usefixtures("no_servers")
def test_an_older_backup_without_secrets_is_restored_after_the_platform_has_gained_a_key(platform, copy) -> None:
    name_own_secrets(platform, copy)
    gained = platform.secret["files-key"]
    restore_backup(platform, copy)
    assert platform.secret["files-key"] == gained


@pytest.mark.usefixtures("no_servers")
def test_a_restore_changes_nothing_until_it_has_every_key(platform, copy, tmp_path, monkeypatch) -> None:
    name_own_secrets(platform, copy, keys=[["cases", key_id("A" * 43)], ["files", key_id("E" * 43)]])
    saved = key_backup.save(platform, tmp_path / "keys")
    platform.state.secrets.write_text("{}")
    assert key_backup.save(platform, saved.parent) != saved
    for keys, named in ((None, saved.name), (saved.parent, f"needs ONEHALL_FILES_KEY {key_id('E' * 43)}")):
        with pytest.raises(Failure, match=named):
            restore_backup(platform, copy, keys)
        assert (platform.state.database / "rows").exists()
    monkeypatch.setenv("ONEHALL_OTHER_FILES_KEY", "E" * 43)
    restore_backup(platform, copy, saved.parent)
    assert platform.secret["cases-key"] == "A" * 43


def test_a_backup_needs_a_folder_for_its_keys(tmp_path: Path) -> None:
    result = CliRunner().invoke(main, ["backup", str(tmp_path / "copy"), "--state", str(tmp_path / "state")])
    assert (result.exit_code, "Missing option '--keys'" in result.output) == (2, True)
    assert not (tmp_path / "copy").exists()


def test_keys_inside_the_backup_are_refused(platform: Platform, tmp_path: Path) -> None:
    with pytest.raises(Failure, match="inside the backup"):
        back_up(platform, tmp_path / "copy", tmp_path / "copy" / "keys")


@pytest.mark.parametrize("mode", [0o777, 0o500], ids=["network share", "write-protected"])
def test_restored_databases_get_the_permissions_that_postgresql_requires(platform, copy, monkeypatch, mode) -> None:
    monkeypatch.setattr("os.getuid", lambda: 1000)
    (copy / "databases/backup_manifest").write_text(json.dumps({"Files": [{"Path": "PG_VERSION"}]}))
    for path in (copy / "databases/PG_VERSION", copy / "databases"):
        path.chmod(mode)
    database.install_copy(platform.state, copy / "databases")
    data = platform.state.database / "data"
    assert data.stat().st_mode & 0o777 == 0o700
    assert (data / "PG_VERSION").stat().st_mode & 0o777 == 0o600
