"""The command `onehall doctor`. It runs health checks of everything that the platform needs, and says whether a failure
is in the platform or in a third party's system."""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import dataclass
from functools import partial
from typing import BinaryIO

import click

from chassis.config import settings
from chassis.diagnostics import (
    dependency_reports,
    parallel_checks,
    process_status,
    root_causes,
    status_checks,
)
from chassis.diagnostics.findings import Finding, Line, State, format_text
from chassis.diagnostics.process_status import ProcessesNotFound
from chassis.util.state_folder import state_folder
from cli.common.i18n import ENGLISH, current_language
from cli.common.output import print_and_exit, with_json
from cli.doctor import certificates, database_locks, databases, hardening, replication, upload_decoding
from cli.doctor.connections import Connections
from onehall.contracts import release, topology

SHORT_SECONDS = 3.0
"""How long the checks that read tables may take if a database is known to be locked or down."""


@dataclass(frozen=True, slots=True)
class Report:
    """The two kinds are kept apart, so that the verdict does not blame an outage on an unsafe setting."""

    health: list[Finding]
    safety: list[Finding]


@click.command()
@click.option("--hardening", "is_hardening", is_flag=True, help="Show only what makes the platform less safe.")
@click.option(
    "--policies",
    type=click.File("rb"),
    help="A file with the network policies of Kubernetes, or - for the standard input.",
)
@with_json
def doctor(is_hardening: bool, policies: BinaryIO | None, as_json: bool) -> None:
    """Show what is wrong with the platform, and what to do.

    You see since when it is wrong, what people notice, and which command comes next. There is a line for each process
    and database, for disk, broker, email, text messages, registers and files, and for everything that ends within 30
    days. Settings and rights that make the platform less safe count as wrong. The processes report what they last saw,
    so no external server is contacted. Exit code: 0 if all is well, 1 if something is wrong, 2 if not everything could
    be checked.
    """
    # scripts get the same output with every language
    language = ENGLISH if as_json else current_language()
    if "ONEHALL_ENVIRONMENT" not in os.environ and not settings.local_environment():
        sys.exit(format_text("no-platform", {"file": state_folder() / "environment"}, language))
    settings.load_local_environment()
    network = policies.read() if policies else None
    connections = click.get_current_context().with_resource(closing(Connections()))
    if is_hardening:
        lines = [finding.to_line(language) for finding in hardening.find(connections, network)]
        verdict = None
    else:
        report = _examine(connections, network)
        health = [finding.to_line(language) for finding in report.health]
        safety = [finding.to_line(language) for finding in report.safety]
        lines = [*health, *safety]
        verdict = _verdict(health, safety, language)
    lines.sort(key=lambda line: list(State).index(line.state))
    print_and_exit(lines, as_json=as_json, verdict=verdict, language=language)


