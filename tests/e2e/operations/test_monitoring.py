"""Debian's Prometheus watches a running platform: every process is there, and the dashboard has something to show."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import httpx2
import pytest
import yaml

from cli.demo.stories import play_story
from cli.local import monitoring
from cli.local.platform import Platform
from deploy.grafana.panels import RANGE, STEP, WINDOW, queries
from tests.support.factories.demo_users import People
from tests.support.servers.debian_servers import free_port, require_installed, running
from tests.support.servers.processes import wait_until

pytestmark = [pytest.mark.slow, pytest.mark.long]

BINARY = Path(shutil.which("prometheus") or "/usr/bin/prometheus")

PrometheusApi = Callable[..., Any]


@pytest.fixture(scope="module")
def prometheus_api(platform: Platform) -> Iterator[PrometheusApi]:
    """Start a Prometheus that reads the platform's metrics every second. Yield a function that requests something from
    Prometheus' API."""
    require_installed("prometheus", BINARY)
    port = free_port()
    base_url = f"http://127.0.0.1:{port}"

    def prometheus_api(path: str, **parameters: str) -> Any:
        return httpx2.get(f"{base_url}/api/v1/{path}", params=parameters).raise_for_status().json()["data"]

    with TemporaryDirectory(prefix="onehall-prometheus-") as name:
        folder = Path(name)
        content = monitoring.configuration([(each.process, each.port) for each in platform.programs], free_port())
        # a gateway that has served all tests has thousands of metrics, so it needs time between two scrapes
        content["global"] = {"scrape_interval": "5s", "evaluation_interval": "1s"}
        # Prometheus does not run as root, and may not be able to read a checkout that belongs to root
        rules = folder / "alerts.yml"
        rules.write_text(Path(content["rule_files"][0]).read_text())
        (folder / "prometheus.yml").write_text(yaml.safe_dump(content | {"rule_files": [str(rules)]}))
        command = [str(BINARY), f"--config.file={folder / 'prometheus.yml'}", f"--storage.tsdb.path={folder / 'data'}"]
        command.append(f"--web.listen-address=127.0.0.1:{port}")
        with running(command, folder, folder / "prometheus.yml", lambda: _is_ready(base_url)):
            yield prometheus_api


def _is_ready(base_url: str) -> bool:
    try:
        return httpx2.get(f"{base_url}/-/ready").is_success
    except httpx2.TransportError:
        return False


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
