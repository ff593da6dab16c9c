"""What people can still do while a part of the platform is down."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from chassis.diagnostics.backlogs import SENDER, WEBHOOKS
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health
from gateway.pages.platform.monitoring.health import Health, Healths

_PROVIDERS: Final = dependency_health.provider("")


@dataclass(frozen=True, slots=True)
class Capability:
    """Something that people do, and what it needs. A service needs its database, and a dependency is named by the
    beginning of its name."""

    name: str
    services: tuple[str, ...]
    workers: tuple[str, ...] = ()
    queues: tuple[str, ...] = ()
    dependencies: tuple[str, ...] = ()

    def works(self, healths: Healths) -> bool:
        running = [healths.process(name) for name in (*self.services, *self.workers)]
        if not {Health.WELL, Health.DEGRADED}.issuperset(running) or healths.unanswering & set(self.services):
            return False
        if any(healths.database(service) != Health.WELL for service in self.services):
            return False
        # calls go over HTTP while the gateway lacks the broker, so they fail only if a service alone lacks it
        if self.workers and healths.broker() != Health.WELL:
            return False
        if healths.link("gateway") == Health.WELL and any(healths.link(name) != Health.WELL for name in self.services):
            return False
        return not healths.is_queue_failing(*self.queues) and not healths.is_dependency_failing(*self.dependencies)


CAPABILITIES: Final = (
    Capability("sign-in", ("identity",)),
    Capability("cases", ("identity", "cases")),
    Capability("uploads", ("identity", "cases"), dependencies=(dependency_health.FILES, dependency_health.SCANNER)),
    Capability("ratings", ("identity", "cases", "rating"), queues=("rating.cases",)),
    Capability("codes", ("identity", "notify"), ("relay-identity", SENDER), ("notify.identity",), (_PROVIDERS,)),
    # the sender gets each message's content and address from the other services
    Capability("messages", ("identity", "cases", "notify"), ("relay-cases", SENDER), ("notify.cases",), (_PROVIDERS,)),
    Capability("events", ("cases",), ("relay-cases", WEBHOOKS)),
)


_OF_KNOWN_REACH: Final = (
    *("process-down", "process-missing", "replica-down", "stand-ins-down", "database-fails", "part-fails"),
    *("queue-late", "queue-dead-letters", "program-late", "program-stopped", "webhook-late", "webhook-disabled"),
)
"""The faults whose effect `Capability.works` knows. Any other one, such as a full disk, may stop anything."""

_MAY_HIDE_A_STOP: Final = ("queues-unseen", "queue-uncounted", "deliveries-unseen")


def list_working(healths: Healths, causes: Sequence[Finding]) -> list[str]:
    """Return the names of the capabilities of which every part is known to work. `causes` are the findings that no
    other one explains."""
    for finding in causes:
        if finding.code in _MAY_HIDE_A_STOP or (finding.state == State.WRONG and finding.code not in _OF_KNOWN_REACH):
            return []
    return [capability.name for capability in CAPABILITIES if capability.works(healths)]
