"""The health check of our containers with Compose: `python -m chassis.alive URL`. It succeeds if the URL responds.

Docker restarts a container if its process has exited, and does nothing if the process hangs. So this check also
terminates a process that has not responded at `/healthz` for a minute. It does not use `/readyz` for that: otherwise
all processes would restart again and again while the database is down. On Kubernetes the liveness probe does the same.
"""

from __future__ import annotations

import os
import signal
import sys
import time
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from urllib.parse import urlsplit

GRACE_SECONDS = 60
START_SECONDS = 300
"""How long a process may take to respond after its start."""

STOP_SECONDS = 20
"""How long a process may finish its work after SIGTERM. Then it is killed."""

_TIMEOUT_SECONDS = 2.0


def main(url: str, deadline_file: Path) -> int:
    """Return 0 if `url` responds with 200. `deadline_file` is a file that is gone after a restart of the container."""
    parts = urlsplit(url)
    if _responds(parts.netloc, "/healthz"):
        _write(deadline_file, time.monotonic() + GRACE_SECONDS)
        return 0 if parts.path == "/healthz" or _responds(parts.netloc, parts.path) else 1
    late = time.monotonic() - _deadline(deadline_file)
    if late > 0 and _is_in_a_container():
        _terminate(graceful=late < STOP_SECONDS)
    return 1


def _responds(server: str, path: str) -> bool:
    connection = HTTPConnection(server, timeout=_TIMEOUT_SECONDS)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == 200
    except (OSError, HTTPException):
        return False
    finally:
        connection.close()


def _deadline(deadline_file: Path) -> float:
    """Return the deadline by which the process has to respond, on the machine's monotonic clock."""
    try:
        return float(deadline_file.read_text())
    except (OSError, ValueError):
        deadline = time.monotonic() + START_SECONDS
        _write(deadline_file, deadline)
        return deadline


def _write(deadline_file: Path, deadline: float) -> None:
    # replaced atomically, because Docker kills a check that takes too long
    new = deadline_file.with_suffix(".new")
    new.write_text(str(deadline))
    new.replace(deadline_file)


def _is_in_a_container() -> bool:
    """Whether all processes here belong to our container. On a machine, the first process is root's."""
    return os.getuid() != 0 and Path("/proc/1").stat().st_uid == os.getuid()


def _terminate(*, graceful: bool) -> None:
    """Terminate the container's process. Its init forwards SIGTERM. SIGKILL reaches all but the init, which then exits,
    too."""
    sys.stderr.write("/healthz has not answered for too long, so the process is ended\n")
    if graceful:
        os.kill(1, signal.SIGTERM)
    else:
        os.kill(-1, signal.SIGKILL)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path("/tmp/alive-until")))  # noqa: S108 - a file system of the container's own
