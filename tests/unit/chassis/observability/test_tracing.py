"""The settings of traces, and what one process exports. `tests/chaos/test_traces.py` follows a trace through all."""

import os
import random
import subprocess
import sys
import threading
from datetime import UTC, datetime
from unittest.mock import MagicMock, Mock

import pytest

from chassis.messaging import inbox, outbox
from chassis.observability import span_export, tracing
from chassis.runtime.event_handlers import handle_batch, on_event
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotFound, ServiceUnavailable
from onehall.contracts.events import CaseSubmitted
from services.rating.encounters.anonymous_store import with_new_request_ids
from tests.support.fakes.trace_collector import collecting

SUBMITTED = CaseSubmitted("N-1", "elderly-card", "civil-affairs", "330100", "benefit", "wang")


@pytest.fixture
def collector():
    with collecting() as collector:
        yield collector


def work(name="work"):
    tracing.start_span(name, "INTERNAL", None).end()


def test_spans_reach_the_collector_with_its_headers_and_past_the_proxy(collector):
    with collector.exporting(
        OTEL_EXPORTER_OTLP_HEADERS="Authorization=Bearer%20abc", http_proxy="http://127.0.0.1:1", no_proxy=""
    ):
        work()
    (request,) = collector.endpoint.received
    assert (request.path, request.headers["authorization"]) == ("/v1/traces", "Bearer abc")
    assert [(span.process, span.name, span.parent) for span in collector.spans] == [("test", "work", "")]


def test_the_endpoint_for_traces_and_a_service_name_override_the_defaults(collector):
    with collector.exporting(OTEL_EXPORTER_OTLP_TRACES_ENDPOINT=f"{collector.url}/own", OTEL_SERVICE_NAME="hall"):
        work()
    assert (collector.endpoint.received[0].path, collector.spans[0].process) == ("/own", "hall")


@pytest.mark.parametrize(
    "settings",
    [
        {"OTEL_EXPORTER_OTLP_ENDPOINT": "", "OTEL_EXPORTER_OTLP_PROTOCOL": "grpc"},
        {"OTEL_SDK_DISABLED": "TRUE", "OTEL_EXPORTER_OTLP_PROTOCOL": "grpc"},
        {"OTEL_TRACES_EXPORTER": "none"},
        {"OTEL_TRACES_SAMPLER": "parentbased_always_off"},
        {"OTEL_TRACES_SAMPLER": "traceidratio", "OTEL_TRACES_SAMPLER_ARG": "0"},
    ],
)
def test_traces_can_be_switched_off(collector, settings):
    with collector.exporting(**settings):
        assert tracing.start_span("work", "INTERNAL", None) is tracing.NO_SPAN
    assert not collector.payload


