"""How `onehall doctor` and similar commands interpret what processes report, without a platform."""

from __future__ import annotations

import json
import queue
import shutil
import socket
import threading
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import httpx2
import pytest
from psycopg2 import OperationalError

from chassis.db.postgres import fault_of
from chassis.observability import dependency_health, statusz
from chassis.relay.consumer_progress import Waiting
from chassis.relay.queue_depths import Depths
from cli.commands import queues
from cli.common import next_steps, parallel, process_status
from cli.common.findings import Finding
from cli.common.output import Line, State, answer
from cli.common.process_status import Told
from cli.doctor import clock_skew, command, databases, root_causes
from cli.doctor.command import (
    _about_alerts,
    _about_calendar,
    _about_disk,
    _about_processes,
    _about_proxies,
    _about_stand_ins,
)
from cli.doctor.dependency_reports import Sight, standing_fault
from contracts import topology

NOW = datetime.now(UTC)


def sight(process, fault, minutes_ago):
    at = NOW - timedelta(minutes=minutes_ago)
    return Sight(process, fault, at, at)


def test_a_fault_stands_until_somebody_has_used_the_part_well():
    away = sight("cases", "away", 10)
    assert standing_fault([away]) is away
    assert standing_fault([away, sight("rating", None, 9.5)]) is away, (
        "one service may reach the part while another does not"
    )
    assert standing_fault([away, sight("rating", None, 5)]) is None
    assert standing_fault([away, sight("rating", "away", 12), sight("notify", None, 30)]).process == "rating"


@pytest.mark.parametrize(
    ("states", "code"),
    [([State.WELL], 0), ([State.WELL, State.NOTE], 0), ([State.UNSEEN, State.WELL], 2), ([State.UNSEEN, "wrong"], 1)],
)
@pytest.mark.parametrize("as_json", [True, False])
def test_the_exit_code_says_whether_all_is_well(capsys, states, code, as_json):
    with pytest.raises(SystemExit) as ended:
        answer([Line(State(state), "broker", "…", NOW, "nobody", "true") for state in states], as_json=as_json)
    assert ended.value.code == code
    shown = capsys.readouterr().out
    if as_json:
        told = json.loads(shown)
        assert [line["what"] for line in told["lines"]] == ["broker"] * len(states)
        assert told["state"] == {0: "well", 1: "wrong", 2: "unseen"}[code]
    else:
        assert "effect: nobody" in shown


@pytest.mark.parametrize(
    "said",
    [
        "FATAL:  sorry, too many clients already",
        "FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute",
        "FATAL:  no more connections allowed (max_client_conn)",
        "致命错误:  对不起, 已经有太多的客户",
    ],
)
def test_a_database_without_a_free_connection_still_serves_the_processes_that_have_one(said):
    refused = OperationalError(f'connection to server at "db" (10.0.0.7), port 5432 failed: {said}')
    assert fault_of(refused) == "no-connection-free"
    here = {"identity": databases._failing("identity", fault_of(refused))}
    for seen, hurt in (([sight("identity", None, 0)], "processes that run"), ([], "nobody can sign in")):
        (found,) = (each for each in databases.faults(here, {"database identity": seen}) if each.state == State.WRONG)
        assert str(found.in_words().hurt).startswith(hurt)


def test_operators_are_told_that_nobody_is_told_of_alerts(monkeypatch):
    assert list(_about_alerts()) == [], "somebody else's Alertmanager"
    for name in ("ONEHALL_ALERTS_TO", "ONEHALL_ALERTS_URL"):
        monkeypatch.setenv(name, "")
    assert [each.code for each in _about_alerts()] == ["alerts-untold"]
    monkeypatch.setenv("ONEHALL_ALERTS_TO", "jane@hall.example")
    assert list(_about_alerts()) == []


def test_what_does_not_answer_holds_up_nothing_else(monkeypatch):
    released, ended, waits = threading.Event(), threading.Event(), []

    class Answers(queue.SimpleQueue):
        def get(self, timeout):
            waits.append(timeout)
            return super().get(timeout=timeout)

    def slow():
        released.wait(60)
        ended.set()

    monkeypatch.setattr(parallel.queue, "SimpleQueue", Answers)
    found = parallel.look({"slow": slow, "quick": lambda: "here"}, seconds=0.2)
    assert not ended.is_set()
    released.set()
    assert round(max(waits), 3) <= 0.2, "it waits no longer than it was told to"
    assert found["quick"] == "here"
    assert isinstance(found["slow"], TimeoutError)


