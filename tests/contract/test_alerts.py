"""Each alert fires when it should, and no other alert does. In an ordinary night, none fires."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path

import pytest

from cli.local.state import ROOT
from deploy.check import prometheus
from onehall.contracts.topology import processes, publishers
from tests.support.factories.alert_metrics import (
    BEGIN,
    MINUTES,
    Night,
    Values,
    alert_mismatches,
    always,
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
SCANNER = "virus scanner"


@dataclass(frozen=True, slots=True)
class Incident:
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

INCIDENTS: Mapping[str, Incident] = {
    # one request in a hundred, and all of them fail
    "ActsFailing": Incident(failing("file"), 25),
    "CodesRefused": Incident(
        counter("sender-notify", "onehall_deliveries_total", 1, channel="code-sms", outcome="text-refused"),
        3,
        "sender-notify",
    ),
    "MailPending": Incident(gauge("notify", "onehall_deliveries_oldest_seconds", 1000), 8, "sender-notify"),
    "ProcessMissing": Incident({series("rating", "up"): since(BEGIN, 0, before=1)}, 2, "rating"),
    "DatabaseNotWritable": Incident(
        {series("cases", "onehall_database_writable", service="cases"): since(BEGIN, 0, before=1)}, 3, "cases"
    ),
    "StandbyMissing": Incident(gauge("cases", "onehall_database_standby_missing", 1, service="cases"), 3, "cases"),
    "ProcessDown": Incident(DOWN, 4, "cases"),
    "EntrypointsFailing": Incident(
        counter("cases", "onehall_entrypoint_total", 10, service="cases", entrypoint="get_case", outcome="failed"),
        8,
        "cases",
    ),
    "BrokerAlarm": Incident(gauge("relay-cases", "onehall_broker_alarm", 1, resource="disk"), 3),
    "FilesUnavailable": Incident(
        {series("gateway", "onehall_dependency_up", part="virus scanner"): since(BEGIN, 0, before=1)}, 6, "gateway"
    ),
    "FilesLost": Incident({series("gateway", "onehall_files_lost_total"): steps((BEGIN, 1))}, 2),
    "SignaturesTooOld": Incident(gauge("gateway", "onehall_signatures_age_seconds", 11 * 86_400, part=SCANNER), 32),
    "SignaturesUndated": Incident(gauge("gateway", "onehall_signatures_undated", 1), 122),
    "DiskFilling": Incident({series("cases", "onehall_disk_free_ratio"): since(BEGIN, 0.05, before=0.4)}, 12),
    "CertificateEnds": Incident(
        {series("gateway", "onehall_certificate_ends_timestamp", name="hall.example"): since(BEGIN, 9e5, before=9e6)},
        12,
    ),
    "CertificateUnread": Incident(gauge("gateway", "onehall_certificate_unread", 1, name="hall.example"), 182),
    "BrokerUnreachable": Incident(
        {series("gateway", "onehall_dependency_up", part="broker"): since(BEGIN, 0, before=1)}, 2, "gateway"
    ),
    "LimitsReached": Incident(counter("identity", "onehall_limits_reached_total", 20, rule="sign-in-account"), 16),
    "AccessLogUnsealed": Incident(gauge("identity", "onehall_access_log_unsealed", 2000), 7, "identity"),
    "AccessLogSealFailed": Incident(gauge("identity", "onehall_access_log_seal_failed", 1), 3, "identity"),
    "AccessLogBroken": Incident(gauge("identity", "onehall_access_log_broken", 1), 1, "identity"),
    "AccessLogPruneFailed": Incident(gauge("identity", "onehall_access_log_prune_failed", 1), 122, "identity"),
    "LookReportsLate": Incident(gauge("identity", "onehall_look_reports_late", 2), 62, "identity"),
    "EscalationToNobody": Incident({series("notify", "onehall_escalations_untold_total"): steps((BEGIN, 1))}, 2),
    "ServiceWithoutOfficer": Incident(
        gauge("notify", "onehall_unstaffed_services", 2, department="health", region="511602"), 7, "notify"
    ),
    "LettersLate": Incident(gauge("notify", "onehall_letters_late", 3), 1, "notify"),
    "NoRelayLeader": Incident(
        {series("relay-cases", "onehall_relay_leader", source="cases"): since(BEGIN, 0, before=1)}, 3, "relay-cases"
    ),
    "OutboxTooOld": Incident(gauge("cases", "onehall_outbox_oldest_seconds", 90, source="cases"), 3, "relay-cases"),
    "DeadLettersWaiting": Incident(gauge("relay-cases", "onehall_dead_letters", 1, queue="notify.cases"), 17),
    "SubscriberLagging": Incident(
        gauge("relay-cases", "onehall_queue_oldest_seconds", 1000, queue="notify.cases"), 12, "notify"
    ),
    "QueueRestored": Incident(
        {series("relay-cases", "onehall_queue_restored_total", queue="notify.cases"): steps((BEGIN, 1))},
        2,
        "relay-cases",
    ),
    "QueuesUnwatched": Incident(
        stopped("relay-cases", "onehall_relay_looked_timestamp", source="cases"), 5, "relay-cases"
    ),
    "ReplayStuck": Incident(
        gauge("relay-cases", "onehall_replays_open", 1, source="cases")
        | gauge("relay-cases", "onehall_replays_remaining", 500, source="cases"),
        22,
        "relay-cases",
    ),
    "EventsParked": Incident(gauge("notify", "onehall_inbox_parked", 2, service="notify"), 12, "notify"),
    "SubscribersUnwatched": Incident(stopped("identity", "onehall_broker_watched_timestamp"), 8, "identity"),
    "ScheduledEventsLate": Incident(
        gauge("cases", "onehall_schedule_oldest_seconds", 1000, service="cases", name="reminder"), 7, "cases"
    ),
    "ScheduledEventsFailing": Incident(
        gauge("cases", "onehall_schedule_failing", 1, service="cases", name="reminder"), 17, "cases"
    ),
    "BackupTooOld": Incident(gauge("cases", "onehall_backup_age_seconds", 49 * 3600, service="cases"), 7),
    "BackupMissing": Incident(gauge("cases", "onehall_backup_missing_seconds", 49 * 3600), 7),
    "CalendarEnds": Incident(
        {series("cases", "onehall_calendar_known_days", country="CN"): since(BEGIN, 30, before=31)}, 1
    ),
    "DeliveriesGivenUp": Incident(
        {series("sender-notify", "onehall_deliveries_total", channel="mail", outcome="failed"): steps((BEGIN, 1))}
        | gauge("notify", "onehall_deliveries_given_up", 1),
        2,
    ),
    "TextRefused": Incident(
        gauge("sender-notify", "onehall_texts_refused", 1, provider="tencent", text="1", about="code"),
        1,
        "sender-notify",
    ),
    "LogoutNoticesLate": Incident(
        gauge("identity", "onehall_logout_notice_oldest_seconds", 4000), 7, "logout-identity"
    ),
    "LogoutNoticesGivenUp": Incident(
        {series("logout-identity", "onehall_logout_notices_total", outcome="refused"): steps((BEGIN, 1))}, 2
    ),
    "RegistryQuestionsLate": Incident(
        gauge("cases", "onehall_registry_question_oldest_seconds", 4000), 7, "registries-cases"
    ),
    "RecordEnquiriesFailing": Incident(
        counter("cases", "onehall_record_enquiries_total", 3, registry="social", outcome="late")
        | counter("registries-cases", "onehall_record_enquiries_total", 3, registry="social", outcome="provided"),
        8,
    ),
    "SealsLate": Incident(gauge("cases", "onehall_seal_oldest_seconds", 4000), 7, "seals-cases"),
    "NoWebhookLeader": Incident(
        {series("webhooks-cases", "onehall_webhook_leader", source="cases"): since(BEGIN, 0, before=1)},
        3,
        "webhooks-cases",
    ),
    "WebhooksNotDelivered": Incident(
        gauge("webhooks-cases", "onehall_webhook_pending", 200, queue=QUEUE)
        | {series("webhooks-cases", "onehall_webhook_attempts_total", outcome="delivered"): always(9)},
        22,
        "webhooks-cases",
    ),
    "OfficeNotFollowed": Incident(
        counter("logout-identity", "onehall_office_reads_total", 0.25, upstream="wecom", outcome="held-back")
        | {
            series("logout-identity", "onehall_office_reads_total", upstream="wecom", outcome="read"): [
                min(minute, BEGIN) / 4 for minute in range(MINUTES)
            ]
        },
        30,
        "logout-identity",
    ),
    "UpstreamFails": Incident(
        counter("logout-identity", "onehall_upstream_sign_ins_total", 1, upstream="province", outcome="refuses-us")
        | {
            series("logout-identity", "onehall_upstream_sign_ins_total", upstream="province", outcome="answered"): [
                min(minute, BEGIN) for minute in range(MINUTES)
            ]
        },
        17,
        "logout-identity",
    ),
    "WebhookEventsFailed": Incident(
        gauge("webhooks-cases", "onehall_webhook_failed", 1, queue=QUEUE), 7, "webhooks-cases"
    ),
    "WebhookLate": Incident(
        gauge("webhooks-cases", "onehall_webhook_oldest_seconds", 4000, queue=QUEUE), 7, "webhooks-cases"
    ),
}


def named(alert: str, process: str) -> str:
    return f"{alert} {process}".strip()


@pytest.mark.slow
def test_promtool_accepts_the_configuration() -> None:
    """`make check` does this only where promtool is installed."""
    require_command("prometheus", "promtool")
    assert list(prometheus.promtool_errors(RULES.parent)) == []


@pytest.mark.slow
def test_no_alert_fires_in_an_ordinary_night(tmp_path: Path) -> None:
    assert not alert_mismatches(RULES, tmp_path, ordinary(), dict.fromkeys(range(0, MINUTES, 5), ()))


def test_every_process_is_expected() -> None:
    assert sorted(prometheus.expected(ROOT)) == sorted(process.name for process in processes())


def test_each_alert_has_a_test_incident() -> None:
    assert {rule["alert"] for rule in prometheus.alerts(ROOT)} == {"AlertingWorks", *INCIDENTS}


@pytest.mark.long
@pytest.mark.parametrize("alert", INCIDENTS)
def test_an_alert_fires_and_no_other(alert: str, tmp_path: Path) -> None:
    incident = INCIDENTS[alert]
    expected = (named(alert, incident.about), *incident.also)
    assert not alert_mismatches(
        RULES, tmp_path, ordinary() | incident.changes, {BEGIN - 1: (), BEGIN + incident.after: expected}
    )


ONE_IS_ENOUGH = (
    *("CodesRefused", "DeliveriesGivenUp", "EscalationToNobody"),
    *("FilesLost", "LogoutNoticesGivenUp", "QueueRestored"),
)


def created(counters: Night, minute: int) -> Night:
    """Return the series that say in which minute the counters were created. They are scraped together."""
    return {
        replace(each, metric=each.metric.replace("_total", "_created")): [
            None if value is None else 60 * minute for value in values
        ]
        for each, values in counters.items()
        if each.metric.endswith("_total")
    }


@pytest.mark.long
@pytest.mark.parametrize("alert", ONE_IS_ENOUGH)
def test_a_failure_before_the_first_scrape_fires_its_alert(alert: str, tmp_path: Path) -> None:
    """A process has just started. Prometheus sees a counter that begins with 1, and does not grow."""
    incident = INCIDENTS[alert]
    begun = {each: [None] * BEGIN + [1.0] * (MINUTES - BEGIN) for each in incident.changes}
    begun |= created(begun, BEGIN)
    expected = (named(alert, incident.about), *incident.also)
    assert not alert_mismatches(RULES, tmp_path, ordinary() | begun, {BEGIN - 1: (), BEGIN + incident.after: expected})


@pytest.mark.long
@pytest.mark.parametrize("alert", ONE_IS_ENOUGH)
def test_a_gap_in_the_data_does_not_make_an_old_failure_look_new(alert: str, tmp_path: Path) -> None:
    """After the longer gap, Prometheus knows as little as a new one."""
    with_gaps = [None if 5 <= minute < 140 or 150 <= minute < 158 else 1 for minute in range(MINUTES)]
    old: Night = dict.fromkeys(INCIDENTS[alert].changes, with_gaps)
    night = ordinary() | old | created(old, 0)
    assert not alert_mismatches(RULES, tmp_path, night, dict.fromkeys(range(140, MINUTES), ()))


def first_scraped(process: str, metric: str, value: float, **labels: str) -> Night:
    """Return a counter that is created in the minute `BEGIN`, and has reached `value` before its first scrape."""
    begun: Night = {series(process, metric, **labels): [None] * BEGIN + [value] * (MINUTES - BEGIN)}
    return begun | created(begun, BEGIN)


def first_sign_ins(outcome: str, number: int) -> Night:
    return first_scraped("logout-identity", "onehall_upstream_sign_ins_total", number, upstream="new", outcome=outcome)


def first_enquiries(outcome: str, number: int) -> Night:
    return first_scraped("cases", "onehall_record_enquiries_total", number, registry="new", outcome=outcome)


@pytest.mark.long
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (first_sign_ins("away", 3), ["UpstreamFails logout-identity"]),
        (first_sign_ins("away", 3) | first_sign_ins("answered", 1), []),
        (first_enquiries("late", 11), ["RecordEnquiriesFailing"]),
        (first_enquiries("late", 11) | first_enquiries("provided", 100), []),
    ],
    ids=["no sign-in works", "one sign-in works", "no enquiry works", "most enquiries work"],
)
def test_attempts_before_the_first_scrape_count(changes: Night, expected: list[str], tmp_path: Path) -> None:
    """These counters are created with the first use of an external login or a register."""
    assert not alert_mismatches(RULES, tmp_path, ordinary() | changes, {BEGIN + 4: expected, BEGIN + 20: ()})


@pytest.mark.long
@pytest.mark.parametrize(
    ("failed", "ok", "fires"),
    [
        ((10, 70, 130, 190), (), True),
        ((10, 130, 190), (1, 70), False),
        ((10, 130, 190), (70,), False),
        ((130, 131, 132), (), False),
    ],
    ids=["always", "not always", "all but once", "one outage"],
)
def test_an_hourly_timer_that_always_fails_is_alerted(
    failed: tuple[int, ...], ok: tuple[int, ...], fires: bool, tmp_path: Path
) -> None:
    """The gauge that such a timer should set stays at 0, so the gauge's own alert never fires."""
    runs = partial(series, "identity", "onehall_entrypoint_total", service="identity", entrypoint="check_access_log")
    night = ordinary() | {runs(outcome="failed"): steps(*((minute, 1) for minute in failed))}
    if ok:
        # this counter is created by the first success
        worked: Night = {runs(outcome="ok"): [count or None for count in steps(*((minute, 1) for minute in ok))]}
        night |= worked | created(worked, ok[0])
    expected = ["EntrypointsFailing identity"] if fires else []
    assert not alert_mismatches(RULES, tmp_path, night, {120: (), 160: expected, 200: expected})


