"""The command `onehall size`. Capacity planning: it computes which machines a platform needs for a number of people.

The costs of each action were measured (`costs.yaml` beside this file says when and where). What people do is assumed,
and each assumption can be changed.
"""

from __future__ import annotations

import json
import math
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from statistics import linear_regression, median
from typing import Any

import click

from chassis.util.yaml_files import read, read_shipped
from cli.sizing import machines
from onehall.contracts import topology

COSTS = Path(__file__).with_name("costs.yaml")

BUSY = 0.6
"""Which share of a processor core a process may use in the busiest hour. With more, people wait for each other."""

MIN_REPLICAS = 2
"""How many replicas of a process the Kubernetes base has. One of them may fail."""

SINGLE_ACTIVE_PREFIXES = ("relay-", "webhooks-")
"""The name prefixes of processes of which only one replica is active at a time. More than two would not help."""

SERVERS = ("database", "broker")
PICTURE = 1.0
"""How many gigabytes a gateway needs in addition while it decodes a picture."""

SCANNER = 4.0
"""How many gigabytes ClamAV needs with its signatures."""

PROCESS_LIMIT = 512
LARGE_LIMIT = 1536
"""How many mebibytes a replica may use, with Compose and in the Kubernetes base. A larger city needs more replicas, not
larger ones."""

PAGE_BYTES = 20_000
"""How much a page sends. Browsers cache styles and scripts."""

SIGN_IN_LASTING, SESSION_DAYS = 0.4, 30
"""This share of the bytes of a sign-in stays: its events and messages. The rest are its sessions, tokens and security
notices, which are deleted within so many days. The share was measured by the sizes of the rows."""

_ACTION_LABELS = {"filing": "filings and steps of staff", "page": "pages", "sign-in": "sign-ins"}
GB = 1_000_000_000


@dataclass(frozen=True, slots=True)
class Use:
    """What people do. All numbers are assumptions: ask your present system for its own."""

    filings: float = 1.0
    """Applications of one person in a year."""
    pages: float = 40
    """Pages that citizens and staff open for one application."""
    sign_ins: float = 4
    steps: float = 5
    """What staff does with one application. Each step costs as much as the filing."""
    documents: float = 3
    megabytes: float = 1.0
    """The size of a document."""
    days: int = 250
    """Working days of a year."""
    busiest_day: float = 3.0
    """How many times as much is done on the busiest day as on others."""
    busiest_hour: float = 0.2
    """The share of a day's work that is done in its busiest hour."""
    copied: float = 100
    """How many megabytes are copied back in a second from where the backup is."""


@dataclass(frozen=True, slots=True)
class Size:
    """What a platform needs. `acts` are the actions of one second in the busiest hour. `memory` and `disk`, which is
    for one year, are in gigabytes. `restore` has the hours until the databases and the files of that year are
    restored."""

    acts: dict[str, float]
    cores: dict[str, float]
    replicas: dict[str, int]
    memory: dict[str, float]
    disk: dict[str, float]
    megabits: float
    restore: dict[str, float]


def compute(people: int, use: Use, costs: Mapping[str, Any]) -> Size:
    """Return what a platform for so many people needs."""
    cases = people * use.filings
    filings = cases / use.days * use.busiest_day * use.busiest_hour / 3600
    acts = {"filing": filings * (1 + use.steps), "page": filings * use.pages, "sign-in": filings * use.sign_ins}
    cores = {
        name: sum(each * costs["milliseconds"][action].get(name, 0) for action, each in acts.items()) / 1000
        for name in (*(process.name for process in topology.processes()), *SERVERS)
    }
    replicas = {
        process.name: _replicas(process.name, cores[process.name])
        for process in topology.processes()
        if not process.is_optional
    }
    done = {"filing": cases * (1 + use.steps), "page": cases * use.pages, "sign-in": cases * use.sign_ins}
    retained = done | {"sign-in": done["sign-in"] * (SIGN_IN_LASTING + (1 - SIGN_IN_LASTING) * SESSION_DAYS / 365)}
    stored = sum(retained[action] * costs["stored"][action] for action in retained)
    logged = sum(done[action] * costs["logged"][action] for action in done)
    files = cases * use.documents * use.megabytes * 1e6
    memory = {
        "processes": sum(costs["megabytes"][name] * count for name, count in replicas.items()) / 1000
        + PICTURE * replicas["gateway"],
        # the cases of the last quarter are read often
        "database": max(2.0, 1 + done["filing"] * costs["stored"]["filing"] / 4 / GB),
        "broker": 1.0 if people < 1_000_000 else 4.0,
    }
    return Size(
        acts,
        cores,
        replicas,
        memory,
        {"database": stored / GB, "files": files / GB, "logs": logged / GB},
        filings * (use.pages * PAGE_BYTES + use.documents * use.megabytes * 1e6) * 8 / 1e6,
        _restore(stored, files, cases * use.documents, use, costs["restored"]),
    )