@pytest.mark.parametrize(
    ("name", "value", "advice"),
    [
        ("OTEL_EXPORTER_OTLP_PROTOCOL", "grpc", "only `http/protobuf` is supported"),
        ("OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "grpc", "only `http/protobuf` is supported"),
        ("OTEL_TRACES_EXPORTER", "zipkin", "only `otlp` and `none`"),
        ("OTEL_EXPORTER_OTLP_ENDPOINT", "tempo:4318", "http://collector:4318"),
        ("OTEL_EXPORTER_OTLP_HEADERS", "Bearer s3cret", "name=value"),
        ("OTEL_TRACES_SAMPLER", "xray", "always_on"),
        ("OTEL_TRACES_SAMPLER_ARG", "10%", "from 0 to 1"),
    ],
)
def test_an_unsupported_setting_ends_the_process_with_advice(collector, name, value, advice):
    settings = {"OTEL_TRACES_SAMPLER": "traceidratio", name: value}
    with pytest.raises(SystemExit, match=f"^settings: {name}: ") as ended, collector.exporting(**settings):
        pass
    assert advice in str(ended.value)
    assert value not in str(ended.value)


def test_a_share_of_traces_is_recorded_and_each_of_them_whole(collector):
    with collector.exporting(OTEL_TRACES_SAMPLER="parentbased_traceidratio", OTEL_TRACES_SAMPLER_ARG="0.5"):
        for _ in range(60):
            with tracing.start_span("root", "INTERNAL", None):
                tracing.start_span("child", "INTERNAL", tracing.current()).end()
    roots = {span.id for span in collector.spans if span.name == "root"}
    assert 0 < len(roots) < 60
    assert {span.parent for span in collector.spans if span.name == "child"} == roots


@pytest.mark.parametrize(
    ("error", "attributes", "has_failed"),
    [
        (ValueError("wang@example.org"), {"error.type": "ValueError"}, True),
        (ServiceUnavailable("wang@example.org"), {"error.type": "ServiceUnavailable"}, True),
        (NotFound("wang@example.org"), {"onehall.refusal": "NotFound"}, False),
    ],
)
def test_only_the_class_of_an_error_is_recorded(collector, error, attributes, has_failed):
    with collector.exporting(), pytest.raises(type(error)), tracing.start_span("work", "INTERNAL", None):
        raise error
    (span,) = collector.spans
    assert (span.attributes, span.has_failed) == (attributes, has_failed)
    assert b"wang" not in collector.payload


class Notify:
    database = Mock(transaction=MagicMock())

    @on_event("case.submitted")
    def on_case_submitted(self, session, envelope): ...

    @on_event("*")
    def on_any_other_event(self, session, envelope): ...


def create_event() -> Envelope:
    return outbox._envelope(SUBMITTED, 1, SYSTEM)


@pytest.fixture
def _inbox_without_database(monkeypatch):
    monkeypatch.setattr(inbox, "receive", lambda *_: inbox.Receipt(inbox.Outcome.DONE))


@pytest.mark.usefixtures("_inbox_without_database")
def test_each_event_of_a_batch_is_handled_in_its_own_trace(collector):
    with collector.exporting():
        events = [("on_case_submitted", create_event()) for _ in range(2)]
        handle_batch(Notify(), [*events, ("on_any_other_event", create_event())])
    created = [(span.trace, span.id) for span in collector.spans if span.name == "create case.submitted"]
    handled = [(span.trace, span.parent) for span in collector.spans if span.name == "handle case.submitted"]
    assert handled == created[:2]
    assert len({trace for trace, _ in created}) == 3


@pytest.mark.usefixtures("_inbox_without_database")
def test_an_event_of_the_time_before_traces_is_handled_in_a_new_trace(collector):
    with collector.exporting():
        Notify().on_case_submitted(Envelope("1", 1, datetime.now(UTC), "web", "citizen", SUBMITTED))
    assert [(span.name, span.parent) for span in collector.spans] == [("handle case.submitted", "")]


@pytest.mark.usefixtures("_inbox_without_database")
def test_the_events_of_an_anonymous_rating_are_in_no_trace(collector):
    with collector.exporting():
        with tracing.start_span("request", "SERVER", None), with_new_request_ids():
            envelope = create_event()
        tracing.start_event_span("publish", "CLIENT", envelope.to_json()).end()
        Notify().on_case_submitted(envelope)
    (request,) = collector.spans
    assert request.trace not in envelope.traceparent


def test_span_ids_reveal_nothing_of_the_generator_that_shuffles_anonymous_ratings(collector):
    with collector.exporting():
        state = random.getstate()
        work()
        assert random.getstate() == state


def test_a_collector_that_hangs_holds_up_neither_work_nor_the_stop(collector, monkeypatch, caplog):
    monkeypatch.setattr(span_export, "STOP_SECONDS", 0.05)
    settings = {"OTEL_BSP_SCHEDULE_DELAY": "1", "OTEL_EXPORTER_OTLP_TIMEOUT": "3600"}
    with collector.hanging() as is_waiting:
        with collector.exporting(**settings):
            work()
            assert is_waiting.wait(60)
            for _ in range(3_000):
                work("more than the queue holds")
        assert "the collector has not taken the last spans" in caplog.text
        assert len(collector.spans) == 1
    for thread in threading.enumerate():
        if thread.name == "last-spans":
            thread.join()


@pytest.mark.slow
def test_without_an_endpoint_the_sdk_is_not_imported():
    code = (
        "import sys, gateway.server.main, chassis.relay.main, chassis.runtime.service\n"
        "from chassis.observability import tracing\n"
        "with tracing.exporting('gateway'), tracing.start_span('work', 'INTERNAL', None):\n"
        "    print(*sys.modules)"
    )
    environment = {name: value for name, value in os.environ.items() if not name.startswith("OTEL_")}
    ran = subprocess.run([sys.executable, "-c", code], env=environment, capture_output=True, text=True, check=True)
    modules = ran.stdout.split()
    assert "chassis.observability.tracing" in modules
    assert not [name for name in modules if name.startswith(("opentelemetry.sdk", "opentelemetry.exporter", "google."))]
