"""The command `onehall doctor`. It runs health checks of everything that the platform needs, and says whether a failure
is in the platform or in a third party's system."""

from __future__ import annotations

import os
import shutil
import sys
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import UTC, date, datetime
from functools import partial
from typing import Any, BinaryIO

import click

from chassis.config import settings
from chassis.observability import dependency_health, disk_space, statusz
from chassis.util.state_folder import state_folder
from cli.commands import queues
from cli.common import next_steps, parallel_checks, process_status, unfinished_upgrade
from cli.common.findings import Finding, format_text
from cli.common.i18n import ENGLISH, current_language
from cli.common.output import Line, State, parse_time, print_and_exit, with_json
from cli.common.process_status import ProcessesNotFound, ProcessStatus
from cli.doctor import (
    clock_skew,
    database_locks,
    databases,
    dependency_reports,
    doubtful_formulas,
    expiries,
    external_logins,
    hardening,
    impact,
    initial_setup,
    manual_repairs,
    places_file,
    root_causes,
    unchosen_audiences,
    unprovided_documents,
    unstaffed_services,
    upload_decoding,
    verified_identity,
    wrongly_issued_results,
)
from cli.doctor.dependency_reports import DependencyReport, current_failure
from onehall.contracts import release, topology

SHORT_SECONDS = 3.0
"""How long the checks that read tables may take if a database is known to be locked or down."""

MIN_FREE_BYTES = 1_000_000_000


@click.command()
@click.option("--hardening", "is_hardening", is_flag=True, help="Show instead what makes the platform less safe.")
@click.option(
    "--policies",
    type=click.File("rb"),
    help="With --hardening: a file with the network policies of Kubernetes, or - for the standard input.",
)
@with_json
def doctor(is_hardening: bool, policies: BinaryIO | None, as_json: bool) -> None:
    """Show what is wrong with the platform, and what to do.

    You see since when it is wrong, what people notice, and which command comes next. There is a line for each process
    and database, for disk, broker, email, text messages, registers and files, and for everything that ends within 30
    days. The processes report what they last saw, so no external server is contacted. Exit code: 0 if all is well, 1 if
    something is wrong, 2 if not everything could be checked.
    """
    if policies and not is_hardening:
        raise click.UsageError("--policies needs --hardening")
    # scripts get the same output with every language
    language = ENGLISH if as_json else current_language()
    if "ONEHALL_ENVIRONMENT" not in os.environ and not settings.local_environment():
        sys.exit(format_text("no-platform", {"file": state_folder() / "environment"}, language))
    settings.load_local_environment()
    found = hardening.find(policies.read() if policies else None) if is_hardening else _find()
    lines = [finding.to_line(language) for finding in found]
    verdict = None if is_hardening else _verdict(lines, language)
    lines.sort(key=lambda line: list(State).index(line.state))
    print_and_exit(lines, as_json=as_json, verdict=verdict, language=language)


def _find() -> list[Finding]:
    first = parallel_checks.run_all(
        {"processes": process_status.poll_all, "databases": databases.check, "locks": database_locks.find}
    )
    statuses = first["processes"]
    from_here = first["databases"] if isinstance(first["databases"], dict) else {}
    unseen_locks = [Finding(State.UNSEEN, "locks-unseen", {"service": ", ".join(topology.SERVICES)})]
    locks = first["locks"] if isinstance(first["locks"], list) else unseen_locks
    held = [finding for finding in locks if finding.state != State.UNSEEN]
    # these checks read tables. They come second, or they would wait for a lock, and count among those who wait
    seconds = SHORT_SECONDS if held or any(from_here.values()) else parallel_checks.TIMEOUT_SECONDS
    tables: dict[str, Callable[[], object]] = {
        "ends": partial(expiries.find, seconds - 1),
        "logins": external_logins.read,
    }
    of_cases = {"officers": manual_repairs.find, "results": wrongly_issued_results.find}
    of_cases |= {"places": places_file.find, "new": initial_setup.find, "upgrade": unfinished_upgrade.find}
    of_cases["identity"] = verified_identity.find
    of_cases["formulas"] = doubtful_formulas.find
    of_cases["materials"] = unprovided_documents.find
    of_cases["unstaffed"] = unstaffed_services.find
    of_cases["audiences"] = unchosen_audiences.find
    results = parallel_checks.run_all(tables | of_cases, seconds)
    # these come first, because they may be the cause of the other failures
    found = [*_about_disk(statuses), *locks, *_about_alerts(), *_about_processes(statuses)]
    seen = dependency_reports.reported(statuses) if isinstance(statuses, list) else {}
    if isinstance(known := results["logins"], external_logins.Logins):
        seen = known.without_removed(seen)
    found += databases.findings_of(from_here, seen)
    found += [_about_dependency(dependency, reports) for dependency, reports in sorted(seen.items())]
    if isinstance(statuses, list):
        found += [
            *_about_stand_ins(statuses),
            *_about_seals(statuses),
            *_about_calendar(statuses),
            *_about_proxies(statuses),
        ]
        found += queues.findings_of(statuses)
    found += results["ends"] if isinstance(results["ends"], list) else [Finding(State.UNSEEN, "ends-unseen")]
    stored = [each for name in of_cases if isinstance(each := results[name], list)]
    found += [finding for each in stored for finding in each]
    found += [Finding(State.UNSEEN, "stored-unseen")] if len(stored) < len(of_cases) else []
    found += known.findings() if isinstance(known, external_logins.Logins) else [Finding(State.UNSEEN, "logins-unseen")]
    found += upload_decoding.find()
    version = Finding(State.WELL, "command-version", {"version": release.VERSION, "commit": release.commit()})
    return [*root_causes.without_effects(found), version]


