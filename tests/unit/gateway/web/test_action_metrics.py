"""Metrics: each kind of user action is counted separately, by channel, so that a failure of one of them is noticed."""

import asyncio

import pytest

from gateway.server.app import ROUTE_INDEX
from gateway.web import action_metrics
from gateway.web.request_middleware import RequestContextMiddleware
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, make_gateway_client

COUNTED = {
    ("POST", "/login"): action_metrics.SIGN_IN,
    ("GET", "/hall/callback"): action_metrics.SIGN_IN,
    ("POST", "/oauth/token"): action_metrics.SIGN_IN,
    ("POST", "/drafts/{draft:code}/submit"): action_metrics.FILE,
    ("POST", "/kiosk/drafts/{draft:code}/submit"): action_metrics.FILE,
    ("POST", "/api/v1/cases"): action_metrics.FILE,
    ("GET", "/cases/{number:code}"): action_metrics.READ,
    ("GET", "/drafts/{draft:code}"): action_metrics.READ,
    ("POST", "/cases/{number:code}/rating"): action_metrics.RATE,
    ("GET", "/cases/{number:code}/rating"): action_metrics.READ,
    ("GET", "/app/inbox"): action_metrics.INBOX,
    ("POST", "/cases/{number:code}/actions"): action_metrics.OTHER,
}


@pytest.mark.parametrize(("request_line", "act"), COUNTED.items(), ids=lambda value: " ".join(value))
def test_route_maps_to_its_user_action(request_line, act):
    method, path = request_line
    assert any(route.path == path and method in route.methods for route in ROUTE_INDEX.routes)
    assert action_metrics.action_of(method, path) == act


@pytest.mark.parametrize(
    ("path", "channel"), [("/cases", "web"), ("/app/cases", "app"), ("/kiosk/cases", "kiosk"), ("/hall/visit/", "hall")]
)
def test_a_page_belongs_to_a_channel(path, channel):
    assert action_metrics.channel_of_page(path) == channel


def test_api_client_is_counted_apart_from_the_channels():
    assert action_metrics.channel_of_caller(Actor("dept-parks", "dept-parks")) == action_metrics.API_CLIENT
    assert action_metrics.channel_of_caller(Actor("sub-1", "kiosk", channel="kiosk")) == "kiosk"


def _counted(gateway, act, channel, outcome):
    name = f'onehall_acts_total{{act="{act}",channel="{channel}",outcome="{outcome}"}}'
    return next(float(line.split()[-1]) for line in gateway.get("/metrics").text.splitlines() if line.startswith(name))


def test_a_failure_is_counted_where_it_happened():
    gateway = make_gateway_client(FakeRpc({"identity.sign_in": ServiceUnavailable("database")}))
    before = _counted(gateway, action_metrics.SIGN_IN, "web", action_metrics.FAILED)
    response = gateway.post("/login", data={"username": "jane", "password": "secret"})
    assert response.status_code == 503
    assert _counted(gateway, action_metrics.SIGN_IN, "web", action_metrics.FAILED) == before + 1


def test_401_is_not_a_failure_and_head_requests_are_not_counted():
    gateway = make_gateway_client(FakeRpc())
    before = _counted(gateway, action_metrics.READ, "web", action_metrics.DONE)
    assert gateway.get("/api/v1/cases").status_code == 401
    gateway.request("HEAD", "/api/v1/cases")
    assert _counted(gateway, action_metrics.READ, "web", action_metrics.DONE) == before + 1


def test_slow_upload_time_is_excluded_from_the_duration(monkeypatch):
    clock = iter([0.0, 400.0, 401.0, 500.0])
    monkeypatch.setattr("gateway.web.request_middleware.time.perf_counter", lambda: next(clock))
    counted = []
    monkeypatch.setattr("gateway.web.request_middleware._record_request", lambda *_: None)
    monkeypatch.setattr("gateway.web.request_middleware._count_action", lambda *given: counted.append(given[-1]))

    async def take(_scope, receive, send):
        while (await receive())["more_body"]:
            pass
        await send({"type": "http.response.start", "status": 200, "headers": []})

    pieces = iter([{"type": "http.request", "more_body": True}, {"type": "http.request", "more_body": False}])

    async def receive():
        return next(pieces)

    async def send(_message): ...

    scope = {"type": "http", "method": "POST", "path": "/uploads", "headers": []}
    asyncio.run(RequestContextMiddleware(take)(scope, receive, send))
    assert counted == [1.0]
