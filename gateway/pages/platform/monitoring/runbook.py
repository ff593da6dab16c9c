"""Links from alerts and from the findings of `doctor` to their entries in the runbook."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final
from urllib.parse import quote

from chassis.observability import dependency_health

PATH: Final = "/operator/platform/runbook"

_FIRST_MINUTE: Final = "in-the-first-minute"
"""The entry for findings that have none of their own. Their own text says what to do."""

_ENTRY_BY_CODE: Final = {
    "alerts-unseen": "AlertingWorks",
    "alerts-untold": "AlertingWorks",
    "backup-missing": "BackupMissing",
    "backup-old": "BackupTooOld",
    "backup-unknown": "BackupMissing",
    "calendar-ends": "CalendarEnds",
    "certificate-ended": "CertificateEnds",
    "certificate-ends": "CertificateEnds",
    "certificates-unseen": "CertificateUnread",
    "clock-differs": "ScheduledEventsLate",
    "clock-not-databases": "ScheduledEventsLate",
    "commits-lost": "a-forced-promotion",
    "database-fails": "DatabaseNotWritable",
    "database-locked": "a-lock-in-a-database",
    "database-read-only": "DatabaseNotWritable",
    "database-standby": "DatabaseNotWritable",
    "database-unseen": "DatabaseNotWritable",
    "deliveries-unseen": "NoWebhookLeader",
    "disk-filling": "DiskFilling",
    "disk-full": "DiskFilling",
    "files-lost": "FilesLost",
    "locks-unseen": "a-lock-in-a-database",
    "messages-late": "MailPending",
    "outbox-late": "OutboxTooOld",
    "outbox-unseen": "DatabaseNotWritable",
    "parked-late": "EventsParked",
    "platform-down": "ProcessMissing",
    "process-down": "ProcessDown",
    "process-missing": "ProcessMissing",
    "program-dead-letters": "DeadLettersWaiting",
    "program-late": "SubscriberLagging",
    "program-stopped": "SubscriberLagging",
    "proxy-not-trusted": "LimitsReached",
    "queue-dead-letters": "DeadLettersWaiting",
    "queue-late": "SubscriberLagging",
    "queue-stuck": "a-queue-that-does-not-come-up",
    "queue-uncounted": "QueuesUnwatched",
    "queues-unseen": "NoRelayLeader",
    "replica-down": "ProcessDown",
    "replication-asynchronous": "a-forced-promotion",
    "seals-refused": "SealsLate",
    "seals-retried": "SealsLate",
    "services-unstaffed": "ServiceWithoutOfficer",
    "signatures-old": "SignaturesTooOld",
    "signatures-undated": "SignaturesUndated",
    "staff-check-fails": "OfficeNotFollowed",
    "staff-paused": "OfficeNotFollowed",
    "staff-without-token": "OfficeNotFollowed",
    "stand-ins-down": "ProcessDown",
    "webhook-disabled": "WebhookLate",
    "webhook-failed": "WebhookEventsFailed",
    "webhook-paused": "WebhookLate",
    "webhook-late": "WebhookLate",
}
_ENTRY_BY_DEPENDENCY: Final = {
    dependency_health.BROKER_MANAGEMENT: "QueuesUnwatched",
    dependency_health.BROKER_RESOURCES: "BrokerAlarm",
    dependency_health.BROKER: "BrokerUnreachable",
    dependency_health.FILES: "FilesUnavailable",
    dependency_health.SCANNER: "FilesUnavailable",
    dependency_health.SEALS: "SealsLate",
    dependency_health.REGISTER_OF_PERSONS: _FIRST_MINUTE,
    dependency_health.register(""): "RegistryQuestionsLate",
    dependency_health.provider(""): "MailPending",
    dependency_health.upstream(""): "UpstreamFails",
    dependency_health.office(""): "OfficeNotFollowed",
}
"""By the beginning of a dependency's name. The first match counts."""


def url_for_alert(name: str) -> str:
    return _url_for_entry(name)


def url_for_finding(code: str, values: Mapping[str, Any]) -> str:
    if code == "part-fails":
        return _url_for_entry(_find_dependency_entry(values.get("part", ""), values.get("fault")))
    if code == "database-fails" and values.get("fault") == dependency_health.STANDBY_MISSING:
        return _url_for_entry("StandbyMissing")
    if code == "queue-late" and values.get("dead"):
        return _url_for_entry("DeadLettersWaiting")
    return _url_for_entry(_ENTRY_BY_CODE.get(code, _FIRST_MINUTE))


def _find_dependency_entry(dependency: str, fault: str | None) -> str:
    if fault == dependency_health.BLOCKED:
        return "BrokerAlarm"
    entries = (entry for prefix, entry in _ENTRY_BY_DEPENDENCY.items() if dependency.startswith(prefix))
    return next(entries, _FIRST_MINUTE)


def _url_for_entry(entry: str) -> str:
    return f"{PATH}#{quote(entry.lower())}"