def _verdict(lines: Sequence[Line], language: str) -> str:
    wrong = [line for line in lines if line.state == State.WRONG]
    third_party = [line.what for line in wrong if line.more.get("is_theirs")]
    if not wrong:
        which = "unseen" if any(line.state == State.UNSEEN for line in lines) else "well"
    elif len(third_party) == len(wrong):
        which = "theirs"
    else:
        which = "both" if third_party else "ours"
    return format_text(f"verdict.{which}", {"theirs": ", ".join(third_party)}, language)


# Findings about processes


def _about_processes(statuses: object) -> Iterator[Finding]:
    if isinstance(statuses, ProcessesNotFound):
        yield Finding(State.UNSEEN, statuses.args[0])
    if not isinstance(statuses, list):
        return
    if not any(each.status for each in statuses):
        yield Finding(State.WRONG, "platform-down", next=next_steps.start())
        return
    by_process: defaultdict[str, list[ProcessStatus]] = defaultdict(list)
    for each in statuses:
        by_process[topology.process_of(each.name) if each.status is None else each.process].append(each)
    known = [process.name for process in process_status.expected()]
    for name in (*known, *(name for name in by_process if name not in known)):
        yield _about_process(name, by_process.get(name, []))
    releases = {_release_of(each.status) for each in statuses if each.status}
    if len(releases) > 1:
        yield Finding(State.NOTE, "several-releases", {"number": len(releases), **_joined(releases, ", ")})
    yield from clock_skew.find(statuses)


def _release_of(status: Mapping[str, Any]) -> tuple[str, str]:
    """Return the version and the commit of a process. One that reports no version is of a release before 0.5."""
    commit = str(status["commit"])[:12]
    return str(status.get("version") or "<0.5"), commit


def _joined(releases: Iterable[tuple[str, str]], separator: str) -> dict[str, str]:
    """Return the versions and the commits as two texts, in the same order."""
    versions, commits = zip(*sorted(releases), strict=True)
    return {"versions": separator.join(versions), "commits": separator.join(commits)}


def _about_process(name: str, replicas: Sequence[ProcessStatus]) -> Finding:
    responding = [each.status for each in replicas if each.status]
    if not responding:
        code = "process-down" if replicas else "process-missing"
        step, hurt = next_steps.restart(name), impact.of_process(name)
        return Finding(State.WRONG, code, {"process": name}, next=step, hurt=hurt)
    newest = max(responding, key=lambda status: str(status["running_since"]))
    values = {
        "process": name,
        "answering": len(responding),
        "replicas": len(replicas),
        **_joined(set(map(_release_of, responding)), "/"),
    }
    since = parse_time(str(newest["running_since"]))
    more = {"version": _release_of(newest)[0], "commit": newest["commit"], "replicas": len(responding)}
    if len(responding) < len(replicas):
        return Finding(State.WRONG, "replica-down", values, since, next_steps.why_down(name), more=more)
    return Finding(State.WELL, "replicas-run" if len(replicas) > 1 else "process-runs", values, since, more=more)


