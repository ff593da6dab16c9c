"""`onehall doctor` names a forgotten lock in a real database, with the statement that ends it."""

from __future__ import annotations

import os
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
import pytest

from chassis.diagnostics import process_status
from chassis.diagnostics.findings import State
from cli.doctor import command, database_locks
from cli.local import database
from cli.local.platform import Platform
from tests.support.diagnostics import run_check
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.slow

SETTING = "ONEHALL_CASES_DATABASE_URL"


@pytest.fixture
def url(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> str:
    for name, value in servers.environment.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(database_locks, "LASTS_SECONDS", 0.0)
    return servers.environment[SETTING]


def test_a_locked_table_is_the_one_finding_and_names_its_holder(url: str, monkeypatch: pytest.MonkeyPatch) -> None:
    # only the servers run here
    monkeypatch.setattr(process_status, "poll_all", lambda: None)
    monkeypatch.setattr(command, "SHORT_SECONDS", 1.2)
    with closing(psycopg2.connect(url, application_name="psql")) as forgotten:
        forgotten.cursor().execute("LOCK TABLE cases")
        found = run_check(command._examine).health
        pid = forgotten.info.backend_pid
    (finding,) = (each for each in found if each.state == State.WRONG)
    assert "stored-unseen" not in [each.code for each in found]
    assert [finding.values[name] for name in ("service", "pid", "program", "tables")] == ["cases", pid, "psql", "cases"]
    assert finding.values["waiting"] == 0, "the command itself does not count"
    assert f"{SETTING}=" in str(finding.next)
    assert f"pg_terminate_backend({pid})" in str(finding.next)
    wait_until("the lock is gone", lambda: not run_check(database_locks.find))


def test_the_advice_ends_a_row_lock_of_another_role(servers: Platform, url: str) -> None:
    password, name = servers.secret["database"], psycopg2.extensions.parse_dsn(url)["dbname"]
    lock = "SELECT FROM alembic_version FOR UPDATE"

    def wait_for_the_row() -> None:
        with closing(psycopg2.connect(url)) as waiting:
            waiting.cursor().execute(lock)

    with ThreadPoolExecutor() as pool, closing(database.connect(servers.ports["database"], password, name)) as holder:
        holder.autocommit = False
        holder.cursor().execute(lock)
        waiter = pool.submit(wait_for_the_row)
        (finding,) = wait_until("the lock is found", lambda: run_check(database_locks.find))
        assert (finding.values["waiting"], finding.values["tables"]) == (1, None)
        assert "the role postgres or a superuser" in finding.to_line().says
        path = f"{database.binary('psql').parent}:{os.environ['PATH']}"
        subprocess.run(["sh", "-c", str(finding.next)], env={"PATH": path, "PGPASSWORD": password}, check=True)
        waiter.result()
