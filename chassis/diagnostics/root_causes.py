"""Root cause filter: leaves out the findings that only follow from another finding, so that one cause is one line."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from chassis.diagnostics.backlogs import WEBHOOKS
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health

_OF_DATABASE = ("database-locked", "database-fails", "database-read-only", "database-standby")
_NEEDS_DATABASE = {"clients-unseen": "identity", "agreements-unseen": "cases", "stored-unseen": "cases"}


def without_effects(found: Sequence[Finding]) -> list[Finding]:
    """Return the findings that no other one explains, in the same order."""
    wrong = [each for each in found if each.state == State.WRONG]
    return [each for each in found if not any(_explains(cause, each) for cause in wrong)]


def _explains(cause: Finding, effect: Finding) -> bool:
    if cause.code == effect.code == "part-fails":
        return _explains_part(cause, effect)
    if effect.code == "outbox-late":
        return _stops_relay(cause, effect.values["service"])
    if effect.code == "queues-unseen":
        return _stops_relay(cause, effect.values["source"]) or _stops_counting(cause)
    if effect.code == "queue-uncounted":
        return _stops_counting(cause) or (cause.code == "queue-stuck" and cause.values == effect.values)
    if effect.code == "deliveries-unseen":
        return _stops_sender(cause, effect.values["process"])
    if effect.code in ("program-late", "program-stopped") and effect.values.get("is_webhook"):
        # we read a webhook's queue ourselves
        return cause.code in ("process-down", "process-missing") and cause.values["process"] == WEBHOOKS
    if effect.code == "messages-late":
        return cause.code == "part-fails" and cause.values["part"] == dependency_health.provider("mail")
    if effect.code == "parked-late":
        # the earlier event for which they wait is in a queue of the service, or among its dead letters
        return cause.code in ("queue-late", "queue-dead-letters") and cause.values["reader"] == effect.values["service"]
    if effect.code == "events-unseen":
        return cause.code in _OF_DATABASE and cause.values["service"] == effect.values["service"]
    if (cause.code, effect.code) == ("database-locked", "database-fails"):
        # a process whose statement has timed out on the lock reports its database as unavailable
        return (effect.values["service"], effect.values["fault"]) == (cause.values["service"], "away")
    if cause.code in _OF_DATABASE:
        return cause.values["service"] in (_NEEDS_DATABASE.get(effect.code), _late_reader(effect))
    return cause.code in ("process-down", "process-missing") and cause.values["process"] == _late_reader(effect)


def _stops_relay(cause: Finding, service: str) -> bool:
    if cause.code == "part-fails":
        return keeps_from_broker(cause.values, f"relay-{service}")
    if cause.code in ("process-down", "process-missing"):
        return bool(cause.values["process"] == f"relay-{service}")
    if cause.code in _OF_DATABASE:
        return bool(cause.values["service"] == service)
    return cause.code == "platform-down"


def keeps_from_broker(failure: Mapping[str, Any], process: str) -> bool:
    """Whether the failure of a dependency keeps this process from using the broker. An alarm blocks all of them, but a
    process that cannot connect explains nothing about the others."""
    if failure["part"] == dependency_health.BROKER_RESOURCES or failure.get("fault") == dependency_health.BLOCKED:
        return True
    return failure["part"] == dependency_health.BROKER and process in failure["reporters"].split(", ")


def _stops_counting(cause: Finding) -> bool:
    return cause.code == "part-fails" and cause.values["part"] == dependency_health.BROKER_MANAGEMENT


def _stops_sender(cause: Finding, process: str) -> bool:
    if cause.code in _OF_DATABASE:
        return process.endswith(f"-{cause.values['service']}")
    return process == WEBHOOKS and cause.code == "part-fails" and keeps_from_broker(cause.values, process)


def _explains_part(cause: Finding, effect: Finding) -> bool:
    parts = cause.values["part"], effect.values["part"]
    if parts == (dependency_health.BROKER_RESOURCES, dependency_health.BROKER):
        return _is_blocked(effect)
    # while the broker is down, its management plugin is, too, and the last alarm that it reported is outdated
    is_of_broker = parts in (
        (dependency_health.BROKER, dependency_health.BROKER_MANAGEMENT),
        (dependency_health.BROKER, dependency_health.BROKER_RESOURCES),
    )
    if not is_of_broker or _is_blocked(cause):
        return False
    return all(keeps_from_broker(cause.values, process) for process in effect.values["reporters"].split(", "))


def _is_blocked(broker: Finding) -> bool:
    return bool(broker.values["fault"] == dependency_health.BLOCKED)


def _late_reader(finding: Finding) -> str | None:
    """Return the service whose queue is late. Dead letters have a cause of their own."""
    return finding.values["reader"] if finding.code == "queue-late" and not finding.values["dead"] else None
