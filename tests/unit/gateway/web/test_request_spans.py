"""The spans of the gateway's requests, and of their RPCs."""

import asyncio
import uuid

import pytest

from chassis.observability import tracing
from gateway.rpc import ConnectionLost, Rpc
from gateway.rpc.methods import cases
from onehall.contracts.errors import NotFound
from tests.support.fakes.trace_collector import collecting
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

CODE = "k7m2-secret-9qxw"
TRACE_ID = "4bf92f3577b34da60000000000000001"
"""The SDK's own sampler by ratio would always record this one."""


@pytest.fixture
def collector():
    with collecting() as collector:
        yield collector


@pytest.fixture(scope="module")
def gateway():
    answers = {"identity.get_recovery_link": NotFound(CODE), "cases.get_progress": ValueError(CODE)}
    return make_gateway_client(FakeRpc(answers))


def test_a_request_is_recorded_by_its_route_without_its_codes(collector, gateway):
    with collector.exporting():
        response = gateway.get(f"/recover/link/{CODE}?code={CODE}", headers={"User-Agent": CODE})
        gateway.post("/progress", data={"code": CODE}, headers={"Origin": gateway.base_url})
        gateway.get(f"/no-such-page/{CODE}")
    link, progress, unknown = collector.spans
    assert (link.name, link.has_failed) == ("GET /recover/link/{code}", False)
    assert link.attributes == {
        "http.request.method": "GET",
        "http.route": "/recover/link/{code}",
        "http.response.status_code": 404,
        "onehall.correlation_id": response.headers["x-request-id"],
    }
    assert response.headers["traceparent"] == f"00-{link.trace}-{link.id}-01"
    assert (progress.name, progress.has_failed) == ("POST /progress", True)
    assert unknown.name == "GET"
    assert b"secret" not in collector.payload


def test_probes_static_files_and_event_streams_are_not_recorded(collector, gateway):
    with collector.exporting():
        responses = [gateway.get(path) for path in ("/healthz", "/readyz", "/statusz", "/metrics", "/static/app.css")]
        responses.append(gateway.get("/cases/OH-1/news", headers={"Accept": "text/event-stream"}))
    assert not collector.spans
    assert {response.headers["traceparent"][-2:] for response in responses} == {"00"}, "nor are their RPCs"


def test_a_caller_cannot_force_a_trace(collector, gateway):
    with collector.exporting(OTEL_TRACES_SAMPLER="parentbased_traceidratio", OTEL_TRACES_SAMPLER_ARG="0.000000000001"):
        response = gateway.get("/nothing", headers={"traceparent": f"00-{TRACE_ID}-00f067aa0ba902b7-01"})
    assert not collector.spans
    assert response.headers["traceparent"].split("-")[1::2] == [TRACE_ID, "00"]


def test_a_caller_cannot_avoid_a_trace_or_write_into_it(collector, gateway):
    headers = {"tracestate": "name=wang", "baggage": "name=wang", "X-Request-ID": "wang"}
    with collector.exporting():
        gateway.get("/nothing", headers=headers | {"traceparent": f"00-{TRACE_ID}-00f067aa0ba902b7-00"})
        gateway.get("/nothing", headers={"traceparent": "00-wang"})
    continued, new = collector.spans
    assert (continued.trace, continued.parent) == (TRACE_ID, "00f067aa0ba902b7")
    assert new.parent == ""
    assert b"wang" not in collector.payload


class Transport:
    is_connected = True

    def __init__(self, error=None):
        self.error = error
        self.traceparents = []

    async def call(self, call):
        self.traceparents.append(call.context["traceparent"])
        if self.error:
            raise self.error
        return {"result": None}


def test_each_attempt_of_an_rpc_has_a_span_and_a_poll_has_none(collector):
    direct = Transport()
    rpc = Rpc(Transport(ConnectionLost()), direct)
    with collector.exporting():
        asyncio.run(rpc.call(cases.get_city))
        with tracing.start_span("request", "SERVER", None):
            asyncio.run(rpc.call(cases.get_case, "OH-1"))
    lost, repeated, request = collector.spans
    assert {(span.name, span.parent) for span in (lost, repeated)} == {("call cases.get_case", request.id)}
    assert (lost.attributes["onehall.transport"], lost.has_failed) == ("broker", True)
    assert (repeated.attributes["onehall.transport"], repeated.has_failed) == ("http", False)
    assert direct.traceparents[-1] == f"00-{request.trace}-{repeated.id}-01"


@pytest.mark.parametrize(
    ("method", "path"),
    [
        ("POST", "/api/v1/cases/OH-1/rating"),
        ("PUT", "/api/v1/cases/OH-1/rating"),
        ("POST", "/api/v1/cases/OH-1/encounters/2/rating"),
    ],
)
def test_a_rating_takes_no_ids_from_its_caller(collector, gateway, method, path):
    """An app may use one trace for a whole visit, which would link an anonymous rating to the filing of its case."""
    ids = {"traceparent": f"00-{TRACE_ID}-00f067aa0ba902b7-01", "X-Request-ID": str(uuid.uuid4())}
    with collector.exporting():
        traced = gateway.request(method, path, headers=ids)
    untraced = gateway.request(method, path, headers=ids)
    assert TRACE_ID not in {span.trace for span in collector.spans}
    for response in (traced, untraced):
        assert TRACE_ID not in response.headers["traceparent"]
        assert response.headers["x-request-id"] != ids["X-Request-ID"]
