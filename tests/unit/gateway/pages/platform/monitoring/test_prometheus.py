"""Whatever the server at Prometheus' URL does, reading ends without an error, and what is unknown stays unknown."""

import asyncio
import base64
import json
import logging
from urllib.parse import parse_qs, urlsplit

import pytest

from gateway.pages.platform.monitoring import prometheus
from gateway.pages.platform.monitoring.prometheus import Reading
from tests.support.servers.asyncio_servers import serving
from tests.support.servers.debian_servers import free_port

UNKNOWN = Reading(None, ())


def alert(name, state="firing", **labels):
    return {
        "labels": {"alertname": name, "severity": "ticket"} | labels,
        "annotations": {"runbook": f"docs/operate/run/runbook.md#{name.lower()}"},
        "state": state,
        "activeAt": "2026-11-01T02:03:04.123456789Z",
    }


def success(**data):
    return 200, json.dumps({"status": "success", "data": data})


def read(respond, heads=None):
    """Read from a server that calls `respond` with the parameters of a query, or with none for the alerts. It hangs if
    that returns `None`."""

    async def handle(reader, writer):
        head = (await reader.readuntil(b"\r\n\r\n")).decode()
        if heads is not None:
            heads.append(head)
        response = respond({name: values[0] for name, values in parse_qs(urlsplit(head.split()[1]).query).items()})
        if response is None:
            await reader.read()
            return
        status, body = response
        writer.write(f"HTTP/1.1 {status} X\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())

    async def run():
        async with serving(handle) as port:
            return await prometheus.read(f"http://reader:s3cret%21@127.0.0.1:{port}/hidden")

    return asyncio.run(run())


def with_alerts(*alerts):
    return lambda query: success(result=[]) if query else success(alerts=alerts)


def test_only_our_firing_alerts_are_read_and_pages_come_first():
    reading = read(
        with_alerts(
            alert("AlertingWorks"),
            alert("DeadLettersWaiting", queue="notify.cases"),
            alert("ProcessMissing", severity="page", process="relay-cases", source="cases"),
            alert("OutboxTooOld", "pending"),
            alert("ProcessDown") | {"annotations": {"runbook": "https://wiki.example/processdown"}},
            alert("NodeDown") | {"annotations": {}},
        )
    )
    assert [(found.name, found.is_page, found.subject) for found in reading.alerts] == [
        ("ProcessMissing", True, "relay-cases"),
        ("DeadLettersWaiting", False, "notify.cases"),
    ]
    assert reading.alerts[0].since.isoformat() == "2026-11-01T02:03:04.123456+00:00"


def test_a_broker_that_many_processes_miss_is_one_alert():
    unreachable = (alert("BrokerUnreachable", process=name) for name in ("gateway", "cases"))
    (found,) = read(with_alerts(alert("AlertingWorks"), *unreachable)).alerts
    assert (found.name, found.subject) == ("BrokerUnreachable", "cases, gateway")


def test_no_alert_is_good_news_only_if_our_rules_are_loaded():
    assert read(with_alerts(alert("AlertingWorks"))).alerts == ()
    assert read(with_alerts()).alerts is None


def test_missing_and_infinite_values_are_gaps():
    def respond(query):
        if not query:
            return 503, ""
        if query["query"] == prometheus.QUERIES["errors"]:
            return 422, ""
        end, step = int(query["end"]), int(query["step"])
        values = [[end - age * step, value] for age, value in ((4, "2.5"), (2, "NaN"), (1, "+Inf"), (0, "0"))]
        return success(result=[{"metric": {}, "values": values}])

    reading = read(respond)
    filings, errors, _ = reading.charts
    assert [point.value for point in filings.points[-6:]] == [None, 2.5, None, None, None, 0]
    assert {point.value for point in errors.points} == {None}
    assert reading.alerts is None


@pytest.mark.parametrize(
    "response",
    [(401, ""), (302, ""), (200, "<html>"), (200, "[]"), (200, '{"data": null}'), success(alerts=[1], result=[1])],
)
def test_a_server_that_is_no_prometheus_gives_no_reading(response):
    assert read(lambda _: response) == UNKNOWN


def test_a_server_that_hangs_gives_no_reading(monkeypatch):
    monkeypatch.setattr(prometheus, "TIMEOUT_SECONDS", 0.05)
    assert read(lambda _: None) == UNKNOWN


def test_a_response_that_is_too_large_gives_no_reading(monkeypatch):
    monkeypatch.setattr(prometheus, "MAX_RESPONSE_BYTES", 10)
    assert read(with_alerts(alert("AlertingWorks"))) == UNKNOWN


@pytest.mark.parametrize("port", ["closed", "no-number", "99999"])
def test_a_wrong_url_gives_no_reading(port):
    assert asyncio.run(prometheus.read(f"http://127.0.0.1:{free_port() if port == 'closed' else port}")) == UNKNOWN


def test_the_account_and_the_prefix_are_sent_without_a_proxy_and_never_logged(monkeypatch, caplog):
    monkeypatch.setenv("HTTP_PROXY", f"http://127.0.0.1:{free_port()}")
    for name in ("NO_PROXY", "no_proxy", "http_proxy"):
        monkeypatch.delenv(name, raising=False)
    caplog.set_level(logging.WARNING, "httpx2")
    caplog.set_level(logging.DEBUG, prometheus.log.name)
    heads = []
    read(lambda _: (401, ""), heads)
    assert len(heads) == 4
    for head in heads:
        assert head.startswith("GET /hidden/api/v1/")
        assert f"Basic {base64.b64encode(b'reader:s3cret!').decode()}" in head
    assert "(401)" in caplog.text
    assert "hidden" not in caplog.text
    assert "s3cret" not in caplog.text
