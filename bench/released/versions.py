"""The versions that are compared. Each has its own checkout, packages, servers, data and ports."""

from __future__ import annotations

import os
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from cli.demo.stories import PASSWORD
from cli.local.console import Failure, wait_until
from cli.local.environment import is_ours
from cli.local.postgres_binaries import PROGRAMS
from cli.local.state import ROOT, State

RELEASED = (
    "11ca28c",
    "f795713",
    "235fa0e",
    "761f833",
    "7252ef2",
    "c4746a0",
    "6483815",
    "fbf71b1",
    "4f4a7f2",
    "4e867a6",
)
"""The commits of the releases from 0.1 on, the oldest first."""

TODAY = "today"

SET_UP_TIMEOUT, START_TIMEOUT, STOP_TIMEOUT, COMMAND_TIMEOUT = 1800, 600, 300, 120
"""The timeouts for setting up, starting and stopping a version, and for any other command, in seconds."""

_MAKE_VARIABLES = ("MAKE", "MAKEFLAGS", "MFLAGS", "MAKELEVEL", "MAKEOVERRIDES", "ARGS")
"""Environment variables of `make bench` itself. They are not passed on to the `make` of the versions that it starts."""

_ADD_CITIZENS = """
import sys
from cli.__main__ import onehall
for username in sys.argv[1:]:
    onehall.main(["user", "add", username, "--password-stdin"], standalone_mode=False)
"""
"""A script that adds citizens to a version. It runs in the version's own checkout.

It adds all of them in one process, because starting the command line for each of them would take a minute.
"""


class CommandFailed(Exception):
    """A command has failed. The arguments are the command and the last line that it wrote."""


@dataclass(frozen=True)
class Version:
    """One version of the platform.

    `folder` is its checkout. Everything that the version writes while it runs is in `state`. Its commands get
    `settings` as environment variables.
    """

    name: str
    folder: Path
    state: State
    port: int
    settings: Mapping[str, str]

    @property
    def base(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def check_out(self) -> None:
        """Check the version out if there is no checkout yet. The checkout stays for the next run."""
        if not self.folder.exists():
            new = self.folder.with_name(f"{self.name}.new")
            shutil.rmtree(new, ignore_errors=True)
            self._run(["git", "clone", "--quiet", "--no-checkout", str(ROOT), str(new)], ROOT, COMMAND_TIMEOUT)
            self._run(["git", "checkout", "--quiet", "--detach", self.name], new, COMMAND_TIMEOUT)
            new.rename(self.folder)

    def set_up(self) -> None:
        self.check_out()
        self._make("setup", SET_UP_TIMEOUT)

    def reset(self) -> None:
        """Stop what is left of an earlier run, and remove its data. So all versions begin with the same number of
        cases."""
        self.down()
        shutil.rmtree(self.state.folder, ignore_errors=True)

    def up(self) -> float:
        """Start the version, and return how many seconds this took."""
        begun = time.monotonic()
        self._make("up", START_TIMEOUT)
        return time.monotonic() - begun

    @contextmanager
    def run_in_foreground(self) -> Iterator[None]:
        """Start `make run`, and enter the block when it has printed how to stop it. Then stop it."""
        self._log.unlink(missing_ok=True)
        with self._spawn(["make", "run"], self.folder) as process:

            def has_started_or_ended() -> bool:
                return b"Ctrl-C" in self._log.read_bytes() or process.poll() is not None

            wait_until(has_started_or_ended, SET_UP_TIMEOUT, Failure("`make run` does not start"))
            if process.returncode is not None:
                raise CommandFailed("make run", self._read_last_line())
            yield

    def down(self) -> None:
        self._make("down", STOP_TIMEOUT)

    def print_help(self) -> None:
        self._run([str(self.folder / ".venv/bin/onehall"), "--help"], self.folder, COMMAND_TIMEOUT)

    def add_citizens(self, usernames: Iterable[str]) -> None:
        usernames = list(usernames)
        command = [str(self.folder / ".venv/bin/python"), "-c", _ADD_CITIZENS, *usernames]
        self._run(command, self.folder, COMMAND_TIMEOUT, stdin=f"{PASSWORD}\n" * len(usernames))

    def _make(self, target: str, seconds: int) -> None:
        self._run(["make", target], self.folder, seconds)

    def _run(self, command: list[str], folder: Path, seconds: int, stdin: str = "") -> None:
        with self._spawn(command, folder) as process:
            process.communicate(stdin.encode(), seconds)
        if process.returncode:
            raise CommandFailed(" ".join(command), self._read_last_line())

    @contextmanager
    def _spawn(self, command: list[str], folder: Path) -> Iterator[subprocess.Popen[bytes]]:
        """Start a command. If it still runs at the end of the block, all of its processes get SIGTERM."""
        self._log.parent.mkdir(parents=True, exist_ok=True)
        with self._log.open("ab") as log:
            process = subprocess.Popen(
                command,
                cwd=folder,
                env=self._environment,
                stdin=subprocess.PIPE,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        try:
            yield process
        finally:
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
                process.wait(STOP_TIMEOUT)

    def _read_last_line(self) -> str:
        return self._log.read_text(errors="replace").rstrip().rpartition("\n")[2]

    @property
    def _log(self) -> Path:
        return self.state.folder.with_suffix(".log")

    @cached_property
    def _environment(self) -> dict[str, str]:
        """The environment variables for the version's commands.

        They do not include our own settings, which would lead all versions to the same servers. Only the choice of a
        PostgreSQL is kept.
        """
        inherited = {
            name: value
            for name, value in os.environ.items()
            if name == PROGRAMS or (not is_ours(name) and name not in _MAKE_VARIABLES)
        }
        own = {"ONEHALL_STATE": str(self.state.folder), "ONEHALL_PORT": str(self.port), **self.settings}
        # two builds of one Python version can differ by a fifth in speed
        return inherited | own | {"PYTHON": str(Path(sys.executable).resolve())}


def all_versions(state: Path, port: int) -> list[Version]:
    """Return all versions that are compared. The first one is today's, in the working tree.

    `port` is the port of its gateway. Official seals are turned off, because the older versions have no process for
    that.
    """
    folder = (state / "released").resolve()
    checkouts = {TODAY: ROOT} | {name: folder / name for name in RELEASED}
    return [
        Version(name, checkout, State(folder / f"{name}-state"), port + 100 * number, {"ONEHALL_SEAL_URL": ""})
        for number, (name, checkout) in enumerate(checkouts.items())
    ]
