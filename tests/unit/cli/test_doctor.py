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

import pytest
from psycopg2 import OperationalError

from chassis.db.postgres import ERROR_CODES, FULL, READ_ONLY, error_code_of
from chassis.diagnostics import (
    clock_skew,
    next_steps,
    parallel_checks,
    process_status,
    queue_checks,
    root_causes,
    status_checks,
)
from chassis.diagnostics.dependency_reports import DependencyReport, current_failure
from chassis.diagnostics.findings import Finding, Line, State
from chassis.diagnostics.process_status import ProcessStatus
from chassis.diagnostics.status_checks import _about_calendar, _about_proxies, _about_stand_ins
from chassis.observability import dependency_health, statusz
from chassis.relay.consumer_progress import QueueCounts
from chassis.relay.queue_depths import Depths
from cli.common.output import print_and_exit
from cli.doctor import command, databases, upload_decoding
from cli.doctor.command import (
    _about_alerts,
    _about_disk,
    _about_processes,
)
from onehall.contracts import topology
from tests.support.diagnostics import run_check
from tests.support.fakes.json_server import JsonServer

NOW = datetime.now(UTC)


def observation(process, error, minutes_ago):
    at = NOW - timedelta(minutes=minutes_ago)
    return DependencyReport(process, error, at, at)


def test_error_persists_until_the_dependency_was_used_successfully():
    down = observation("cases", "away", 10)
    assert current_failure([down]) is down
    assert current_failure([down, observation("rating", None, 9.5)]) is down, (
        "one service may reach the part while another does not"
    )
    assert current_failure([down, observation("rating", None, 5)]) is None
    assert (
        current_failure([down, observation("rating", "away", 12), observation("notify", None, 30)]).process == "rating"
    )


@pytest.mark.parametrize(
    ("states", "code"),
    [([State.WELL], 0), ([State.WELL, State.NOTE], 0), ([State.UNSEEN, State.WELL], 2), ([State.UNSEEN, "wrong"], 1)],
)
@pytest.mark.parametrize("as_json", [True, False])
def test_exit_code_reflects_the_worst_state(capsys, states, code, as_json):
    with pytest.raises(SystemExit) as ended:
        print_and_exit([Line(State(state), "broker", "…", NOW, "nobody", "true") for state in states], as_json=as_json)
    assert ended.value.code == code
    shown = capsys.readouterr().out
    if as_json:
        report = json.loads(shown)
        assert [line["what"] for line in report["lines"]] == ["broker"] * len(states)
        assert report["state"] == {0: "well", 1: "wrong", 2: "unseen"}[code]
    else:
        assert "effect: nobody" in shown


@pytest.mark.parametrize(
    "message",
    [
        "FATAL:  sorry, too many clients already",
        "FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute",
        "FATAL:  no more connections allowed (max_client_conn)",
        "致命错误:  对不起, 已经有太多的客户",
    ],
)
def test_a_database_without_a_free_connection_still_serves_the_processes_that_have_one(message):
    refused = OperationalError(f'connection to server at "db" (10.0.0.7), port 5432 failed: {message}')
    assert error_code_of(refused) == "no-connection-free"
    here = {"identity": status_checks.failing_database("identity", error_code_of(refused))}
    for seen, effect in (([observation("identity", None, 0)], "processes that run"), ([], "nobody can sign in")):
        (found,) = (
            each for each in databases.findings_of(here, {"database identity": seen}) if each.state == State.WRONG
        )
        assert str(found.to_line().hurt).startswith(effect)


def test_missing_alert_receiver_is_reported(monkeypatch):
    assert list(_about_alerts()) == [], "somebody else's Alertmanager"
    for name in ("ONEHALL_ALERTS_TO", "ONEHALL_ALERTS_URL"):
        monkeypatch.setenv(name, "")
    assert [each.code for each in _about_alerts()] == ["alerts-untold"]
    monkeypatch.setenv("ONEHALL_ALERTS_TO", "jane@hall.example")
    assert list(_about_alerts()) == []


