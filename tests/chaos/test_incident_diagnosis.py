"""Incident diagnosis: each fault is injected and examined as an operator would, with `onehall` alone. It is reported,
with who is affected and the next step, and leaves the output soon after its cause."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

import httpx2
import psycopg2
import pytest

from chassis.diagnostics import status_checks
from cli.local.platform import Platform
from cli.local.state import ROOT
from tests.chaos.support.faults import locked_out_of_broker, memory_alarm, pids, stopped
from tests.chaos.support.ports import OWN_PORT
from tests.support.factories.demo_users import People
from tests.support.fakes.smtp import Controller
from tests.support.servers.command_line import call_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import SLOW, wait_until
from tests.support.servers.read_only_database import all_sessions_read_only

pytestmark = pytest.mark.long


def run_json(platform: Platform, *arguments: str) -> tuple[int, dict[str, dict[str, Any]]]:
    """The exit code, and the lines by what they are about."""
    code, out, err = call_command(platform.environment, *arguments, "--json")
    assert out, err
    return code, {line["what"]: line for line in json.loads(out)["lines"]}


def problems(platform: Platform) -> dict[str, dict[str, Any]]:
    code, lines = run_json(platform, "doctor")
    found = {what: line for what, line in lines.items() if line["state"] == "wrong"}
    assert (code == 1) == bool(found)
    return found


def require_reported(platform: Platform, *expected: str) -> dict[str, dict[str, Any]]:
    """Wait until `doctor` names these, each with who is affected and the next command."""

    def reported() -> dict[str, dict[str, Any]] | None:
        found = problems(platform)
        return found if set(expected) <= found.keys() else None

    found = wait_until(f"`onehall doctor` names {', '.join(expected)}", reported)
    assert all(found[what]["hurt"] and found[what]["next"] for what in expected)
    return found


def require_healthy(platform: Platform) -> None:
    wait_until("`onehall doctor` finds nothing wrong", lambda: not problems(platform))


def test_doctor_reports_a_process_that_is_down(platform: Platform, people: People) -> None:
    people.file_until_answered()
    require_healthy(platform)
    with stopped(platform, "rating"):
        assert "rate" in require_reported(platform, "rating")["rating"]["hurt"]
    require_healthy(platform)


def test_status_lists_a_process_that_has_crashed(platform: Platform, people: People) -> None:
    victim = platform.pids("notify")[0]
    os.kill(victim, signal.SIGKILL)
    wait_until("supervisor has started it again", lambda: victim not in platform.pids("notify"))
    platform.start("notify")
    status = [sys.executable, "-m", "cli.local", "status", "--state", str(platform.state.folder)]
    done = subprocess.run(status, cwd=ROOT, capture_output=True, text=True, check=False)
    assert "ended by itself: notify" in done.stderr
    assert "ended by itself" not in done.stdout, "programs read the rows alone"


def test_doctor_reports_a_broker_outage(platform: Platform, people: People) -> None:
    before = pids(platform)
    with stopped(platform, "broker"):
        number = wait_until("the gateway has noticed", lambda: people.file().json().get("number"))
        assert require_reported(platform, "broker")["broker"]["since"]
        code, lines = run_json(platform, "events", "queues")
        assert (code, lines["outbox of cases"]["waiting"] > 0) == (2, True)
        assert run_json(platform, "case", "show", number)[1]["1 case.submitted"]["says"].startswith("not published yet")
    require_healthy(platform)
    wait_until("all have heard of the case", lambda: has_arrived(platform, number))
    assert pids(platform) == before


def test_doctor_reports_a_service_whose_password_the_broker_refuses(platform: Platform, people: People) -> None:
    with locked_out_of_broker(platform, "rating"):
        assert require_reported(platform, "broker")["broker"]["values"]["reporters"] == "rating"
    require_healthy(platform)


def test_doctor_reports_a_memory_alarm_of_an_idle_broker(platform: Platform, people: People) -> None:
    people.file_until_answered()
    require_healthy(platform)
    with memory_alarm(platform):
        found = require_reported(platform, "broker's memory and disk")["broker's memory and disk"]
        assert list(problems(platform)) == ["broker's memory and disk"]
        assert found["says"].startswith("it has raised a memory alarm")
        assert found["values"]["fault"] == "memory-alarm"
    require_healthy(platform)


def has_arrived(platform: Platform, number: str) -> bool:
    code, lines = run_json(platform, "case", "show", number)
    heard = lines["1 case.submitted"].get("subscribers", {})
    return code == 0 and heard.get("notify") == heard.get("rating") == "done" and "by mail" in lines


def test_doctor_reports_read_only_databases(platform: Platform, people: People) -> None:
    with all_sessions_read_only(platform):
        found = require_reported(platform, "database cases", "database identity")
        message = "it is read-only, because default_transaction_read_only of the configuration file is on"
        assert found["database cases"]["says"] == message
        assert "can read" in found["database cases"]["hurt"]
        code, _, err = call_command(platform.environment, "client", "disable", "rp-test")
        assert (code, "read-only" in err) == (2, True)
    require_healthy(platform)


@pytest.mark.parametrize("statement", ["LOCK TABLE cases", "SELECT FROM cases WHERE number = %s FOR UPDATE"])
def test_doctor_reports_a_forgotten_lock_and_how_to_end_it(platform: Platform, people: People, statement: str) -> None:
    number = people.file_until_answered()
    url = platform.environment["ONEHALL_CASES_DATABASE_URL"]
    with ThreadPoolExecutor() as pool, closing(psycopg2.connect(url, application_name="psql")) as forgotten:
        with forgotten.cursor() as cursor:
            cursor.execute(statement, [number] if "%s" in statement else None)
        acting = pool.submit(people.act, "citizen", number, "withdraw")
        found = require_reported(platform, "lock in database cases")["lock in database cases"]
        assert list(problems(platform)) == ["lock in database cases"]
        assert found["values"]["pid"] == forgotten.info.backend_pid
        assert found["since"]
        assert "psql" in found["says"]
        assert not {number, "SELECT FROM", "LOCK TABLE"} & set(json.dumps(found).split()), "no query is shown"
        (ending,) = re.findall(r'"(SELECT pg_terminate_backend[^"]+)"', found["next"])
        with closing(psycopg2.connect(url)) as operator, operator.cursor() as cursor:
            cursor.execute(ending)
        assert acting.result().status_code in {httpx2.codes.OK, httpx2.codes.SERVICE_UNAVAILABLE}
    people.file_until_answered()
    require_healthy(platform)


class Refusing:
    """A mail server that rejects our greeting."""

    async def handle_EHLO(  # noqa: N802
        self, _server: Any, _session: Any, _envelope: Any, _hostname: str, _responses: list[str]
    ) -> list[str]:
        return ["554 your address is on a list"]

    async def handle_HELO(self, _server: Any, _session: Any, _envelope: Any, _hostname: str) -> str:  # noqa: N802
        return "554 your address is on a list"


@pytest.fixture
def refusing_mail_server(platform: Platform) -> Iterator[None]:
    """In the place of the platform's own."""
    with stopped(platform, "stand-ins"):
        server = Controller(Refusing(), hostname="127.0.0.1", port=platform.ports["smtp"], ready_timeout=SLOW)
        server.start()
        try:
            yield
        finally:
            server.stop()


