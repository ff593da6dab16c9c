"""`onehall upgrade` converts the databases of an earlier release. A refusal changes nothing, and after a crash in any
step a second run gives the same data."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from pkgutil import resolve_name
from typing import Any

import psycopg2
import pytest
from sqlalchemy import text

from chassis.crypto.key_ids import KINDS, key_id, variable_of
from chassis.db.database import Session
from cli.local.environment import key_variables
from cli.local.platform import Platform
from cli.upgrade import runner
from cli.upgrade.conversion import BATCH_SIZE, Batch, Conversion
from cli.upgrade.exclusive_access import exclusive_access
from onehall.contracts.release import VERSION
from onehall.contracts.topology import SERVICES
from tests.released.release_data import restore
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.old_schemas import empty_database, new_database

pytestmark = pytest.mark.slow

WITH_PLAIN_TEXT = ROOT / "tests/released/0.7"
WITH_KEY_IDS = ROOT / "tests/released/0.9"
WRONG_KEY = "W" * 42 + "A"

STEPS = [
    "cli.upgrade.steps.begin",
    "chassis.migrate.upgrade",
    "cli.upgrade.runner._advance",
    "cli.upgrade.runner._commit_batch",
    "cli.upgrade.steps.run_conversions",
    "cli.upgrade.steps.rewrite_marked_tables",
    "cli.upgrade.steps.publish_catalogue",
    "cli.upgrade.steps.note_change",
]
"""The upgrade is killed when the first call of such a function has returned. Two of them are within a transaction."""

KILLED_AFTER = """
import os, pkgutil, signal, sys
from cli.__main__ import dispatch

module, _, name = sys.argv.pop().rpartition(".")
step = pkgutil.resolve_name(f"{module}.{name}")

def step_and_die(*arguments):
    step(*arguments)
    os.kill(os.getpid(), signal.SIGKILL)

setattr(pkgutil.resolve_name(module), name, step_and_die)
dispatch()
"""

# times, random ids and ciphertexts differ from run to run, and a rollback leaves a gap in the ids of `changes`
STABLE_COLUMNS = """
    SELECT table_name, string_agg(
        CASE WHEN data_type IN ('bytea', 'uuid', 'timestamp with time zone') OR column_name = 'body'
        THEN quote_ident(column_name) || ' IS NULL' ELSE quote_ident(column_name) END, ', ' ORDER BY column_name)
    FROM information_schema.columns
    WHERE table_schema = 'public' AND (table_name, column_name) <> ('changes', 'id') GROUP BY table_name
