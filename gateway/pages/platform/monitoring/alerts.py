"""A firing alert, its texts, and whether a finding of `doctor` reports its cause already."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Final, Protocol

from chassis.diagnostics.root_causes import keeps_from_broker
from chassis.observability import dependency_health
from gateway.i18n import CATALOGUES, DEFAULT

_SUBJECT_LABELS: Final = (
    *("service", "source", "queue", "entrypoint", "name", "act", "channel", "resource", "rule"),
    *("upstream", "provider", "text", "department", "region", "country", "outcome", "part"),
)
_OF_PROCESS: Final = ("ProcessDown", "ProcessMissing")
_NEED_BROKER: Final = (
    *("NoRelayLeader", "OutboxTooOld", "ReplayStuck"),
    *("QueuesUnwatched", "SubscribersUnwatched"),
)
_NEED_DATABASE: Final = (
    *("DatabaseNotWritable", "StandbyMissing", "EntrypointsFailing", "ScheduledEventsLate", "ScheduledEventsFailing"),
    *("NoRelayLeader", "OutboxTooOld", "QueuesUnwatched", "NoWebhookLeader"),
)
_NEED_PROCESS: Final = (
    *_OF_PROCESS,
    *("NoRelayLeader", "OutboxTooOld", "ReplayStuck", "QueuesUnwatched", "SubscribersUnwatched"),
    *("NoWebhookLeader", "WebhooksNotDelivered", "WebhookLate", "MailPending", "LogoutNoticesLate"),
    *("RegistryQuestionsLate", "SealsLate", "ScheduledEventsLate", "AccessLogUnsealed"),
)
"""The alerts for work that the process in their label has not done. Others have this label, too, but stay true when the
process is back: a broken access log, for example."""

_SERVICE_BY_ACT: Final = {"sign-in": "identity", "file": "cases", "read": "cases", "rate": "rating", "news": "notify"}


@dataclass(frozen=True, slots=True)
class Alert:
    name: str
    is_page: bool
    """Whether people are affected now. Otherwise they will be."""
    since: datetime
    labels: Mapping[str, str] = field(default_factory=dict, hash=False)

    @property
    def subject(self) -> str:
        """What the alert is about, such as a process or a queue. It is empty if the title says it all."""
        names = ("process", "instance") if self.name in (*_OF_PROCESS, "BrokerUnreachable") else _SUBJECT_LABELS
        values = [self.labels[name] for name in names if name in self.labels]
        if not self._is_known:
            values.insert(0, self.name)
        return " · ".join(dict.fromkeys(values))

    @property
    def title_key(self) -> str:
        return f"alert.{self.name}.title" if self._is_known else "alert.unknown.title"

    @property
    def effect_key(self) -> str:
        return f"alert.{self.name}.effect" if self._is_known else "alert.unknown.effect"

    @property
    def _is_known(self) -> bool:
        """Prometheus may have the city's own rules, or those of another release."""
        return f"alert.{self.name}.title" in CATALOGUES[DEFAULT]


def merge_broker_alerts(alerts: Sequence[Alert]) -> list[Alert]:
    """`BrokerUnreachable` fires for each process, but has one cause. Replace these by one alert that names them all."""
    of_broker = [alert for alert in alerts if alert.name == "BrokerUnreachable"]
    others = [alert for alert in alerts if alert.name != "BrokerUnreachable"]
    if len(of_broker) < 2:
        return [*of_broker, *others]
    first = min(of_broker, key=lambda alert: alert.since)
    processes = ", ".join(sorted(alert.subject for alert in of_broker))
    return [replace(first, labels={**first.labels, "process": processes}), *others]


class Cause(Protocol):
    """A finding of `doctor` that says that something is wrong."""

    @property
    def code(self) -> str: ...

    @property
    def values(self) -> Mapping[str, Any]: ...


def is_explained(alert: Alert, findings: Iterable[Cause]) -> bool:
    """Whether one of the findings says the same as the alert, or is its cause. Pass only those that are `WRONG`."""
    return any(_explains(finding, alert) for finding in findings)


