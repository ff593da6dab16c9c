"""Restores the backup of a local platform, and undoes a restore.

Nothing changes until the backup is verified. From then on, a marker keeps the platform from starting, and every step
can be repeated. So a restore that fails or is killed can be run again or undone.
"""

from __future__ import annotations

import secrets
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from typing import Final

from chassis.util.durable_files import write_atomically
from cli.commands.backups import inventory, queries
from cli.commands.backups.after_restore import AfterRestore, load_marks, save_marks
from cli.commands.backups.file_restore import ASIDE_PREFIX, FileRestore
from cli.commands.backups.verification import Verification
from cli.common.i18n import translate
from cli.common.number_series import DEFAULT_SKIP, HighWaterMarks
from cli.local import orphan_processes
from cli.local.backup import is_store_elsewhere, require_own_databases
from cli.local.backup_reader import BackupReader, serve_databases
from cli.local.console import Failure
from cli.local.platform import Platform
from cli.local.state import State

FILE_PHASES: Final = ("files read", "files restored", "files compared with the databases")
"""The phases of a restore that take longer the more files there are."""


def restore_backup(
    platform: Platform, folder: Path, keys: Path | None = None, *, skip: int = DEFAULT_SKIP, allows_damage: bool = False
) -> tuple[str, Path | None]:
    """Return the time of the backup, and the folder with the previous data, or None if there was none."""
    require_own_databases(platform)
    state = platform.state
    backup = BackupReader(platform, folder, keys)
    with _stopped(platform), _staging(state) as staged:
        marks = load_marks(state.folder) + load_marks(folder)
        verification = _stage(platform, backup, staged)
        verification.require_restorable(state.files, allows_damage=allows_damage)

        aside = _begin(platform)
        if aside.database.exists():
            _swap(state, staged, _name_aside(state))
        else:
            _swap(state, staged, aside)
        files = FileRestore(state.files, aside.folder)
        with platform.stopwatch.phase("files restored"):
            files.install(backup.files, verification.rejected, allows_damage=allows_damage)
        good_backup = None if verification.is_damaged else backup.moment
        new_marks = _finish(platform, files, good_backup, skip, marks)
    try:
        # a later restore on another machine finds the marks only here
        save_marks(folder, new_marks)
    except OSError:
        platform.print_line(
            translate("The backup is read-only. If you restore it again on another machine, double --skip-numbers.")
        )
    return f"{backup.moment:%Y-%m-%dT%H:%M:%SZ}", _find_kept(aside)


def undo_restore(platform: Platform, name: str, skip: int = DEFAULT_SKIP) -> Path | None:
    """Return to the data that a restore has set aside. The current data is set aside in turn: return its folder."""
    require_own_databases(platform)
    state = platform.state
    earlier = State(state.folder / name)
    with _stopped(platform), _staging(state):
        known = {path.parent.name for path in state.folder.glob(f"{ASIDE_PREFIX}*/{state.database.name}")}
        if state.unfinished_restore.exists() and state.database.exists():
            known.add(state.unfinished_restore.read_text())
        if name not in known:
            raise Failure(
                "{name} does not exist. Previous data: {known}", name=name, known=", ".join(sorted(known)) or "-"
            )
        marks = load_marks(state.folder)
        write_atomically(state.unfinished_restore, name.encode())
        aside = _name_aside(state)
        _swap(state, earlier, aside)
        files = FileRestore(state.files, aside.folder)
        files.put_back(earlier.folder)
        _finish(platform, files, None, skip, marks)
    return _find_kept(aside)


def delete_previous_data(platform: Platform) -> None:
    with platform.locked():
        platform.state.require_no_unfinished_restore()
        with _staging(platform.state) as trash:
            # a half-deleted folder must not keep a name that can be returned to
            for folder in platform.state.folder.glob(f"{ASIDE_PREFIX}*"):
                folder.rename(trash.folder / folder.name)


@contextmanager
def _stopped(platform: Platform) -> Iterator[None]:
    with platform.locked():
        if platform.is_running():
            raise Failure("the platform is running: stop it with `onehall down`, then restore the backup")
        orphan_processes.end(platform.state)
        yield


@contextmanager
def _staging(state: State) -> Iterator[State]:
    staged = State(state.folder / "staged-restore")
    # a killed restore leaves this folder, and perhaps a server in it
    orphan_processes.end(staged)
    shutil.rmtree(staged.folder, ignore_errors=True)
    staged.create()
    try:
        yield staged
    finally:
        shutil.rmtree(staged.folder)


def _stage(platform: Platform, backup: BackupReader, staged: State) -> Verification:
    staged.write_private(staged.secrets, backup.secrets)
    facts = staged.log / "inventory"
    with facts.open("w") as output:
        with platform.stopwatch.phase("databases checked"), backup.open_databases(staged) as connect:
            for line in queries.read_lines(connect, queries.NEEDED_FILES):
                print(line, file=output)
        with platform.stopwatch.phase("files read"):
            inventory.scan(backup.files, platform.state.files, output)
    return backup.verify(facts)


def _begin(platform: Platform) -> State:
    """Return the folder for the previous data. A repeated restore keeps that of its first attempt."""
    marker = platform.state.unfinished_restore
    if not marker.exists():
        write_atomically(marker, _name_aside(platform.state).folder.name.encode())
    name = marker.read_text()
    advice = translate("If the restore is interrupted, run it again, or return to the previous data with `{command}`")
    platform.print_line(advice.format(command=f"onehall restore --undo {name}"))
    return State(platform.state.folder / name)


def _name_aside(state: State) -> State:
    return State(state.folder / f"{ASIDE_PREFIX}{datetime.now(UTC):%Y%m%dT%H%M%SZ}-{secrets.token_hex(2)}")


def _find_kept(aside: State) -> Path | None:
    return aside.folder if aside.database.exists() else None


def _swap(state: State, incoming: State, aside: State) -> None:
    """Set the platform's data aside, and move `incoming` in. At every moment, each database is beside its secrets."""
    if not incoming.database.exists():
        # an interrupted restore has not moved it out yet, or an interrupted undo has moved it back already
        return
    aside.folder.mkdir(mode=0o700, exist_ok=True)
    leaving = [state.database, state.broker]
    if state.secrets.exists():
        if state.database.exists() or not aside.secrets.exists():
            write_atomically(aside.secrets, state.secrets.read_bytes())
        if not incoming.secrets.exists() or state.secrets.read_bytes() != incoming.secrets.read_bytes():
            # a restored demo would show another platform's messages to every user of this machine
            leaving += [state.mail, state.sms]
    for path in filter(Path.exists, leaving):
        if path != state.database:
            shutil.rmtree(aside.folder / path.name, ignore_errors=True)
        path.rename(aside.folder / path.name)
    if incoming.secrets.exists():
        write_atomically(state.secrets, incoming.secrets.read_bytes())
    for path in (incoming.database, incoming.broker, incoming.mail, incoming.sms):
        if path.exists() and not (state.folder / path.name).exists():
            path.rename(state.folder / path.name)


def _finish(
    platform: Platform, files: FileRestore, moment: datetime | None, skip: int, earlier: list[HighWaterMarks]
) -> str:
    state = platform.state
    store = None if is_store_elsewhere(platform) else state.files
    with (
        serve_databases(state, platform.secret["database"]) as connect,
        platform.stopwatch.phase("files compared with the databases"),
    ):
        files.set_aside_unnamed(connect)
        marks = AfterRestore(connect, platform.print_line).run(store, moment, skip, earlier)
    save_marks(state.folder, marks)
    state.unfinished_restore.unlink()
    return marks