def test_hanging_check_times_out_without_blocking_the_others(monkeypatch):
    released, ended, waits = threading.Event(), threading.Event(), []

    class RecordingQueue(queue.SimpleQueue):
        def get(self, timeout):
            waits.append(timeout)
            return super().get(timeout=timeout)

    def slow():
        released.wait(60)
        ended.set()

    monkeypatch.setattr(parallel_checks.queue, "SimpleQueue", RecordingQueue)
    found = parallel_checks.run_all({"slow": slow, "quick": lambda: "here"}, seconds=0.2)
    assert not ended.is_set()
    released.set()
    assert round(max(waits), 3) <= 0.2, "it waits no longer than it was told to"
    assert found["quick"] == "here"
    assert isinstance(found["slow"], TimeoutError)


def by_name(findings):
    """What people read, by the thing that it is about."""
    return {line.what: line for line in (finding.to_line() for finding in findings)}


def status_of(name, **more):
    now = datetime.now(UTC).isoformat()
    return ProcessStatus(
        name, {"process": name, "commit": "1a2b3c", "now": now, "running_since": now, "parts": {}} | more
    )


def test_process_that_is_down_is_reported_with_its_impact():
    statuses = [status_of(process.name) for process in topology.processes() if process.name != "sender-notify"]
    lines = by_name(_about_processes([*statuses, ProcessStatus("sender-notify", None)]))
    assert [name for name, line in lines.items() if line.state == State.WRONG] == ["sender-notify"]
    assert "code" in lines["sender-notify"].hurt


def test_restart_is_suggested_for_a_local_process_that_is_down(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "local")
    statuses = [status_of("cases"), ProcessStatus("sender-notify", None)]
    lines = by_name(_about_processes(statuses))
    assert lines["sender-notify"].next == "onehall restart sender-notify"


def test_local_fakes_that_are_down_are_reported_before_any_email_is_sent(monkeypatch, tmp_path):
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
        assert not list(_about_stand_ins([status_of("sender-notify")]))
    (line,) = _about_stand_ins([status_of("sender-notify")])
    assert (line.state, line.next) == (State.WRONG, "onehall restart stand-ins")
    monkeypatch.setenv("ONEHALL_SMTP_HOST", "mail.example")
    assert not list(_about_stand_ins([status_of("sender-notify")])), "a server of others is not asked"


@pytest.mark.parametrize(
    ("is_standby", "why"),
    [(True, "the server is a standby"), (False, "default_transaction_read_only of the database is on")],
)
def test_read_only_database_is_reported_with_cause_and_impact(is_standby, why):
    error = databases.read_only("cases", is_standby=is_standby, source="database")
    lines = by_name(databases.findings_of({"cases": error}, {}))
    assert lines["database cases"].says == f"it is read-only, because {why}"
    assert "can read" in lines["database cases"].hurt


def test_a_platform_that_does_not_run_is_one_line():
    (line,) = by_name(
        _about_processes([ProcessStatus(process.name, None) for process in topology.processes()])
    ).values()
    assert (line.state, line.says) == (State.WRONG, "no process answers")


def test_clock_skew_against_the_database_is_reported():
    statuses = [
        status_of(name, clock_ahead=ahead) for name, ahead in (("cases", 28_800), ("notify", -60), ("rating", 1))
    ]
    lines = by_name(_about_processes([*statuses, status_of("identity", clock_ahead=None), status_of("gateway")]))
    about = {name: line for name, line in lines.items() if name.endswith("its database")}
    assert {name: line.state for name, line in about.items()} == {
        "clock of cases and its database": State.WRONG,
        "clock of notify and its database": State.NOTE,
    }
    assert "+28800 s" in about["clock of cases and its database"].says


