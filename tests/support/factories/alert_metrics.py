"""Makes the metrics of an ordinary night, minute by minute, as Prometheus sees them, and the changes that a fault
makes. `promtool` then checks which of our alerts fire."""

from __future__ import annotations

import json
import os
import subprocess
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from onehall.contracts.topology import SERVICES, processes, publishers
from tests.support.servers.debian_servers import require_command

MINUTES = 300
BEGIN = 60
"""The minute of the night in which a fault begins."""

Values = Sequence[float | None]
"""The values of a metric, one for each minute. A value is `None` if no process reports one."""


@dataclass(frozen=True, slots=True)
class Series:
    """A metric with its labels, and the process that reports it."""

    process: str
    metric: str
    labels: tuple[tuple[str, str], ...]

    def __str__(self) -> str:
        job = "rabbitmq" if self.process == "rabbitmq" else "onehall"
        labels = {"job": job, "process": self.process, "instance": f"{self.process}:8001"} | dict(self.labels)
        return f"{self.metric}{{{','.join(f'{name}={json.dumps(value)}' for name, value in labels.items())}}}"


def series(process: str, metric: str, **labels: str) -> Series:
    return Series(process, metric, tuple(sorted(labels.items())))


def always(value: float | None) -> Values:
    return [value] * MINUTES


def growing(a_minute: float, since: int = 0) -> Values:
    """Return the values of a counter or a clock that grows by `a_minute` each minute."""
    return [a_minute * max(0, minute - since) for minute in range(MINUTES)]


def since(minute: int, value: float, before: float = 0) -> Values:
    return [before] * minute + [value] * (MINUTES - minute)


def steps(*values: tuple[int, float]) -> Values:
    """Return the values of a counter that only grows in some minutes. Each pair is such a minute, and by how much it
    grows."""
    return [sum(value for at, value in values if at <= minute) for minute in range(MINUTES)]


Night = dict[Series, Values]


def ordinary() -> Night:
    """Return the metrics of an ordinary night, in which few people use the platform.

    A service is restarted, and some people get no response because of it. Mails wait for a provider that was down for
    some minutes. Somebody mistypes a password.
    """
    night: Night = {series("rabbitmq", "up"): always(1)}
    for process in processes():
        restarted = [100] if process.name == "cases" else []
        night[series(process.name, "up")] = [0 if minute in restarted else 1 for minute in range(MINUTES)]
    for name in ("gateway", "webhooks-cases", *SERVICES, *(f"relay-{source}" for source in publishers())):
        night[series(name, "onehall_dependency_up", part="broker")] = always(1)
    for act, a_minute in {"sign-in": 0.5, "file": 0.3, "read": 5, "rate": 0.1, "news": 0.5, "other": 1}.items():
        for outcome, values in {
            "done": growing(a_minute),
            "slow": steps((130, 1)),
            "failed": steps((100, 3)) if act in ("file", "read") else always(0),
        }.items():
            night[series("gateway", "onehall_acts_total", act=act, channel="web", outcome=outcome)] = values
    for name in publishers():
        relay = f"relay-{name}"
        night |= {
            series(relay, "onehall_relay_leader", source=name): always(1),
            series(relay, "onehall_relay_looked_timestamp", source=name): growing(60),
            series(relay, "onehall_outbox_oldest_seconds", source=name): always(0.1),
            series(name, "onehall_outbox_oldest_seconds", source=name): always(0),
            series(relay, "onehall_replays_open", source=name): always(0),
            series(relay, "onehall_replays_remaining", source=name): always(0),
            series(relay, "onehall_queue_restored_total", queue=f"notify.{name}"): always(0),
            series(relay, "onehall_queue_oldest_seconds", queue=f"notify.{name}"): always(0),
            series(relay, "onehall_dead_letters", queue=f"notify.{name}"): always(0),
        }
    for name in SERVICES:
        night |= {
            series(name, "onehall_entrypoint_total", service=name, entrypoint="get_case", outcome="ok"): growing(30),
            series(name, "onehall_entrypoint_total", service=name, entrypoint="get_case", outcome="failed"): always(0),
            series(name, "onehall_database_writable", service=name): always(1),
            series(name, "onehall_database_standby_missing", service=name): always(0),
            series(name, "onehall_inbox_parked", service=name): always(0),
            series(name, "onehall_schedule_oldest_seconds", service=name, name="reminder"): always(1),
            series(name, "onehall_schedule_failing", service=name, name="reminder"): always(0),
        }
    of_identity = ("unsealed", "seal_failed", "broken", "prune_failed")
    waited = [400 if 140 <= minute < 147 else 1 for minute in range(MINUTES)]
    return night | {
        **{series("identity", f"onehall_access_log_{what}"): always(0) for what in of_identity},
        series("identity", "onehall_look_reports_late"): always(0),
        series("relay-cases", "onehall_broker_alarm", resource="disk"): always(0),
        series("cases", "onehall_seals_configured"): always(1),
        series("gateway", "onehall_dependency_up", part="files"): always(1),
        # it restarts once
        series("gateway", "onehall_dependency_up", part="virus scanner"): [
            int(minute not in range(80, 83)) for minute in range(MINUTES)
        ],
        series("gateway", "onehall_files_lost_total"): always(0),
        series("gateway", "onehall_signatures_age_seconds", part="virus scanner"): always(8 * 86_400),
        series("gateway", "onehall_signatures_undated"): always(0),
        # the server was started after the gateway, but before any incident
        series("gateway", "onehall_certificate_unread", name="hall.example"): since(30, 0, before=1),
        series("cases", "onehall_disk_free_ratio"): always(0.4),
        series("gateway", "onehall_certificate_ends_timestamp", name="hall.example"): always(60 * 86_400),
        series("identity", "onehall_limits_reached_total", rule="sign-in-account"): steps((80, 3)),
        series("identity", "onehall_broker_watched_timestamp"): growing(60),
        series("gateway", "onehall_rpc_seconds_count", transport="broker"): growing(30),
        # it never uses the broker
        series("seals-cases", "onehall_rpc_seconds_count", transport="http"): growing(30),
        # it lost the broker while it led, and has stood by since
        series("relay-cases", "onehall_dependency_up", part="broker", instance="relay-cases-2:8001"): always(0),
        series("sender-notify", "onehall_deliveries_oldest_seconds"): waited,
        series("notify", "onehall_deliveries_oldest_seconds"): waited,
        series("notify", "onehall_deliveries_given_up"): always(0),
        series("notify", "onehall_letters_late"): always(0),
        series("cases", "onehall_backup_age_seconds", service="cases"): always(47 * 3600),
        series("cases", "onehall_backup_missing_seconds"): always(0),
        series("cases", "onehall_calendar_known_days", country="CN"): always(31),
        series("notify", "onehall_escalations_untold_total"): always(0),
        series("sender-notify", "onehall_deliveries_total", channel="code-sms", outcome="text-refused"): always(0),
        series("sender-notify", "onehall_deliveries_total", channel="mail", outcome="failed"): always(0),
        series("logout-identity", "onehall_logout_notice_oldest_seconds"): always(0),
        series("logout-identity", "onehall_logout_notices_total", outcome="refused"): always(0),
        series("logout-identity", "onehall_upstream_sign_ins_total", upstream="province", outcome="answered"): growing(
            1
        ),
        series("logout-identity", "onehall_office_reads_total", upstream="wecom", outcome="read"): growing(0.25),
        series("logout-identity", "onehall_office_reads_total", upstream="wecom", outcome="slow"): steps((60, 2)),
        series("logout-identity", "onehall_upstream_sign_ins_total", upstream="province", outcome="away"): steps(
            (90, 1)
        ),
        series("registries-cases", "onehall_registry_question_oldest_seconds"): always(0),
        series("webhooks-cases", "onehall_webhook_leader", source="cases"): always(1),
        series("webhooks-cases", "onehall_webhook_attempts_total", outcome="delivered"): growing(1),
        series("webhooks-cases", "onehall_webhook_pending", queue="dept.parks.all"): always(2),
        series("webhooks-cases", "onehall_webhook_oldest_seconds", queue="dept.parks.all"): always(5),
        series("webhooks-cases", "onehall_webhook_failed", queue="dept.parks.all"): always(0),
        series("webhooks-cases", "onehall_webhook_resting", queue="dept.parks.all"): always(0),
        series("webhooks-cases", "onehall_webhook_disabled", queue="dept.parks.all"): always(0),
    }


