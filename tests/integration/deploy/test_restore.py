"""A restore never makes things worse. Every test runs against the local command and the Compose scripts."""

from __future__ import annotations

import itertools
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from cli.local.backup import back_up
from onehall.contracts.release import VERSION
from tests.support.servers.restorable import Completed, Compose, Local, Restorable

pytestmark = pytest.mark.slow

PARTS = {
    Local: (
        "backup.json",
        "databases/PG_VERSION",
        "databases/backup_manifest",
        "databases/global/pg_control",
        "files.list",
        "files/*/*",
    ),
    Compose: ("moment", "key-ids", "checksums", "own/places.yaml", "databases.tar.gz", "files.list", "files.tar.gz"),
}
HALF_SWAPPED = {Local: 7, Compose: 16}
"""A step at which the previous databases have left their place, and the restored ones have not arrived."""


@pytest.fixture(params=[Local, pytest.param(Compose, marks=pytest.mark.long)], ids=["local", "compose"])
def site(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Restorable]:
    with closing(request.param(tmp_path)) as site:
        yield site
    shutil.rmtree(tmp_path)


def succeed(done: Completed) -> str:
    assert done.returncode == 0, done.stdout
    return done.stdout


def fail(done: Completed) -> str:
    assert done.returncode > 0, done.stdout
    assert "Traceback" not in done.stdout
    return done.stdout


def undo(site: Restorable, output: str) -> str:
    return succeed(site.restore("--undo", re.findall(r"--undo ([\w-]+)", output)[-1]))


def draw_number(site: Restorable) -> int:
    return site.query("SELECT nextval('case_serial')")[0]


def work_around_a_backup(site: Restorable) -> tuple[object, object]:
    """Return the data at the time of the backup, and after one file is added and another one has changed."""
    changed = site.upload()
    site.back_up()
    saved = site.read_data()
    site.upload()
    changed.write_text("changed since")
    return saved, site.read_data()


@contextmanager
def damaged(path: Path, how: str) -> Iterator[None]:
    content = path.read_bytes()
    middle = len(content) // 2
    if how == "missing":
        path.unlink()
    elif how == "cut off":
        path.write_bytes(content[:middle])
    else:
        path.write_bytes(content[:middle] + bytes([content[middle] ^ 0xFF]) + content[middle + 1 :])
    yield
    path.write_bytes(content)


def test_a_backup_is_tried_refused_when_damaged_restored_despite_a_kill_and_undone(site: Restorable) -> None:
    saved, current = work_around_a_backup(site)
    assert "Cases: 3. Forms decrypted: 3. Files read: 1 " in succeed(site.restore(site.backup, "--drill"))
    with damaged(next(site.backup.glob(PARTS[type(site)][-1])), "cut off"):
        assert site.query("SELECT min(number) FROM cases")[0] in fail(site.restore(site.backup))
    assert not (site.state.folder / "asked").exists(), "nothing was stopped"
    assert site.read_data() == current
    lost_number = draw_number(site)

    assert site.restore(site.backup, kill_at=HALF_SWAPPED[type(site)]).returncode == -signal.SIGKILL
    assert not (site.state.database / "data/PG_VERSION").exists()
    assert site.refuses_to_start()
    assert "unfinished" in fail(site.restore("--delete-previous"))
    output = succeed(site.restore(site.backup, "--skip-numbers", "500"))
    assert all(word in output for word in ("skip 500", "disable", "revoke", "erase", "you have paid"))
    assert site.read_data() == saved
    new_number = draw_number(site)
    assert lost_number + 500 <= new_number < lost_number + 1000

    assert "disable" in undo(site, output)
    assert site.read_data() == current
    assert draw_number(site) > new_number
    assert not site.refuses_to_start()
    succeed(site.restore("--delete-previous"))
    assert not list(site.state.folder.rglob("before-restore-*"))


def copy_through_other_storage(backup: Path) -> Path:
    """A bucket keeps no empty folders and no permissions. File managers add files, and leave out hidden ones."""
    copy = backup.with_name("备份 1 月 4 日")
    for path in filter(Path.is_file, backup.rglob("[!.]*")):
        target = copy / path.relative_to(backup)
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(path, target)
    for folder in [copy, *filter(Path.is_dir, copy.rglob("*"))]:
        (folder / "@eaDir").mkdir()
        for name in (".DS_Store", "._PG_VERSION", "Thumbs.db", "desktop.ini", "@eaDir/index"):
            (folder / name).write_text("a file manager's")
    return copy


