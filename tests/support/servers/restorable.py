"""A local platform and a Compose installation behind one interface, each with only real databases and files."""

from __future__ import annotations

import json
import os
import shlex
import shutil
import socket
import subprocess
import sys
from abc import ABC, abstractmethod
from collections.abc import Iterator
from contextlib import AbstractContextManager, closing, contextmanager
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import urlsplit
from uuid import uuid4

from bench.support import seed_cases
from chassis.migrate import migrate
from cli.local import database, orphan_processes
from cli.local.backup import back_up
from cli.local.backup_reader import serve_databases
from cli.local.console import Failure
from cli.local.environment import key_variables
from cli.local.platform import Platform
from cli.local.state import State
from cli.offline import compose_images
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from onehall.contracts.topology import SERVICES
from tests.support.repository import ROOT

Completed = subprocess.CompletedProcess[str]
PART = "000000000000-0123456789abcdef"
SMALLER_PART = "000000000000-fedcba9876543210"

_ATTACH = """
    INSERT INTO attachments (id, applicant, number, document, name, length, status, channel, created_at, expires_at)
    SELECT %s, 'citizen', min(number), 'photo', '', 1, 'clean', 'web', now(), now() FROM cases RETURNING number
"""

# every change of a local restore is a rename
_KILLED_BEFORE_RENAME = """
import itertools, os, sys
from cli.local.__main__ import main
renames = itertools.count(1)
def kill(event, arguments):
    if event == "os.rename" and "__pycache__" not in str(arguments) and next(renames) == int(os.environ["KILL_AT"]):
        os.kill(os.getpid(), 9)
sys.addaudithook(kill)
main()
"""
_COUNT_STEP = """
[ "${KILL_AT:-0}" = 0 ] || {
    echo >>"$STAND_IN/steps"
    [ "$(wc -l <"$STAND_IN/steps")" != "$KILL_AT" ] || kill -KILL "-$RESTORE_GROUP"
}
"""


def find_free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return int(probe.getsockname()[1])


def write_program(path: Path, script: str) -> None:
    path.write_text(f"#!/bin/sh\n{script}\n")
    path.chmod(0o755)


def fake_docker(folder: Path, data: Path, password: str) -> dict[str, str]:
    """Return the environment in which scripts find `docker_cli.py` as `docker`, with its volumes in `folder`."""
    for name in ("bin", "files", "broker"):
        (folder / name).mkdir(mode=0o700, exist_ok=True)
    fake = ROOT / "tests/support/fakes/docker_cli.py"
    write_program(folder / "bin/docker", f'{_COUNT_STEP}exec {sys.executable} -IS {fake} "$@"')
    write_program(folder / "bin/mv", f'{_COUNT_STEP}exec {shutil.which("mv")} "$@"')
    write_program(folder / "bin/gosu", 'shift\nexec $AS "$@"')
    programs = (folder / "bin", database.binary("postgres").parent, Path(sys.executable).parent, os.environ["PATH"])
    return os.environ | {
        "PATH": ":".join(map(str, programs)),
        "STAND_IN": str(folder),
        "PGDATA": str(data),
        "PGHOST": "127.0.0.1",
        "PGPASSWORD": password,
        "POSTGRES_PASSWORD": password,
        "ONEHALL_ENVIRONMENT": "production",
        "ONEHALL_FILES_URL": (folder / "files").as_uri(),
        "PORT_AFTERWARDS": str(find_free_port()),
        "AS": shlex.join(database.as_ordinary_user(State(folder))),
    }


class Restorable(ABC):
    """It begins with three cases, whose forms are encrypted."""

    def __init__(self, folder: Path) -> None:
        self.platform = Platform(folder / "state", 20_000, settings={})
        self.port = self.platform.ports["database"] = find_free_port()
        self.state = self.platform.state
        self.password = self.platform.secret["database"]
        self.backup = folder / "backup"
        self.keys = folder / "keys"
        settings = self.platform.environment
        self.roles = {
            name: str(urlsplit(settings[f"ONEHALL_{name.upper()}_DATABASE_URL"]).password) for name in SERVICES
        }
        database.create(self.state, self.password)
        with (self.state.database / "data/postgresql.conf").open("a") as configuration:
            configuration.write("fsync = off\n")
        with serve_databases(self.state, self.password, self.port), patch.dict(os.environ, settings):
            database.provide(self.port, self.password, self.roles)
            for service in SERVICES:
                migrate(service)
            seed_cases.fill(settings["ONEHALL_CASES_DATABASE_URL"], "citizen", 1, 3)
            seed_cases.encrypt_forms(settings["ONEHALL_CASES_DATABASE_URL"], settings["ONEHALL_CASES_KEY"])

    def query(self, statement: str, *values: object) -> list[Any]:
        with (
            self.serving(),
            closing(database.connect(self.port, self.password, "cases")) as connection,
            connection,
            connection.cursor() as cursor,
        ):
            cursor.execute(statement, values)
            return [row[0] for row in cursor.fetchall()]

    def upload(self) -> Path:
        """Add an encrypted document to the first case, and return its object."""
        file_id = str(uuid4())
        store = FileStore(self.state.files.as_uri(), keys=FileKeys(self.platform.secret["files-key"]))
        store.write(file_id, PART, os.urandom(150_000))
        self.query(_ATTACH, file_id)
        return next((self.state.files / file_id).iterdir())

    def read_data(self) -> tuple[list[str], dict[Path, int]]:
        files = {path: hash(path.read_bytes()) for path in self.state.files.glob("*-*/*")}
        return self.query("SELECT id::text FROM attachments ORDER BY id"), files

    @abstractmethod
    def serving(self) -> AbstractContextManager[object]: ...

    @abstractmethod
    def try_to_back_up(self, *, allows_missing_files: bool = False) -> str | None:
        """Return the error, or None if the backup has succeeded."""

    def back_up(self) -> None:
        error = self.try_to_back_up()
        assert error is None, error

    @abstractmethod
    def convert_to_0_8(self) -> None:
        """Give the backup the layout that releases up to 0.8 wrote."""

    @abstractmethod
    def restore(self, *arguments: str | Path, kill_at: int = 0) -> Completed: ...

    @abstractmethod
    def refuses_to_start(self) -> bool: ...

    @abstractmethod
    def close(self) -> None: ...


