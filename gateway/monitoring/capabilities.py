"""What people can still do while a part of the platform is down."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from chassis.observability import dependency_health
from gateway.monitoring.health import Health, Healths
from gateway.monitoring.traffic import SENDER, WEBHOOKS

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
        if not {Health.WELL, Health.DEGRADED}.issuperset(running):
            return False
        if any(healths.database(service) != Health.WELL for service in self.services):
            return False
        # calls go over HTTP while the broker is down, so only what workers pass on needs it
        if self.workers and healths.broker() != Health.WELL:
            return False
        return not healths.is_queue_failing(*self.queues) and not healths.is_dependency_failing(*self.dependencies)


CAPABILITIES: Final = (
    Capability("sign-in", ("identity",)),
    Capability("cases", ("identity", "cases")),
    Capability("uploads", ("identity", "cases"), dependencies=(dependency_health.FILES, dependency_health.SCANNER)),
    Capability("ratings", ("identity", "cases", "rating")),
    Capability("codes", ("identity", "notify"), ("relay-identity", SENDER), ("notify.identity",), (_PROVIDERS,)),
    # the sender gets each message's content and address from the other services
    Capability("messages", ("identity", "cases", "notify"), ("relay-cases", SENDER), ("notify.cases",), (_PROVIDERS,)),
    Capability("events", ("cases",), ("relay-cases", WEBHOOKS)),
)


def list_working(healths: Healths) -> list[str]:
    """Return the names of the capabilities of which every part is known to work."""
    return [capability.name for capability in CAPABILITIES if capability.works(healths)]
