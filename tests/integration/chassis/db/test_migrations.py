"""Databases are created and migrated, also by several processes at once, and after an interruption."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from typing import Any

import psycopg2
import pytest

from chassis import migrate as migrating
from chassis import tables
from chassis.migrate import migrate
from chassis.util import startup_wait
from cli.local.platform import Platform
from onehall.contracts.topology import SERVICES
from tests.harness.schema_snapshots import dump_schema
from tests.harness.variants import long
from tests.support.servers.old_schemas import empty_database

Empty = Callable[[str], str]


@pytest.fixture
def empty(servers: Platform, monkeypatch: pytest.MonkeyPatch) -> Iterator[Empty]:
    """Makes a new, empty database, which the migrations of a service then use. Returns its URL."""

    def make(service: str) -> str:
        url = made.enter_context(empty_database(servers))
        monkeypatch.setenv(f"ONEHALL_{service.upper()}_DATABASE_URL", url)
        return url

    with ExitStack() as made:
        yield make


def run_sql(url: str, statement: str) -> Any:
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement)
        return cursor.fetchall() if cursor.description else None


@pytest.mark.slow
def test_concurrent_migrations_are_serialized_and_every_index_is_valid(empty: Empty) -> None:
    url = empty("cases")
    with ThreadPoolExecutor(2) as pool:
        list(pool.map(migrate, ["cases", "cases"]))
    counted = "SELECT count(*) FILTER (WHERE indisvalid) > 0, count(*) FILTER (WHERE NOT indisvalid) FROM pg_index"
    assert run_sql(url, counted) == [(True, 0)]
    assert run_sql(url, "SELECT to_regclass('cases_filtered') IS NOT NULL") == [(True,)]


@pytest.mark.parametrize("service", SERVICES)
def test_the_schema_snapshot_matches_the_migrations(
    service: str, empty: Empty, monkeypatch: pytest.MonkeyPatch
) -> None:
    migrated, new = empty(service), empty(service)
    migrating.create(service)
    monkeypatch.setenv(f"ONEHALL_{service.upper()}_DATABASE_URL", migrated)
    migrating.upgrade(service)
    assert dump_schema(new) == dump_schema(migrated), "run `python -m tests.harness.schema_snapshots`"


def test_a_database_whose_first_migration_was_interrupted_is_created(empty: Empty) -> None:
    url = empty("notify")
    run_sql(url, "CREATE TABLE alembic_version (version_num varchar(32) PRIMARY KEY)")
    migrate("notify")
    assert run_sql(url, "SELECT count(*) FROM deliveries") == [(0,)]


def test_the_tables_are_in_the_schema_that_the_role_has_chosen(empty: Empty) -> None:
    url = empty("rating")
    run_sql(url, "CREATE SCHEMA city; ALTER ROLE CURRENT_USER SET search_path = city")
    migrate("rating")
    assert run_sql(url, "SELECT DISTINCT schemaname FROM pg_tables WHERE schemaname IN ('public', 'city')") == [
        ("city",)
    ]


class Killed(Exception):
    """The process that migrates has ended in the middle of a migration."""


@pytest.mark.slow
@pytest.mark.parametrize("service", [name if name == "notify" else long(name) for name in SERVICES])
def test_a_migration_resumes_wherever_it_was_interrupted(
    service: str, empty: Empty, monkeypatch: pytest.MonkeyPatch
) -> None:
    """The statements before an index is built are already committed then, and run again at the next attempt. Each index
    is interrupted twice: before it is built, and when it is there."""
    build, steps = tables.build_index, set()

    def build_or_die(op: tables.Operations, name: str, definition: str) -> None:
        for step in ("before", "after"):
            if (name, step) not in steps:
                steps.add((name, step))
                raise Killed
            if step == "before":
                build(op, name, definition)

    empty(service)
    migrate(service)
    whole = schema(service)
    empty(service)
    monkeypatch.setattr(migrating, "create", lambda service: None)
    monkeypatch.setattr(tables, "build_index", build_or_die)
    attempts = 0
    while True:
        attempts += 1
        try:
            migrate(service)
            break
        except Killed:
            assert attempts <= len(steps)
    assert attempts > 1
    assert schema(service) == whole


COLUMNS = """
SELECT table_name, column_name, data_type, is_nullable, column_default FROM information_schema.columns
WHERE table_schema = 'public' ORDER BY 1, 2
"""
CONSTRAINTS = """
SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid) FROM pg_constraint
WHERE connamespace = 'public'::regnamespace ORDER BY 1, 2
"""
INDEXES = "SELECT indexname, indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1"


def schema(service: str) -> list[Any]:
    return [run_sql(migrating.database_url(service), part) for part in (COLUMNS, CONSTRAINTS, INDEXES)]


@pytest.mark.parametrize(
    ("change", "advice"),
    [
        ("UPDATE alembic_version SET version_num = '0004'", "earlier release.*`onehall upgrade`"),
        ("UPDATE alembic_version SET version_num = '9999'", "later release.*restore the backup"),
        ("INSERT INTO conversions (name) VALUES ('upgrade')", "`onehall upgrade` again"),
    ],
    ids=["earlier", "later", "pending"],
)
def test_the_job_refuses_a_database_of_another_release_and_creates_no_other(
    change: str, advice: str, empty: Empty, monkeypatch: pytest.MonkeyPatch
) -> None:
    rating, notify = empty("rating"), empty("notify")
    migrate("notify")
    run_sql(notify, change)
    monkeypatch.setattr("sys.argv", ["chassis.migrate", "rating", "notify"])
    with pytest.raises(SystemExit, match=advice):
        migrating.main()
    assert run_sql(rating, "SELECT to_regclass('alembic_version')") == [(None,)]


def test_the_job_continues_a_creation_that_crashed_between_two_databases(
    empty: Empty, monkeypatch: pytest.MonkeyPatch
) -> None:
    rating, _ = empty("rating"), empty("notify")
    migrate("notify")
    monkeypatch.setattr("sys.argv", ["chassis.migrate", "notify", "rating"])
    migrating.main()
    assert run_sql(rating, "SELECT count(*) FROM conversions") == [(0,)]


def test_the_job_waits_for_a_database_server_that_starts_later(
    empty: Empty, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    url = empty("notify")
    monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", "postgresql://notify@127.0.0.1:1/notify")
    monkeypatch.setattr(startup_wait, "sleep", lambda _: monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", url))
    monkeypatch.setattr("sys.argv", ["chassis.migrate", "--wait", "notify"])
    migrating.main()
    output = capsys.readouterr()
    assert "waiting up to 300 s, because the database of notify accepts no connection" in output.err
    assert output.out == "notify: up to date\n"


def test_the_job_does_not_wait_for_a_wrong_password(empty: Empty, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ONEHALL_NOTIFY_DATABASE_URL", f"{empty('notify')}?password=mistyped")
    monkeypatch.setattr(startup_wait, "sleep", lambda _: pytest.fail("it waits"))
    monkeypatch.setattr("sys.argv", ["chassis.migrate", "--wait", "notify"])
    with pytest.raises(SystemExit, match="password authentication failed") as exited:
        migrating.main()
    assert "mistyped" not in str(exited.value)