def _explains(finding: Cause, alert: Alert) -> bool:
    values = finding.values
    match finding.code:
        case "process-down" | "process-missing":
            return _follows_process(alert, values["process"])
        case "database-fails" | "database-read-only" | "database-standby":
            return _follows_database(alert, values["service"])
        case "part-fails":
            return _follows_dependency(alert, values)
        case "queue-late" | "queue-dead-letters" | "queue-stuck" | "program-late" | "program-stopped":
            return _follows_queue(alert, finding)
        case code if code in _SAME:
            same = _SAME[code]
            return alert.name == same.alert and all(
                alert.labels.get(label) == values[name] for label, name in same.labels.items()
            )
    return False


@dataclass(frozen=True, slots=True)
class _Same:
    """The alert that says the same as a finding. `labels` maps its labels to the finding's values that must match."""

    alert: str
    labels: Mapping[str, str] = field(default_factory=dict)


_SAME: Final = {
    "replica-down": _Same("ProcessDown", {"process": "process"}),
    "outbox-late": _Same("OutboxTooOld", {"source": "service"}),
    "messages-late": _Same("MailPending"),
    "webhook-disabled": _Same("WebhookLate", {"queue": "queue"}),
    "webhook-late": _Same("WebhookLate", {"queue": "queue"}),
    "parked-late": _Same("EventsParked", {"service": "service"}),
    "services-unstaffed": _Same("ServiceWithoutOfficer", {"department": "department", "region": "region"}),
    "certificate-ended": _Same("CertificateEnds", {"name": "name"}),
    "backup-old": _Same("BackupTooOld"),
    "backup-missing": _Same("BackupMissing"),
    "files-lost": _Same("FilesLost"),
    "signatures-old": _Same("SignaturesTooOld"),
    "calendar-ends": _Same("CalendarEnds"),
    "seals-refused": _Same("SealsLate"),
    "seals-retried": _Same("SealsLate"),
    "disk-full": _Same("DiskFilling"),
}


def _follows_process(alert: Alert, process: str) -> bool:
    if alert.name in _NEED_PROCESS:
        return alert.labels.get("process") == process
    return _follows_service(alert, process)


def _follows_database(alert: Alert, service: str) -> bool:
    if alert.name in _NEED_DATABASE:
        return service in (alert.labels.get("service"), alert.labels.get("source"))
    return _follows_service(alert, service)


def _follows_service(alert: Alert, service: str) -> bool:
    if alert.name == "SubscriberLagging":
        return alert.labels.get("queue", "").startswith(f"{service}.")
    return alert.name == "ActsFailing" and _SERVICE_BY_ACT.get(alert.labels.get("act", "")) == service


def _follows_dependency(alert: Alert, failure: Mapping[str, Any]) -> bool:
    dependency: str = failure["part"]
    upstream = alert.labels.get("upstream", "")
    match alert.name:
        case "BrokerAlarm":
            return dependency == dependency_health.BROKER_RESOURCES or failure.get("fault") == dependency_health.BLOCKED
        case "QueuesUnwatched" | "SubscribersUnwatched" if dependency == dependency_health.BROKER_MANAGEMENT:
            return True
        case "MailPending":
            return dependency == dependency_health.provider("mail")
        case "RegistryQuestionsLate":
            is_of_evidence = dependency != dependency_health.REGISTER_OF_PERSONS
            return is_of_evidence and dependency.startswith(dependency_health.register(""))
        case "RecordEnquiriesFailing":
            return dependency == dependency_health.register(alert.labels.get("registry", ""))
        case "FilesUnavailable":
            return dependency == alert.labels.get("part")
        case "SealsLate":
            return dependency == dependency_health.SEALS
        case "UpstreamFails":
            return dependency == dependency_health.upstream(upstream)
        case "OfficeNotFollowed":
            return dependency == dependency_health.office(upstream)
        case "BrokerUnreachable":
            return dependency == dependency_health.BROKER
    return alert.name in _NEED_BROKER and keeps_from_broker(failure, alert.labels.get("process", ""))


def _follows_queue(alert: Alert, finding: Cause) -> bool:
    if alert.labels.get("queue") != finding.values["queue"]:
        return False
    if alert.name == "DeadLettersWaiting":
        return finding.code == "queue-dead-letters" or bool(finding.values.get("dead"))
    return alert.name == "SubscriberLagging" and finding.code != "queue-dead-letters"