def test_differing_commit_and_clock_are_reported():
    there = (NOW - timedelta(minutes=3)).isoformat()
    statuses = [status_of("cases"), status_of("rating", commit="4d5e6f"), status_of("notify", now=there)]
    lines = by_name(_about_processes(statuses))
    assert "1a2b3c" in lines["release"].says
    assert "4d5e6f" in lines["release"].says
    assert lines["clock of notify"].state == State.WRONG


def test_a_process_that_reports_no_version_is_named_by_its_commit():
    commit = "761f833e1234"
    version = "unknown"
    lines = by_name(_about_processes([status_of("cases", commit=commit), status_of("cases", version="0.5.0")]))
    both = dict(sorted({version: commit, "0.5.0": "1a2b3c"}.items()))
    assert (
        lines["cases"].says == f"2 of 2 replicas run, with version {'/'.join(both)}, commit {'/'.join(both.values())}"
    )
    assert lines["release"].values == {"number": 2, "versions": ", ".join(both), "commits": ", ".join(both.values())}
    assert lines["cases"].more == {"version": "0.5.0", "commit": "1a2b3c", "replicas": 2}


def test_an_untrusted_proxy_is_one_line_however_many_gateways_report_it():
    proxy = {"address": "10.42.0.7", "since": NOW.isoformat()}
    (line,) = by_name(_about_proxies([status_of("gateway", unknown_proxy=proxy)] * 2 + [status_of("cases")])).values()
    assert "10.42.0.7" in line.says
    assert "ONEHALL_TRUSTED_PROXIES" in line.next
    assert not list(_about_proxies([status_of("gateway", unknown_proxy=None)]))


def test_queue_reports_since_when_it_has_a_backlog_and_its_growth():
    depths = Depths()
    began = NOW - timedelta(minutes=20)
    for minute, ready in enumerate((0, 5, 5, 50)):
        depths.record("notify.cases", QueueCounts(ready=ready), began + timedelta(minutes=minute))
    (report,) = depths.snapshot()
    assert (report["waiting"], report["grown"]) == (50, 50)
    assert datetime.fromisoformat(report["since"]) == (began + timedelta(minutes=1)).replace(microsecond=0)
    depths.record("notify.cases", QueueCounts(dead=2), NOW)
    (report,) = depths.snapshot()
    assert (report["waiting"], report["since"], report["dead"]) == (0, None, 2)


def test_the_oldest_event_stays_the_oldest_while_others_are_published():
    """The broker's numbers are behind, so whoever counts back from the newest event ends at one that is too young."""
    depths = Depths()
    old, young = NOW - timedelta(minutes=10), NOW - timedelta(seconds=5)

    def poll(waiting, counted, position):
        depths.record("dept.civil-affairs.cases", waiting)
        return depths.date_oldest("dept.civil-affairs.cases", counted, position)

    assert poll(QueueCounts(ready=5), old, 100) == old
    assert poll(QueueCounts(ready=5), young, 200) == old
    assert poll(QueueCounts(ready=90_000), None, 90_100) == old, "it is too far back to be found again"
    assert datetime.fromisoformat(depths.snapshot()[0]["since"]) == old.replace(microsecond=0)
    assert poll(QueueCounts(ready=90_000), young, 90_100) == young, "nothing new came, so the numbers are right"
    assert poll(QueueCounts(ready=40, unacked=10), NOW, 90_200) == NOW, "a program takes them"


def test_an_old_event_has_waited_only_since_its_queue_was_empty():
    depths = Depths()
    last_year = NOW - timedelta(days=365)
    depths.record("notify.cases", QueueCounts(ready=5))
    assert depths.measure_wait("notify.cases", last_year) > timedelta(days=364)
    assert depths.measure_wait("notify.cases", None) is None
    depths.record("notify.cases", QueueCounts())
    depths.record("notify.cases", QueueCounts(ready=5))
    assert depths.measure_wait("notify.cases", last_year) < timedelta(minutes=1)
    assert depths.measure_wait("notify.cases", None) < timedelta(minutes=1)


