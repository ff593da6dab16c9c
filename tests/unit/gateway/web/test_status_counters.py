"""The gateway's counters at `/statusz`, from which the Platform page calculates the rates of channels and calls."""

from collections import Counter

import pytest

from chassis.observability import statusz
from gateway import metrics
from tests.support.gateway.fakes import FakeRpc, make_gateway_client


@pytest.fixture(scope="module")
def gateway():
    return make_gateway_client(FakeRpc())


def read_counters(gateway):
    return Counter(gateway.get(statusz.PATH).json()[statusz.COUNTERS])


@pytest.mark.parametrize(
    ("path", "key"),
    [
        ("/cases", "requests.web"),
        ("/app/cases", "requests.app"),
        ("/kiosk/cases", "requests.kiosk"),
        ("/hall/", "requests.hall"),
        ("/hall/visit/cases", "requests.hall"),
        ("/api/v1/cases", "requests.api"),
        ("/oauth/userinfo", "requests.api"),
    ],
)
def test_a_request_counts_for_its_channel(gateway, path, key):
    before = read_counters(gateway)
    gateway.get(path, follow_redirects=False)
    assert read_counters(gateway) - before == {key: 1}


def test_probes_static_files_and_the_platform_page_are_no_traffic(gateway):
    before = read_counters(gateway)
    for path in ("/healthz", "/readyz", "/metrics", "/static/missing.css"):
        gateway.get(path)
    for route in ("/operator/platform", "/operator/platform/dead-letters"):
        metrics.requests.labels("GET", route, "200").inc()
    assert read_counters(gateway) == before


def test_calls_are_summed_by_service_and_transport(gateway):
    before = read_counters(gateway)
    metrics.rpc_calls.labels("cases", "get_case", "broker", "ok").inc(2)
    metrics.rpc_calls.labels("cases", "list_cases", "broker", "NotFound").inc()
    metrics.rpc_calls.labels("rating", "get_rating", "http", "ok").inc()
    assert read_counters(gateway) - before == {"rpc.cases": 3, "rpc_http.rating": 1}