def by_name(findings):
    """What people read, by the thing that it is about."""
    return {line.what: line for line in (finding.in_words() for finding in findings)}


def saying(name, **more):
    now = datetime.now(UTC).isoformat()
    return Told(name, {"process": name, "commit": "1a2b3c", "now": now, "running_since": now, "parts": {}} | more)


def test_a_process_that_is_gone_is_named_with_who_is_hurt():
    told = [saying(process.name) for process in topology.processes() if process.name != "sender-notify"]
    lines = by_name(_about_processes([*told, Told("sender-notify", None)]))
    assert [name for name, line in lines.items() if line.state == State.WRONG] == ["sender-notify"]
    assert "code" in lines["sender-notify"].hurt


def test_a_local_process_that_is_gone_comes_back_by_the_next_command(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "local")
    told = [saying("cases"), Told("sender-notify", None)]
    lines = by_name(_about_processes(told))
    assert lines["sender-notify"].next == "onehall restart sender-notify"


def test_local_stand_ins_that_are_gone_are_told_before_anybody_sends_an_email(monkeypatch, tmp_path):
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        (tmp_path / "ports.json").write_text(json.dumps({"smtp": port}))
        for name, value in {
            "ENVIRONMENT": "local",
            "STATE": tmp_path,
            "SMTP_HOST": "127.0.0.1",
            "SMTP_PORT": port,
        }.items():
            monkeypatch.setenv(f"ONEHALL_{name}", str(value))
        assert not list(_about_stand_ins([saying("sender-notify")]))
    (line,) = _about_stand_ins([saying("sender-notify")])
    assert (line.state, line.next) == (State.WRONG, "onehall restart stand-ins")
    monkeypatch.setenv("ONEHALL_SMTP_HOST", "mail.example")
    assert not list(_about_stand_ins([saying("sender-notify")])), "a server of others is not asked"


@pytest.mark.parametrize(
    ("is_standby", "why"),
    [(True, "the server is a standby"), (False, "default_transaction_read_only of the database is on")],
)
def test_a_read_only_database_says_why_and_that_people_can_read(is_standby, why):
    fault = databases.read_only("cases", is_standby=is_standby, source="database")
    lines = by_name(databases.faults({"cases": fault}, {}))
    assert lines["database cases"].says == f"read-only: {why}"
    assert "can read" in lines["database cases"].hurt


def test_a_platform_that_does_not_run_is_one_line():
    (line,) = by_name(_about_processes([Told(process.name, None) for process in topology.processes()])).values()
    assert (line.state, line.says) == (State.WRONG, "none answers")


def test_a_clock_that_is_not_the_databases_is_told():
    told = [saying(name, clock_ahead=ahead) for name, ahead in (("cases", 28_800), ("notify", -60), ("rating", 1))]
    lines = by_name(_about_processes([*told, saying("identity", clock_ahead=None), saying("gateway")]))
    about = {name: line for name, line in lines.items() if name.endswith("its database")}
    assert {name: line.state for name, line in about.items()} == {
        "clock of cases and its database": State.WRONG,
        "clock of notify and its database": State.NOTE,
    }
    assert "+28800 s" in about["clock of cases and its database"].says


def test_another_commit_and_another_clock_are_told():
    there = (NOW - timedelta(minutes=3)).isoformat()
    told = [saying("cases"), saying("rating", commit="4d5e6f"), saying("notify", now=there)]
    lines = by_name(_about_processes(told))
    assert "1a2b3c" in lines["release"].says
    assert "4d5e6f" in lines["release"].says
    assert lines["clock of notify"].state == State.WRONG


@pytest.mark.parametrize(
    ("commit", "version"), [("761f833e1234", "0.4.0"), ("235fa0e91234", "0.3.0"), ("unknown", "<0.5")]
)
def test_a_process_that_reports_no_version_is_named_by_its_commit(commit, version):
    lines = by_name(_about_processes([saying("cases", commit=commit), saying("cases", version="0.5.0")]))
    both = dict(sorted({version: commit, "0.5.0": "1a2b3c"}.items()))
    assert (
        lines["cases"].says == f"2 of 2 replicas, runs with version {'/'.join(both)}, commit {'/'.join(both.values())}"
    )
    assert lines["release"].values == {"number": 2, "versions": ", ".join(both), "commits": ", ".join(both.values())}
    assert lines["cases"].more == {"version": "0.5.0", "commit": "1a2b3c", "replicas": 2}


