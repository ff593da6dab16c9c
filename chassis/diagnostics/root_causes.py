"""Root cause filter: leaves out the findings of `onehall doctor` that only follow from another finding, so that one
cause is one line."""

from __future__ import annotations

from collections.abc import Sequence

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
    if (cause.code, effect.code) == ("database-locked", "database-fails"):
        # a process whose statement has timed out on the lock reports its database as unavailable
        return (effect.values["service"], effect.values["fault"]) == (cause.values["service"], "away")
    if cause.code in _OF_DATABASE:
        return cause.values["service"] in (_NEEDS_DATABASE.get(effect.code), _late_reader(effect))
    return cause.code in ("process-down", "process-missing") and cause.values["process"] == _late_reader(effect)


def _explains_part(cause: Finding, effect: Finding) -> bool:
    parts = cause.values["part"], effect.values["part"]
    if parts == (dependency_health.BROKER_RESOURCES, dependency_health.BROKER):
        return _is_blocked(effect)
    # while the broker is down, its management plugin is, too, and the last alarm that it reported is outdated
    is_of_broker = parts in (
        (dependency_health.BROKER, dependency_health.BROKER_MANAGEMENT),
        (dependency_health.BROKER, dependency_health.BROKER_RESOURCES),
    )
    return is_of_broker and not _is_blocked(cause)


def _is_blocked(broker: Finding) -> bool:
    return bool(broker.values["fault"] == dependency_health.BLOCKED)


def _late_reader(finding: Finding) -> str | None:
    """Return the service whose queue is late. Dead letters have a cause of their own."""
    return finding.values["reader"] if finding.code == "queue-late" and not finding.values["dead"] else None
