"""Checks clock skew for `onehall doctor`. Processes whose clocks are off by the same time share a finding, because they
share the cause: their machine's clock, the database's, or that of this command."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime

from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.process_status import ProcessStatus
from chassis.observability import statusz
from chassis.util import clock

TOLERANCE_SECONDS = 5


def find(statuses: Iterable[ProcessStatus]) -> Iterator[Finding]:
    of_database: dict[str, float] = {}
    of_command: dict[str, float] = {}
    for each in statuses:
        if not each.status:
            continue
        ahead, offset = each.status.get(statusz.CLOCK_AHEAD) or 0, _offset(each, each.status["now"])
        # if only the clock of the process is wrong, both comparisons show it. The more serious finding is kept
        is_same = abs(ahead - offset) <= TOLERANCE_SECONDS < min(abs(ahead), abs(offset))
        if not is_same or _stops_work(ahead):
            of_database[each.name] = ahead
        if not is_same or not _stops_work(ahead):
            of_command[each.name] = offset
    for seconds, names in _groups(of_database):
        yield _finding(State.WRONG if _stops_work(seconds) else State.NOTE, "clock-not-databases", seconds, names)
    for seconds, names in _groups(of_command):
        yield _finding(State.WRONG, "clock-differs", seconds, names)


def _offset(process: ProcessStatus, reported: str) -> float:
    """Return by how many seconds the reported time lies outside the request. The process has read its clock at some
    moment of it, which may be long ago."""
    now, process_time = datetime.now(UTC), datetime.fromisoformat(reported)
    sent, received = process.requested or (now, now)
    return (process_time - min(max(process_time, sent), received)).total_seconds()


def _stops_work(seconds: float) -> bool:
    return abs(seconds) > clock.MAX_SKEW.total_seconds()


def _groups(offsets: Mapping[str, float]) -> list[tuple[float, list[str]]]:
    """Return the offsets beyond the tolerance, the largest first, each with the processes that have about this one."""
    groups: list[tuple[float, list[str]]] = []
    for name, seconds in sorted(offsets.items(), key=lambda each: -abs(each[1])):
        if abs(seconds) <= TOLERANCE_SECONDS:
            break
        if names := next((names for first, names in groups if abs(first - seconds) <= TOLERANCE_SECONDS), None):
            names.append(name)
        else:
            groups.append((seconds, [name]))
    return groups


def _finding(state: State, code: str, seconds: float, names: list[str]) -> Finding:
    values = {"process": ", ".join(sorted(names)), "number": len(names), "seconds": round(seconds)}
    if len(names) == 1:
        return Finding(state, code, values, next="timedatectl")
    says = (f"{code}.says", "clocks.processes")
    return Finding(state, code, values, next="timedatectl", what="clocks.several", says=says)
