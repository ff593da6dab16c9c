"""Alerts on a running platform: a healthy one sends none, and each fault sends exactly its own, which then resolve."""

from __future__ import annotations

import os
import re
import signal
import subprocess
import sys
from collections import defaultdict
from contextlib import ExitStack, closing, contextmanager
from urllib.parse import urlsplit

import httpx2
import pika
import pytest

from cli.local import monitoring, status
from cli.local.state import ROOT
from deploy.check import prometheus as shipped
from deploy.check.markdown import anchors
from deploy.grafana.panels import TILES, queries
from onehall.contracts import topology
from tests.chaos.support.alerting import OF_THE_MACHINE, UNTIL_ANY_FIRES, alerting_for
from tests.chaos.support.faults import hold_for, leader_lock_held, locked_out_of_broker, stopped
from tests.chaos.support.ports import ALERTS_PORT
from tests.chaos.support.subscribers import listening, webhook_subscribed
from tests.conftest import STATE
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import People, department
from tests.support.fakes.webhook_endpoint import listening as endpoint_of
from tests.support.servers.command_line import run_command
from tests.support.servers.debian_servers import require_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import SLOW, wait_until
from tests.support.servers.prometheus import Prometheus
from tests.support.servers.read_only_database import all_sessions_read_only

pytestmark = pytest.mark.long

DEPARTMENT = "civil-affairs"

WITH_THE_BROKER = (
    "gateway",
    "webhooks-cases",
    *topology.SERVICES,
    *(f"relay-{name}" for name in topology.publishers()),
)
BROKER_ALERTS = {f"BrokerUnreachable {process}" for process in WITH_THE_BROKER}
DEAD_LETTER_ALERT = "DeadLettersWaiting rating.cases.dead"


@pytest.fixture(scope="module")
def endpoint(webhook_ca):
    with endpoint_of(webhook_ca) as endpoint:
        yield endpoint


@pytest.fixture(scope="module")
def platform(endpoint, webhook_ca_file):
    """A platform as `make up OBSERVE=1` starts it. So a second Prometheus watches it, with the shipped waits."""
    require_command("prometheus", "prometheus")
    require_command("prometheus-alertmanager", "prometheus-alertmanager")
    with ExitStack() as stack:
        with pytest.MonkeyPatch.context() as settings:
            settings.setenv(monitoring.OBSERVE, "1")
            settings.setenv("ONEHALL_WEBHOOK_CA_FILE", str(webhook_ca_file))
            # nothing else has a certificate whose end the gateway could report
            settings.setenv("ONEHALL_DEPARTMENTS_BROKER_URL", f"amqps://{urlsplit(endpoint.url).netloc}")
            platform = stack.enter_context(fresh(STATE / "test-alerts", ALERTS_PORT, poll_scale=0.2))
        platform.up()
        yield platform


@pytest.fixture(scope="module")
def watching(platform):
    with alerting_for(platform) as alerting:
        wait_until("all processes are scraped", lambda: read_tiles(alerting)["Missing processes"] == 0)
        yield alerting


@pytest.fixture
def alerting(watching):
    """Nothing fires, and the mailbox is empty."""
    watching.await_quiet()
    watching.mailbox.alerts.clear()
    yield watching
    for mailed in watching.mailbox.alerts:
        page, _, heading = mailed.link.partition("#")
        assert heading in anchors((ROOT / page).read_text()), mailed


@pytest.fixture(scope="module")
def demo_output(platform, watching):
    """What `make demo` has printed."""
    command = [sys.executable, "-m", "cli.local", "demo", "--state", str(platform.state.folder)]
    played = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    assert played.returncode == 0, played.stderr
    return played.stdout


@pytest.fixture(scope="module")
def people(platform):
    people = People(platform)
    yield people
    people.leave()


def read_tiles(alerting):
    """Return the number on each tile of the dashboard, or None if it is unknown."""
    numbers = {}
    for tile in TILES:
        found = alerting.prometheus.query(tile.expression)
        numbers[tile.title] = float(found[0]["value"][1]) if found else None
    return numbers


def require_never_fired_as_shipped(platform):
    assert Prometheus(platform.ports["prometheus"]).list_ever_fired() - OF_THE_MACHINE == {"AlertingWorks"}


@contextmanager
def killed(platform, name):
    """The process is killed, and not started again until the block is left."""
    for pid in platform.pids(name):
        os.kill(pid, signal.SIGKILL)
    with stopped(platform, name):
        yield


@contextmanager
def dead_letter(platform):
    """`rating` gets an event that it cannot read. An operator discards it when the block is left."""
    with closing(pika.BlockingConnection(pika.URLParameters(platform.environment["AMQP_URI"]))) as connection:
        connection.channel().basic_publish("", "rating.cases", b"{}", pika.BasicProperties(delivery_mode=2))
    try:
        yield
    finally:
        run_command(platform.environment, "events", "discard", "--subscriber", "rating.cases", "--all")