def _restore(
    stored: float, files: float, documents: float, use: Use, measured: Mapping[int, Mapping[str, float]]
) -> dict[str, float]:
    """Return how many hours it takes to restore the databases, and the files. The backup is first copied from another
    machine. The time for the rest is a linear estimate from the `measured` restores. Starting the platform takes the
    same time at any size."""
    copied = use.copied * 1e6
    start = median(each["start"] for each in measured.values())
    databases = [(each["gigabytes"], each["databases"]) for each in measured.values()]
    document_times = [(each["documents"], each["files"]) for each in measured.values()]
    return {
        "databases": (stored / copied + _extrapolate(databases, stored / GB) + start) / 3600,
        # files are read twice: to verify them, and to restore them. The measured ones are too small to show that
        "files": (2 * files / copied + _extrapolate(document_times, documents)) / 3600,
    }


def _extrapolate(points: Sequence[tuple[float, float]], size: float) -> float:
    """Estimate the seconds for this size by linear regression. `points` are measured pairs of a size and seconds."""
    line = linear_regression(*zip(*points, strict=True))
    return max(0.0, line.intercept + line.slope * size)


def _replicas(name: str, cores: float) -> int:
    """Return how many replicas of a process are needed."""
    return MIN_REPLICAS if name.startswith(SINGLE_ACTIVE_PREFIXES) else max(MIN_REPLICAS, math.ceil(cores / BUSY))


@click.command()
@click.option("--people", type=click.IntRange(1_000, 100_000_000), required=True, help="How many people live there.")
@click.option(
    "--filings",
    type=click.FloatRange(0.01, 100),
    default=Use().filings,
    show_default=True,
    help="A person's applications in a year.",
)
@click.option(
    "--costs",
    "file",
    type=click.Path(exists=True, dir_okay=False, path_type=Path),
    help="What acts cost on your machine, as `make bench ARGS=size` has measured it.",
)
@click.option("--json", "as_json", is_flag=True, help="Print one JSON object, for programs.")
def size(people: int, filings: float, file: Path | None, as_json: bool) -> None:
    """Say which machines a platform for so many people needs.

    The result is for the busiest hour of the busiest day. docs/operate/install/planning.md says how it is computed.
    """
    costs, use = _read(file) if file else read_shipped(COSTS), Use(filings=filings)
    found = compute(people, use, costs)
    if as_json:
        click.echo(json.dumps({"people": people, "use": asdict(use), **asdict(found)}, indent=2))
        return
    for line in _report_lines(people, found, costs):
        click.echo(line)


def _read(file: Path) -> Mapping[str, Any]:
    """Read the costs that somebody has measured. They must be complete, and all of them numbers."""
    expected = read_shipped(COSTS)
    try:
        costs = read(file)
    except ValueError as error:
        raise click.ClickException(str(error)) from None
    if missing := _first_invalid(costs, expected) or _equal(costs["restored"]):
        raise click.ClickException(f"{file}: {missing} is missing or wrong: measure again with `make bench ARGS=size`")
    return dict(costs)


def _first_invalid(costs: Any, expected: Any, path: str = "") -> str:
    """Return the path of the first value that is missing or invalid in `costs`, or an empty text. `expected` has the
    right structure."""
    if isinstance(expected, int | float):
        return "" if isinstance(costs, int | float) and 0 <= costs < math.inf else path
    if not isinstance(expected, Mapping):
        return "" if costs else path
    if not isinstance(costs, Mapping):
        return path or "everything"
    each = (_first_invalid(costs.get(name), value, f"{path}.{name}".strip(".")) for name, value in expected.items())
    return next(filter(None, each), "")


