"""Opens the backup of a local platform, for a restore or a drill."""

from __future__ import annotations

import json
import signal
import socket
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Final

from chassis.crypto.key_ids import KeyRef
from cli.commands.backups import inventory
from cli.commands.backups.queries import Connect
from cli.commands.backups.sources import Folder
from cli.commands.backups.verification import Verification, require_space
from cli.common.i18n import translate
from cli.local import database, key_backup
from cli.local.backup import DATABASES, FILES, FORMAT, MANIFEST, is_store_elsewhere, run_program
from cli.local.console import Failure, wait_until
from cli.local.platform import Platform
from cli.local.state import State

_RECOVERY_SECONDS: Final = 3600
_ISOLATED: Final = ("-c", "archive_mode=off", "-c", "max_logical_replication_workers=0", "-c", "autovacuum=off")


class BackupReader:
    def __init__(self, platform: Platform, folder: Path, keys: Path | None) -> None:
        """Raise `Failure` unless this is a backup, and all its keys are at hand."""
        self._folder = folder.absolute()
        self._print_line = platform.print_line
        try:
            manifest = json.loads((folder / MANIFEST).read_text())
            if manifest["format"] != FORMAT:
                raise Failure(
                    "{folder} was made by a later release (format {format}): restore it with that release",
                    folder=folder,
                    format=manifest["format"],
                )
            self.moment = datetime.fromisoformat(manifest["moment"])
            self.secrets_digest = str(manifest["secrets"])
            # backups of releases up to 0.7 name no keys
            needed = [KeyRef(*key) for key in manifest.get("keys", ())]
        except OSError, ValueError, KeyError, TypeError:
            raise Failure(
                "{folder} is not a complete backup: {file} is missing or damaged", folder=folder, file=MANIFEST
            ) from None
        try:
            int((folder / DATABASES / "PG_VERSION").read_text())
        except FileNotFoundError, ValueError:
            raise Failure(
                "{folder} is not a complete backup: {file} is missing or damaged", folder=folder, file=DATABASES
            ) from None
        self._needs_list = bool(manifest.get("has_list"))
        self.is_store_elsewhere = bool(manifest.get("is_store_elsewhere", is_store_elsewhere(platform)))
        self.secrets = key_backup.find(platform, folder, keys, self.secrets_digest)
        key_backup.require_keys(self.secrets, needed)
        self.files = Folder(folder / FILES)

    @contextmanager
    def open_databases(self, scratch: State) -> Iterator[Connect]:
        """Copy the databases to `scratch`, and verify and start them there."""
        data = self._folder / DATABASES
        verify = database.binary_for("pg_verifybackup", data)
        require_space(scratch.folder, sum(path.stat().st_size for path in data.rglob("*")))
        copy = database.install_copy(scratch, data)
        run_program([str(verify), "--quiet", str(copy)], "the backup is damaged: {cause}")
        with serve_databases(scratch, key_backup.parse(self.secrets)["database"]) as connect:
            yield connect

    def verify(self, facts: Path) -> Verification:
        """Compare the backup's list with the facts that were read from its databases and files."""
        listed = self._folder / inventory.LIST
        verification = Verification(self._print_line, listed.exists(), self.is_store_elsewhere)
        command = ["sort", "-o", str(facts), str(facts)]
        if listed.exists():
            command.append(str(listed))
        elif self._needs_list:
            verification.report_damage(translate("The list of files is missing or damaged."))
        run_program(command, "the backup cannot be checked: {cause}", {"LC_ALL": "C"})
        with facts.open(errors="replace") as lines:
            verification.read(lines)
        # up to 0.8, the backup of a platform without local files has no such folder
        if verification.completeness.needed and not self.is_store_elsewhere and not (self._folder / FILES).is_dir():
            verification.report_damage(translate("{folder} is missing").format(folder=self._folder / FILES))
        return verification


@contextmanager
def serve_databases(state: State, password: str, port: int = 0) -> Iterator[Connect]:
    """Run only the database server of a state folder, by default at a free port that no process knows."""
    with socket.create_server(("127.0.0.1", port)) as probe:
        port = probe.getsockname()[1]
    state.create()
    log = state.log / "restore.log"
    with log.open("wb") as output:
        command = [*database.command(state, port), *_ISOLATED]
        server = subprocess.Popen(command, cwd="/", stdout=output, stderr=subprocess.STDOUT)
    try:
        timeout = Failure("the databases do not start: {cause}", cause="timeout")
        wait_until(lambda: server.poll() is not None or database.responds(port, password), _RECOVERY_SECONDS, timeout)
        if server.poll() is not None:
            raise Failure("the databases do not start: {cause}", cause=log.read_text(errors="replace")[-500:])
        yield partial(database.connect, port, password)
    finally:
        server.send_signal(signal.SIGINT)
        server.wait(_RECOVERY_SECONDS)