@pytest.mark.parametrize(
    ("waiting", "says"),
    [
        (27, "the queue holds 27 events for a program of tax, which is 11 more than 10 min ago"),
        (1, "the queue holds 1 event for a program of tax, which is 15 fewer than 10 min ago"),
    ],
)
def test_a_backlog_is_described_in_sentences(waiting, says):
    depths = Depths()
    depths.record("dept.tax.cases", QueueCounts(ready=16), NOW - timedelta(minutes=30))
    depths.record("dept.tax.cases", QueueCounts(ready=waiting), NOW - timedelta(minutes=20))
    line = queue_checks._about_queue(depths.snapshot()[0], set()).to_line()
    assert line.says == f"{says}. No program is reading this queue"
    assert line.hurt.startswith("only this subscription of tax")


def test_late_queue_is_reported_with_its_consumer():
    late = (NOW - timedelta(hours=1)).isoformat()
    waiting = {"waiting": 7, "in_hand": 0, "dead": 0, "since": late, "grown": 0, "at": datetime.now(UTC).isoformat()}
    relays = [status_of(f"relay-{source}", queues=[]) for source in topology.publishers() if source != "cases"]
    of_cases = [{"queue": name, **waiting} for name in ("notify.cases", "dept.civil-affairs.cases")]
    found = queue_checks.find([*relays, status_of("relay-cases", queues=of_cases), status_of("notify")])
    service, department = by_name(found).values()
    assert "the service notify" in service.says
    assert "a program of civil-affairs" in department.says
    assert "only this subscription of civil-affairs" in department.hurt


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