def broker_lost(process: str, *, is_blocked: bool = False) -> Night:
    lost = {series(process, "onehall_dependency_up", part="broker"): since(BEGIN, 0, before=1)}
    return lost | gauge(process, "onehall_broker_blocked", int(is_blocked))


BLOCKED = broker_lost("gateway", is_blocked=True) | broker_lost("relay-cases", is_blocked=True)
CUT_OFF = {
    series("relay-rating", "onehall_dependency_up", part=part, instance="relay-rating-2:8001"): always(value)
    for part, value in (("broker", 1), ("database", 0))
}


@pytest.mark.long
@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (BLOCKED | INCIDENTS["BrokerAlarm"].changes, ["BrokerAlarm"]),
        (BLOCKED, ["BrokerAlarm"]),
        (BLOCKED | broker_lost("notify"), ["BrokerAlarm", "BrokerUnreachable notify"]),
        (CUT_OFF | broker_lost("relay-rating"), ["BrokerUnreachable relay-rating"]),
    ],
    ids=["alarm", "alarm that no relay reports", "alarm and wrong password", "former leader without its database"],
)
def test_each_fault_of_the_broker_has_one_alert(changes: Night, expected: list[str], tmp_path: Path) -> None:
    assert not alert_mismatches(RULES, tmp_path, ordinary() | changes, {BEGIN - 1: (), BEGIN + 3: expected})