def _equal(restored: Mapping[int, Mapping[str, float]]) -> str:
    """Return `gigabytes` or `documents` if this value is the same in all measured restores, or else an empty text. A
    linear regression needs different values."""
    return next((name for name in ("gigabytes", "documents") if len({of[name] for of in restored.values()}) == 1), "")


def _report_lines(people: int, found: Size, costs: Mapping[str, Any]) -> Iterator[str]:
    acts = ", ".join(f"{count:,.1f} {_ACTION_LABELS[action]}" for action, count in found.acts.items())
    yield f"{people:,} people: in a second of the busiest hour {acts}.\n"
    ours = sum(cores for name, cores in found.cores.items() if name not in SERVERS) / BUSY
    rows = {
        "all processes": (ours, found.memory["processes"], None),
        "PostgreSQL": (found.cores["database"] / BUSY, found.memory["database"], found.disk["database"]),
        "RabbitMQ": (found.cores["broker"] / BUSY, found.memory["broker"], None),
        "ClamAV": (1, SCANNER, None),
        "files": (None, None, found.disk["files"]),
        "logs": (None, None, found.disk["logs"]),
    }
    yield from machines.to_order(rows, has_one_gateway=found.cores["gateway"] <= BUSY)
    yield f"{'':<16}{'cores':>7}{'memory':>10}{'disk a year':>14}"
    for name, (cores, memory, disk) in rows.items():
        shown = f"{_up(cores)}" if cores is not None else ""
        yield f"{name:<16}{shown:>7}{_gigabytes(memory):>10}{_gigabytes(disk):>14}".rstrip()
    yield f"\nNetwork: {max(1, math.ceil(found.megabits)):,} Mbit/s to people and back."
    hours = {name: f"{_up(value):,} h" for name, value in found.restore.items()}
    yield f"Restore after a year: {hours['databases']} for the databases, {hours['files']} for the files."
    yield ""
    more = [
        f"    - {{ name: {name}, count: {count} }}" for name, count in found.replicas.items() if count > MIN_REPLICAS
    ]
    yield "On Kubernetes, in your overlay:" if more else "On Kubernetes, the two replicas of each process are enough."
    yield from ["  replicas:", *more] if more else []
    for name, needed in found.cores.items():
        if name.startswith(SINGLE_ACTIVE_PREFIXES) and needed > BUSY:
            yield f"{name} would be too slow: it needs {needed:.0%} of a core, and only one replica works at a time."
    yield from _limits(found, "Mi", "Gi")
    yield from _with_compose(found)
    yield f"\nMeasured on {costs['measured']}: {costs['machine']}."
    yield "docs/operate/install/planning.md says what is assumed, and what else you need."


def _limits(found: Size, mega: str, giga: str) -> Iterator[str]:
    """Yield the limits, with the units that Compose or Kubernetes has for memory."""
    database, broker = (f"{_up(found.memory[name])}{giga}" for name in SERVERS)
    yield "  limits of memory, for each replica (cores have none):"
    yield f"    cases and gateway {LARGE_LIMIT}{mega}, other processes {PROCESS_LIMIT}{mega}: these are set already"
    yield f"    PostgreSQL {database}, RabbitMQ {broker}, ClamAV {_up(SCANNER)}{giga}"


def _with_compose(found: Size) -> Iterator[str]:
    yield "\nWith Docker Compose, on one machine:"
    if found.cores["gateway"] > BUSY:
        yield "  not possible: there is one gateway, and it would be too slow"
        return
    scaled = [
        f"--scale {name}={count}" for name in found.replicas if (count := math.ceil(found.cores[name] / BUSY)) > 1
    ]
    yield f"  ONEHALL_POSTGRES_MEMORY={_up(found.memory['database'])}g in .env"
    yield f"  ONEHALL_RABBITMQ_MEMORY={_up(found.memory['broker'])}g in .env"
    yield " ".join(["  docker compose up --build --wait", *scaled])
    yield from _limits(found, "m", "g")


def _up(value: float) -> int:
    return max(1, math.ceil(value))


def _gigabytes(value: float | None) -> str:
    return "" if value is None else f"{_up(value):,} GB"
