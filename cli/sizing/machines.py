"""Capacity planning: says which machines to order for a platform, from the needs of its parts that `cli.sizing.command`
has computed."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from typing import NamedTuple


class Part(NamedTuple):
    """What a part of the platform needs in all: processor cores, and gigabytes of memory and of disk."""

    cores: float = 0
    memory: float = 0
    disk: float = 0


class Machine(NamedTuple):
    """A machine as one can order it."""

    cores: int
    memory: int
    disk: int

    def __str__(self) -> str:
        return f"{self.cores} cores, {self.memory} GB of memory and {self.disk:,} GB of disk"


SYSTEM = Part(1, 2, 50)
"""What the operating system, the images and the monitoring agents need."""

STORE = Part(1, 2)
"""What a server is assumed to need that only stores files, backups or logs."""

BACKUPS = 2
"""The previous copy is kept until the next one is complete."""

LOG_MONTHS = 6
"""China's Cybersecurity Law demands this for network logs."""

FREE = 0.1
"""The share of a disk that has to stay free. With less, the alert `DiskFilling` fires."""

ON_EACH = ("PostgreSQL", "RabbitMQ", "ClamAV")
"""Parts for which each machine of a cluster needs room as a whole: they run on several machines with all data, or
cannot be divided. The others share their work."""


def single_machine(parts: Mapping[str, Part]) -> Machine:
    """Return the machine that carries everything."""
    return _machine(parts, 1)


def one_of_three(parts: Mapping[str, Part]) -> Machine:
    """Return one of three equal machines. Two of them carry everything while the third one is down."""
    return _machine(parts, 2)


def _machine(parts: Mapping[str, Part], sharing: int) -> Machine:
    need = _need(parts, sharing)
    return Machine(_available_size(need.cores), _available_size(need.memory), _disk(need.disk))


def _need(parts: Mapping[str, Part], sharing: int) -> Part:
    shares = [SYSTEM] + [
        part if name in ON_EACH else Part(*(need / sharing for need in part)) for name, part in parts.items()
    ]
    return Part(*(sum(needs) for needs in zip(*shares, strict=True)))


def _disk(need: float) -> int:
    """Return the size of the disk to order: the needed gigabytes plus the share that must stay free, rounded up to
    whole hundreds."""
    return 100 * math.ceil(need / (1 - FREE) / 100)


def _available_size(need: float) -> int:
    """Round `need` up to a size that can be bought: 2, 4, 8, and from there also those between: 12, 16, 24, 32, 48."""
    size = 2
    while size < need:
        size *= 2
    between = size * 3 // 4
    return between if between >= max(need, 8) else size


def auxiliary_machines(database: float, files: float, logs: float) -> dict[str, Machine]:
    """Return the machines that a platform needs besides those on which it runs, by their purpose. The arguments are the
    gigabytes of a year."""
    disks = {
        "object store for that bucket, unless you rent one": files,
        f"backups, {BACKUPS} full copies": BACKUPS * (database + files),
        f"log store, {LOG_MONTHS} months": logs * LOG_MONTHS / 12,
    }
    return {purpose: single_machine({purpose: STORE._replace(disk=disk)}) for purpose, disk in disks.items()}


def to_order(
    needs: Mapping[str, tuple[float | None, float | None, float | None]], has_one_gateway: bool
) -> Iterator[str]:
    """Yield in words what to order. `needs` has the cores, memory and disk of each part, and the disk for `files` that
    people hand in and for `logs`. With Docker Compose there is one gateway, which may be too slow."""
    parts = {name: Part(*(value or 0 for value in need)) for name, need in needs.items()}
    files, logs = parts.pop("files").disk, parts.pop("logs").disk
    yield "Order for the first year:"
    if has_one_gateway:
        yield f"  with Docker Compose: one machine with {single_machine(parts)}"
        yield f"    it needs {math.ceil(_need(parts, 1).memory)} GB of that memory"
    yield f"  on Kubernetes: three machines, each with {one_of_three(parts)}"
    yield f"    each needs {math.ceil(_need(parts, 2).memory)} GB of that memory"
    yield f"  for the documents that people hand in: {_disk(files):,} GB, on a disk or in a bucket"
    for purpose, machine in auxiliary_machines(parts["PostgreSQL"].disk, files, logs).items():
        yield f"  {purpose}: another machine with {machine}"
    yield ""
