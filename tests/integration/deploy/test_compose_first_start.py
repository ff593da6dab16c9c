"""Compose installs with a strict umask, and recovers from a first start that has not created the databases."""

from __future__ import annotations

import os
import shutil
import stat
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from cli.local import database
from cli.local.state import ROOT
from deploy.check import compose
from onehall.contracts.topology import SERVICES


def test_containers_can_read_what_they_mount_but_secrets_stay_private(tmp_path: Path) -> None:
    subprocess.run(["cp", "-r", ROOT / "deploy", tmp_path], check=True, umask=0o077)
    own = tmp_path / "deploy/compose/own"
    secrets = [tmp_path / ".env", own / "broker.key"]
    for secret in secrets:
        secret.touch(0o600)
    subprocess.run(["sh", tmp_path / "deploy/compose/permissions.sh"], check=True, umask=0o077)
    mounted = set()
    for service in compose.read(ROOT)["services"].values():
        for volume in service.get("volumes", []):
            if volume.startswith("."):
                source = tmp_path / volume.partition(":")[0]
                mounted.update([source, *source.rglob("*")])
    assert own in mounted
    for path in mounted - set(own.rglob("*")):
        needed = 0o005 if path.is_dir() else 0o004
        assert path.stat().st_mode & needed == needed, path
    assert [stat.S_IMODE(secret.stat().st_mode) for secret in secrets] == [0o600, 0o600]


class Volume:
    """What the image leaves if its init script fails: a cluster without our databases."""

    def __init__(self, folder: Path) -> None:
        self._user = "nobody" if os.getuid() == 0 else None
        if self._user:
            shutil.chown(folder, self._user)
        self._environment = {
            "PATH": f"{database.binary('postgres').parent}:{os.environ['PATH']}",
            "PGDATA": str(folder / "data"),
            "TMPDIR": str(folder),
            "INIT_SCRIPTS": str(ROOT / "deploy/compose"),
        }
        self._run("initdb", "--username=postgres", "--no-sync")

    def _run(self, *command: str, stdin: str = "") -> str:
        return subprocess.check_output(command, input=stdin, env=self._environment, user=self._user, cwd="/", text=True)

    def start(self, services: tuple[str, ...] = SERVICES) -> int:
        """Only `services` have a password, so the script fails at the next one."""
        passwords = {f"ONEHALL_{service.upper()}_DATABASE_PASSWORD": "it's secret" for service in services}
        command = ["sh", str(ROOT / "deploy/compose/postgres.sh"), "true"]
        return subprocess.run(command, env=self._environment | passwords, cwd="/", check=False).returncode

    def query(self, statement: str) -> str:
        return self._run("postgres", "--single", "postgres", stdin=f"{statement}\n")

    def list_databases(self) -> list[str]:
        output = self.query("SELECT datname FROM pg_database WHERE datname = pg_get_userbyid(datdba)")
        return [service for service in SERVICES if f'"{service}"' in output]


@pytest.fixture
def volume() -> Iterator[Volume]:
    # the server's user cannot enter pytest's own folders
    with tempfile.TemporaryDirectory() as folder:
        yield Volume(Path(folder))


def test_a_later_start_finishes_the_first_but_recreates_no_dropped_database(volume: Volume) -> None:
    assert volume.start(SERVICES[:1]) != 0
    assert volume.list_databases() == ["identity"]
    assert volume.start() == 0
    assert volume.list_databases() == list(SERVICES)
    volume.query("DROP DATABASE cases")
    assert volume.start() == 0
    assert "cases" not in volume.list_databases()
