"""The health of each part of the platform. It is read from the findings, so the diagram agrees with `doctor`."""

from __future__ import annotations

from collections.abc import Iterable
from enum import StrEnum
from typing import Final

from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.status_checks import READABLE_ERRORS
from chassis.observability import dependency_health


class Health(StrEnum):
    """The members are in the order from worst to best."""

    DOWN = "down"
    DEGRADED = "degraded"
    UNKNOWN = "unknown"
    WELL = "well"


_OF_PROCESS: Final = {
    "process-runs": Health.WELL,
    "replicas-run": Health.WELL,
    "replica-down": Health.DEGRADED,
    "process-down": Health.DOWN,
    "process-missing": Health.DOWN,
}
_OF_DATABASE: Final = {"database-works": Health.WELL, "database-fails": Health.DOWN}
_OF_DEPENDENCY: Final = {"part-works": Health.WELL, "part-fails": Health.DOWN}


def worst(*healths: Health) -> Health:
    return min(healths, key=list(Health).index)


def carry(health: Health) -> Health:
    """Return the health of a connection to a part. One working replica is enough for it."""
    return Health.WELL if health == Health.DEGRADED else health


class Healths:
    """Looks up the health of a part. Without a finding about it, that is unknown."""

    def __init__(self, findings: Iterable[Finding]) -> None:
        self._processes: dict[str, Health] = {}
        self._databases: dict[str, Health] = {}
        self._dependencies: dict[str, Health] = {}
        self._failing_queues: set[str] = set()
        self.unanswering: set[str] = set()
        """The services that have not answered the call for their findings."""
        self.noted_queues: set[str] = set()
        self._without_broker: set[str] = set()
        for finding in findings:
            if finding.code in _OF_PROCESS:
                self._processes[finding.values["process"]] = _OF_PROCESS[finding.code]
            elif finding.code == "database-fails" and finding.values["fault"] in READABLE_ERRORS:
                self._databases[finding.values["service"]] = Health.DEGRADED
            elif finding.code in _OF_DATABASE:
                self._databases[finding.values["service"]] = _OF_DATABASE[finding.code]
            elif finding.code in _OF_DEPENDENCY:
                self._dependencies[finding.values["part"]] = _OF_DEPENDENCY[finding.code]
                if (finding.code, finding.values["part"]) == ("part-fails", dependency_health.BROKER):
                    self._without_broker = set(finding.values["reporters"].split(", "))
            elif finding.code == "service-unseen":
                self.unanswering.add(finding.values["service"])
            elif finding.code == "stand-ins-down":
                self._dependencies[dependency_health.provider("mail")] = Health.DOWN
            elif finding.state == State.WRONG and "queue" in finding.values:
                self._failing_queues.add(finding.values["queue"])
            elif finding.state == State.NOTE and "queue" in finding.values:
                self.noted_queues.add(finding.values["queue"])

    def process(self, name: str) -> Health:
        return self._processes.get(name, Health.UNKNOWN)

    def database(self, service: str) -> Health:
        return self._databases.get(service, Health.UNKNOWN)

    def broker(self) -> Health:
        """The gateway is always connected, so while it does not miss the broker, the fault is between the broker and
        those who do."""
        is_gone = "gateway" in self._without_broker and len(self._without_broker) > 1
        if is_gone or self.is_dependency_failing(dependency_health.BROKER_RESOURCES):
            return Health.DOWN
        if self.is_dependency_failing(dependency_health.BROKER):
            return Health.DEGRADED
        return self._dependencies.get(dependency_health.BROKER, Health.UNKNOWN)

    def link(self, process: str) -> Health:
        """Return the health of the connection between a process and the broker."""
        if process in self._without_broker:
            return Health.DOWN
        return carry(worst(self.process(process), self.broker()))

    def is_dependency_failing(self, *prefixes: str) -> bool:
        return any(name.startswith(prefixes) and health == Health.DOWN for name, health in self._dependencies.items())

    def is_provider_failing(self) -> bool:
        return self.is_dependency_failing(dependency_health.provider(""))

    def is_queue_failing(self, *names: str) -> bool:
        return not self._failing_queues.isdisjoint(names)
