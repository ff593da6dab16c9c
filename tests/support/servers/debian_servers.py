"""Starts servers from Debian's packages, which none of us wrote, for tests of how our code works with them."""

from __future__ import annotations

import os
import pwd
import secrets
import shutil
import socket
import subprocess
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from pathlib import Path

import pytest

from cli.local.database import UNPRIVILEGED
from tests.support.servers.processes import wait_until


def require_installed(packages: str, *files: Path) -> None:
    """Skip the test if some of these `files` of Debian's `packages` are missing. In CI, where set-up installs the
    packages, the test fails instead."""
    missing = next((file for file in files if not file.exists()), None)
    if missing is None:
        return
    reason = f"there is no {missing}: apt-get install --no-install-recommends {packages}"
    if os.environ.get("CI"):
        pytest.fail(reason)
    pytest.skip(reason)


def require_command(packages: str, command: str) -> Path:
    """Return the path of a command of Debian's `packages`. If it is missing, do as `require_installed` does."""
    path = Path(shutil.which(command) or f"/usr/bin/{command}")
    require_installed(packages, path)
    return path


def free_port() -> int:
    """Return a port below those that the system assigns by itself, because such a port could be taken before we use
    it."""
    while True:
        with socket.socket() as free, suppress(OSError):
            free.bind(("127.0.0.1", 27_000 + secrets.randbelow(5_000)))
            return int(free.getsockname()[1])


@contextmanager
def running(command: Sequence[str | Path], folder: Path, log: Path, is_up: Callable[[], bool]) -> Iterator[None]:
    """Run a server from a Debian package until the block ends. All its files are in `folder`. The block begins when the
    function `is_up` returns true.

    If the tests run as root, the server runs as another user.
    """
    as_nobody: dict[str, object] = {}
    if os.getuid() == 0:
        for path in (folder, *folder.rglob("*")):
            shutil.chown(path, UNPRIVILEGED)
        as_nobody = {"user": UNPRIVILEGED, "group": pwd.getpwnam(UNPRIVILEGED).pw_gid, "extra_groups": []}
    with subprocess.Popen(command, stderr=subprocess.DEVNULL, cwd="/", **as_nobody) as process:  # type: ignore[call-overload]
        try:
            wait_until(f"{command[0]} answers", lambda: process.poll() is not None or is_up())
            assert process.poll() is None, log.read_text()
            yield
        finally:
            process.terminate()
            process.wait(10)