"""


@dataclass(frozen=True)
class City:
    """Four databases that a test has to itself."""

    urls: dict[str, str]
    settings: dict[str, str]

    @property
    def environment(self) -> dict[str, str]:
        return self.settings | {f"ONEHALL_{service.upper()}_DATABASE_URL": url for service, url in self.urls.items()}

    def upgrade(self, *options: str) -> str:
        return run_command(self.environment, "upgrade", *options)

    def refuse(self, *options: str, **settings: str) -> str:
        code, _, errors = call_command(self.environment | settings, "upgrade", *options)
        assert code != 0
        return errors

    @property
    def status(self) -> str:
        return self.upgrade("--status").strip()

    def sql(self, statement: str, service: str = "cases") -> Any:
        with closing(psycopg2.connect(self.urls[service])) as connection, connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else None

    def read_data(self) -> dict[str, list[str]]:
        data = {}
        for service, url in self.urls.items():
            with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
                cursor.execute(STABLE_COLUMNS)
                for table, columns in cursor.fetchall():
                    cursor.execute(f"SELECT CAST(ROW({columns}) AS text) FROM {table} ORDER BY 1")  # noqa: S608
                    data[f"{service}.{table}"] = cursor.fetchall()
        return data


@contextmanager
def restore_old_city(servers: Platform, saved: Path = WITH_PLAIN_TEXT) -> Iterator[City]:
    keys = servers.secret | json.loads((saved / "keys.json").read_text())
    settings = servers.environment | key_variables(keys) | {"ONEHALL_FILES_URL": f"file://{saved / 'files'}"}
    with ExitStack() as stack:
        urls = {service: stack.enter_context(empty_database(servers)) for service in SERVICES}
        for service, url in urls.items():
            restore(url, saved / f"{service}.sql.xz")
        yield City(urls, settings)


@pytest.fixture
def old(servers: Platform) -> Iterator[City]:
    with restore_old_city(servers) as city:
        yield city


@pytest.fixture
def new(servers: Platform) -> Iterator[City]:
    with ExitStack() as stack:
        urls = {service: stack.enter_context(new_database(servers, service)) for service in SERVICES}
        yield City(urls, servers.environment)


@pytest.fixture(scope="module")
def undisturbed(servers: Platform) -> dict[str, list[str]]:
    with restore_old_city(servers) as city:
        city.upgrade()
        return city.read_data()


class Killed(BaseException):
    """No handler for errors runs, as when the process is killed."""


def die_after(step: Callable[..., object]) -> Callable[..., None]:
    def step_and_die(*arguments: object) -> None:
        step(*arguments)
        raise Killed

    return step_and_die


@pytest.mark.long
def test_an_upgrade_that_crashes_in_one_step_after_another_gives_the_same_data(
    old: City, undisturbed: dict[str, list[str]]
) -> None:
    assert old.status == "due"
    for step in STEPS:
        with pytest.MonkeyPatch.context() as patch, pytest.raises(Killed):  # noqa: PT012
            patch.setattr(step, die_after(resolve_name(step)))
            old.upgrade()
        assert old.status == "begun", step
    old.upgrade()
    assert old.status == "current"
    assert old.read_data() == undisturbed


@pytest.mark.long
@pytest.mark.parametrize("step", STEPS)
def test_a_killed_upgrade_gives_the_same_data_on_the_second_run(
    step: str, old: City, undisturbed: dict[str, list[str]]
) -> None:
    command = [sys.executable, "-c", KILLED_AFTER, "upgrade", step]
    done = subprocess.run(command, cwd=ROOT, env=os.environ | old.environment, capture_output=True, check=False)
    assert (done.returncode, old.status) == (-signal.SIGKILL, "begun"), done.stderr
    old.upgrade()
    assert old.status == "current"
    assert old.read_data() == undisturbed


def test_the_check_and_all_refusals_change_nothing(old: City, servers: Platform) -> None:
    before = old.read_data()
    with closing(psycopg2.connect(old.urls["notify"], application_name="onehall-relay")):
        assert "Nothing stands in the way" in old.upgrade("--check")
        assert "processes are connected to the databases of notify." in old.refuse()
    with exclusive_access(old.urls):
        assert "another `onehall upgrade` is running" in old.refuse()
    assert "only 0.00 GB are free" in old.refuse("--free-bytes=1000")
    old.refuse(ONEHALL_CALENDAR_FILE="/no/such/calendar.yaml")
    wechat = {"ONEHALL_WECHAT_TOKEN": "a-token", "ONEHALL_WECHAT_APP_ID": "wx1"}
    old.refuse("--check", **wechat)
    run_command(old.environment | wechat | {"ONEHALL_WECHAT_AES_KEY": "k" * 43}, "upgrade", "--check")
    with empty_database(servers) as mistaken:
        assert "ONEHALL_RATING_DATABASE_URL is empty" in old.refuse(ONEHALL_RATING_DATABASE_URL=mistaken)
    with new_database(servers, "notify") as later:
        City({"notify": later}, {}).sql("UPDATE alembic_version SET version_num = '9999'", "notify")
        assert "later release" in old.refuse(ONEHALL_NOTIFY_DATABASE_URL=later)
    assert (old.status, old.read_data()) == ("due", before)


def find_lost_id(refusal: str) -> str:
    (lost_id,) = re.findall(r"add (\w+) to ONEHALL_LOST_KEYS", refusal)
    return lost_id


@pytest.mark.parametrize(
    "release", ["0.7", *(pytest.param(f"0.{minor}", marks=pytest.mark.long) for minor in (1, 2, 3, 4, 5, 6, 8))]
)
def test_a_missing_or_wrong_key_changes_nothing_even_if_no_key_ids_are_recorded(
    servers: Platform, release: str
) -> None:
    with restore_old_city(servers, WITH_PLAIN_TEXT.with_name(release)) as city:
        before = city.read_data()
        for variable in map(variable_of, KINDS):
            assert f"set {variable}." in city.refuse(**{variable: ""})
            assert f"{variable} or " in city.refuse(**{variable: "too-short"})
        for variable in ("ONEHALL_CASES_KEY", "ONEHALL_COOKIE_KEY"):
            refusal = city.refuse(**{variable: WRONG_KEY})
            assert f"{variable} is wrong" in refusal
            lost = {variable: WRONG_KEY, "ONEHALL_LOST_KEYS": find_lost_id(refusal)}
            run_command(city.environment | lost, "upgrade", "--check")
        rotating = {"ONEHALL_CASES_KEY": WRONG_KEY, "ONEHALL_OTHER_CASES_KEY": city.settings["ONEHALL_CASES_KEY"]}
        run_command(city.environment | rotating, "upgrade", "--check")
        assert city.read_data() == before


def test_a_recorded_key_is_needed_unless_it_is_declared_lost(servers: Platform) -> None:
    with restore_old_city(servers, WITH_KEY_IDS) as city:
        before = city.read_data()
        for variable in ("ONEHALL_CASES_KEY", "ONEHALL_RATING_KEY", "ONEHALL_FILES_KEY"):
            refusal = city.refuse(**{variable: WRONG_KEY})
            assert f"{variable} is wrong" in refusal
            assert find_lost_id(refusal) == key_id(city.settings[variable])
        assert city.read_data() == before

        lost_id = key_id(city.settings["ONEHALL_FILES_KEY"])
        run_command(city.environment | {"ONEHALL_FILES_KEY": WRONG_KEY, "ONEHALL_LOST_KEYS": lost_id}, "upgrade")
        assert city.sql("SELECT id FROM encryption_keys WHERE lost_at IS NOT NULL") == [(lost_id,)]


def test_in_production_an_unverified_key_needs_a_copy_and_ratings_leave_the_key_of_cases(
    new: City, tmp_path: Path
) -> None:
    new.sql("UPDATE finished_releases SET version = '0.9.0'")
    of_cases, of_rating = (new.settings[name] for name in ("ONEHALL_CASES_KEY", "ONEHALL_RATING_KEY"))
    new.sql(f"INSERT INTO encryption_keys VALUES ('rating', '{key_id(of_cases)}', now(), now())", "rating")  # noqa: S608
    new.sql("INSERT INTO conversions (name) VALUES ('move-ratings-to-own-key')", "rating")
    production = {"ONEHALL_ENVIRONMENT": "production", "ONEHALL_BASE_URL": "https://hall.example"}
    city, copy = City(new.urls, new.settings | production), tmp_path / "copy"
    before = city.read_data()
    assert "no verified separate copy" in city.refuse()
    copy.write_text(json.dumps(city.settings).replace(of_rating, ""))
    assert "this copy lacks ONEHALL_RATING_KEY" in city.refuse(f"--keys={copy}")
    copy.write_text(json.dumps(city.settings))
    city.upgrade("--check", f"--keys={copy}")
    assert city.read_data() == before

    city.upgrade(f"--keys={copy}")
    assert city.sql("SELECT id FROM encryption_keys WHERE used_since IS NOT NULL", "rating") == [(key_id(of_rating),)]
    city.sql("DELETE FROM finished_releases WHERE version <> '0.9.0'")
    city.upgrade("--check")
    refusal = city.refuse(ONEHALL_FILES_KEY=WRONG_KEY)
    assert f"no verified separate copy: ONEHALL_FILES_KEY {key_id(WRONG_KEY)}." in refusal


def test_a_new_platform_needs_no_upgrade_until_a_release_comes_even_without_a_migration(new: City) -> None:
    assert new.status == "current"
    assert "nothing changed" in new.upgrade()

    new.sql("UPDATE finished_releases SET version = '0.9.0'")
    assert new.status == "due"
    with closing(psycopg2.connect(new.urls["cases"], application_name="psql")):
        new.upgrade()
    assert new.status == "current"
    assert new.sql("SELECT version FROM finished_releases ORDER BY finished_at") == [("0.9.0",), (VERSION,)]


class Doubling(Conversion):
    """Doubles the values of a table, which shows if a batch runs twice. It cannot read the row 7."""

    name = "doubling"
    service = "cases"
    plain_tables = ("numbers",)

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        found = text("SELECT id FROM numbers WHERE id > :after ORDER BY id LIMIT :most")
        ids = session.execute(found, {"after": int(cursor or 0), "most": BATCH_SIZE}).scalars().all()
        if not ids:
            return None
        doubled = text("UPDATE numbers SET value = 2 * value WHERE id = ANY (:ids) AND id <> 7")
        return Batch(str(ids[-1]), session.execute(doubled, {"ids": ids}).rowcount, ["7"] if 7 in ids else [])


def test_a_conversion_continues_at_its_cursor_skips_unreadable_rows_and_has_its_table_rewritten(
    new: City, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(runner, "CONVERSIONS", [Doubling])
    new.sql("CREATE TABLE numbers AS SELECT id, id AS value FROM generate_series(1, 450) AS id")
    new.sql("INSERT INTO conversions (name) VALUES ('doubling')")
    file = new.sql("SELECT pg_relation_filenode('numbers')")
    for step in ("cli.upgrade.runner._commit_batch", "cli.upgrade.steps.run_conversions"):
        with monkeypatch.context() as patch, pytest.raises(Killed):  # noqa: PT012
            patch.setattr(step, die_after(resolve_name(step)))
            new.upgrade()
    assert new.sql("SELECT pg_relation_filenode('numbers')") == file

    new.upgrade()
    assert new.sql("SELECT id FROM numbers WHERE value <> 2 * id") == [(7,)]
    assert new.sql("SELECT converted, unreadable FROM conversions") == [(449, 1)]
    assert new.sql("SELECT pg_relation_filenode('numbers')") != file


def test_the_plain_text_of_forms_that_release_0_8_has_encrypted_is_removed(servers: Platform) -> None:
    with restore_old_city(servers, WITH_PLAIN_TEXT.with_name("0.8")) as city:
        # a platform that began before 0.8
        city.sql("DELETE FROM first_release")
        assert "the table cases is rewritten" in city.upgrade()