class Local(Restorable):
    def serving(self) -> AbstractContextManager[object]:
        return serve_databases(self.state, self.password, self.port)

    def try_to_back_up(self, *, allows_missing_files: bool = False) -> str | None:
        with self.serving(), patch.object(self.platform, "is_running", return_value=True):
            try:
                back_up(self.platform, self.backup, self.keys, allows_missing_files=allows_missing_files)
            except Failure as failure:
                return str(failure)
        return None

    def convert_to_0_8(self) -> None:
        (self.backup / "files.list").unlink()
        manifest = json.loads((self.backup / "backup.json").read_text())
        del manifest["has_list"], manifest["is_store_elsewhere"]
        (self.backup / "backup.json").write_text(json.dumps(manifest))

    def restore(self, *arguments: str | Path, kill_at: int = 0) -> Completed:
        where = ("--state", self.state.folder, "--keys", self.keys)
        command = [sys.executable, "-c", _KILLED_BEFORE_RENAME, "restore", *arguments, *where]
        return _run(command, os.environ | {"KILL_AT": str(kill_at)})

    def refuses_to_start(self) -> bool:
        if not self.state.unfinished_restore.exists():
            return False
        try:
            self.platform.up_servers()
        except Failure as failure:
            return "a restore is unfinished" in str(failure)
        self.platform.down()
        return False

    def close(self) -> None:
        orphan_processes.end(self.state)


class Compose(Restorable):
    def __init__(self, folder: Path) -> None:
        super().__init__(folder)
        compose_images._copy_files(ROOT, folder / "installation", "")
        self.scripts = folder / "installation/deploy/compose"
        (self.scripts / "own/places.yaml").write_text("regions: []")
        self.environment = fake_docker(self.state.folder, self.state.database / "data", self.password)
        self.environment |= key_variables(self.platform.secret)
        self.environment |= dict.fromkeys(("RABBITMQ_DATA_DIR", "RABBITMQ_CONFIG_FILES"), str(self.state.broker))
        self.environment["RABBITMQ_VERSION"] = "4.3.0"
        self.environment["ONEHALL_BASE_URL"] = "https://hall.example"
        self.environment["PORT_AFTERWARDS"] = str(self.port)
        for service, password in self.roles.items():
            self.environment[f"ONEHALL_{service.upper()}_DATABASE_PASSWORD"] = password

    @contextmanager
    def serving(self) -> Iterator[None]:
        subprocess.run(["docker", "compose", "up", "--wait", "postgres"], env=self.environment, check=True)
        yield

    def try_to_back_up(self, *, allows_missing_files: bool = False) -> str | None:
        command = ["sh", self.scripts / "backup.sh", self.backup, "--keys", self.keys]
        if allows_missing_files:
            command.append("--allow-missing-files")
        with self.serving():
            done = _run(command, self.environment)
        assert "warning" not in done.stdout
        return done.stdout if done.returncode else None

    def convert_to_0_8(self) -> None:
        script = "mkdir x && tar xzif files.tar.gz -C x && tar czf files.tar.gz -C x . && rm -r x files.list checksums"
        subprocess.run(["sh", "-c", script], cwd=self.backup, check=True)

    def restore(self, *arguments: str | Path, kill_at: int = 0) -> Completed:
        (self.state.folder / "steps").write_text("")
        command = ["sh", "-c", 'RESTORE_GROUP=$$ exec sh "$@"', "sh", self.scripts / "restore.sh", *arguments]
        return _run(command, self.environment | {"KILL_AT": str(kill_at)})

    def upgrade(self, *arguments: str | Path) -> Completed:
        keys = key_variables(self.platform.secret)
        (self.scripts.parents[1] / ".env").write_text("".join(f"{name}={key}\n" for name, key in keys.items()))
        return _run(["sh", self.scripts / "upgrade.sh", *arguments, "--keys", self.keys], self.environment)

    def refuses_to_start(self) -> bool:
        return _run(["sh", self.scripts / "rabbitmq.sh", "true"], self.environment).returncode != 0

    def close(self) -> None:
        subprocess.run(["docker", "compose", "down"], env=self.environment, check=True)


def _run(command: list[Any], environment: dict[str, str]) -> Completed:
    output = {"stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    return subprocess.run(
        command, env=environment, errors="replace", start_new_session=True, timeout=300, check=False, **output
    )
