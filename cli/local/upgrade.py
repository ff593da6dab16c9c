"""Upgrades the databases of a local platform when the release or the schema has changed.

The copy from before has the form of the data that a restore sets aside, so `onehall restore --undo` returns to it.
"""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from datetime import UTC, datetime
from typing import Final, Protocol

import psycopg2

from chassis.util.durable_files import write_atomically
from cli.commands.backups.file_restore import ASIDE_PREFIX, FileRestore
from cli.common.i18n import translate
from cli.local import database
from cli.local.console import Failure, LinePrinter, Stopwatch
from cli.local.state import ROOT, State
from cli.upgrade.status import Status, read_status
from onehall.contracts.topology import SERVICES

COPY_SUFFIX: Final = "-upgrade"


class BackupNeeded(Failure):
    """The user has to back up and upgrade by hand. The platform's own servers keep running for that."""


class Upgradable(Protocol):
    """What an upgrade needs of `Platform`."""

    state: State
    print_line: LinePrinter
    stopwatch: Stopwatch

    @property
    def command_environment(self) -> dict[str, str]: ...

    @property
    def has_own_databases(self) -> bool: ...

    def stop(self, name: str) -> None: ...

    def start(self, name: str) -> None: ...


class LocalUpgrade:
    def __init__(self, platform: Upgradable) -> None:
        self._platform = platform
        self._state = platform.state
        self._log = platform.state.log / "upgrade.log"

    def is_needed(self) -> bool:
        """Return False also if a database does not respond, which the start reports in its own way."""
        try:
            return self._read_status() is not Status.CURRENT
        except psycopg2.OperationalError:
            return False

    def check(self) -> None:
        """Raise `Failure` if the upgrade would be refused. This changes nothing."""
        if not self._run_command("--check"):
            raise Failure("the upgrade is refused, and nothing has changed; read {log}", log=self._log)

    def run(self) -> None:
        """Only the platform's servers may be running. After a crash this continues, and makes no second copy."""
        if self._read_status() is Status.DUE:
            self.check()
            self._copy_databases()
        try:
            if not self._run_command():
                raise Failure("the upgrade has stopped; read {log}, and start again to continue", log=self._log)
        finally:
            self._print_places()

    def _read_status(self) -> Status:
        environment = self._platform.command_environment
        return read_status({service: environment[f"ONEHALL_{service.upper()}_DATABASE_URL"] for service in SERVICES})

    def _copy_databases(self) -> None:
        if not self._platform.has_own_databases:
            raise BackupNeeded(
                "your own database servers need an upgrade: back them up with their own tools, run `onehall upgrade`,"
                " and start again"
            )
        # a half-made copy must not have a name that can be returned to
        staged = State(self._state.folder / "staged-upgrade")
        shutil.rmtree(staged.folder, ignore_errors=True)
        staged.folder.mkdir(mode=0o700)
        with self._platform.stopwatch.phase("databases copied"):
            self._platform.stop("database")
            try:
                database.copy_stopped(self._state, staged)
                FileRestore(self._state.files, staged.folder).link_aside()
                write_atomically(staged.secrets, self._state.secrets.read_bytes())
                os.sync()
                staged.folder.rename(
                    self._state.folder / f"{ASIDE_PREFIX}{datetime.now(UTC):%Y%m%dT%H%M%SZ}{COPY_SUFFIX}"
                )
            finally:
                shutil.rmtree(staged.folder, ignore_errors=True)
            self._platform.start("database")

    def _print_places(self) -> None:
        print_line = self._platform.print_line
        if copies := sorted(self._state.folder.glob(f"{ASIDE_PREFIX}*{COPY_SUFFIX}/{self._state.database.name}")):
            folder = copies[-1].parent
            print_line(translate("The databases from before the upgrade are in {folder}.").format(folder=folder))
            way_back = translate("To go back: `onehall down`, `{command}`, and then install the previous release.")
            print_line(way_back.format(command=f"onehall restore --undo {folder.name}"))
            print_line(translate("When you no longer need it: `onehall restore --delete-previous`"))
        keys = translate("The keys are in {file}. Keep a copy elsewhere: without them, nobody can read the data.")
        print_line(keys.format(file=self._state.secrets))

    def _run_command(self, *options: str) -> bool:
        """Return whether `onehall upgrade` has succeeded. Its output is shown as it comes, because it takes minutes."""
        process = subprocess.Popen(
            [sys.executable, "-m", "cli", "upgrade", *options],
            cwd=ROOT,
            env=self._platform.command_environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        with process, self._log.open("a") as output:
            try:
                for line in process.stdout or ():
                    print(line, end="", file=output, flush=True)
                    self._platform.print_line(line.rstrip())
            except BaseException:
                process.kill()
                raise
        return process.returncode == 0