def test_an_untrusted_proxy_is_one_line_however_many_gateways_report_it():
    proxy = {"address": "10.42.0.7", "since": NOW.isoformat()}
    (line,) = by_name(_about_proxies([saying("gateway", unknown_proxy=proxy)] * 2 + [saying("cases")])).values()
    assert "10.42.0.7" in line.says
    assert "ONEHALL_TRUSTED_PROXIES" in line.next
    assert not list(_about_proxies([saying("gateway", unknown_proxy=None)]))


def test_a_queue_tells_since_when_it_is_not_empty_and_how_it_grows():
    depths = Depths()
    began = NOW - timedelta(minutes=20)
    for minute, ready in enumerate((0, 5, 5, 50)):
        depths.note("notify.cases", Waiting(ready=ready), began + timedelta(minutes=minute))
    (told,) = depths.told()
    assert (told["waiting"], told["grown"]) == (50, 50)
    assert datetime.fromisoformat(told["since"]) == (began + timedelta(minutes=1)).replace(microsecond=0)
    depths.note("notify.cases", Waiting(dead=2), NOW)
    (told,) = depths.told()
    assert (told["waiting"], told["since"], told["dead"]) == (0, None, 2)


def test_the_oldest_event_stays_the_oldest_while_others_are_published():
    """The broker's numbers are behind, so whoever counts back from the newest event ends at one that is too young."""
    depths = Depths()
    old, young = NOW - timedelta(minutes=10), NOW - timedelta(seconds=5)

    def look(waiting, counted, position):
        depths.note("dept.civil-affairs.cases", waiting)
        return depths.date_oldest("dept.civil-affairs.cases", counted, position)

    assert look(Waiting(ready=5), old, 100) == old
    assert look(Waiting(ready=5), young, 200) == old
    assert look(Waiting(ready=90_000), None, 90_100) == old, "it is too far back to be found again"
    assert datetime.fromisoformat(depths.told()[0]["since"]) == old.replace(microsecond=0)
    assert look(Waiting(ready=90_000), young, 90_100) == young, "nothing new came, so the numbers are right"
    assert look(Waiting(ready=40, in_hand=10), NOW, 90_200) == NOW, "a program takes them"


def test_a_queue_that_is_late_names_who_should_read_it():
    late = (NOW - timedelta(hours=1)).isoformat()
    waiting = {"waiting": 7, "in_hand": 0, "dead": 0, "since": late, "grown": 0}
    relays = [saying(f"relay-{source}", queues=[]) for source in topology.publishers() if source != "cases"]
    of_cases = [{"queue": name, **waiting} for name in ("notify.cases", "dept.civil-affairs.cases")]
    found = queues.faults([*relays, saying("relay-cases", queues=of_cases), saying("notify")])
    service, department = by_name(found).values()
    assert "the service notify" in service.says
    assert "a program of civil-affairs" in department.says
    assert "only civil-affairs" in department.hurt


@pytest.mark.parametrize(
    ("where", "named"),
    [
        ({"ONEHALL_ENVIRONMENT": "local", "PATH": "/usr/bin:/bin"}, "bin/onehall"),
        ({"KUBERNETES_SERVICE_HOST": "10.0.0.1"}, "onehall"),
        ({}, "docker compose run --rm onehall"),
    ],
)
def test_the_next_command_can_be_pasted(monkeypatch, where, named):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    for name, value in where.items():
        monkeypatch.setenv(name, value)
    assert next_steps.pasteable("onehall registry check hospital").endswith(f"{named} registry check hospital")
    assert next_steps.pasteable("tail -n 30 onehall.log") == "tail -n 30 onehall.log"


@pytest.mark.parametrize(("days", "state"), [(31, None), (20, State.NOTE), (-1, State.WRONG)])
def test_a_calendar_that_ends_soon_is_told_once(days, state):
    until = (NOW + timedelta(days=days)).date()
    told = [saying(name, calendar_known_until=until.isoformat()) for name in ("cases", "rating")]
    found = list(_about_calendar([*told, saying("identity"), Told("notify", None)]))
    assert [finding.state for finding in found] == ([state] if state else [])
    assert all(str(until.year + 1) in finding.in_words().says for finding in found)