def skip_seal_backoff(platform):
    """The hour of `SealsLate` is shortened, but the backoff after an outage is not, and would outlast it."""
    ledger = Ledger(platform, {})
    ledger.query("cases", "UPDATE result_seals SET next_at = now() WHERE tries > 0 AND next_at > now() RETURNING id")
    ledger.query("cases", "UPDATE proof_seals SET next_at = now() WHERE attempts > 0 AND next_at > now() RETURNING id")


# A healthy platform. These tests come first, because they ask what has ever fired


def test_an_idle_platform_sends_no_alert(platform, alerting):
    hold_for(UNTIL_ANY_FIRES)

    require_never_fired_as_shipped(platform)
    assert alerting.list_active() == {}
    assert alerting.mailbox.alerts == []
    tiles = read_tiles(alerting)
    del tiles["Other alerts"]  # those of the machine
    assert set(tiles.values()) == {0}, tiles


@pytest.mark.usefixtures("demo_output")
def test_the_demo_sends_no_alert(platform, watching):
    hold_for(UNTIL_ANY_FIRES)

    require_never_fired_as_shipped(platform)
    assert watching.list_active() == {}
    assert watching.mailbox.list_unsolved() == set()
    assert watching.mailbox.list_reported() == set()


def test_every_printed_link_opens(platform, demo_output):
    links = set(re.findall(r"http://127\.0\.0\.1:\d+[^\s)]*", status.startup_summary(platform) + demo_output))
    assert any(link.endswith("/alerts") for link in links)

    with httpx2.Client(follow_redirects=True, timeout=SLOW) as browser:
        statuses = {link: browser.get(link).status_code for link in links}
    assert statuses == dict.fromkeys(links, httpx2.codes.OK)


# Names. The demo has used most metrics by now


ONLY_IN_THEIR_FAULT = {
    "onehall_texts_refused",
    "onehall_unstaffed_services",
    "onehall_office_reads_total",
    "onehall_backup_age_seconds",
    "onehall_signatures_age_seconds",
    "onehall_certificate_unread",
}
"""These have no series before a provider refuses a text, an office lacks officers, an office's staff is read, a server
uses TLS, or a backup or signatures are reported outside the demo. Their process must still declare them, and
`make check` compares their labels with the declaration."""


@pytest.mark.usefixtures("demo_output")
def test_every_metric_and_label_of_rules_and_panels_exists(platform, watching, endpoint):
    prometheus = watching.prometheus
    promql = [query.expression + query.legend for query in queries()]
    promql += [rule["expr"] + str(rule.get("annotations")) + str(rule.get("labels")) for rule in shipped.rules(ROOT)]

    with webhook_subscribed(platform, DEPARTMENT, "names", endpoint):
        wait_until("it is measured", lambda: prometheus.query("onehall_webhook_pending"))
        with stopped(platform, "registries-cases"):
            wait_until("it is missing", lambda: prometheus.query("onehall:missing"))
        wait_until("databases are checked", lambda: prometheus.query("onehall_database_writable"))
    labels = defaultdict(set)
    for series in prometheus.get("series", **{"match[]": '{__name__=~".+"}'}):
        labels[series["__name__"]] |= series.keys()

    assert prometheus.get("metadata").keys() >= {name.removesuffix("_total") for name in ONLY_IN_THEIR_FAULT}
    assert [error for text in promql for error in find_unknown_names(text, labels)] == []
    groups = prometheus.get("rules")["groups"]
    assert [rule["lastError"] for group in groups for rule in group["rules"] if rule["health"] != "ok"] == []


def find_unknown_names(text, labels):
    """Yield the metrics and labels that a query, its legend or its templates name, and that are not in `labels`."""
    # `onehall:known` has each gauge with the gauge's own labels
    text = re.sub(r'onehall:known\{metric="(\w+)"\}', r"\1", text)
    selectors = re.findall(r"\b(onehall[_:]\w+(?![\w.])|process_\w+|up(?=\{)|ALERTS)(?:\{([^{}]*)\})?", text)
    if any(metric in ONLY_IN_THEIR_FAULT for metric, _ in selectors):
        return
    available = set()
    for metric, matchers in selectors:
        if metric not in labels:
            yield f"there is no {metric}"
        available |= labels.get(metric, set())
        for label in set(re.findall(r"(\w+)(?:=~|!=|=)", matchers)) - labels.get(metric, set()):
            yield f"{metric} has no label {label}"
    named = re.findall(r"\$labels\.(\w+)", text) + re.findall(r"\{\{(\w+)\}\}", text)
    for group in re.findall(r"\b(?:by|on) \(([^)]*)\)", text):
        named += re.findall(r"\w+", group)
    for label in set(named) - available:
        yield f"no metric has the label {label}: {text}"


