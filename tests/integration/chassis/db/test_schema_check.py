"""No process and no command works on a database that lacks exactly its schema, or has a pending conversion."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing

import psycopg2
import pytest

from chassis.db import postgres, schema_check
from chassis.db.database import Database
from cli.local.platform import Platform
from onehall.contracts.errors import ServiceUnavailable
from onehall.contracts.topology import Process, processes
from tests.harness.variants import long
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command
from tests.support.servers.old_schemas import new_database

EARLIER = "UPDATE alembic_version SET version_num = '0001'"
LATER = "UPDATE alembic_version SET version_num = '9999'"
PENDING = "INSERT INTO conversions (name) VALUES ('some-conversion')"
WITH_DATABASE = [process for process in processes() if process.database]


@pytest.fixture
def notify(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> Iterator[str]:
    with new_database(servers, "notify") as url:
        monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", url)
        yield url


def run_sql(url: str, statement: str) -> None:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)


@pytest.mark.slow
@pytest.mark.parametrize(
    "process", [each if each.name == "notify" else long(each) for each in WITH_DATABASE], ids=lambda each: each.name
)
def test_a_process_ends_at_its_start_and_names_the_command(process: Process, servers: Platform) -> None:
    with new_database(servers, str(process.database)) as url:
        run_sql(url, EARLIER)
        environment = os.environ | servers.environment | {f"ONEHALL_{process.database}_DATABASE_URL".upper(): url}
        command = [sys.executable, "-m", *process.arguments]
        done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=60)
    assert done.returncode == 1
    assert f"the database of {process.database} belongs to an earlier release" in done.stderr
    assert "`onehall upgrade`" in done.stderr


def test_a_process_that_has_started_without_its_database_waits_for_the_end_of_the_upgrade(notify: str) -> None:
    run_sql(notify, PENDING)
    database = Database(notify)
    with schema_check.enforced():
        with pytest.raises(ServiceUnavailable), database.transaction():
            pass
        with pytest.raises(psycopg2.OperationalError, match="`onehall upgrade` again"):
            postgres.connect(notify, "onehall-test")
        run_sql(notify, "UPDATE conversions SET finished_at = now()")
        assert database.is_reachable()
    database.dispose()


@pytest.mark.parametrize(
    ("change", "advice"),
    [(EARLIER, "and run `onehall upgrade`"), (LATER, "restore the backup"), (PENDING, "run `onehall upgrade` again")],
    ids=["earlier", "later", "pending"],
)
def test_a_command_says_what_to_do(change: str, advice: str, notify: str, servers: Platform) -> None:
    run_sql(notify, change)
    code, _, errors = call_command(
        servers.environment | {"ONEHALL_NOTIFY_DATABASE_URL": notify}, "delivery", "list", "--failed"
    )
    assert (code, advice in errors) == (2, True), errors


@pytest.mark.slow
def test_the_doctor_names_the_command(notify: str, servers: Platform) -> None:
    run_sql(notify, EARLIER)
    _, output, _ = call_command(servers.environment | {"ONEHALL_NOTIFY_DATABASE_URL": notify}, "doctor", "--json")
    (line,) = (line for line in json.loads(output)["lines"] if line["what"] == "database notify")
    assert (line["state"], line["next"].endswith("onehall upgrade --check")) == ("wrong", True)
