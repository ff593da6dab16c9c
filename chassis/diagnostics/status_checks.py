"""The checks that need nothing but the statuses of the platform's processes."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any

from chassis.diagnostics import (
    clock_skew,
    delivery_checks,
    dependency_reports,
    file_checks,
    impact,
    next_steps,
    process_status,
    queue_checks,
)
from chassis.diagnostics.dependency_reports import DependencyReport, current_failure
from chassis.diagnostics.findings import Finding, State, is_out_of_reach
from chassis.diagnostics.process_status import ProcessStatus, parse_time
from chassis.observability import dependency_health, disk_space, statusz
from chassis.util import clock
from onehall.contracts import topology

PART_UNUSED = "part-unused"
"""The code for a dependency on which no process has reported. Its health is unknown. Its state is `well` all the same,
because a city may not use it for weeks."""

MIN_FREE_BYTES = 1_000_000_000

_CALENDAR_NOTICE = timedelta(days=90)
"""Halls take bookings weeks ahead, and an upgrade has to be planned."""

READABLE_ERRORS = ("read-only", "disk-full", dependency_health.STANDBY_MISSING)
"""The codes of `chassis.db.postgres.error_code_of` with which a database can still be read."""


def find(statuses: list[ProcessStatus], logins_added_at: Mapping[str, datetime] | None = None) -> list[Finding]:
    """Return every finding that follows from the statuses. One cause may give several: see `root_causes`.

    `logins_added_at` has the external logins that exist, if they are known.
    """
    seen = dependency_reports.reported(statuses)
    if logins_added_at is not None:
        seen = dependency_reports.without_removed_logins(seen, logins_added_at)
    return [
        *about_disks(statuses),
        *about_processes(statuses),
        *_about_databases(seen),
        *about_dependencies(seen),
        *about_work(statuses),
    ]


def about_work(statuses: Sequence[ProcessStatus]) -> list[Finding]:
    """Return the findings about what the processes have noticed in their work, such as late queues."""
    return [
        *_about_stand_ins(statuses),
        *_about_seals(statuses),
        *_about_calendar(statuses),
        *_about_proxies(statuses),
        *file_checks.find(statuses),
        *queue_checks.find(statuses),
        *delivery_checks.find(statuses),
    ]


# Findings about processes


def about_processes(statuses: Sequence[ProcessStatus]) -> Iterator[Finding]:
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
    """Return the version and the commit of a process."""
    commit = str(status["commit"])[:12]
    return str(status.get("version", "unknown")), commit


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
        code = "seals-refused" if worst["reason"] else "seals-retried"
        yield Finding(State.WRONG, code, values, since, hurt=hurt, more={"is_theirs": True})


def _about_calendar(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    """Yield a finding if the calendar of days off ends soon, or has ended. The next year's days off are announced in
    November. Without them, deadlines may fall on a wrong day, and halls offer no times."""
    entry = statusz.CALENDAR_KNOWN_UNTIL
    known = [date.fromisoformat(each.status[entry]) for each in statuses if each.status and entry in each.status]
    today = clock.now().date()
    if known and min(known) < today + _CALENDAR_NOTICE:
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


def _about_databases(seen: Mapping[str, Sequence[DependencyReport]]) -> Iterator[Finding]:
    for service in topology.SERVICES:
        reports = seen.get(f"{dependency_health.DATABASE} {service}", [])
        if failure := current_failure(reports):
            yield replace(failing_database(service, str(failure.error)), since=failure.since)
        elif reports:
            yield Finding(State.WELL, "database-works", {"service": service})
        else:
            yield Finding(State.UNSEEN, "database-unreported", {"service": service})


def failing_database(service: str, error: str) -> Finding:
    finding = database_failure(service, "database-fails", can_read=error in READABLE_ERRORS, fault=error)
    if error == dependency_health.WRONG_SCHEMA:
        return replace(finding, next="onehall upgrade --check")
    return finding


def database_failure(service: str, code: str, *, can_read: bool, **values: str) -> Finding:
    return Finding(
        State.WRONG,
        code,
        {"service": service, **values},
        next=next_steps.inspect_server("database"),
        hurt=impact.of_database(service, can_read=can_read),
    )


def about_dependencies(seen: Mapping[str, Sequence[DependencyReport]]) -> list[Finding]:
    """Return a finding for each dependency but the databases."""
    return [
        _about_dependency(dependency, reports)
        for dependency, reports in sorted(seen.items())
        if not dependency.startswith(f"{dependency_health.DATABASE} ")
    ]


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
            return Finding(State.WELL, PART_UNUSED, values, what=name)
        return Finding(State.WELL, "part-works", values | {"ago": clock.now() - last}, what=name)
    by = sorted({each.process for each in seen if each.error})
    return Finding(
        State.WRONG,
        "part-fails",
        values | {"fault": failure.error, "reporters": ", ".join(by)},
        failure.since,
        _step_for(dependency, str(failure.error), by),
        what=name,
        says=(impact.error_text_of(dependency, str(failure.error)),),
        hurt=impact.of_dependency(dependency),
        more={"is_theirs": impact.is_third_party(dependency)},
    )


def _step_for(dependency: str, error: str, reporters: Sequence[str]) -> str:
    process = reporters[0]
    if dependency == dependency_health.BROKER and is_out_of_reach(error):
        # if the broker itself is gone, several processes miss it
        return next_steps.restart_server(dependency) if len(reporters) > 1 else next_steps.log_of(process)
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


def about_disks(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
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
