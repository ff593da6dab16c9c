"""Collects what the platform's processes report about the health of their dependencies, such as the broker, and decides
which report counts if they differ."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from chassis.observability import dependency_health
from cli.common.process_status import Told
from contracts import topology

SURE = timedelta(minutes=1)
"""A dependency that has failed counts as working again only if a process has used it successfully at least this long
after the failure."""


@dataclass(frozen=True, slots=True)
class Sight:
    """What a process reports about a dependency, such as the broker.

    `error` is what is wrong with it, or None if it works. `since` says since when this is so, and `at` when the process
    last used it.
    """

    process: str
    fault: str | None
    since: datetime
    at: datetime


def reported(told: Iterable[Told]) -> dict[str, list[Sight]]:
    """Map the name of each dependency to the reports about it. For a database, the name also contains its service."""
    services = {process.name: process.database for process in topology.processes()}
    sights: defaultdict[str, list[Sight]] = defaultdict(list)
    for each in told:
        parts: Mapping[str, Any] = each.said["parts"] if each.said else {}
        for part, seen in parts.items():
            name = f"{part} {services.get(each.process)}" if part == dependency_health.DATABASE else part
            known = sights[name]
            if seen:
                times = (datetime.fromisoformat(seen["since"]), datetime.fromisoformat(seen["at"]))
                known.append(Sight(each.process, seen["fault"], *times))
    return dict(sights)


def standing_fault(seen: Iterable[Sight]) -> Sight | None:
    """Return the report of the failure that still exists and has lasted longest, or None if the dependency works."""
    seen = list(seen)
    worked = max((each.at for each in seen if each.fault is None), default=None)
    faults = [each for each in seen if each.fault and not (worked and worked - each.at > SURE)]
    return min(faults, key=lambda each: each.since, default=None)
