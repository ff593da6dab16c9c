"""The age of the last good backup is unknown until it is reported. Two days without one are a fault."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from datetime import timedelta

import psycopg2
import pytest
from prometheus_client import REGISTRY

from chassis.db.database import Database
from chassis.diagnostics.findings import State
from chassis.util import clock
from cli.common.backup_report import record_backup
from cli.local.platform import Platform
from services.cases.diagnostics import backup_age
from tests.support.servers.command_line import call_command
from tests.support.servers.old_schemas import new_database


@pytest.fixture(scope="module")
def url(servers: Platform) -> Iterator[str]:
    with new_database(servers, "cases") as created:
        yield created


@pytest.fixture
def database(url: str, monkeypatch: pytest.MonkeyPatch) -> Iterator[Database]:
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    backup_age.age_seconds.clear()
    backup_age.missing_seconds.set(0)
    opened = Database(url, pool_size=1)
    with opened.transaction() as session:
        session.exec_driver_sql("DELETE FROM last_backup")
        session.exec_driver_sql("DELETE FROM changes; DELETE FROM finished_releases")
        session.exec_driver_sql("INSERT INTO finished_releases (version) VALUES ('0.9.0')")
    yield opened
    opened.dispose()


def inspect(database: Database) -> tuple[list[tuple[State, str]], int | None]:
    """Return the findings, and the metric in hours."""
    with database.transaction() as session:
        backup_age.measure(session)
        found = [(finding.state, finding.to_line().says) for finding in backup_age.find(session)]
    seconds = REGISTRY.get_sample_value("onehall_backup_age_seconds", {"service": "cases"})
    return found, None if seconds is None else round(seconds / 3600)


def record(database: Database, hours_ago: int, options: str = "") -> bool:
    with closing(psycopg2.connect(database.url, options=options)) as connection:
        return record_backup(connection, clock.now() - timedelta(hours=hours_ago))


def test_the_age_is_that_of_the_newest_reported_backup(database: Database) -> None:
    assert inspect(database) == ([(State.NOTE, "the age of the last backup is unknown: none was reported")], None)
    assert record(database, 49)
    assert inspect(database) == ([(State.WRONG, "the last good backup is 2 d old")], 49)
    assert record(database, 47)
    assert record(database, 100)
    assert inspect(database) == ([(State.WELL, "the last good backup is 47 h old")], 47)


def backdate_installation(database: Database, hours: int) -> None:
    with database.transaction() as session:
        session.exec_driver_sql("UPDATE finished_releases SET finished_at = now() - %s", (timedelta(hours=hours),))


def hours_missing() -> int | None:
    seconds = REGISTRY.get_sample_value("onehall_backup_missing_seconds")
    return None if seconds is None else round(seconds / 3600)


def test_a_backup_that_never_succeeds_is_a_fault_after_two_days(database: Database) -> None:
    backdate_installation(database, 47)
    assert [state for state, _ in inspect(database)[0]] == [State.NOTE]
    assert hours_missing() == 47
    backdate_installation(database, 49)
    assert inspect(database) == ([(State.WRONG, "no good backup was reported in the 2 d since the installation")], None)
    assert hours_missing() == 49
    assert record(database, 1)
    assert inspect(database) == ([(State.WELL, "the last good backup is 60 min old")], 1)
    assert hours_missing() == 0


def test_a_platform_that_has_never_finished_an_upgrade_counts_from_its_first_change(database: Database) -> None:
    with database.transaction() as session:
        session.exec_driver_sql(
            "DELETE FROM finished_releases;"
            " INSERT INTO changes (at, kind, name, what) VALUES (now() - interval '3 days', 'commit', 'cases', '')"
        )
    assert [state for state, _ in inspect(database)[0]] == [State.WRONG]


def test_the_demo_has_neither_fault_nor_alert(database: Database, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ONEHALL_DEMO", "on")
    backdate_installation(database, 100)
    assert inspect(database) == ([], None)
    assert hours_missing() == 0
    record(database, 100)
    assert inspect(database) == ([(State.NOTE, "the last good backup is 4 d old")], None)


def test_a_read_only_database_does_not_fail_the_backup(database: Database) -> None:
    assert not record(database, 1, "-c default_transaction_read_only=on")


def test_another_tool_reports_with_one_command(database: Database, servers: Platform) -> None:
    environment = servers.environment | {"ONEHALL_CASES_DATABASE_URL": database.url}
    for wrong in ("2999-01-01T00:00:00Z", "yesterday"):
        code, _, errors = call_command(environment, "report-backup", "--at", wrong)
        assert (code, "--at" in errors, inspect(database)[1]) == (2, True, None)
    earlier = (clock.now() - timedelta(hours=5)).isoformat(timespec="seconds")
    assert call_command(environment, "report-backup", "--at", earlier)[0] == 0
    assert inspect(database)[1] == 5
    assert call_command(environment, "report-backup")[0] == 0
    assert inspect(database)[1] == 0
