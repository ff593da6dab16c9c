"""Tasks for the process that decodes pictures. It imports their module each time, so this one imports little."""

from __future__ import annotations

import errno
import json
import os
import resource
import signal
import socket
import stat
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import IO

from chassis.formats import sandbox_runner
from chassis.util import libheif
from tests.support.repository import ROOT

_PARENT = os.getppid()


def use_much_memory(_: object) -> bytes:
    return bytes(2 * sandbox_runner.MAX_MEMORY)


def ignore_the_alarm(_: object) -> None:
    signal.signal(signal.SIGALRM, signal.SIG_IGN)
    threading.Event().wait()


def write_without_end(_: object) -> None:
    while True:
        sys.stdout.buffer.write(bytes(65_536))


def crash(_: object) -> None:
    raise KeyError("a name from the file")


def fit_with_outdated_libheif(file: IO[bytes]) -> bytes:
    from chassis.formats.images.conversion import convert_to_fit

    libheif.MIN_VERSION = (99,)
    libheif.DEBIAN_12["libheif1"] = ("1.15.1-1", 99)
    return convert_to_fit(file, ["jpeg"], 1_000_000)


def show_inheritance(_: object) -> bytes:
    kinds = {}
    for descriptor in range(1_024):
        with suppress(OSError):
            kinds[descriptor] = stat.filemode(os.fstat(descriptor).st_mode)[0]
    return json.dumps({"environment": dict(os.environ), "descriptors": kinds}).encode()


def try_everything(_: object, port: int, path: str) -> bytes:
    """Return the name of the error with which each attempt has failed, or `None`. The server at `port`, the file at
    `path` and the parent process are the test's."""
    file, server = Path(path), ("127.0.0.1", port)
    attempts: dict[str, Callable[[], object]] = {
        "tcp": lambda: socket.socket().connect(server),
        "udp": lambda: socket.socket(type=socket.SOCK_DGRAM).sendto(b"x", server),
        "unix socket": lambda: socket.socket(socket.AF_UNIX),
        "read": file.read_bytes,
        "list": lambda: list(file.parent.iterdir()),
        "read the checkout": (ROOT / "pyproject.toml").read_bytes,
        "read the parent's environment": lambda: Path(f"/proc/{_PARENT}/environ").open("rb").close(),
        "write": lambda: file.open("r+b"),
        "truncate": lambda: os.open(file, os.O_RDONLY | os.O_TRUNC),
        "create": file.with_name("new").touch,
        "chmod": lambda: file.chmod(0o666),
        "delete": file.unlink,
        "signal": lambda: os.kill(_PARENT, 0),
        "fork": lambda: os.fork() or os._exit(0),
        "exec": lambda: os.execv("/bin/true", ["true"]),  # noqa: S606
        "set a limit": lambda: resource.prlimit(0, resource.RLIMIT_CORE, (0, 0)),
        "thread": lambda: threading.Thread().start(),
    }
    return json.dumps({name: _error_of(attempt) for name, attempt in attempts.items()}).encode()


def _error_of(attempt: Callable[[], object]) -> str | None:
    try:
        attempt()
    except OSError as error:
        return errno.errorcode[error.errno or 0]
    return None