@pytest.mark.long
def test_a_copy_through_a_bucket_and_a_file_manager_is_restored(site: Restorable) -> None:
    saved, _ = work_around_a_backup(site)
    copy = copy_through_other_storage(site.backup)
    assert "Files read: 1 " in succeed(site.restore(copy, "--drill"))
    succeed(site.restore(copy))
    assert site.read_data() == saved
    assert not list(site.backup.parent.glob("installation/**/Thumbs.db"))


@pytest.mark.long
def test_a_backup_of_an_unmounted_disk_is_not_good(site: Restorable, tmp_path: Path) -> None:
    site.upload()
    site.upload()
    disk = site.state.files.rename(tmp_path / "disk")
    # it goes into the folder in which the disk should be mounted
    arrived_since = site.upload()
    assert "no good backup" in (site.try_to_back_up() or "")
    assert site.query("SELECT taken_at FROM last_backup") == []
    assert "lacks 2 of the 3 files" in fail(site.restore(site.backup, "--drill"))
    assert "--allow-damaged" in fail(site.restore(site.backup))

    shutil.copytree(disk, site.state.files, dirs_exist_ok=True)
    current = site.read_data()
    succeed(site.restore(site.backup, "--allow-damaged"))
    assert site.read_data() == current
    assert arrived_since.exists()
    assert site.query("SELECT taken_at FROM last_backup") == []


@pytest.mark.long
def test_a_platform_that_has_lost_its_files_for_good_can_be_backed_up(site: Restorable) -> None:
    site.upload()
    shutil.rmtree(site.state.files)
    assert "--allow-missing-files" in (site.try_to_back_up() or "")
    shutil.rmtree(site.backup)
    assert site.try_to_back_up(allows_missing_files=True) is None
    assert site.query("SELECT taken_at FROM last_backup")


def test_compose_is_backed_up_and_upgraded_by_one_command(tmp_path: Path) -> None:
    with closing(Compose(tmp_path)) as site:
        uploaded = site.upload()
        site.query("DELETE FROM finished_releases RETURNING version")
        site.environment["STOPPED_SERVICE"] = "gateway"
        succeed(site.upgrade(tmp_path / "backups"))
        assert site.query("SELECT version FROM finished_releases") == [VERSION]
        assert site.query("SELECT taken_at FROM last_backup")
        (backup,) = (tmp_path / "backups").iterdir()
        assert uploaded.name in (backup / "files.list").read_text()


@pytest.mark.long
@pytest.mark.parametrize(("options", "releases"), [([], [VERSION]), (["--no-start"], [])])
def test_compose_upgrades_an_older_backup_only_to_start_it(
    tmp_path: Path, options: list[str], releases: list[str]
) -> None:
    with closing(Compose(tmp_path)) as site:
        site.query("DELETE FROM finished_releases RETURNING version")
        site.back_up()
        succeed(site.restore(site.backup, *options))
        assert site.query("SELECT version FROM finished_releases") == releases
        assert ("compose up --wait\n" in (site.state.folder / "asked").read_text()) == bool(releases)


@pytest.mark.long
@pytest.mark.parametrize("how", ["missing", "cut off", "changed"])
def test_damage_to_any_part_changes_nothing(site: Restorable, how: str) -> None:
    _, current = work_around_a_backup(site)
    for part in PARTS[type(site)]:
        with damaged(next(site.backup.glob(part)), how):
            fail(site.restore(site.backup))
        assert not (site.state.folder / "asked").exists(), part
        assert not site.refuses_to_start(), part
        assert site.read_data() == current, part


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_a_restore_that_is_killed_at_any_step_can_be_undone(site: Restorable) -> None:
    saved, current = work_around_a_backup(site)
    for step in itertools.count(1):
        done = site.restore(site.backup, kill_at=step)
        if done.returncode != -signal.SIGKILL:
            break
        assert site.refuses_to_start() or site.read_data() in (saved, current), step
        if "--undo" in done.stdout:
            undo(site, done.stdout)
        assert site.read_data() == current, step
    succeed(done)
    assert step > HALF_SWAPPED[type(site)]
    assert site.read_data() == saved


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_a_restore_that_is_killed_at_any_step_can_be_repeated(site: Restorable) -> None:
    saved, current = work_around_a_backup(site)
    first_advice = ""
    for step in itertools.count(1):
        done = site.restore(site.backup, kill_at=step)
        if done.returncode != -signal.SIGKILL:
            break
        if not first_advice and site.refuses_to_start():
            first_advice = done.stdout
    succeed(done)
    assert site.read_data() == saved
    undo(site, first_advice)
    assert site.read_data() == current