def _about_stand_ins(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding if the process `stand-ins` is down. On a local platform, it fakes the mail server and other
    external servers. The other processes may not use it for minutes, so they would not notice that it is gone."""
    if any(each.status for each in statuses) and process_status.are_fakes_down():
        yield Finding(State.WRONG, "stand-ins-down", next=next_steps.restart("stand-ins"))


def _about_seals(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield one finding if the seal service refuses results, although each replica of `cases` reports them."""
    seen = [each.status["refused_seals"] for each in statuses if each.status and each.status.get("refused_seals")]
    if seen:
        worst = max(seen, key=lambda each: int(each["number"]))
        values = {"number": worst["number"], "reason": worst["reason"]}
        hurt = impact.of_dependency(dependency_health.SEALS)
        since = datetime.fromisoformat(worst["since"])
        yield Finding(State.WRONG, "seals-refused", values, since, hurt=hurt, more={"is_theirs": True})


def _about_calendar(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding if the calendar of days off ends soon, or has ended. The next year's days off are announced in
    November. Without them, deadlines may fall on a wrong day."""
    entry = statusz.CALENDAR_KNOWN_UNTIL
    known = [date.fromisoformat(each.status[entry]) for each in statuses if each.status and entry in each.status]
    today = datetime.now(UTC).date()
    if known and min(known) < today + expiries.SOON:
        state = State.NOTE if min(known) >= today else State.WRONG
        yield Finding(state, "calendar-ends", {"year": min(known).year + 1})


def _about_proxies(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield one finding if most visitors come through a proxy that the gateway does not trust, although each replica of
    the gateway reports it."""
    seen = [each.status["unknown_proxy"] for each in statuses if each.status and each.status.get("unknown_proxy")]
    if seen:
        ips = ", ".join(sorted({str(each["address"]) for each in seen}))
        since = min(datetime.fromisoformat(each["since"]) for each in seen)
        yield Finding(State.WRONG, "proxy-not-trusted", {"addresses": ips}, since)


# Findings about the dependencies of processes


def _about_dependency(dependency: str, seen: Sequence[DependencyReport]) -> Finding:
    failure = current_failure(seen)
    provider = dependency.removeprefix(dependency_health.provider(""))
    values, name = (
        {"part": dependency, "provider": provider, "name": dependency.partition(" ")[2]},
        impact.name_of(dependency),
    )
    if failure is None:
        last = max((each.at for each in seen), default=None)
        if last is None:
            return Finding(State.WELL, "part-unused", values, what=name)
        return Finding(State.WELL, "part-works", values | {"ago": datetime.now(UTC) - last}, what=name)
    by = sorted({each.process for each in seen if each.error})
    return Finding(
        State.WRONG,
        "part-fails",
        values | {"fault": failure.error, "reporters": ", ".join(by)},
        failure.since,
        _step_for(dependency, by[0]),
        what=name,
        says=(impact.error_text_of(dependency, str(failure.error)),),
        hurt=impact.of_dependency(dependency),
        more={"is_theirs": impact.is_third_party(dependency)},
    )


def _step_for(dependency: str, process: str) -> str:
    if dependency in (
        dependency_health.BROKER,
        dependency_health.BROKER_MANAGEMENT,
        dependency_health.BROKER_RESOURCES,
    ):
        return next_steps.inspect_server(dependency_health.BROKER)
    if dependency == dependency_health.SCANNER:
        return next_steps.inspect_server(dependency)
    if dependency.startswith(dependency_health.register("")) and dependency != dependency_health.REGISTER_OF_PERSONS:
        return f"onehall registry check {dependency.removeprefix(dependency_health.register(''))}"
    if dependency.startswith(dependency_health.upstream("")):
        return f"onehall upstream try {dependency.removeprefix(dependency_health.upstream(''))}"
    if dependency.startswith(dependency_health.office("")):
        return f"onehall upstream staff {dependency.removeprefix(dependency_health.office(''))}"
    return next_steps.log_of(process)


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
        yield from _about_disks_of(statuses if isinstance(statuses, list) else [])
        return
    free = shutil.disk_usage(state_folder()).free
    values = {"free_gb": free / 1e9, "folder": str(state_folder())}
    if free < MIN_FREE_BYTES:
        yield Finding(State.WRONG, "disk-full", values, next=f"du -xh --max-depth=2 {state_folder()} | sort -h | tail")
    else:
        yield Finding(State.WELL, "disk-free", values)


def _about_disks_of(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield one finding, about the fullest disk."""
    reported = [(each.name, (each.status or {}).get(statusz.DISK_FREE)) for each in statuses]
    disks = [(name, disk_space.FreeSpace(free["size"], free["ratio"])) for name, free in reported if free]
    if not disks:
        return
    name, free = min(disks, key=lambda each: (each[1].size >= MIN_FREE_BYTES, each[1].ratio))
    values = {"free_gb": free.size / 1e9, "free_ratio": free.ratio, "process": name}
    says = ("disk.of-process",)
    if free.size < MIN_FREE_BYTES:
        yield Finding(State.WRONG, "disk-full", values, next="df -h", says=says)
    elif free.ratio < disk_space.LOW_FREE_RATIO:
        yield Finding(State.NOTE, "disk-filling", values, next="df -h", says=says)
    else:
        yield Finding(State.WELL, "disk-free", values, says=says)