@pytest.mark.long
def test_a_city_without_seals_does_not_miss_their_process(tmp_path: Path) -> None:
    night = without(ordinary(), "seals-cases", 0) | {series("cases", "onehall_seals_configured"): always(0)}
    assert not alert_mismatches(RULES, tmp_path, night, {10: ()})


@pytest.mark.long
@pytest.mark.parametrize(("in_backoff", "of", "pages"), [(1, 1, False), (2, 4, False), (2, 2, True), (3, 4, True)])
def test_webhooks_in_backoff_page_only_if_most_are(in_backoff: int, of: int, pages: bool, tmp_path: Path) -> None:
    """Without outbound access every webhook that gets events is soon in backoff."""
    night = ordinary() | {series("webhooks-cases", "onehall_webhook_attempts_total", outcome="delivered"): always(9)}
    for number, queue in enumerate([QUEUE, "dept.a.all", "dept.b.all", "dept.c.all"][:of]):
        fails = int(number < in_backoff)
        night |= gauge("webhooks-cases", "onehall_webhook_pending", 200 * fails, queue=queue)
        night |= gauge("webhooks-cases", "onehall_webhook_resting", fails, queue=queue)
        night |= gauge("webhooks-cases", "onehall_webhook_disabled", 0, queue=queue)
    expected = ["WebhooksNotDelivered webhooks-cases"] if pages else []
    assert not alert_mismatches(RULES, tmp_path, night, {BEGIN + 12: expected})