@pytest.mark.parametrize(
    ("free_gb", "state", "says"),
    [
        (100, State.WELL, "100.0 GB (25%) free where cases runs"),
        (20, State.NOTE, "20.0 GB (5%) free where cases runs"),
        (0, State.WRONG, "0.0 GB (0%) free where cases runs"),
    ],
)
def test_the_fullest_disk_of_a_city_s_platform_is_named(monkeypatch, free_gb, state, says):
    """The runbook sends to this command when `DiskFilling` comes, and the command may run on another machine."""

    def on_disk(name, free):
        monkeypatch.setattr(shutil, "disk_usage", lambda _: (420 * 10**9, (400 - free) * 10**9, free * 10**9))
        return Told(name, json.loads(json.dumps(statusz.told())))

    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    earlier_release, gone = saying("rating"), Told("notify", None)
    (found,) = _about_disk([on_disk("gateway", 300), on_disk("cases", free_gb), earlier_release, gone])
    assert (found.state, found.in_words().says) == (state, says)
    assert not list(_about_disk([earlier_release, gone]))


def test_a_clock_is_compared_with_the_time_of_its_response(monkeypatch):
    then = NOW - timedelta(minutes=1)
    monkeypatch.setattr(process_status, "datetime", SimpleNamespace(now=lambda _: then))
    response = httpx2.Response(200, json={"now": then.isoformat()}, request=httpx2.Request("GET", "http://127.0.0.1"))
    monkeypatch.setattr(httpx2, "get", lambda *_, **__: response)
    (told,) = process_status.ask_local({"cases": 1})
    assert told.said
    assert list(clock_skew.find([told])) == [], "other checks have taken a minute since"


@pytest.mark.parametrize(
    ("here", "database", "code"),
    [
        (90, 0, "clock-differs"),
        (0, 900, "clock-not-databases"),
        (90, 90, "clock-differs"),
        (900, 900, "clock-not-databases"),
    ],
)
def test_one_wrong_clock_is_one_finding(here, database, code):
    there = (datetime.now(UTC) + timedelta(seconds=here)).isoformat()
    told = [saying(name, now=there, clock_ahead=database) for name in ("cases", "notify", "rating")]
    told = [
        replace(each, requested=(at := datetime.fromisoformat(there) - timedelta(seconds=here), at)) for each in told
    ]
    (found,) = clock_skew.find(told)
    assert (found.state, found.code, found.values["seconds"]) == (State.WRONG, code, max(here, database))
    assert "cases, notify, rating" in found.in_words("zh-Hans").says


def faults_with(monkeypatch, parts):
    """Return what `doctor` finds wrong on a platform whose processes all report these errors."""
    seen = {part: {"fault": fault, "since": NOW.isoformat(), "at": NOW.isoformat()} for part, fault in parts.items()}
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.setattr(
        process_status, "ask_all", lambda: [saying(each.name, parts=seen) for each in topology.processes()]
    )
    for check in ("databases.look", "locks.find", "endings.find", "officers.find", "wrong_results.find", "logins.read"):
        monkeypatch.setattr(f"cli.{check}", lambda *_: [])
    return [found for found in command._find() if found.state == State.WRONG]


@pytest.mark.parametrize(
    ("parts", "cause"),
    [
        ({"broker": dependency_health.BLOCKED, "broker-resources": "memory-alarm"}, "memory-alarm"),
        ({"broker": dependency_health.BLOCKED}, dependency_health.BLOCKED),
        (
            {"broker": "connection-lost", "broker-management": "ConnectError", "broker-resources": "disk-alarm"},
            "connection-lost",
        ),
    ],
)
def test_one_fault_of_the_broker_is_one_finding(monkeypatch, parts, cause):
    assert [found.values["fault"] for found in faults_with(monkeypatch, parts)] == [cause]


def test_what_waits_for_a_lock_or_a_process_is_no_finding_of_its_own():
    def late(reader, dead=0):
        return Finding(State.WRONG, "queue-late", {"reader": reader, "dead": dead})

    kept = [
        Finding(State.WRONG, "database-locked", {"service": "cases"}),
        Finding(State.WRONG, "process-down", {"process": "notify"}),
        databases._failing("cases", "disk-full"),
        late("rating"),
        late("notify", dead=1),
    ]
    effects = [
        late("cases"),
        late("notify"),
        databases._failing("cases", "away"),
        Finding(State.UNSEEN, "stored-unseen"),
    ]
    assert root_causes.without_effects([*effects, *kept]) == kept


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant"])
def test_every_part_has_a_chinese_name(language):
    fixed = [
        value
        for name, value in vars(dependency_health).items()
        if name.isupper() and isinstance(value, str) and name[0] != "_"
    ]
    named = [
        kind("x")
        for kind in (
            dependency_health.provider,
            dependency_health.register,
            dependency_health.upstream,
            dependency_health.office,
        )
    ]
    parts = {*fixed, *named} - {dependency_health.DATABASE, dependency_health.BLOCKED}
    assert [part for part in parts if command._about_part(part, []).in_words(language).what.isascii()] == []
