"""Metrics: each kind of user action is counted separately, by channel, so that a failure of one of them is noticed."""

import asyncio

import pytest

from contracts.actors import Actor
from contracts.errors import ServiceUnavailable
from gateway.app import ADDRESSES
from gateway.web import action_metrics
from gateway.web.request_middleware import RequestContext
from tests.support.gateway.fakes import FakeRpc, make_door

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
    ("GET", "/app/inbox"): action_metrics.NEWS,
    ("POST", "/cases/{number:code}/actions"): action_metrics.OTHER,
}


@pytest.mark.parametrize(("request_line", "act"), COUNTED.items(), ids=lambda value: " ".join(value))
def test_a_request_belongs_to_what_somebody_does(request_line, act):
    method, path = request_line
    assert any(route.path == path and method in route.methods for route in ADDRESSES.routes)
    assert action_metrics.act_of(method, path) == act


@pytest.mark.parametrize(
    ("path", "channel"), [("/cases", "web"), ("/app/cases", "app"), ("/kiosk/cases", "kiosk"), ("/hall/visit/", "hall")]
)
def test_a_page_belongs_to_a_channel(path, channel):
    assert action_metrics.channel_of(path) == channel


def test_a_program_is_no_channel_of_the_hall():
    assert action_metrics.channel_of_caller(Actor("dept-parks", "dept-parks")) == action_metrics.PROGRAM
    assert action_metrics.channel_of_caller(Actor("sub-1", "kiosk", channel="kiosk")) == "kiosk"


def _counted(door, act, channel, outcome):
    name = f'onehall_acts_total{{act="{act}",channel="{channel}",outcome="{outcome}"}}'
    return next(float(line.split()[-1]) for line in door.get("/metrics").text.splitlines() if line.startswith(name))


def test_a_failure_is_counted_where_it_happened():
    door = make_door(FakeRpc({"identity.sign_in": ServiceUnavailable("database")}))
    before = _counted(door, action_metrics.SIGN_IN, "web", action_metrics.FAILED)
    answer = door.post("/login", data={"username": "jane", "password": "secret"})
    assert answer.status_code == 503
    assert _counted(door, action_metrics.SIGN_IN, "web", action_metrics.FAILED) == before + 1


def test_a_refusal_is_no_failure_and_a_monitor_is_nobody():
    door = make_door(FakeRpc())
    before = _counted(door, action_metrics.READ, "web", action_metrics.DONE)
    assert door.get("/api/v1/cases").status_code == 401
    door.request("HEAD", "/api/v1/cases")
    assert _counted(door, action_metrics.READ, "web", action_metrics.DONE) == before + 1


def test_the_time_of_a_slow_line_is_not_ours(monkeypatch):
    clock = iter([0.0, 400.0, 401.0, 500.0])
    monkeypatch.setattr("gateway.web.request_middleware.time.perf_counter", lambda: next(clock))
    counted = []
    monkeypatch.setattr("gateway.web.request_middleware._account", lambda *_: None)
    monkeypatch.setattr("gateway.web.request_middleware._count_act", lambda *given: counted.append(given[-1]))

    async def take(_scope, receive, send):
        while (await receive())["more_body"]:
            pass
        await send({"type": "http.response.start", "status": 200, "headers": []})

    pieces = iter([{"type": "http.request", "more_body": True}, {"type": "http.request", "more_body": False}])

    async def receive():
        return next(pieces)

    async def send(_message): ...

    scope = {"type": "http", "method": "POST", "path": "/uploads", "headers": []}
    asyncio.run(RequestContext(take)(scope, receive, send))
    assert counted == [1.0]
