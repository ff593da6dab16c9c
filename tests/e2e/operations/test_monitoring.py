"""Debian's Prometheus watches a running platform: every process is there, and the dashboard has something to show."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import pytest

from cli.demo.stories import play_story
from cli.local.platform import Platform
from deploy.grafana.panels import RANGE, STEP, WINDOW, queries
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until
from tests.support.servers.prometheus import running_prometheus

pytestmark = [pytest.mark.slow, pytest.mark.long]

PrometheusApi = Callable[..., Any]


@pytest.fixture(scope="module")
def prometheus_api(platform: Platform) -> Iterator[PrometheusApi]:
    """Start a Prometheus that scrapes the platform. Yield a function that requests something from Prometheus' API."""
    targets = [(program.process, program.port) for program in platform.programs]
    # a gateway that has served all tests has thousands of metrics, so it needs time between two scrapes
    with running_prometheus(targets, intervals={"scrape_interval": "5s", "evaluation_interval": "1s"}) as prometheus:
        yield prometheus.get


def test_every_process_is_scraped_and_none_is_missing(prometheus_api: PrometheusApi, platform: Platform) -> None:
    def healths() -> set[str]:
        return {target["health"] for target in prometheus_api("targets", state="active")["activeTargets"]}

    wait_until("every process answers", lambda: healths() == {"up"})
    wait_until("the rules have looked", lambda: prometheus_api("query", query="onehall:expected")["result"])
    wait_until("nothing is missed", lambda: not prometheus_api("query", query="onehall:missing")["result"])
    groups = prometheus_api("rules")["groups"]
    assert [rule["lastError"] for group in groups for rule in group["rules"] if rule["health"] == "err"] == []


def test_the_dashboard_has_something_to_show_after_the_demo(prometheus_api: PrometheusApi, platform: Platform) -> None:
    with pytest.MonkeyPatch.context() as patch:
        for name, value in platform.environment.items():
            patch.setenv(name, value)
        # Prometheus must have scraped once before, or it does not see how much the counters grow
        wait_until(
            "the gateway has counted a request", lambda: prometheus_api("query", query="onehall_acts_total")["result"]
        )
        play_story(platform.environment["ONEHALL_BASE_URL"])
    for query in queries():
        promql = query.promql.replace(WINDOW, "2m").replace(RANGE, "2m").replace(STEP, "1s")
        if not query.may_be_empty:
            wait_until(promql, lambda promql=promql: prometheus_api("query", query=promql)["result"])
        lines = prometheus_api("query", query=promql)["result"]
        assert len(lines) <= (query.limit or 1), promql
        assert "{{" not in query.legend or all(line["metric"] for line in lines), promql


def test_a_stopped_process_is_reported_missing_and_its_backlog_is_visible(
    prometheus_api: PrometheusApi, platform: Platform, people: People
) -> None:
    def missed() -> list[str]:
        return [each["metric"]["process"] for each in prometheus_api("query", query="onehall:missing")["result"]]

    platform.stop("sender-notify")
    try:
        people.file().raise_for_status()
        wait_until("it is missed", lambda: missed() == ["sender-notify"])
        # `notify` reports this itself, because the messages wait in its database
        waits = 'max(onehall_deliveries_oldest_seconds{process="notify"}) > 0'
        wait_until("its work is known", lambda: prometheus_api("query", query=waits)["result"])
    finally:
        platform.start("sender-notify")
    wait_until("it is back", lambda: not missed())
