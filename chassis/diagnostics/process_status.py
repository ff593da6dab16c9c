"""Polls the status endpoint (`chassis.observability.statusz`) of every running process of the platform."""

from __future__ import annotations

import json
import os
import socket
import time
from collections.abc import Mapping
from contextlib import closing
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from http import HTTPStatus
from http.client import HTTPConnection
from typing import Any

from chassis.config import settings
from chassis.diagnostics import parallel_checks
from chassis.observability import statusz
from chassis.util.state_folder import state_folder
from onehall.contracts import topology

HAS_MAIL_SINK = "ONEHALL_HAS_MAIL_SINK"
"""Tells a local gateway, which has no settings for mail, that the platform uses its own mail server."""

_TIMEOUT_SECONDS = 4.0
_REFUSAL_SECONDS = 0.2
"""A closed port of this machine refuses at once, so waiting longer would tell nothing more."""

_PORT = 8001
_NOWHERE = ""


class ProcessesNotFound(Exception):
    """The command does not know at which hosts and ports the platform's processes listen. The argument is the code of
    the finding that says why (`chassis.diagnostics.findings`)."""


@dataclass(frozen=True, slots=True)
class ProcessStatus:
    """The response of one process's status endpoint. `status` is None if the process has not responded. Each replica
    responds for itself.

    `name` is the name of the process. On Kubernetes it is an IP address and port instead, so we do not know which
    process it is if it does not respond.
    """

    name: str
    status: Mapping[str, Any] | None
    requested: tuple[datetime, datetime] | None = None
    """When the request was sent and when the response came, by the clock of this command."""

    @property
    def process(self) -> str:
        return str(self.status["process"]) if self.status else self.name


def parse_time(text: str | None) -> datetime | None:
    """Parse a time that a process of the platform has reported as text. None stays None."""
    return datetime.fromisoformat(text) if text else None


def expected() -> list[topology.Process]:
    """Return the processes that this installation needs."""
    has_seals = bool(os.environ.get("ONEHALL_SEAL_URL") or os.environ.get(topology.HAS_SEALS))
    return [process for process in topology.processes() if has_seals or not process.is_optional]


def poll_all(timeout_seconds: float = _TIMEOUT_SECONDS) -> list[ProcessStatus]:
    """Poll the status of every process of the platform. Raise `ProcessesNotFound` if their hosts and ports are not
    known. The timeout covers everything, also the DNS lookups."""
    settings.load_local_environment()
    if os.environ["ONEHALL_ENVIRONMENT"] == "local":
        return poll_local(_local_ports(), timeout_seconds)
    deadline = time.monotonic() + timeout_seconds
    # two rounds of lookups may hang, and must leave time for the requests
    endpoints = _discover(timeout_seconds / 4)
    return _poll_at(endpoints, max(deadline - time.monotonic(), timeout_seconds / 2))


def poll_local(ports: Mapping[str, int], timeout_seconds: float = _TIMEOUT_SECONDS) -> list[ProcessStatus]:
    """Poll the processes of a local platform. `ports` maps their names to their ports."""
    ours = {process.name for process in expected()}
    endpoints = {name: f"127.0.0.1:{port}" for name, port in ports.items() if topology.process_of(name) in ours}
    return _poll_at(endpoints, timeout_seconds)


def _poll_at(endpoints: Mapping[str, str], timeout_seconds: float) -> list[ProcessStatus]:
    polls = {name: partial(_poll, name, endpoint, timeout_seconds) for name, endpoint in endpoints.items()}
    results = parallel_checks.run_all(polls, timeout_seconds)
    return [ProcessStatus(name, None) if isinstance(result, Exception) else result for name, result in results.items()]


def _poll(name: str, endpoint: str, timeout_seconds: float) -> ProcessStatus:
    if endpoint == _NOWHERE:
        return ProcessStatus(name, None)
    sent = datetime.now(UTC)
    # Loading `httpx2` would take a command longer than all its requests.
    with closing(HTTPConnection(endpoint, timeout=timeout_seconds)) as connection:
        connection.request("GET", statusz.PATH)
        response = connection.getresponse()
        if response.status != HTTPStatus.OK:
            return ProcessStatus(name, None)
        status = dict(json.load(response))
    # another program may have the port now
    return ProcessStatus(name, status if "process" in status else None, (sent, datetime.now(UTC)))


def _local_ports() -> dict[str, int]:
    """Return the ports of the processes of the local platform, by name. Raise `ProcessesNotFound` if none was started
    here."""
    try:
        return dict(json.loads((state_folder() / "ports.json").read_text()))
    except FileNotFoundError:
        raise ProcessesNotFound("never-started") from None


def are_fakes_down() -> bool:
    """Whether the port of a local platform's own mail server is closed. An external mail server is never contacted."""
    if os.environ.get("ONEHALL_ENVIRONMENT") != "local":
        return False
    endpoint = "127.0.0.1", _local_ports().get("smtp", 0)
    configured = os.environ.get("ONEHALL_SMTP_HOST"), os.environ.get("ONEHALL_SMTP_PORT")
    if configured != (endpoint[0], str(endpoint[1])) and not os.environ.get(HAS_MAIL_SINK):
        return False
    try:
        socket.create_connection(endpoint, _REFUSAL_SECONDS).close()
    except OSError as error:
        # one that is only busy does not refuse
        return isinstance(error, ConnectionRefusedError)
    return False


def _discover(lookup_seconds: float) -> dict[str, str]:
    """Return the IP address and port of all processes, by DNS.

    On Kubernetes one name resolves to the IP addresses of all pods, so each address is also its own key. With Compose
    the key is the name of the process, which resolves only while the process runs.
    """
    if everyone := _resolve_all([topology.EVERY_PROCESS], lookup_seconds)[topology.EVERY_PROCESS]:
        return {endpoint: endpoint for endpoint in everyone}
    found = _resolve_all([process.name for process in expected()], lookup_seconds)
    if not any(found.values()):
        raise ProcessesNotFound("unreachable")
    return {
        name if replica == 0 else f"{name}-{replica + 1}": endpoint
        for name, endpoints in found.items()
        for replica, endpoint in enumerate(endpoints or [_NOWHERE])
    }


def _resolve_all(names: list[str], timeout_seconds: float) -> dict[str, list[str]]:
    """A name whose lookup hangs has no addresses. Docker passes the name of a stopped container on to the host's DNS
    server, which may never answer."""
    results = parallel_checks.run_all({name: partial(_resolve, name) for name in names}, timeout_seconds)
    return {name: [] if isinstance(result, Exception) else result for name, result in results.items()}


def _resolve(name: str) -> list[str]:
    port = int(os.environ.get("ONEHALL_HTTP_PORT") or _PORT)
    try:
        found = socket.getaddrinfo(name, port, type=socket.SOCK_STREAM)
    except OSError:
        return []
    hosts = sorted({str(sockaddr[0]) for *_, sockaddr in found})
    return [f"[{host}]:{port}" if ":" in host else f"{host}:{port}" for host in hosts]
