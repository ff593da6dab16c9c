"""Health checks of a local platform: whether its processes respond over HTTP, and whether ports are free."""

from __future__ import annotations

import json
import socket
from collections.abc import Mapping
from http import HTTPStatus
from http.client import HTTPConnection, HTTPException

from cli.local.console import Failure


def is_ok(port: int, path: str) -> bool:
    return status_of(port, path) == 200


def status_of(port: int, path: str) -> int | None:
    """Request `path` at this port of this machine, and return the HTTP status. Return None if there is no response."""
    return _get(port, path)[0]


def misses_broker(port: int) -> bool:
    """Return whether the process at this port has lost the message broker, or has not reached it yet. The process
    reports this itself (`chassis.observability.statusz`)."""
    status, body = _get(port, "/statusz")
    broker = json.loads(body)["parts"].get("broker") if status == HTTPStatus.OK else None
    return bool(broker and broker["fault"])


def _get(port: int, path: str) -> tuple[int | None, bytes]:
    connection = HTTPConnection("127.0.0.1", port, timeout=5)
    try:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read()
    except OSError, HTTPException:
        return None, b""
    finally:
        connection.close()


def accepts(port: int) -> bool:
    with socket.socket() as connection:
        connection.settimeout(1)
        return connection.connect_ex(("127.0.0.1", port)) == 0


def is_free(port: int) -> bool:
    with socket.socket() as probe:
        # the servers set this option, too. Without it, a port would not count as free while old connections to it are
        # still closing
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def require_free(ports: Mapping[str, int]) -> None:
    """Raise `Failure` if another program uses one of these ports. The error names the port."""
    for name, port in ports.items():
        if not is_free(port):
            raise Failure(
                "port {port} ({name}) is in use: set ONEHALL_PORT to another number than {gateway}, or stop the program"
                " that uses it",
                port=port,
                name=name,
                gateway=ports["gateway"],
            )