def _examine(connections: Connections, network: bytes | None = None) -> Report:
    # imported here, because it loads much of the services, which `--hardening` does not need
    from cli.doctor import tables

    safety = hardening.about_policies(network)
    checks: dict[str, Callable[[], object]] = {
        "processes": process_status.poll_all,
        "databases": partial(databases.check, connections),
        "locks": partial(database_locks.find, connections),
        "roles": lambda: list(hardening.about_roles(connections)),
        "ports": lambda: list(hardening.about_ports()),
    }
    first = parallel_checks.run_all(checks)
    statuses = first["processes"]
    from_here = first["databases"] if isinstance(first["databases"], dict) else {}
    unseen_locks = [Finding(State.UNSEEN, "locks-unseen", {"service": ", ".join(topology.SERVICES)})]
    locks = first["locks"] if isinstance(first["locks"], list) else unseen_locks
    held = [finding for finding in locks if finding.state != State.UNSEEN]
    # these checks read tables. They come second, or they would wait for a lock, and count among those who wait
    seconds = SHORT_SECONDS if held or any(from_here.values()) else parallel_checks.TIMEOUT_SECONDS
    writable = [service for service, failure in from_here.items() if failure is None]
    checks = {
        "replication": partial(replication.find, connections, writable, seconds - 0.5),
        "logins": partial(tables.load_logins, connections),
        "tables": partial(tables.find, connections, seconds - 0.5),
        "certificates": certificates.find,
    }
    second = parallel_checks.run_all(checks, seconds)
    # these come first, because they may be the cause of the other failures
    found = [*_about_disk(statuses), *locks, *_about_alerts(), *_about_processes(statuses)]
    seen = dependency_reports.reported(statuses) if isinstance(statuses, list) else {}
    if isinstance(second["logins"], dict):
        seen = dependency_reports.without_removed_logins(seen, second["logins"])
    found += databases.findings_of(from_here, seen)
    if isinstance(second["replication"], list):
        found += second["replication"]
    found += status_checks.about_dependencies(seen)
    if isinstance(statuses, list):
        found += status_checks.about_work(statuses)
    for name, unseen in (("tables", "stored-unseen"), ("certificates", "certificates-unseen")):
        result = second[name]
        found += result if isinstance(result, list) else [Finding(State.UNSEEN, unseen)]
    found += upload_decoding.find()
    version = Finding(State.WELL, "command-version", {"version": release.VERSION, "commit": release.commit()})
    safety += _about_safety(statuses, first["roles"], first["ports"])
    return Report([*root_causes.without_effects(found), version], safety)


def _about_safety(statuses: object, *results: object) -> Iterator[Finding]:
    """The health checks report the processes that do not respond, so they are left out here."""
    yield from hardening.about_processes(statuses if isinstance(statuses, list) else [])
    for result in results:
        if isinstance(result, list):
            yield from result
        else:
            yield Finding(State.UNSEEN, "weak-unseen", next="onehall doctor --hardening")


def _verdict(health: Sequence[Line], safety: Sequence[Line], language: str) -> str:
    wrong = [line for line in health if line.state == State.WRONG]
    third_party = [line.what for line in wrong if line.more.get("is_theirs")]
    if wrong and len(third_party) == len(wrong):
        which = "theirs"
    elif wrong:
        which = "both" if third_party else "ours"
    elif any(line.state == State.WRONG for line in safety):
        which = "unsafe"
    elif any(line.state == State.UNSEEN for line in (*health, *safety)):
        which = "unseen"
    else:
        which = "well"
    return format_text(f"verdict.{which}", {"theirs": ", ".join(third_party)}, language)


def _about_processes(statuses: object) -> Iterator[Finding]:
    if isinstance(statuses, ProcessesNotFound):
        yield Finding(State.UNSEEN, statuses.args[0])
    elif isinstance(statuses, list):
        yield from status_checks.about_processes(statuses)


def _about_alerts() -> Iterator[Finding]:
    """Yield a finding if no recipient is set for alerts. This can be checked only with Compose, which also gives the
    settings of its Alertmanager to this command. Elsewhere, operators run their own Alertmanager."""
    given = [os.environ.get(name) for name in ("ONEHALL_ALERTS_TO", "ONEHALL_ALERTS_URL")]
    if None not in given and not any(given):
        yield Finding(State.WRONG, "alerts-untold")


def _about_disk(statuses: object) -> Iterator[Finding]:
    """Yield the finding about the disk. On other platforms than a local one, this command may run on any machine, so
    the processes report how full their disks are."""
    if os.environ["ONEHALL_ENVIRONMENT"] != "local":
        yield from status_checks.about_disks(statuses if isinstance(statuses, list) else [])
        return
    free = shutil.disk_usage(state_folder()).free
    values = {"free_gb": free / 1e9, "folder": str(state_folder())}
    if free < status_checks.MIN_FREE_BYTES:
        yield Finding(State.WRONG, "disk-full", values, next=f"du -xh --max-depth=2 {state_folder()} | sort -h | tail")
    else:
        yield Finding(State.WELL, "disk-free", values)