@pytest.mark.long
def test_a_damaged_backup_restores_what_is_whole_and_spoils_no_good_file(site: Restorable) -> None:
    uploads = [site.upload() for _ in range(3)]
    site.back_up()
    saved = site.read_data()
    (case,) = site.query("SELECT min(number) FROM cases")
    with damaged(next(site.backup.glob(PARTS[type(site)][-1])), "changed"):
        assert case in fail(site.restore(site.backup, "--drill"))
        assert "now lacks" not in succeed(site.restore(site.backup, "--allow-damaged"))
        assert site.read_data() == saved
        first_number = draw_number(site)

        # a new machine
        site.close()
        for folder in (site.state.files, site.state.database / "data"):
            shutil.rmtree(folder)
            folder.mkdir(mode=0o700)
        (site.state.folder / "number-marks").unlink(missing_ok=True)
        output = succeed(site.restore(site.backup, "--allow-damaged"))
    (lost,) = (path for path in uploads if not path.exists())
    assert f"now lacks: {lost.parent.name} of case {case}" in output
    assert site.read_data()[1].items() < saved[1].items()
    assert draw_number(site) >= first_number + 100_000


@pytest.mark.long
def test_an_older_backup_may_lack_a_file_but_not_all_of_them(site: Restorable, tmp_path: Path) -> None:
    kept = site.upload()
    lost = site.upload().parent
    shutil.rmtree(lost)
    site.back_up()
    saved = site.read_data()
    assert f"not in the backup: {lost.name}" in succeed(site.restore(site.backup, "--drill"))
    site.convert_to_0_8()
    kept.unlink()
    (files,) = site.backup.glob("files*")
    files.rename(tmp_path / "away")
    assert "is missing" in fail(site.restore(site.backup))
    (tmp_path / "away").rename(files)
    output = succeed(site.restore(site.backup))
    assert f"not in the backup: {lost.name}" in output
    assert "not checked" in output
    assert site.read_data() == saved


@pytest.mark.long
def test_a_drill_finds_what_cannot_be_decrypted_and_previous_data_is_in_no_backup(site: Restorable) -> None:
    work_around_a_backup(site)
    undo(site, succeed(site.restore(site.backup)))
    (case, *_) = site.query("UPDATE case_forms SET content = content || 'x' RETURNING key")
    shutil.rmtree(site.backup)
    site.back_up()
    output = fail(site.restore(site.backup, "--drill"))
    assert f"cannot be decrypted: the form of case {case}" in output
    assert output.count("cannot be decrypted") == 4
    assert "Files read: 2 " in output
    for archive in site.backup.glob("*.tar.gz"):
        assert b"before-restore" not in subprocess.check_output(["tar", "tzif", archive])


@pytest.mark.long
def test_files_in_a_bucket_are_not_reported_as_lost(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    site = Local(tmp_path)
    # the empty folder of the store stays, as after a restore
    shutil.rmtree(site.upload().parent)
    site.state.settings.write_text('{"ONEHALL_FILES_URL": "s3://bucket"}')
    monkeypatch.setattr(site.platform, "is_running", lambda: True)
    with site.serving():
        assert back_up(site.platform, site.backup, site.keys).lost_files == []


@pytest.mark.long
def test_one_command_follows_a_restore_by_other_tools(tmp_path: Path) -> None:
    site = Local(tmp_path)
    settings = os.environ | site.platform.environment | {"ONEHALL_FILES_URL": (tmp_path / "away").as_uri()}

    def after_restore(*options: str) -> str:
        site.query("SELECT setval('case_serial', 10)")
        with site.serving():
            command = [sys.executable, "-m", "cli", "after-restore", "2027-01-02T03:00:00Z", *options]
            return subprocess.check_output(command, env=settings, text=True)

    output = after_restore("--skip-numbers", "50")
    assert all(word in output for word in ("not checked", "not counted", "2027-01-02T03:00:00", "disable"))
    assert draw_number(site) == 61
    after_restore("--skip-numbers", "50", *shlex.split(re.findall("--marks .*", output)[0]))
    assert draw_number(site) == 111