# Faults


def test_a_stopped_broker_is_reported_without_any_request(platform, people, alerting):
    with stopped(platform, "broker"):
        alerting.require_open(BROKER_ALERTS)
        people.file_until_answered()
        waiting = {"NoRelayLeader cases", "OutboxTooOld cases", "QueuesUnwatched cases", "SubscribersUnwatched"}
        alerting.require_open(BROKER_ALERTS, inhibited=waiting)
        assert read_tiles(alerting)["Without the broker"] == len(WITH_THE_BROKER)
    alerting.require_solved(BROKER_ALERTS)


@pytest.mark.parametrize(
    ("service", "inhibited"),
    [
        ("identity", {"SubscribersUnwatched"}),
        ("cases", set()),
        ("notify", {"SubscriberLagging notify.cases"}),
        ("rating", set()),
    ],
    ids=topology.SERVICES,
)
def test_a_killed_service_is_reported_once(platform, people, alerting, service, inhibited):
    expected = {f"ProcessMissing {service}"}
    with killed(platform, service):
        if service == "notify":
            people.file_until_answered()
        alerting.require_open(expected, inhibited)
        tiles = read_tiles(alerting)
        assert (tiles["Missing processes"], tiles["Unwritable databases"]) == (1, None)
    alerting.require_solved(expected)


def test_a_stopped_relay_is_reported_once(platform, people, alerting):
    expected = {"ProcessMissing relay-cases"}
    with stopped(platform, "relay-cases"):
        people.file_until_answered()
        alerting.require_open(expected, {"NoRelayLeader cases", "OutboxTooOld cases", "QueuesUnwatched cases"})
    alerting.require_solved(expected)


def test_read_only_databases_are_reported_once_each(platform, people, alerting):
    expected = {f"DatabaseNotWritable {service}" for service in topology.SERVICES}
    with all_sessions_read_only(platform):
        alerting.require_open(expected, {"NoRelayLeader cases"})
        assert read_tiles(alerting)["Unwritable databases"] == len(expected)
    alerting.require_solved(expected)


def test_a_mail_server_that_is_down_is_reported(platform, people, alerting):
    # the same process is the virus scanner and the seal service
    expected = {"MailPending", "FilesUnavailable gateway"}
    with stopped(platform, "stand-ins"):
        people.file_until_answered()
        alerting.require_open(expected)
    skip_seal_backoff(platform)
    alerting.require_solved(expected)


def test_a_subscriber_that_stops_reading_is_reported(platform, people, alerting, tmp_path):
    expected = {f"SubscriberLagging dept.{DEPARTMENT}.own"}
    with department(platform, DEPARTMENT) as client:
        client.post("/api/v1/subscriptions", json={"name": "own"}).raise_for_status()
        try:
            with listening(platform, DEPARTMENT, tmp_path, "own") as heard:
                people.file_until_answered()
                wait_until("the subscriber has read an event", heard)
            people.file_until_answered()
            alerting.require_open(expected)
            with listening(platform, DEPARTMENT, tmp_path, "own"):
                alerting.require_solved(expected)
        finally:
            client.delete("/api/v1/subscriptions/own").raise_for_status()


def test_a_dead_letter_is_reported_and_not_solved_by_a_broker_outage(platform, people, alerting):
    """Nobody can count dead letters while the broker is down."""
    with dead_letter(platform):
        alerting.require_open({DEAD_LETTER_ALERT})
        with stopped(platform, "broker"):
            alerting.require_open({DEAD_LETTER_ALERT, *BROKER_ALERTS})
        wait_until("only it is left", lambda: alerting.mailbox.list_unsolved() == {DEAD_LETTER_ALERT})
        assert not any(mailed.is_solved for mailed in alerting.mailbox.alerts if mailed.alert == DEAD_LETTER_ALERT)
    alerting.require_solved({DEAD_LETTER_ALERT, *BROKER_ALERTS})


def test_a_second_fault_is_not_hidden_by_an_unrelated_first(platform, people, alerting):
    """The gateway has a wrong password for the broker. Then a forgotten session takes the lock of a relay's leader."""
    first = {"BrokerUnreachable gateway"}
    second = {"NoRelayLeader cases", "OutboxTooOld cases", "QueuesUnwatched cases"}
    with locked_out_of_broker(platform, "gateway"):
        alerting.require_open(first)
        with leader_lock_held(platform, "cases"):
            people.file_until_answered()
            alerting.require_open(first | second)
    alerting.require_solved(first | second)