def test_a_compose_command_that_reads_a_file_asks_for_no_terminal(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    assert next_steps.pasteable("onehall key verify - <COPY") == "docker compose run --rm -T onehall key verify - <COPY"


@pytest.mark.parametrize(("days", "state"), [(91, None), (80, State.NOTE), (-1, State.WRONG)])
def test_calendar_that_ends_soon_is_reported_once(days, state):
    until = (NOW + timedelta(days=days)).date()
    statuses = [status_of(name, calendar_known_until=until.isoformat()) for name in ("cases", "rating")]
    found = list(_about_calendar([*statuses, status_of("identity"), ProcessStatus("notify", None)]))
    assert [finding.state for finding in found] == ([state] if state else [])
    assert all(str(until.year + 1) in finding.to_line().says for finding in found)
    assert all("halls offer no times" in finding.to_line().hurt for finding in found)


@pytest.mark.parametrize(
    ("free_gb", "state", "says"),
    [
        (100, State.WELL, "the disk has 100.0 GB (25%) free where cases runs"),
        (20, State.NOTE, "the disk has 20.0 GB (5%) free where cases runs"),
        (0, State.WRONG, "the disk has 0.0 GB (0%) free where cases runs"),
    ],
)
def test_the_fullest_disk_of_a_city_s_platform_is_named(monkeypatch, free_gb, state, says):
    """The runbook sends to this command when `DiskFilling` comes, and the command may run on another machine."""

    def on_disk(name, free):
        monkeypatch.setattr(shutil, "disk_usage", lambda _: (420 * 10**9, (400 - free) * 10**9, free * 10**9))
        return ProcessStatus(name, json.loads(json.dumps(statusz.snapshot())))

    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    earlier_release, gone = status_of("rating"), ProcessStatus("notify", None)
    (found,) = _about_disk([on_disk("gateway", 300), on_disk("cases", free_gb), earlier_release, gone])
    assert (found.state, found.to_line().says) == (state, says)
    assert not list(_about_disk([earlier_release, gone]))


def poll_server(status_code, content):
    server = JsonServer(lambda *_: (status_code, content))
    try:
        (status,) = process_status.poll_local({"cases": int(server.url.rpartition(":")[2])})
    finally:
        server.stop()
    return status


@pytest.mark.parametrize("response", [(200, {"status": "ok"}), (200, b"<html>"), (500, {"process": "cases"})])
def test_another_program_at_the_port_of_a_process_is_no_response(response):
    assert poll_server(*response).status is None


def test_a_clock_is_compared_with_the_time_of_its_response(monkeypatch):
    then = NOW - timedelta(minutes=1)
    monkeypatch.setattr(process_status, "datetime", SimpleNamespace(now=lambda _: then))
    status = poll_server(200, {"process": "cases", "now": then.isoformat()})
    assert status.status
    assert list(clock_skew.find([status])) == [], "other checks have taken a minute since"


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
    statuses = [status_of(name, now=there, clock_ahead=database) for name in ("cases", "notify", "rating")]
    statuses = [
        replace(each, requested=(at := datetime.fromisoformat(there) - timedelta(seconds=here), at))
        for each in statuses
    ]
    (found,) = clock_skew.find(statuses)
    assert (found.state, found.code, found.values["seconds"]) == (State.WRONG, code, max(here, database))
    assert "cases, notify, rating" in found.to_line("zh-Hans").says


def problems_with(monkeypatch, parts):
    """Return what `doctor` finds wrong on a platform whose processes all report these errors."""
    seen = {part: {"fault": error, "since": NOW.isoformat(), "at": NOW.isoformat()} for part, error in parts.items()}
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.setattr(
        process_status, "poll_all", lambda: [status_of(each.name, parts=seen) for each in topology.processes()]
    )
    for check in ("databases.check", "database_locks.find", "tables.find", "tables.load_logins", "certificates.find"):
        monkeypatch.setattr(f"cli.doctor.{check}", lambda *_: [])
    return [found for found in run_check(command._examine).health if found.state == State.WRONG]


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
def test_one_broker_failure_is_one_finding(monkeypatch, parts, cause):
    assert [found.values["fault"] for found in problems_with(monkeypatch, parts)] == [cause]


def test_effects_of_a_lock_or_a_down_process_are_not_reported_separately():
    def late(reader, dead=0):
        return Finding(State.WRONG, "queue-late", {"reader": reader, "dead": dead})

    causes = [
        Finding(State.WRONG, "database-locked", {"service": "cases"}),
        Finding(State.WRONG, "process-down", {"process": "notify"}),
        status_checks.failing_database("cases", "disk-full"),
        late("rating"),
        late("notify", dead=1),
    ]
    effects = [
        late("cases"),
        late("notify"),
        status_checks.failing_database("cases", "away"),
        Finding(State.UNSEEN, "stored-unseen"),
    ]
    assert root_causes.without_effects([*effects, *causes]) == causes


@pytest.mark.parametrize(
    ("cause", "explained"),
    [
        (Finding(State.WRONG, "process-down", {"process": "relay-cases"}), {"outbox-late"}),
        (Finding(State.WRONG, "process-down", {"process": "relay-rating"}), set()),
        (Finding(State.WRONG, "part-fails", {"part": "broker", "reporters": "cases, relay-cases"}), {"outbox-late"}),
        (Finding(State.WRONG, "part-fails", {"part": "broker", "reporters": "gateway"}), set()),
        (Finding(State.WRONG, "part-fails", {"part": "files", "fault": "disk-full"}), set()),
        (Finding(State.WRONG, "database-read-only", {"service": "cases"}), {"outbox-late", "events-unseen"}),
        (Finding(State.WRONG, "queue-dead-letters", {"reader": "cases", "dead": 1}), {"parked-late"}),
        (Finding(State.WRONG, "queue-dead-letters", {"reader": "notify", "dead": 1}), set()),
    ],
)
def test_late_events_are_reported_unless_their_own_cause_is(cause, explained):
    effects = [Finding(State.WRONG, code, {"service": "cases"}) for code in ("outbox-late", "parked-late")]
    effects.append(Finding(State.UNSEEN, "events-unseen", {"service": "cases"}))
    shown = root_causes.without_effects([cause, *effects])
    assert {effect.code for effect in effects if effect not in shown} == explained


def test_the_statuses_alone_tell_what_works_what_fails_and_what_is_unknown(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    works = {"fault": None, "since": NOW.isoformat(), "at": NOW.isoformat()}
    statuses = [
        status_of("identity", parts={"database": works, "upstream gone": works | {"fault": "slow"}}),
        status_of("cases", parts={"database": works | {"fault": "read-only"}, "files": None}),
    ]
    lines = by_name(status_checks.find(statuses, {}))
    assert [lines[f"database {name}"].state for name in ("identity", "cases", "notify")] == ["well", "wrong", "unseen"]
    assert "can read" in lines["database cases"].hurt
    assert lines["files"].code == status_checks.PART_UNUSED
    assert "upstream gone" not in lines
    assert "upstream gone" in by_name(status_checks.find(statuses)), "it is not known which logins exist"
    assert set(status_checks.READABLE_ERRORS) == {ERROR_CODES[READ_ONLY], ERROR_CODES[FULL], "standby-missing"}


@pytest.mark.parametrize(
    ("fault", "english", "chinese"),
    [
        ("refuses-connections", "it refuses connections", "拒绝连接"),
        ("SMTPConnectError", "it cannot be reached", "无法连接"),
        ("greeting 554", "greeting 554", "greeting 554"),
    ],
)
def test_a_common_fault_is_shown_in_words_and_keeps_its_code(fault, english, chinese):
    (found,) = status_checks.about_dependencies({"broker": [observation("cases", fault, 0)]})
    assert found.to_line().says.startswith(english)
    assert found.to_line("zh-Hans").says.startswith(chinese)
    assert found.to_line().values["fault"] == fault


def test_a_hanging_lookup_hides_only_its_own_process(monkeypatch):
    released = threading.Event()

    def resolve(name):
        if name == "cases":
            return ["127.0.0.1:1"]
        released.wait(60)
        return []

    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.setattr(process_status, "_resolve", resolve)
    monkeypatch.setattr(
        process_status, "_poll", lambda name, endpoint, _: status_of(name) if endpoint else ProcessStatus(name, None)
    )
    statuses = process_status.poll_all(1.5)
    released.set()
    assert [status.name for status in statuses if status.status] == ["cases"]
    assert len(statuses) == len(process_status.expected())


@pytest.mark.parametrize("language", ["zh-Hans", "zh-Hant"])
def test_every_dependency_has_a_chinese_name(language):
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
    error_codes = {dependency_health.BLOCKED, dependency_health.STANDBY_MISSING, dependency_health.WRONG_SCHEMA}
    parts = {*fixed, *named} - {dependency_health.DATABASE} - error_codes
    assert [part for part in parts if status_checks._about_dependency(part, []).to_line(language).what.isascii()] == []


def test_a_missing_decoder_or_sandbox_is_named_with_what_to_install(monkeypatch):
    def refuse(*_arguments):
        raise OSError

    monkeypatch.setattr(upload_decoding, "landlock_abi_version", refuse)
    monkeypatch.setattr("ctypes.CDLL", refuse)
    lines = by_name(upload_decoding.find())
    assert "libheif1" in lines["HEIC photos"].next
    assert "Linux 5.13" in lines["Landlock"].next
    assert "libseccomp2" in lines["seccomp"].next


def test_a_libheif_without_its_codec_is_named_with_the_plugin_to_install(monkeypatch):
    library = SimpleNamespace(heif_have_decoder_for_format=lambda _format: 0)
    monkeypatch.setattr("chassis.util.libheif.load", lambda: library)
    assert "libheif-plugin-libde265" in by_name(upload_decoding.find())["HEIC photos"].next
