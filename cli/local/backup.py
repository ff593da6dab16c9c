"""Makes a backup of a local platform.

The backup contains the files of the database server. Only so are all four databases copied at the same moment. This
matters because services send each other events: if one database has sent an event, the others must know it.

The message broker is not copied. After a restore, its queues are created again and filled from the history of events.
"""

from __future__ import annotations

import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

import psycopg2

from chassis.crypto.key_ids import KeyRef, find_configured
from chassis.util.durable_files import write_atomically
from cli.commands.backups import inventory
from cli.commands.backups.sources import Folder
from cli.common.backup_lock import open_lock
from cli.common.i18n import translate
from cli.local import database, file_backup, key_backup
from cli.local.console import Failure
from cli.local.file_backup import CopiedFiles
from cli.local.platform import Platform
from onehall.contracts.release import commit

FORMAT = 1
MANIFEST, DATABASES, FILES = "backup.json", "databases", "files"


@dataclass(frozen=True, slots=True)
class Backup:
    moment: str
    secrets: Path
    lost_files: list[str]
    """The ids of files that the databases name, but that the platform itself has lost."""
    keys_elsewhere: set[KeyRef]
    """The keys that it needs besides those in `secrets`, because they were set in the shell."""


def back_up(platform: Platform, folder: Path, keys: Path, *, allows_missing_files: bool = False) -> Backup:
    """Copy the running platform into a new folder, and check that the copy is complete. The secrets go into the folder
    `keys`. If too many files are missing, the folder is kept for its databases."""
    if keys.resolve().is_relative_to(folder.resolve()):
        raise Failure("{folder} is inside the backup: choose another place for the keys", folder=keys)
    require_own_databases(platform)
    if not platform.is_running():
        raise Failure("the platform is not running: start it with `onehall up`, then make the backup")
    folder = folder.absolute()
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    if any(folder.iterdir()):
        raise Failure("{folder} is not empty: choose a new folder", folder=folder)
    moment = datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")
    try:
        with _pausing_reencryption(platform):
            _copy_databases(platform, folder / DATABASES)
            # copy the files after the databases, which refer to them
            files = _copy_files(platform, folder / FILES)
            needed = key_backup.list_needed(platform)
        _list_files(folder)
        secrets = key_backup.save(platform, keys)
        digest = key_backup.digest_of(secrets.read_text())
        manifest = {"format": FORMAT, "moment": moment, "commit": commit(), "secrets": digest, "keys": sorted(needed)}
        manifest |= {"has_list": True, "is_store_elsewhere": is_store_elsewhere(platform)}
        os.sync()
        # write this file last, because a folder without it does not count as a backup
        write_atomically(folder / MANIFEST, json.dumps(manifest, indent=2).encode() + b"\n")
    except BaseException:
        shutil.rmtree(folder, ignore_errors=True)
        raise
    if files.completeness.lacks_too_many and not allows_missing_files:
        platform.print_line(files.completeness.describe())
        raise Failure(
            "{folder} is kept, but is no good backup. Check that the disk of the uploaded files is mounted, and make a "
            "new one. If the files are lost for good, add --allow-missing-files",
            folder=folder,
        )
    if not _record(platform, moment):
        platform.print_line(translate("The backup is good, but the platform could not record it."))
    return Backup(moment, secrets, list(files.lost), needed - find_configured(platform.environment))


@contextmanager
def _pausing_reencryption(platform: Platform) -> Iterator[None]:
    try:
        with open_lock(platform.environment["ONEHALL_CASES_DATABASE_URL"]) as lock, lock.held(is_shared=True):
            yield
    except psycopg2.Error as error:
        raise Failure("the databases cannot be copied: {cause}", cause=str(error).partition("\n")[0]) from error


def _admin_access(platform: Platform) -> tuple[int, str]:
    """Return the port of the platform's database server, and its administrator's password."""
    return platform.ports["database"], platform.secret["database"]


def _copy_databases(platform: Platform, copy: Path) -> None:
    programs = database.binary("postgres", platform.state).parent
    server = ["--host=127.0.0.1", f"--port={platform.ports['database']}", f"--username={database.ADMINISTRATOR}"]
    # `stream` copies what is written during the backup over a second connection, so that no part of it is missing
    how = ["--wal-method=stream", "--checkpoint=fast", "--no-password", f"--pgdata={copy}"]
    password = {"PGPASSWORD": platform.secret["database"]}
    run_program([str(programs / "pg_basebackup"), *server, *how], "the databases cannot be copied: {cause}", password)
    run_program(
        [str(programs / "pg_verifybackup"), "--quiet", str(copy)], "the copy of the databases is not complete: {cause}"
    )


def _copy_files(platform: Platform, copy: Path) -> CopiedFiles:
    copied = file_backup.copy(platform.state.files, copy, *_admin_access(platform))
    if is_store_elsewhere(platform):
        # the folder is left from a restore, or from the time before the bucket
        return CopiedFiles()
    return copied


def is_store_elsewhere(platform: Platform) -> bool:
    """Whether the operator has chosen another store for files than the state folder."""
    settings = platform.state.read_settings() or os.environ
    url = settings.get("ONEHALL_FILES_URL", "")
    own = platform.state.files
    if url in ("", own.as_uri()):
        return False
    return Path(url.removeprefix("file://")).resolve() != own.resolve()


def _list_files(folder: Path) -> None:
    (folder / FILES).mkdir(exist_ok=True)
    with (folder / inventory.LIST).open("w") as output:
        if not inventory.write_list(Folder(folder / FILES), output):
            raise Failure("the copy of the files cannot be read back")


def _record(platform: Platform, moment: str) -> bool:
    from cli.common.backup_report import record_backup  # `onehall up` does not wait for SQLAlchemy

    try:
        with closing(database.connect(*_admin_access(platform), "cases")) as connection:
            return record_backup(connection, datetime.fromisoformat(moment))
    except psycopg2.OperationalError:
        return False


def require_own_databases(platform: Platform) -> None:
    if not platform.has_own_databases:
        raise Failure(
            "ONEHALL_<SERVICE>_DATABASE_URL names your own servers, which this command cannot copy at one moment: "
            "back them up with their own tools (docs/operate/run/backup.md)"
        )


def run_program(command: list[str], error_message: str, extra_environment: dict[str, str] | None = None) -> None:
    done = subprocess.run(
        command,
        env=dict(os.environ) | (extra_environment or {}),
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode:
        lines = done.stderr.strip().splitlines() or [str(done.returncode)]
        # find the line with the error, because the last line may only say that files were removed
        cause = next((line for line in lines if "error: " in line), lines[-1])
        raise Failure(error_message, cause=cause)
