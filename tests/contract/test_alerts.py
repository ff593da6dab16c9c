"""Each alert fires when it should, and no other alert does. In an ordinary night, none fires."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

import pytest

from contracts.topology import processes, publishers
from deploy.check import prometheus
from onehall.local.state import ROOT
from tests.support.factories.alert_metrics import (
    BEGIN,
    MINUTES,
    Night,
    Values,
    always,
    faults,
    growing,
    ordinary,
    series,
    since,
    steps,
    without,
)
from tests.support.servers.debian_servers import require_command

RULES = ROOT / "deploy" / "prometheus" / "alerts.yml"
QUEUE = "dept.parks.all"


@dataclass(frozen=True, slots=True)
class Fault:
    """An incident, and the alert that it must cause. `changes` are the metrics that it changes from the minute `BEGIN`
    on. The alert fires `after` this many minutes, and the alerts in `also` fire with it."""

    changes: Night
    after: int
    about: str = ""
    also: tuple[str, ...] = ()


def gauge(process: str, metric: str, value: float, **labels: str) -> Night:
    return {series(process, metric, **labels): since(BEGIN, value)}


def counter(process: str, metric: str, a_minute: float, **labels: str) -> Night:
    return {series(process, metric, **labels): growing(a_minute, BEGIN)}


def stopped(process: str, metric: str, **labels: str) -> Night:
    """Return a metric that contains a time and stays the same from the minute `BEGIN` on, because its process no longer
    works."""
    return {series(process, metric, **labels): [60 * min(minute, BEGIN) for minute in range(MINUTES)]}


def failing(act: str, channel: str = "web", a_minute: float = 0.5) -> Night:
    labels = {"act": act, "channel": channel}
    done: Values = [a_minute * min(minute, BEGIN) for minute in range(MINUTES)]
    return {
        series("gateway", "onehall_acts_total", outcome="done", **labels): done,
        series("gateway", "onehall_acts_total", outcome="failed", **labels): growing(a_minute, BEGIN),
    }


DOWN = {series("cases", "up", instance="cases-2:8001"): since(BEGIN, 0, before=1)}

FAULTS: Mapping[str, Fault] = {
    # one request in a hundred, and all of them fail
    "ActsFailing": Fault(failing("file"), 25),
    "CodesRefused": Fault(
        counter("sender-notify", "onehall_deliveries_total", 1, channel="code-sms", outcome="text-refused"),
        3,
        "sender-notify",
    ),
    "MailPending": Fault(gauge("notify", "onehall_deliveries_oldest_seconds", 1000), 8, "sender-notify"),
    "ProcessMissing": Fault({series("rating", "up"): since(BEGIN, 0, before=1)}, 2, "rating"),
    "DatabaseNotWritable": Fault(
        {series("cases", "onehall_database_writable", service="cases"): since(BEGIN, 0, before=1)}, 3, "cases"
    ),
    "ProcessDown": Fault(DOWN, 4, "cases"),
    "EntrypointsFailing": Fault(
        counter("cases", "onehall_entrypoint_total", 10, service="cases", entrypoint="get_case", outcome="failed"),
        8,
        "cases",
    ),
    "BrokerAlarm": Fault(gauge("relay-cases", "onehall_broker_alarm", 1, resource="disk"), 3),
    "DiskFilling": Fault({series("cases", "onehall_disk_free_ratio"): since(BEGIN, 0.05, before=0.4)}, 12),
    "CertificateEnds": Fault(
        {series("gateway", "onehall_certificate_ends_timestamp", name="hall.example"): since(BEGIN, 9e5, before=9e6)},
        12,
    ),
    "BrokerUnreachable": Fault(counter("gateway", "onehall_rpc_seconds_count", 30, transport="http"), 4),
    "LimitsReached": Fault(counter("identity", "onehall_limits_reached_total", 20, rule="sign-in-account"), 16),
    "AccessLogUnsealed": Fault(gauge("identity", "onehall_access_log_unsealed", 2000), 7, "identity"),
    "AccessLogSealFailed": Fault(gauge("identity", "onehall_access_log_seal_failed", 1), 3, "identity"),
    "AccessLogBroken": Fault(gauge("identity", "onehall_access_log_broken", 1), 1, "identity"),
    "AccessLogPruneFailed": Fault(gauge("identity", "onehall_access_log_prune_failed", 1), 122, "identity"),
    "LookReportsLate": Fault(gauge("identity", "onehall_look_reports_late", 2), 62, "identity"),
    "EscalationToNobody": Fault({series("notify", "onehall_escalations_untold_total"): steps((BEGIN, 1))}, 2),
    "LettersLate": Fault(gauge("notify", "onehall_letters_late", 3), 1, "notify"),
    "NoRelayLeader": Fault(
        {series("relay-cases", "onehall_relay_leader", source="cases"): since(BEGIN, 0, before=1)}, 3, "relay-cases"
    ),
    "OutboxTooOld": Fault(gauge("cases", "onehall_outbox_oldest_seconds", 90, source="cases"), 3, "relay-cases"),
    "DeadLettersWaiting": Fault(gauge("relay-cases", "onehall_dead_letters", 1, queue="notify.cases"), 17),
    "SubscriberLagging": Fault(gauge("relay-cases", "onehall_queue_oldest_seconds", 1000, queue="notify.cases"), 12),
    "QueueRestored": Fault(
        {series("relay-cases", "onehall_queue_restored_total", queue="notify.cases"): steps((BEGIN, 1))},
        2,
        "relay-cases",
    ),
    "QueuesUnwatched": Fault(
        stopped("relay-cases", "onehall_relay_looked_timestamp", source="cases"), 5, "relay-cases"
    ),
    "ReplayStuck": Fault(
        gauge("relay-cases", "onehall_replays_open", 1, source="cases")
        | gauge("relay-cases", "onehall_replays_remaining", 500, source="cases"),
        22,
        "relay-cases",
    ),
    "EventsParked": Fault(gauge("notify", "onehall_inbox_parked", 2, service="notify"), 12, "notify"),
    "SubscribersUnwatched": Fault(stopped("identity", "onehall_broker_watched_timestamp"), 8, "identity"),
    "ScheduledEventsLate": Fault(
        gauge("cases", "onehall_schedule_oldest_seconds", 1000, service="cases", name="reminder"), 7, "cases"
    ),
    "ScheduledEventsFailing": Fault(
        gauge("cases", "onehall_schedule_failing", 1, service="cases", name="reminder"), 17, "cases"
    ),
    "CalendarEnds": Fault(
        {series("cases", "onehall_calendar_known_days", country="CN"): since(BEGIN, 30, before=31)}, 1
    ),
    "DeliveriesGivenUp": Fault(
        {series("sender-notify", "onehall_deliveries_total", channel="mail", outcome="failed"): steps((BEGIN, 1))}
        | gauge("notify", "onehall_deliveries_given_up", 1),
        2,
    ),
    "TextRefused": Fault(
        gauge("sender-notify", "onehall_texts_refused", 1, provider="tencent", text="1", about="code"),
        1,
        "sender-notify",
    ),
    "LogoutNoticesLate": Fault(gauge("identity", "onehall_logout_notice_oldest_seconds", 4000), 7, "logout-identity"),
    "LogoutNoticesGivenUp": Fault(
        {series("logout-identity", "onehall_logout_notices_total", outcome="refused"): steps((BEGIN, 1))}, 2
    ),
    "RegistryQuestionsLate": Fault(
        gauge("cases", "onehall_registry_question_oldest_seconds", 4000), 7, "registries-cases"
    ),
    "SealsLate": Fault(gauge("cases", "onehall_seal_oldest_seconds", 4000), 7, "seals-cases"),
    "NoWebhookLeader": Fault(
        {series("webhooks-cases", "onehall_webhook_leader", source="cases"): since(BEGIN, 0, before=1)},
        3,
        "webhooks-cases",
    ),
    "WebhooksNotDelivered": Fault(
        gauge("webhooks-cases", "onehall_webhook_pending", 200, queue=QUEUE)
        | {series("webhooks-cases", "onehall_webhook_attempts_total", outcome="delivered"): always(9)},
        22,
        "webhooks-cases",
    ),
    "OfficeNotFollowed": Fault(
        counter("logout-identity", "onehall_office_reads_total", 0.25, upstream="wecom", outcome="held-back")
        | {
            series("logout-identity", "onehall_office_reads_total", upstream="wecom", outcome="read"): [
                min(minute, BEGIN) / 4 for minute in range(MINUTES)
            ]
        },
        30,
        "logout-identity",
    ),
    "UpstreamFails": Fault(
        counter("logout-identity", "onehall_upstream_sign_ins_total", 1, upstream="province", outcome="refuses-us")
        | {
            series("logout-identity", "onehall_upstream_sign_ins_total", upstream="province", outcome="answered"): [
                min(minute, BEGIN) for minute in range(MINUTES)
            ]
        },
        17,
        "logout-identity",
    ),
    "WebhookLate": Fault(
        gauge("webhooks-cases", "onehall_webhook_oldest_seconds", 4000, queue=QUEUE), 7, "webhooks-cases"
    ),
}


def named(alert: str, process: str) -> str:
    return f"{alert} {process}".strip()


@pytest.mark.slow
def test_promtool_accepts_the_configuration() -> None:
    """`make check` does this only where promtool is installed."""
    require_command("prometheus", "promtool")
    assert list(prometheus.promtool_faults(RULES.parent)) == []


@pytest.mark.slow
def test_all_are_quiet_in_an_ordinary_night(tmp_path: Path) -> None:
    assert not faults(RULES, tmp_path, ordinary(), dict.fromkeys(range(0, MINUTES, 5), ()))


def test_every_process_is_expected() -> None:
    assert sorted(prometheus.expected(ROOT)) == sorted(
        process.name for process in processes() if not process.is_optional
    )


def test_each_alert_has_its_fault() -> None:
    assert {rule["alert"] for rule in prometheus.alerts(ROOT)} == {"AlertingWorks", *FAULTS}


@pytest.mark.long
@pytest.mark.parametrize("alert", FAULTS)
def test_an_alert_fires_and_no_other(alert: str, tmp_path: Path) -> None:
    fault = FAULTS[alert]
    expected = (named(alert, fault.about), *fault.also)
    assert not faults(RULES, tmp_path, ordinary() | fault.changes, {BEGIN - 1: (), BEGIN + fault.after: expected})


ONE_IS_ENOUGH = ("CodesRefused", "DeliveriesGivenUp", "EscalationToNobody", "LogoutNoticesGivenUp", "QueueRestored")


@pytest.mark.long
@pytest.mark.parametrize("alert", ONE_IS_ENOUGH)
def test_a_failure_is_told_that_comes_before_prometheus_first_looks(alert: str, tmp_path: Path) -> None:
    """A process has just started. Prometheus sees a counter that begins with 1, and does not grow."""
    fault = FAULTS[alert]
    begun = {each: [None] * BEGIN + [1.0] * (MINUTES - BEGIN) for each in fault.changes}
    expected = (named(alert, fault.about), *fault.also)
    assert not faults(RULES, tmp_path, ordinary() | begun, {BEGIN - 1: (), BEGIN + fault.after: expected})


@pytest.mark.long
def test_given_up_messages_are_forgotten_when_all_were_sent(tmp_path: Path) -> None:
    left = [1 if BEGIN <= minute < BEGIN + 20 else 0 for minute in range(MINUTES)]
    night = ordinary() | FAULTS["DeliveriesGivenUp"].changes | {series("notify", "onehall_deliveries_given_up"): left}
    assert not faults(RULES, tmp_path, night, {BEGIN + 19: ("DeliveriesGivenUp",), BEGIN + 20: ()})


WITH_THEM: Mapping[str, tuple[str, ...]] = {
    **{f"relay-{name}": ("NoRelayLeader", "QueuesUnwatched") for name in publishers()},
    "webhooks-cases": ("NoWebhookLeader",),
    "identity": ("SubscribersUnwatched",),
}
"""Other alerts that fire when a process is gone, by the name of the process. People only get `ProcessMissing`, because
all of these alerts name the same process."""


def all_of(process: str) -> set[str]:
    return {named(alert, process) for alert in ("ProcessMissing", *WITH_THEM.get(process, ()))}


@pytest.mark.long
@pytest.mark.parametrize("process", [process.name for process in processes() if not process.is_optional])
def test_a_process_that_is_gone_is_named_until_it_is_back(process: str, tmp_path: Path) -> None:
    """When a process is gone, even its metric `up` is missing, as on Kubernetes."""
    gone = without(ordinary(), process, BEGIN, 200)
    assert not faults(RULES, tmp_path, gone, {BEGIN: (), 75: all_of(process), 199: all_of(process), 210: ()})


READS_STATES = [rule["alert"] for rule in prometheus.alerts(ROOT) if "onehall:known" in rule["expr"]]


@pytest.mark.long
@pytest.mark.parametrize("alert", READS_STATES)
def test_an_alert_does_not_fall_silent_with_its_process(alert: str, tmp_path: Path) -> None:
    fault = FAULTS[alert]
    gone_at = BEGIN + fault.after + 1
    for process in {each.process for each in fault.changes}:
        night = without(ordinary() | fault.changes, process, gone_at)
        assert not faults(RULES, tmp_path, night, {gone_at + 30: {named(alert, fault.about), *all_of(process)}})
