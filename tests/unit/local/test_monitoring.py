"""`make run OBSERVE=1` monitors a local platform, or says in one line what that needs."""

import shutil

import pytest

from contracts.topology import SERVICES
from onehall.local import monitoring
from onehall.local.platform import Platform
from onehall.local.state import State, ports_for
from onehall.local.supervisor_config import all_programs

ELSEWHERE = dict.fromkeys(("AMQP_URI", *(f"ONEHALL_{name.upper()}_DATABASE_URL" for name in SERVICES)), "elsewhere")


def _programs(tmp_path, **given):
    programs = all_programs(State(tmp_path), ports_for(8000, 1), 1, ELSEWHERE | given)
    return {program.name: program for program in programs}


@pytest.fixture
def installed(monkeypatch):
    monkeypatch.setattr(shutil, "which", "/usr/bin/{}".format)


@pytest.mark.usefixtures("installed")
def test_the_watch_is_there_for_who_asks_for_it(tmp_path):
    assert "prometheus" not in _programs(tmp_path)
    programs = _programs(tmp_path, ONEHALL_OBSERVE="1", ONEHALL_ALERTS_TO="jane@hall.example")
    assert programs["prometheus"].ready
    assert programs["alertmanager"].environment["ONEHALL_ALERTS_TO"] == "jane@hall.example"


@pytest.mark.usefixtures("installed")
def test_each_replica_is_looked_at_under_the_name_of_its_process():
    content = monitoring.configuration([("cases", 1), ("cases", 2), ("database", 3)], 4)
    (job,) = content["scrape_configs"]
    assert [(each["targets"], each["labels"]["process"]) for each in job["static_configs"]] == [
        (["127.0.0.1:1"], "cases"),
        (["127.0.0.1:2"], "cases"),
    ]


def test_without_it_the_platform_starts_and_one_line_says_what_to_install(tmp_path, monkeypatch):
    monkeypatch.setattr(shutil, "which", lambda _name: None)
    assert "prometheus" not in _programs(tmp_path, ONEHALL_OBSERVE="1")
    hindrance = monitoring.hindrance()
    assert "apt-get install prometheus prometheus-alertmanager" in hindrance
    assert "\n" not in hindrance


@pytest.mark.usefixtures("installed")
def test_an_empty_address_of_the_seal_service_leaves_it_out(tmp_path):
    for address, is_there in ((None, True), ("", False)):
        platform = Platform(tmp_path, 8000, settings={} if address is None else {"ONEHALL_SEAL_URL": address})
        assert ("seals-cases" in {program.name for program in platform.programs}) == is_there