@pytest.mark.usefixtures("refusing_mail_server")
def test_doctor_reports_a_mail_server_that_refuses_us(platform: Platform, people: People) -> None:
    people.file_until_answered()
    found = require_reported(platform, "mail server")["mail server"]
    assert found["is_theirs"]
    assert "554" in found["says"]


def fill(path: Path) -> None:
    with path.open("wb", buffering=0) as file, suppress(OSError):
        while True:
            file.write(bytes(1 << 20))


@pytest.mark.skipif(os.getuid() != 0, reason="only root may mount a small disk")
def test_doctor_reports_a_full_disk_until_it_has_room_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(status_checks, "MIN_FREE_BYTES", 100_000_000)
    subprocess.run(["mount", "-t", "tmpfs", "-o", "size=700m", "tmpfs", tmp_path], check=True)
    try:
        with fresh(tmp_path / "state", OWN_PORT) as small:
            small.up()
            require_healthy(small)
            fill(tmp_path / "filling")
            assert "0.0 GB free" in require_reported(small, "disk")["disk"]["says"]
            code, _, err = call_command(small.environment, "client", "disable", "rp-test")
            assert (code, "disk" in err, "is the platform running" in err) == (2, True, False)
            (tmp_path / "filling").unlink()
            require_healthy(small)
    finally:
        subprocess.run(["umount", "--lazy", tmp_path], check=True)
