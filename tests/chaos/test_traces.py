"""A whole platform exports its spans to a collector, which decodes them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import ExitStack

import httpx2
import pytest

from cli.local.platform import Platform
from services.identity.demo import PARTICULARS
from tests.chaos.support.faults import await_all, programs_of, stopped
from tests.chaos.support.ports import OWN_PORT
from tests.conftest import STATE
from tests.support.checks.sent_mails import mails
from tests.support.factories.demo_users import People, department
from tests.support.fakes.trace_collector import Collector, ExportedSpan, collecting
from tests.support.fakes.webhook_endpoint import listening
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.long

FILING = {
    ("gateway", "POST /api/v1/cases"): None,
    ("gateway", "call cases.submit_application"): "POST /api/v1/cases",
    ("cases", "cases.submit_application"): "call cases.submit_application",
    ("cases", "create case.submitted"): "cases.submit_application",
    ("relay-cases", "publish case.submitted"): "create case.submitted",
    ("rating", "handle case.submitted"): "create case.submitted",
    ("notify", "handle case.submitted"): "create case.submitted",
    ("sender-notify", "send mail"): "handle case.submitted",
    ("webhooks-cases", "send webhook case.submitted"): "create case.submitted",
}
"""The spans of a filing, by their process and name, each with the name of its parent."""


@pytest.fixture(scope="module")
def collector() -> Iterator[Collector]:
    with collecting() as collector:
        yield collector


@pytest.fixture(scope="module")
def platform(collector: Collector) -> Iterator[Platform]:
    with ExitStack() as stack:
        settings = stack.enter_context(pytest.MonkeyPatch.context())
        settings.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", collector.url)
        settings.setenv("OTEL_EXPORTER_OTLP_HEADERS", "x-tenant=hall")
        # longer than supervisor waits for a process to end
        settings.setenv("OTEL_EXPORTER_OTLP_TIMEOUT", "120")
        platform = stack.enter_context(fresh(STATE / "test-traces", OWN_PORT))
        platform.up()
        endpoint = stack.enter_context(listening(None))
        with department(platform, "civil-affairs") as client:
            webhook = {"name": "traces", "delivery": "webhook", "url": f"{endpoint.url}/hook-s3cret"}
            client.post("/api/v1/subscriptions", json=webhook).raise_for_status()
            wait_until("it is active", lambda: client.get("/api/v1/subscriptions/traces").json()["status"] == "active")
        yield platform


@pytest.fixture(scope="module")
def people(platform: Platform) -> Iterator[People]:
    people = People(platform)
    yield people
    people.leave()


def await_trace(collector: Collector, response: httpx2.Response, *names: tuple[str, str]) -> list[ExportedSpan]:
    """Return the trace of a request, once it has these spans and the parent of each span."""
    trace = response.headers["traceparent"].split("-")[1]

    def find_whole() -> list[ExportedSpan]:
        spans = [span for span in collector.spans if span.trace == trace]
        has_parents = {span.parent for span in spans} <= {"", *(span.id for span in spans)}
        return spans if has_parents and {(span.process, span.name) for span in spans} >= set(names) else []

    return wait_until(f"the trace has {names}", find_whole)


def require_whole_filing(collector: Collector, filed: httpx2.Response, transport: str) -> None:
    spans = await_trace(collector, filed, *FILING)
    names = {span.id: span.name for span in spans}
    assert {(span.process, span.name): names.get(span.parent) for span in spans}.items() >= FILING.items()
    assert [span.name for span in spans if not span.parent] == ["POST /api/v1/cases"]
    (call,) = (span for span in spans if span.name == "call cases.submit_application")
    assert call.attributes == {"onehall.transport": transport}


def test_a_filing_is_one_trace_from_the_gateway_to_its_mail_and_webhook(collector: Collector, people: People) -> None:
    require_whole_filing(collector, people.file().raise_for_status(), "broker")
    assert {request.headers["x-tenant"] for request in collector.endpoint.received} == {"hall"}


def test_no_span_has_a_code_or_personal_data(platform: Platform, collector: Collector, people: People) -> None:
    base = platform.environment["ONEHALL_BASE_URL"]
    filed = people.file().raise_for_status()
    number = filed.json()["number"]
    (mail,) = wait_until("the mail", lambda: [mail for mail in mails(platform.state) if number in mail.text])
    (link,) = re.findall(r"/progress#(\S+)", mail.text)
    with httpx2.Client(base_url=base, headers={"Origin": base}) as browser:
        progress = browser.post(f"/progress?number={number}", data={"link": link}).raise_for_status()
        reset = browser.get("/recover/link/k7m2-reset-9qxw")
    read = people.sign_in("citizen").get(f"/api/v1/cases/{number}").raise_for_status()

    await_trace(collector, filed, *FILING)
    await_trace(collector, progress, ("cases", "cases.get_progress_by_link"))
    await_trace(collector, reset, ("gateway", "GET /recover/link/{code}"), ("identity", "identity.get_recovery_link"))
    await_trace(collector, read, ("gateway", "GET /api/v1/cases/{number}"))
    token = people.sign_in("citizen").token["access_token"]
    for secret in (number, link, "k7m2-reset-9qxw", mail.to, "hook-s3cret", token, "SELECT", "127.0.0.1"):
        assert secret.encode() not in collector.payload, secret


def test_a_text_message_is_in_the_trace_of_its_request(platform: Platform, collector: Collector) -> None:
    base = platform.environment["ONEHALL_BASE_URL"]
    asked = httpx2.post(f"{base}/recover", data={"name": PARTICULARS["citizen"].phone}, headers={"Origin": base})
    await_trace(collector, asked, ("relay-identity", "publish code.issued"), ("sender-notify", "send sms"))


def test_polls_and_probes_begin_no_traces(collector: Collector, people: People) -> None:
    await_trace(collector, people.file().raise_for_status(), *FILING)
    roots = {span.name for span in collector.spans if not span.parent}
    assert not [name for name in roots if name.startswith(("call ", "identity.", "cases.", "notify.", "rating."))]
    assert not roots & {"GET /healthz", "GET /readyz", "GET /statusz", "GET /metrics"}


def test_a_seal_is_a_trace_with_its_calls(collector: Collector, people: People) -> None:
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    # asking for the document makes its seal due
    people.sign_in("citizen").get(f"/api/v1/cases/{number}/result/sealed")

    def find_saved() -> list[ExportedSpan]:
        spans = collector.spans
        seals = {span.trace for span in spans if (span.process, span.name) == ("seals-cases", "seal result")}
        return [span for span in spans if span.trace in seals and span.name == "cases.save_sealed"]

    wait_until("the seal is saved", find_saved)


def test_a_filing_without_the_broker_is_one_trace(platform: Platform, collector: Collector, people: People) -> None:
    people.sign_in("citizen")
    with stopped(platform, "broker"):
        filed = people.file().raise_for_status()
    await_all(platform)
    require_whole_filing(collector, filed, "http")


def test_a_process_that_stops_sends_its_last_spans(platform: Platform, collector: Collector, people: People) -> None:
    filed = people.file().raise_for_status()
    for name in ("gateway", "cases"):
        platform.restart(name)
    await_trace(collector, filed, ("gateway", "POST /api/v1/cases"), ("cases", "cases.submit_application"))


def test_a_collector_that_hangs_holds_up_nothing(platform: Platform, collector: Collector, people: People) -> None:
    """This is the last test, because it leaves the processes stopped."""
    with collector.hanging() as is_waiting:
        people.file().raise_for_status()
        assert is_waiting.wait(60)
        number = people.file().raise_for_status().json()["number"]
        wait_until("the mail", lambda: any(number in mail.text for mail in mails(platform.state)))
        for name in ("gateway", "cases", "relay-cases", "sender-notify"):
            platform.stop(name)
            (program,) = programs_of(platform, name)
            # a process that was killed, or has ended by its last resort, could not have written this
            assert "has not taken the last spans within 2 s" in platform.log_of(program).read_text(), name
