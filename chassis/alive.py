"""The health check of our containers with Compose: `python -m chassis.alive URL`. It succeeds if the URL responds.

Docker restarts a container if its process has exited, and does nothing if the process hangs. So this check also
terminates a process that has not responded at `/healthz` for a minute. It does not use `/readyz` for that: otherwise
all processes would restart again and again while the database is down. On Kubernetes the liveness probe does the same.

Docker starts this module in a dozen containers twice a minute. So it imports as little as possible: `http.client`
and `pathlib` would triple its CPU time.
"""

from __future__ import annotations

import os
import signal
import socket
import sys
import time

GRACE_SECONDS = 60
START_SECONDS = 300
"""How long a process may take to respond after its start."""

STOP_SECONDS = 50
"""How long after its deadline a process gets SIGTERM. Then it is killed. At least one check falls into this time."""

_TIMEOUT_SECONDS = 10.0


def main(url: str, deadline_file: str) -> int:
    """Return 0 if `url` responds with 200. `deadline_file` is a file that is gone after a restart of the container."""
    server, _, path = url.removeprefix("http://").partition("/")
    if _responds(server, "healthz"):
        _write(deadline_file, time.monotonic() + GRACE_SECONDS)
        return 0 if path == "healthz" or _responds(server, path) else 1
    late = time.monotonic() - _deadline(deadline_file)
    if late > 0 and _is_in_a_container():
        _terminate(graceful=late < STOP_SECONDS)
    return 1


def _responds(server: str, path: str) -> bool:
    ip_address, _, port = server.partition(":")
    try:
        with socket.socket() as connection:
            connection.settimeout(_TIMEOUT_SECONDS)
            connection.connect((ip_address, int(port)))
            connection.sendall(f"GET /{path} HTTP/1.0\r\nHost: {server}\r\n\r\n".encode())
            # read to the end, because the server logs a connection that is reset
            with connection.makefile("rb") as response:
                return response.read().split()[1:2] == [b"200"]
    except OSError:
        return False


def _deadline(deadline_file: str) -> float:
    """Return the deadline by which the process has to respond, on the machine's monotonic clock."""
    try:
        with open(deadline_file, "rb") as file:
            return float(file.read())
    except OSError, ValueError:
        deadline = time.monotonic() + START_SECONDS
        _write(deadline_file, deadline)
        return deadline


def _write(deadline_file: str, deadline: float) -> None:
    # replaced atomically, because Docker kills a check that takes too long
    with open(f"{deadline_file}.new", "wb") as file:
        file.write(str(deadline).encode())
    os.replace(f"{deadline_file}.new", deadline_file)


def _is_in_a_container() -> bool:
    """Whether all processes here belong to our container. On a machine, the first process is root's."""
    return os.getuid() != 0 and os.stat("/proc/1").st_uid == os.getuid()


def _terminate(*, graceful: bool) -> None:
    """Terminate the container's process. Its init forwards SIGTERM. SIGKILL reaches all but the init, which then exits,
    too."""
    sys.stderr.write("/healthz has not answered for too long, so the process is ended\n")
    if graceful:
        os.kill(1, signal.SIGTERM)
    else:
        os.kill(-1, signal.SIGKILL)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], "/tmp/alive-until"))  # noqa: S108 - a file system of the container's own
