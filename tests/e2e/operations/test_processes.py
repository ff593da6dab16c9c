"""Every process has a health check and metrics, and a request can be traced through all of them."""

import itertools
import json
import re
import uuid
from contextlib import closing, contextmanager

import httpx2
import psycopg2
import pytest
from prometheus_client.parser import text_string_to_metric_families

from cli.demo.staff_actions import hand_in_photo
from cli.local.state import ROOT
from deploy.check import prometheus
from onehall.contracts import topology
from tests.support.factories.case_actions import act_and_confirm
from tests.support.servers.processes import wait_until

PROCESSES = [process.name for process in topology.processes()]


@pytest.mark.slow
@pytest.mark.parametrize("name", PROCESSES)
def test_a_process_is_healthy_and_shows_its_metrics(platform, name):
    base_url = f"http://127.0.0.1:{platform.ports[name]}"
    assert httpx2.get(f"{base_url}/healthz").status_code == httpx2.codes.OK
    assert "onehall_" in httpx2.get(f"{base_url}/metrics").text


WITH_AN_UPSTREAM = {"onehall_upstream_sign_ins_total", "onehall_office_reads_total"}
"""Metrics that only exist if the platform has an upstream, an external login."""
KNOWN_WHEN_CALLED = {"onehall_http_requests_total", "onehall_rpc_seconds_count"}
"""Metrics that do not exist before the first request, because their labels name routes and methods.

This does no harm. Only alerts about failures that last use these metrics, and such alerts also fire if the first
failure was missed.
"""


@pytest.mark.slow
def test_the_counters_of_alerts_exist_before_their_first_increment(platform):
    """The counter must exist before the first failure, or Prometheus does not see this failure."""
    shown = [
        (sample.name, sample.labels)
        for name in PROCESSES
        for family in text_string_to_metric_families(
            httpx2.get(f"http://127.0.0.1:{platform.ports[name]}/metrics").text
        )
        for sample in family.samples
    ]
    selectors = {
        (name, matchers)
        for rule in prometheus.alerts(ROOT)
        for name, matchers in re.findall(r"(onehall_\w+_(?:total|count))(?:{(.*?)})?", rule["expr"])
    }
    assert len(selectors) > 8
    for name, matchers in selectors:
        required = dict(re.findall(r'(\w+)=~?"(.*?)"', matchers))
        for values in itertools.product(*(value.split("|") for value in required.values())):
            exactly = dict(zip(required, values, strict=True))
            assert name in KNOWN_WHEN_CALLED | WITH_AN_UPSTREAM or any(
                name == other and exactly.items() <= labels.items() for other, labels in shown
            ), f"no process shows {name} with {exactly}"


def test_one_trace_spans_the_gateway_services_events_and_scheduled_events(platform, people):
    """One trace must connect all steps: HTTP, RPC, outbox, event, handler, scheduled event, the event that this one
    causes, and the handler of that event."""
    trace_id, correlation_id = uuid.uuid4().hex, str(uuid.uuid4())
    headers = {"X-Request-ID": correlation_id, "traceparent": f"00-{trace_id}-{uuid.uuid4().hex[:16]}-01"}
    body = {"item": "residence-permit", "form": people.example("residence-permit")}
    filed = people.sign_in("citizen").post("/api/v1/cases", json=body, headers=headers)
    assert filed.headers["X-Request-ID"] == correlation_id
    number = filed.json()["number"]
    hand_in_photo(people.sign_in("citizen"), number)
    for username, action in (("clerk", "accept"), ("officer", "approve")):
        act_and_confirm(people.sign_in(username), number, action, headers=headers).raise_for_status()

    wait_until("the reminder is planned", lambda: _make_due(platform, number))
    wait_until("the citizen is reminded", lambda: "rating.reminded" in _inbox_events(people, number))

    events = [*_events(platform, "cases", number), *_events(platform, "rating", number)]
    assert {event["type"] for event in events} >= {"case.submitted", "case.closed", "rating.invited", "rating.reminded"}
    assert {event["correlationid"] for event in events} == {correlation_id}
    assert {event["traceparent"].split("-")[1] for event in events} == {trace_id}
    assert len({event["traceparent"] for event in events}) > 3, "each hop is a span of its own"
    # the gateway logs the request, and `rating` what it did later, at the scheduled time
    wait_until("both have logged it", lambda: _processes_that_logged(platform, trace_id) >= {"gateway", "rating"})


def _processes_that_logged(platform, trace_id):
    found = set()
    for log in platform.state.log.glob("*.log"):
        for line in log.read_text(errors="replace").splitlines():
            if f"00-{trace_id}-" in line:
                found.add(json.loads(line)["process"])
    return found


def _make_due(platform, number):
    """Make the scheduled event of a case due now. Return how many there were."""
    with _connected(platform, "rating") as cursor:
        cursor.execute("UPDATE schedule SET next_at = now(), due_at = now() WHERE key = %s", (number,))
        return cursor.rowcount


def _inbox_events(people, number):
    messages = people.sign_in("citizen").get("/api/v1/inbox").json()["items"]
    return {message["event"] for message in messages if message["number"] == number}


def _events(platform, service, number):
    with _connected(platform, service) as cursor:
        cursor.execute("SELECT body FROM outbox WHERE subject = %s ORDER BY id", (number,))
        return [json.loads(body) for (body,) in cursor.fetchall()]


@contextmanager
def _connected(platform, service):
    url = platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        yield cursor


def test_the_gateway_serves_the_openapi_and_asyncapi_documents(platform):
    base = platform.environment["ONEHALL_BASE_URL"]
    assert "/api/v1/cases" in httpx2.get(f"{base}/api/openapi.json").json()["paths"]
    events = httpx2.get(f"{base}/api/asyncapi.json").json()
    assert "case.submitted" in events["channels"]
    token = events["components"]["securitySchemes"]["token"]
    provider = httpx2.get(f"{base}/.well-known/openid-configuration").json()
    assert token["flows"]["clientCredentials"]["tokenUrl"] == provider["token_endpoint"]


def test_a_personal_detail_is_in_no_log(platform, people):
    people.file().raise_for_status()
    secret = str(people.example("residence-permit")["id_number"])
    logs = "".join(log.read_text(errors="replace") for log in platform.state.log.glob("*.log*"))
    assert secret not in logs
    assert "onehall-demo" not in logs
