"""The order of the script that upgrades a Compose installation, with a fake `docker` and a fake backup."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
from pathlib import Path

import pytest

from tests.support.repository import ROOT

DOCKER = """
echo "$*" >>"$STAND_IN/calls"
case "$*" in
*"onehall upgrade --keys -") echo begun >"$STAND_IN/status" ;;
esac
case "$*" in
*"$FAILS_AT"*) exit 1 ;;
*"$KILLED_AT"*) kill -KILL 0 ;;
*"upgrade --check"*) cat >"$STAND_IN/checked-keys" ;;
*"upgrade --status") cat "$STAND_IN/status" ;;
*"onehall upgrade --keys -") echo current >"$STAND_IN/status" ;;
*sha256sum) sha256sum ;;
*pg_database_size*) echo "$DATABASE_KILOBYTES" ;;
*"--entrypoint du"*) echo 0 ;;
*"df -Pk"*) printf 'heading\\ndisk 9000 1000 8000\\n' ;;
*require-recent*) echo 2027-01-02T03:00:00+00:00 ;;
*"compose stop gateway" | *"--remove-orphans") echo "$COMPOSE_FILE" >>"$STAND_IN/files" ;;
"compose ps --quiet") echo old-gateway ;;
esac
"""
BACKUP = """
mkdir "$1"
docker back up || exit
cp "$STAND_IN/status" "$1/data"
touch "$1/moment"
"""
CHECK, STOP, BACK_UP = "upgrade --check", "compose stop gateway", "back up"
REMOVE, CONVERT, START = "compose down", "onehall upgrade --keys", "up --wait --remove-orphans"
STEPS = [CHECK, STOP, BACK_UP, REMOVE, CONVERT, START]


class Installation:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._scripts = folder / "installation/deploy/compose"
        shutil.copytree(ROOT / "deploy/compose", self._scripts)
        (self._scripts / "backup.sh").write_text(BACKUP)
        (self._scripts / "permissions.sh").write_text("")
        (folder / "installation/.env").write_text("ONEHALL_CASES_KEY=secret\n")
        (folder / "docker").write_text(f"#!/bin/sh\n{DOCKER}")
        (folder / "docker").chmod(0o755)
        (folder / "status").write_text("due\n")

    def upgrade(self, arguments: str = "backups --keys keys", **variables: str) -> subprocess.CompletedProcess[str]:
        (self.folder / "calls").write_text("")
        environment = {
            "PATH": f"{self.folder}:{os.environ['PATH']}",
            "STAND_IN": str(self.folder),
            "FAILS_AT": "no call",
            "KILLED_AT": "no call",
            "DATABASE_KILOBYTES": "1",
        }
        return subprocess.run(
            ["sh", self._scripts / "upgrade.sh", *arguments.split()],
            cwd=self.folder,
            env=environment | variables,
            capture_output=True,
            text=True,
            start_new_session=True,
            timeout=60,
            check=False,
        )

    def read_calls(self) -> list[str]:
        return (self.folder / "calls").read_text().splitlines()

    def list_steps(self) -> list[str]:
        return [step for call in self.read_calls() for step in STEPS if step in call]

    def list_backups(self) -> list[Path]:
        return sorted(file.parent for file in self.folder.glob("backups/*/moment"))


@pytest.fixture
def site(tmp_path: Path) -> Installation:
    return Installation(tmp_path)


def test_it_checks_stops_backs_up_converts_and_starts(site: Installation) -> None:
    done = site.upgrade()
    assert done.returncode == 0, done.stderr
    assert site.list_steps() == STEPS
    (backup,) = site.list_backups()
    assert f"is {backup}." in done.stdout
    (copy,) = (site.folder / "keys").iterdir()
    assert copy.read_text() == (site.folder / "checked-keys").read_text() == "ONEHALL_CASES_KEY=secret\n"
    assert any(f"--free-bytes {8000 * 1024}" in call for call in site.read_calls())


@pytest.mark.parametrize(
    ("setting", "files"),
    [("", "docker-compose.yml:docker-compose.override.yml"), ("COMPOSE_FILE='a.yml:b.yml'", "a.yml:b.yml")],
)
def test_the_operators_compose_files_stay_in_force(site: Installation, setting: str, files: str) -> None:
    (site.folder / "installation/.env").write_text(f"{setting}\n")
    (site.folder / "installation/docker-compose.override.yml").touch()
    assert site.upgrade().returncode == 0
    assert (site.folder / "files").read_text().split() == [f"{files}:deploy/compose/inside-only.yaml", files, files]


@pytest.mark.parametrize("step", STEPS)
def test_after_a_kill_the_same_command_continues_and_keeps_the_backup(site: Installation, step: str) -> None:
    assert site.upgrade(KILLED_AT=step).returncode == -signal.SIGKILL
    first = site.list_backups()

    assert site.upgrade().returncode == 0
    expected = {CONVERT: [CHECK, REMOVE, CONVERT, START], START: [CHECK, START]}
    assert site.list_steps() == expected.get(step, STEPS)
    backups = site.list_backups()
    assert set(first) <= set(backups)
    assert {(backup / "data").read_text() for backup in backups} == {"due\n"}, "no half-converted data is backed up"
    assert sorted((site.folder / "backups").iterdir()) == backups, "no broken backup is left"


@pytest.mark.parametrize(
    "variables",
    [
        {"FAILS_AT": "compose config"},
        {"FAILS_AT": "rabbitmq.sh --check"},
        {"FAILS_AT": "sha256sum"},
        {"FAILS_AT": CHECK},
        {"FAILS_AT": "--status"},
        {"DATABASE_KILOBYTES": str(2**50)},
    ],
    ids=str,
)
def test_a_refusal_stops_nothing(site: Installation, variables: dict[str, str]) -> None:
    refused = site.upgrade(**variables)
    assert (refused.returncode, "Nothing was stopped" in refused.stderr) == (1, True)
    assert set(site.list_steps()) <= {CHECK}


def test_the_previous_release_starts_again_if_the_backup_fails(site: Installation) -> None:
    assert site.upgrade(FAILS_AT=BACK_UP).returncode == 1
    assert site.read_calls()[-2:] == [BACK_UP, "start old-gateway"]


def test_nothing_starts_if_the_conversion_fails(site: Installation) -> None:
    failed = site.upgrade(FAILS_AT=CONVERT)
    assert (failed.returncode, "run the same command again" in failed.stderr) == (1, True)
    assert site.list_steps()[-1] == CONVERT


def test_a_reported_backup_must_be_recent_and_replaces_the_scripts_own(site: Installation) -> None:
    assert site.upgrade("--reported-backup --keys keys", FAILS_AT="require-recent").returncode == 1
    assert STOP not in site.list_steps()
    assert "recover the databases to 2027-01-02T03" in site.upgrade("--reported-backup --keys keys").stdout
    assert site.list_steps() == [CHECK, STOP, REMOVE, CONVERT, START]


@pytest.mark.parametrize(
    "arguments",
    ["backups", "--keys keys", "backups --keys keys --say", "a --reported-backup --keys keys", "a --keys a/keys"],
)
def test_wrong_arguments_change_nothing(site: Installation, arguments: str) -> None:
    assert site.upgrade(arguments).returncode == 1
    assert site.read_calls() == []
