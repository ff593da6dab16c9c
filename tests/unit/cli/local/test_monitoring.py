"""`make run OBSERVE=1` monitors a local platform, or says in one line what that needs."""

import shutil

import pytest

from cli.local import monitoring
from cli.local.environment import load_secrets, make_environment
from cli.local.platform import Platform
from cli.local.state import State, ports_for
from cli.local.supervisor_config import all_programs
from onehall.contracts.topology import SERVICES

EXTERNAL_SERVERS = dict.fromkeys(
    ("AMQP_URI", *(f"ONEHALL_{name.upper()}_DATABASE_URL" for name in SERVICES)), "elsewhere"
)


def _processes(tmp_path, **given):
    processes = all_programs(State(tmp_path), ports_for(8000, 1), 1, EXTERNAL_SERVERS | given)
    return {process.name: process for process in processes}


@pytest.fixture
def installed(monkeypatch):
    monkeypatch.setattr(shutil, "which", "/usr/bin/{}".format)


@pytest.mark.usefixtures("installed")
def test_monitoring_is_opt_in(tmp_path):
    assert "prometheus" not in _processes(tmp_path)
    processes = _processes(tmp_path, ONEHALL_OBSERVE="1", ONEHALL_ALERTS_TO="jane@hall.example")
    assert processes["prometheus"].ready
    assert processes["alertmanager"].environment["ONEHALL_ALERTS_TO"] == "jane@hall.example"


@pytest.mark.usefixtures("installed")
def test_each_replica_is_scraped_under_the_name_of_its_process():
    content = monitoring.configuration([("cases", 1), ("cases", 2), ("database", 3)], 4)
    (job,) = content["scrape_configs"]
    assert [(each["targets"], each["labels"]["process"]) for each in job["static_configs"]] == [
        (["127.0.0.1:1"], "cases"),
        (["127.0.0.1:2"], "cases"),
    ]


def test_without_prometheus_the_platform_starts_with_an_install_hint(tmp_path, monkeypatch):
    monkeypatch.setattr(shutil, "which", lambda _name: None)
    assert "prometheus" not in _processes(tmp_path, ONEHALL_OBSERVE="1")
    hindrance = monitoring.find_obstacle()
    assert "apt-get install prometheus prometheus-alertmanager" in hindrance
    assert "\n" not in hindrance


@pytest.mark.usefixtures("installed")
def test_empty_seal_url_leaves_out_the_seal_process(tmp_path):
    for url, is_there in ((None, True), ("", False)):
        platform = Platform(tmp_path, 8000, settings={} if url is None else {"ONEHALL_SEAL_URL": url})
        assert ("seals-cases" in {process.name for process in platform.programs}) == is_there


@pytest.mark.usefixtures("installed")
def test_the_gateway_gets_the_url_of_prometheus_only_if_it_runs(tmp_path):
    ports, state = ports_for(8000, 1), State(tmp_path)
    state.create()
    secret = load_secrets(state)
    assert "ONEHALL_PROMETHEUS_URL" not in make_environment(state, ports, secret, {})
    environment = make_environment(state, ports, secret, {"ONEHALL_OBSERVE": "1"})
    gateway = _processes(tmp_path)["gateway"].given(environment)
    assert gateway.environment["ONEHALL_PROMETHEUS_URL"] == f"http://127.0.0.1:{ports['prometheus']}"
