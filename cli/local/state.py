"""The state folder, in which a local platform keeps its data, and the ports of its processes. All ports are calculated
from that of the gateway."""

from __future__ import annotations

import hashlib
import json
import os
import stat
from dataclasses import dataclass
from pathlib import Path

from chassis.util import durable_files
from cli.local.console import Failure
from onehall.contracts.topology import SERVICES, processes
from onehall.contracts.topology import port as port_of_slot

ROOT = Path(__file__).resolve().parents[2]

SLOTS = {
    "broker": 1,
    "broker-distribution": 2,
    "epmd": 3,
    "database": 4,
    "smtp": 5,
    "broker-management": 6,
    "sms": 7,
    "registry": 8,
    "clamd": 9,
    "prometheus": 14,
    "alertmanager": 15,
    "seals": 16,
    "logins": 17,
    "library": 18,
    "messages": 19,
}
"""A number for each server that the platform starts but that is not one of its own processes. Its port is calculated
from this number and the gateway's port (`contracts.topology.port`). The platform's own processes have such numbers in
`contracts.topology`."""

FOR_CLIENTS = ("gateway", "broker", "logins", "library", "messages")
"""The servers to which the demo's user connects, with a browser or a subscriber. Its container forwards their ports."""


@dataclass(frozen=True, slots=True)
class State:
    """The paths of all files in the folder in which a local platform keeps its data (the setting `ONEHALL_STATE`)."""

    folder: Path

    @property
    def environment(self) -> Path:
        return self.folder / "environment"

    @property
    def secrets(self) -> Path:
        return self.folder / "secrets.json"

    @property
    def settings(self) -> Path:
        """The file with the settings that the user gave when the platform was started."""
        return self.folder / "settings.json"

    @property
    def seeded(self) -> Path:
        """An empty file. It exists if the demo accounts, or else the platform's own clients, were created since the
        last start."""
        return self.folder / "seeded"

    @property
    def ready(self) -> Path:
        """An empty file. It exists if the last start has finished, which the health check of the demo's container must
        know: the gateway responds earlier."""
        return self.folder / "ready"

    @property
    def seed_stamp(self) -> Path:
        """The file that says from what the demo was last seeded (`cli.local.seed_stamp`)."""
        return self.folder / "seed-stamp"

    @property
    def filled(self) -> Path:
        """An empty file. It exists if `make run` has invented the demo's cases, or has found somebody's own."""
        return self.folder / "filled"

    @property
    def received_events(self) -> Path:
        """The events that the demo's subscriber has received, one in each line."""
        return self.folder / "received-events.jsonl"

    @property
    def ports(self) -> Path:
        return self.folder / "ports.json"

    @property
    def log(self) -> Path:
        return self.folder / "log"

    @property
    def mail(self) -> Path:
        return self.folder / "mail"

    @property
    def sms(self) -> Path:
        return self.folder / "sms"

    @property
    def files(self) -> Path:
        return (self.folder / "files").absolute()

    @property
    def seals(self) -> Path:
        """The folder with the certificate authority whose certificates seal documents
        (`cli.local.fakes.certificate_authority`)."""
        return self.folder / "seals"

    @property
    def database(self) -> Path:
        return self.folder / "database"

    @property
    def broker(self) -> Path:
        return self.folder / "broker"

    @property
    def watch(self) -> Path:
        """The folder with the data of Prometheus and Alertmanager."""
        return self.folder / "watch"

    @property
    def unfinished_restore(self) -> Path:
        """Exists while a restore changes data, and has the name of the folder with the previous data."""
        return self.folder / "unfinished-restore"

    def require_no_unfinished_restore(self) -> None:
        if self.unfinished_restore.exists():
            raise Failure(
                "a restore is unfinished: run it again, or return to the previous data with `{command}`",
                command=f"onehall restore --undo {self.unfinished_restore.read_text()}",
            )

    @property
    def lock(self) -> Path:
        return self.folder / "lock"

    @property
    def supervisor_configuration(self) -> Path:
        return self.folder / "supervisord.conf"

    @property
    def supervisor_pid(self) -> Path:
        return self.folder / "supervisord.pid"

    @property
    def socket_folder(self) -> Path:
        """The folder for Unix sockets. It is in /tmp, because a socket's path may have at most 107 bytes, and the path
        of the state folder may be longer."""
        digest = hashlib.sha256(str(self.folder).encode()).hexdigest()[:12]
        return Path(f"/tmp/onehall-{os.getuid()}-{digest}")  # noqa: S108  made by us alone, see create_socket_folder()

    @property
    def supervisor_socket(self) -> Path:
        return self.socket_folder / "supervisor.sock"

    @property
    def plain(self) -> State:
        """The same state folder, under a path that has only ASCII characters. RabbitMQ's management plugin fails if the
        path of its files has other characters."""
        return self if str(self.folder).isascii() else State(self.socket_folder / "state")

    def create(self) -> None:
        self.folder.mkdir(parents=True, exist_ok=True)
        # Other users may enter the state folder itself. If root starts the platform, PostgreSQL runs as another user,
        # who must reach the folder database/.
        for folder in (self.log, self.broker):
            folder.mkdir(mode=0o700, exist_ok=True)
            folder.chmod(0o700)  # builds before release 0.1 left them open

    def create_socket_folder(self) -> None:
        self.socket_folder.mkdir(mode=0o700, exist_ok=True)
        found = self.socket_folder.lstat()
        if not stat.S_ISDIR(found.st_mode) or found.st_uid != os.getuid() or found.st_mode & 0o077:
            raise Failure(
                "{folder} is not a private folder of your own; delete it and try again", folder=self.socket_folder
            )
        if self.plain != self:
            self.plain.folder.unlink(missing_ok=True)
            self.plain.folder.symlink_to(self.folder)

    def write_private(self, path: Path, text: str) -> None:
        """Write a file that only its owner may read. If writing fails, the old file stays unchanged."""
        durable_files.write_atomically(path, text.encode())

    def read_ports(self) -> dict[str, int]:
        return dict(json.loads(self.ports.read_text())) if self.ports.exists() else {}

    def read_settings(self) -> dict[str, str] | None:
        """Return the settings that the user gave when the platform was started. Return None if release 0.1 or 0.2 has
        started it, which did not save them."""
        return dict(json.loads(self.settings.read_text())) if self.settings.exists() else None


def replica_name(process: str, replica: int) -> str:
    """Return the name of one replica of a process, such as `cases`, `cases-2` or `cases-3`. `replica` counts from 0."""
    return process if replica == 0 else f"{process}-{replica + 1}"


def ports_for(gateway_port: int, replicas: int) -> dict[str, int]:
    """Return the ports of all servers and processes of a local platform, by name. Only the services have replicas."""
    ports = {name: port_of_slot(gateway_port, slot) for name, slot in SLOTS.items()}
    for process in processes():
        for replica in range(replicas if process.name in SERVICES else 1):
            ports[replica_name(process.name, replica)] = port_of_slot(gateway_port, process.slot) + replica
    if max(ports.values()) > 65_535:
        raise Failure(
            "ONEHALL_PORT={port} is too high: the last port would be {last}, not 65535 or less",
            port=gateway_port,
            last=max(ports.values()),
        )
    return ports


def replicas_in(ports: dict[str, int]) -> int:
    """Return how many replicas each service has on a platform with these ports."""
    count = 1
    while replica_name(SERVICES[0], count) in ports:
        count += 1
    return count
