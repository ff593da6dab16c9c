"""Says what runs in place of each container image. For our own image, this is the code of the checkout, and for the
servers of others, the programs that set-up has installed.

Grafana has no stand-in, and no test starts its profile.
"""

from __future__ import annotations

import os
import shutil
from pathlib import Path

from cli.local import broker, database
from tests.compose.containers import CHECKOUT, OTHERS, PATH, USER, Container, Mount
from tests.compose.project import Service

_MONITORING = {"prometheus": "prometheus", "alertmanager": "prometheus-alertmanager"}
"""The names that Debian gives to the programs of Prometheus, by the names that they have in their images."""

LEFT_OUT = tuple(name for name, program in _MONITORING.items() if shutil.which(program) is None)

_SCANNER = CHECKOUT / "cli/local/fakes/virus_scanner.py"
"""The virus scanner of local runs. The real one needs signatures from the internet."""

_POSTGRES = CHECKOUT / "tests/compose/docker-entrypoint.sh"
"""Does what the entrypoint of PostgreSQL's image does with an empty volume, and at each start."""


def container_of(service: Service, volumes: Path) -> Container:
    programs = [Mount(_SCANNER, "/scanner.py"), Mount(_POSTGRES, "/docker-entrypoint.sh")]
    mounts = [*programs, *(_mount(each, service, volumes) for each in service.mounts)]
    image = service.image.partition(":")[0].rpartition("/")[2]
    if image == "onehall":
        entrypoint = service.described.get("entrypoint", ["python", "-m"])
        is_read_only = bool(service.described.get("read_only"))
        command = [*entrypoint, *service.arguments]
        return Container(service.name, command, service.environment, mounts, is_read_only=is_read_only)
    if image == "rabbitmq":
        # in the image, the start script may write here
        settings = _mount("broker-settings:/etc/rabbitmq/conf.d", service, volumes)
        for mount in mounts:
            if mount.target.startswith(settings.target):
                (settings.source / Path(mount.target).name).touch()
        mounts.insert(0, settings)
    command, more = _THIRD_PARTY[image](service)
    return Container(service.name, command, service.environment | more, mounts, OTHERS, is_read_only=False)


def _rabbitmq(service: Service) -> tuple[list[str], dict[str, str]]:
    (programs,) = Path(broker.find_program("rabbitmq-server")).parents[1].glob("lib/rabbitmq_server-*/sbin")
    own = {
        "RABBITMQ_VERSION": programs.parent.name.partition("-")[2],
        "RABBITMQ_LOGS": "-",
        "RABBITMQ_LOG_BASE": "/tmp",  # noqa: S108 the container's own
        "HOME": "/var/lib/rabbitmq",
        "PATH": f"{programs}:{PATH}",
    }
    # the image's entrypoint only changes the user
    return [*service.described["entrypoint"][:-1], "env", *service.arguments], own


def _postgres(service: Service) -> tuple[list[str], dict[str, str]]:
    own = {"PGDATA": "/var/lib/postgresql/data", "PATH": f"{database.binary('postgres').parent}:{PATH}"}
    own["PGHOST"] = "/tmp"  # noqa: S108 where the entrypoint's substitute puts the socket
    *script, entrypoint = service.described["entrypoint"]
    return [*script, f"/{entrypoint}", *service.arguments], own


def _clamav(_service: Service) -> tuple[list[str], dict[str, str]]:
    return ["python", "/scanner.py", "0.0.0.0", "3310"], {}  # noqa: S104 in a network of its own


def _prometheus(service: Service) -> tuple[list[str], dict[str, str]]:
    return ["prometheus", *service.arguments], {}


def _alertmanager(service: Service) -> tuple[list[str], dict[str, str]]:
    entrypoint = [_MONITORING.get(part, part) for part in service.described["entrypoint"]]
    return [*entrypoint, *service.arguments], {}


_THIRD_PARTY = {
    "rabbitmq": _rabbitmq,
    "postgres": _postgres,
    "clamav-debian": _clamav,
    "prometheus": _prometheus,
    "alertmanager": _alertmanager,
}


def _mount(described: str, service: Service, volumes: Path) -> Mount:
    source, target, *options = described.split(":")
    if source.startswith("."):
        return Mount(CHECKOUT / source, target, "ro" in options)
    folder = volumes / source
    if not folder.exists():
        folder.mkdir(mode=0o700)
        # an empty volume takes the owner that its folder has in the image
        owner = USER if service.image.startswith("onehall") else OTHERS
        os.chown(folder, owner, owner)
    return Mount(folder, target, "ro" in options)