def without(night: Mapping[Series, Values], process: str, begin: int, end: int = MINUTES) -> Night:
    """Return the metrics of a night in which a process reports nothing from the minute `begin` to the minute `end`.
    Even its metric `up` is missing, as on Kubernetes."""
    return {
        each: [None if begin <= minute < end else value for minute, value in enumerate(values)]
        if each.process == process
        else values
        for each, values in night.items()
    }


def alert_mismatches(
    rules: Path, folder: Path, night: Mapping[Series, Values], expected_alerts: Mapping[int, Collection[str]]
) -> str:
    """Check which alerts fire in some minutes of the night. `expected_alerts` has the expected ones for each minute.
    Return an empty text if they are right, and otherwise what `promtool` says.

    An alert is named with the process that it is about, if there is one: `ProcessMissing gateway`.
    """
    assertions = [_alert_assertion(minute, names) for minute, names in expected_alerts.items()]
    return _run_promtool(rules, folder, night, assertions)


def value_mismatches(rules: Path, folder: Path, night: Mapping[Series, Values], query: str, value: float | None) -> str:
    """Like `alert_mismatches`, for the one number of a query early in the night. `None` stands for no result."""
    samples = [] if value is None else [{"labels": "{}", "value": value}]
    return _run_promtool(rules, folder, night, [{"expr": query, "eval_time": "2m", "exp_samples": samples}])


def _run_promtool(rules: Path, folder: Path, night: Mapping[Series, Values], assertions: Sequence[object]) -> str:
    test = {
        "interval": "1m",
        "input_series": [{"series": str(each), "values": _written(values)} for each, values in night.items()],
        "promql_expr_test": assertions,
    }
    written = folder / "night.yml"
    written.write_text(json.dumps({"rule_files": [str(rules)], "evaluation_interval": "1m", "tests": [test]}))
    # promtool evaluates one rule after the other. More threads, and collecting garbage often, only cost it time
    environment = os.environ | {"GOMAXPROCS": "1", "GOGC": "500"}
    command = [require_command("prometheus", "promtool"), "test", "rules", str(written)]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    return "" if done.returncode == 0 else done.stdout + done.stderr


def _written(values: Values) -> str:
    return " ".join("_" if value is None else f"{value:g}" for value in values)


def _alert_assertion(minute: int, names: Collection[str]) -> dict[str, object]:
    samples = []
    for name, _, process in sorted(each.partition(" ") for each in names):
        labels = {"alertname": name} | ({"process": process} if process else {})
        samples.append({"labels": f"{{{','.join(f'{each}={json.dumps(value)}' for each, value in labels.items())}}}"})
    return {
        # `AlertingWorks` always fires
        "expr": 'group by (alertname, process) (ALERTS{alertstate="firing", alertname!="AlertingWorks"})',
        "eval_time": f"{minute}m",
        "exp_samples": [each | {"value": 1} for each in samples],
    }