@pytest.mark.long
def test_the_alert_on_failed_deliveries_resolves_when_all_were_sent(tmp_path: Path) -> None:
    left = [1 if BEGIN <= minute < BEGIN + 20 else 0 for minute in range(MINUTES)]
    night = (
        ordinary() | INCIDENTS["DeliveriesGivenUp"].changes | {series("notify", "onehall_deliveries_given_up"): left}
    )
    assert not alert_mismatches(RULES, tmp_path, night, {BEGIN + 19: ("DeliveriesGivenUp",), BEGIN + 21: ()})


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
@pytest.mark.parametrize("process", [process.name for process in processes()])
def test_a_missing_process_is_alerted_until_it_is_back(process: str, tmp_path: Path) -> None:
    """When a process is gone, even its metric `up` is missing, as on Kubernetes."""
    gone = without(ordinary(), process, BEGIN, 200)
    assert not alert_mismatches(RULES, tmp_path, gone, {BEGIN: (), 75: all_of(process), 199: all_of(process), 210: ()})


READS_STATES = [rule["alert"] for rule in prometheus.alerts(ROOT) if "onehall:known" in rule["expr"]]


@pytest.mark.long
@pytest.mark.parametrize("alert", READS_STATES)
def test_an_alert_keeps_firing_when_its_process_disappears(alert: str, tmp_path: Path) -> None:
    incident = INCIDENTS[alert]
    gone_at = BEGIN + incident.after + 1
    for process in {each.process for each in incident.changes}:
        night = without(ordinary() | incident.changes, process, gone_at)
        assert not alert_mismatches(
            RULES, tmp_path, night, {gone_at + 30: {named(alert, incident.about), *all_of(process)}}
        )
