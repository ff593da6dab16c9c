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

PATIENCE_SECONDS = 60
START_SECONDS = 300
"""How long a process may take to respond after its start."""

STOP_SECONDS = 20
"""How long a process may finish its work after SIGTERM. Then it is killed."""

_ANSWER_SECONDS = 2.0


def main(url: str, memory: Path) -> int:
    """Return 0 if `url` responds with 200. `memory` is a file that is gone after a restart of the container."""
    place = urlsplit(url)
    if _answers(place.netloc, "/healthz"):
        _write(memory, time.monotonic() + PATIENCE_SECONDS)
        return 0 if place.path == "/healthz" or _answers(place.netloc, place.path) else 1
    late = time.monotonic() - _deadline(memory)
    if late > 0 and _is_in_a_container():
        _end(is_patient=late < STOP_SECONDS)
    return 1


def _answers(server: str, path: str) -> bool:
    connection = HTTPConnection(server, timeout=_ANSWER_SECONDS)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == 200
    except (OSError, HTTPException):
        return False
    finally:
        connection.close()


def _deadline(memory: Path) -> float:
    """Return the deadline by which the process has to respond, on the machine's monotonic clock."""
    try:
        return float(memory.read_text())
    except (OSError, ValueError):
        deadline = time.monotonic() + START_SECONDS
        _write(memory, deadline)
        return deadline


def _write(memory: Path, deadline: float) -> None:
    # replaced atomically, because Docker kills a check that takes too long
    new = memory.with_suffix(".new")
    new.write_text(str(deadline))
    new.replace(memory)


def _is_in_a_container() -> bool:
    """Whether all processes here belong to our container. On a machine, the first process is root's."""
    return os.getuid() != 0 and Path("/proc/1").stat().st_uid == os.getuid()


def _end(*, is_patient: bool) -> None:
    """Terminate the container's process. Its init forwards SIGTERM. SIGKILL reaches all but the init, which then exits,
    too."""
    sys.stderr.write("/healthz has not answered for too long, so the process is ended\n")
    if is_patient:
        os.kill(1, signal.SIGTERM)
    else:
        os.kill(-1, signal.SIGKILL)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], Path("/tmp/alive-until")))  # noqa: S108 - a file system of the container's own
