"""Data import: ten thousand running cases of a legacy system are taken over, and the command is killed half way."""

from __future__ import annotations

import csv
import io
import re
import subprocess
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path

import psycopg2
import psycopg2.extras
import pytest

from cli.local.platform import Platform
from tests.chaos.support.ports import OWN_PORT
from tests.conftest import STATE
from tests.support.checks.ledger import Ledger
from tests.support.factories.demo_users import People
from tests.support.factories.legacy_exports import TABLES, LegacySystem, when
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import kill, running, wait_until

CASES = 10_000
TIMEOUT = 1_800
MAX_MEGABYTES = 300

pytestmark = [pytest.mark.long, pytest.mark.timeout(2 * TIMEOUT)]


def invented() -> LegacySystem:
    """Return a system whose cases were filed in the last 100 days, so most of them are overdue."""
    system = LegacySystem(now=datetime.now(UTC))
    for count in range(CASES):
        number, days = f"GA-{count:06}", 1 + count % 100
        system.add(number, days=days, task_code="residence-permit", applyer_name="刘䶮")
        at = when(system.now - timedelta(days=days))
        step = {"process_name": "审查", "handle_explain": '已核对"原件",\n待复核', "event_start_time": at}
        system.put("up_pro_process", {"project_no": number, "handle_user_name": "王建国"} | step)
        system.put("up_pro_material", {"project_no": number, "material_name": "身份证"})
    return system


def export(system: LegacySystem, platform: Platform, folder: Path) -> list[str]:
    """Let PostgreSQL write the tables of the system in GB 18030, and return the paths of the files."""
    with closing(psycopg2.connect(platform.environment["ONEHALL_CASES_DATABASE_URL"])) as connection:
        cursor = connection.cursor()
        for table, columns in TABLES.items():
            cursor.execute(f"CREATE TEMPORARY TABLE {table} ({', '.join(f'{name} text' for name in columns)})")
            rows = [[row.get(name) for name in columns] for row in system.tables[table]]
            psycopg2.extras.execute_values(cursor, f"INSERT INTO {table} VALUES %s", rows)  # noqa: S608
            with (folder / f"{table}.csv").open("wb") as file:
                cursor.copy_expert(f"COPY {table} TO STDOUT (FORMAT csv, HEADER, ENCODING 'GB18030')", file)
    return [str(folder / f"{table}.csv") for table in TABLES]


def peak_megabytes_of(process: subprocess.Popen[bytes]) -> float:
    """Wait until the process has succeeded, and return its peak memory.

    `ru_maxrss` cannot tell this: on Linux a child inherits it from its parent, and after other tests pytest itself has
    used more than the limit.
    """
    kilobytes = [0]

    def has_ended() -> bool:
        # the file is there until `poll` has reaped the process, but loses this line when the process exits
        status = Path(f"/proc/{process.pid}/status").read_text()
        kilobytes.extend(map(int, re.findall(r"VmHWM:\s*(\d+)", status)))
        return process.poll() is not None

    wait_until("the command ends", has_ended, TIMEOUT)
    assert process.returncode == 0
    return max(kilobytes) / 1_000


def test_a_killed_import_resumes_and_notifies_nobody_of_the_past(tmp_path: Path) -> None:
    with fresh(STATE / "test-taking-over", OWN_PORT) as platform:
        platform.up()
        ledger = Ledger(platform, {})
        command = ["cli", "case", "take-over", *export(invented(), platform, tmp_path)]

        def imported() -> dict[str, str]:
            return dict(ledger.query("cases", "SELECT reference, number FROM case_references"))

        def count_cases() -> int:
            return ledger.query("cases", "SELECT count(*) FROM cases")[0][0]

        with (tmp_path / "first.csv").open("wb") as output, running(command, platform.environment, output) as first:
            wait_until(
                "half of them are here", lambda: count_cases() >= CASES // 2 or first.poll() is not None, TIMEOUT
            )
            kill(first)
        before = imported()
        assert CASES // 2 <= len(before) < CASES

        with (tmp_path / "numbers.csv").open("wb") as output, running(command, platform.environment, output) as second:
            megabytes = peak_megabytes_of(second)
        assert 0 < megabytes <= MAX_MEGABYTES

        rows = csv.DictReader(io.StringIO((tmp_path / "numbers.csv").read_text("utf-8-sig")))
        listed = {row["former_number"].strip(): row["number"].strip() for row in rows}
        assert listed == imported()
        assert before.items() <= listed.items()
        assert len(set(listed.values())) == count_cases() == CASES

        wait_until("all events are handled", lambda: not ledger.lost("notify", listed.values()), TIMEOUT)
        types = ledger.query("cases", r"SELECT DISTINCT substring(routing_key FROM '^[^.]+\.[^.]+') FROM outbox")
        # `cases` announces the city whenever it starts, and the demo begins with one offer
        assert sorted(types) == [("city.announced",), ("offer.made",), ("work.taken-over",)]
        assert ledger.query("cases", "SELECT count(*) FROM outbox WHERE routing_key ^@ 'offer.'") == [(1,)]
        notified = ledger.query("notify", "SELECT recipient FROM messages UNION SELECT recipient FROM deliveries")
        assert not set(notified) & set(ledger.query("cases", "SELECT applicant FROM cases"))
        assert ledger.query("notify", "SELECT DISTINCT event FROM messages WHERE number IS NOT NULL") == []
        assert ledger.dead_letters() == 0

        people = People(platform)
        for legacy_number in list(listed)[:: CASES // 50]:
            found = (
                people.sign_in("officer").get("/api/v1/cases", params={"q": legacy_number}).raise_for_status().json()
            )
            assert [each["number"] for each in found["items"]] == [listed[legacy_number]]
        people.leave()
