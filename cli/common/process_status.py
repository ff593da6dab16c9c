"""Polls the status endpoint (`chassis.observability.statusz`) of every running process of the platform."""

from __future__ import annotations

import json
import os
import socket
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from typing import Any

import httpx2

from chassis.config import settings
from chassis.net.ca_bundle import authorities_for
from chassis.observability import statusz
from chassis.util.state_folder import state_folder
from cli.common import parallel
from contracts import topology

_SECONDS = 4.0
_PORT = 8001
_NOWHERE = ""


class Unfound(Exception):
    """The command does not know at which hosts and ports the platform's processes listen. The argument is the code of
    the finding that says why (`cli.common.findings`)."""


@dataclass(frozen=True, slots=True)
class Told:
    """The response of one process's status endpoint. `status` is None if the process has not responded. Each replica
    responds for itself.

    `name` is the name of the process. On Kubernetes it is an IP address and port instead, so we do not know which
    process it is if it does not respond.
    """

    name: str
    said: Mapping[str, Any] | None
    requested: tuple[datetime, datetime] | None = None
    """When the request was sent and when the response came, by the clock of this command."""

    @property
    def process(self) -> str:
        return str(self.said["process"]) if self.said else self.name


def expected() -> list[topology.Process]:
    """Return the processes that this installation needs."""
    has_seals = bool(os.environ.get("ONEHALL_SEAL_URL"))
    return [process for process in topology.processes() if has_seals or not process.is_optional]


def ask_all() -> list[Told]:
    """Poll the status of every process of the platform. Raise `ProcessesNotFound` if their hosts and ports are not
    known."""
    settings.load_local_environment()
    if os.environ["ONEHALL_ENVIRONMENT"] == "local":
        return ask_local(_local_ports())
    return _ask_at(_by_name())


def ask_local(ports: Mapping[str, int]) -> list[Told]:
    """Poll the processes of a local platform. `ports` maps their names to their ports."""
    ours = {process.name for process in expected()}
    return _ask_at({name: f"127.0.0.1:{port}" for name, port in ports.items() if topology.process_of(name) in ours})


def _ask_at(places: Mapping[str, str]) -> list[Told]:
    answers = parallel.look({name: partial(_ask, name, address) for name, address in places.items()}, _SECONDS + 1)
    return [Told(name, None) if isinstance(answer, Exception) else answer for name, answer in answers.items()]


def _ask(name: str, address: str) -> Told:
    if address == _NOWHERE:
        return Told(name, None)
    url, sent = f"http://{address}{statusz.PATH}", datetime.now(UTC)
    answer = httpx2.get(url, timeout=_SECONDS, trust_env=False, verify=authorities_for(url)).raise_for_status()
    return Told(name, dict(answer.json()), (sent, datetime.now(UTC)))


def _local_ports() -> dict[str, int]:
    """Return the ports of the processes of the local platform, by name. Raise `Unfound` if none was started here."""
    try:
        return dict(json.loads((state_folder() / "ports.json").read_text()))
    except FileNotFoundError:
        raise Unfound("never-started") from None


def are_stand_ins_gone() -> bool:
    """Whether the port of a local platform's own mail server is closed. An external mail server is never contacted."""
    if os.environ.get("ONEHALL_ENVIRONMENT") != "local":
        return False
    place = "127.0.0.1", _local_ports().get("smtp", 0)
    if (os.environ.get("ONEHALL_SMTP_HOST"), os.environ.get("ONEHALL_SMTP_PORT")) != (place[0], str(place[1])):
        return False
    try:
        socket.create_connection(place, _SECONDS).close()
    except OSError as error:
        # one that is only busy does not refuse
        return isinstance(error, ConnectionRefusedError)
    return False


def _by_name() -> dict[str, str]:
    """Return the IP address and port of all processes, by DNS.

    On Kubernetes one name resolves to the IP addresses of all pods, so each address is also its own key. With Compose
    the key is the name of the process, which resolves only while the process runs.
    """
    if everyone := _addresses(topology.EVERY_PROCESS):
        return {address: address for address in everyone}
    found = {process.name: _addresses(process.name) for process in expected()}
    if not any(found.values()):
        raise Unfound("unreachable")
    return {
        name if replica == 0 else f"{name}-{replica + 1}": address
        for name, addresses in found.items()
        for replica, address in enumerate(addresses or [_NOWHERE])
    }


def _addresses(name: str) -> list[str]:
    port = int(os.environ.get("ONEHALL_HTTP_PORT") or _PORT)
    try:
        found = socket.getaddrinfo(name, port, type=socket.SOCK_STREAM)
    except OSError:
        return []
    hosts = sorted({str(address[0]) for *_, address in found})
    return [f"[{host}]:{port}" if ":" in host else f"{host}:{port}" for host in hosts]
