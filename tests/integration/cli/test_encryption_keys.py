"""How `onehall key` and the processes keep a key from being lost."""

from __future__ import annotations

import io
import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from pathlib import Path
from unittest.mock import Mock
from uuid import uuid4

import psycopg2
import pytest
from psycopg2.extensions import make_dsn
from sqlalchemy import text

from bench.support.seed_cases import convert_all
from chassis.crypto.key_ids import key_id
from chassis.db.database import Database
from chassis.keys.service_key import ServiceKey
from cli.commands.backups import decryption, queries, stored_texts
from cli.commands.backups.inventory import Fact
from cli.common import key_claims
from cli.common.backup_lock import LOCK, open_lock
from cli.local import key_backup
from cli.local.platform import Platform
from cli.upgrade.encrypt_ratings import EncryptRatings
from cli.upgrade.plaintext_removal import rewrite_marked_tables
from cli.upgrade.runner import run_conversions
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from services.cases.diagnostics import encryption
from services.cases.documents import files_key
from services.rating import diagnostics
from tests.support.cases.attachments import Hall
from tests.support.factories.encryption_keys import KEY
from tests.support.factories.sample_files import PDF
from tests.support.servers.command_line import call_command
from tests.support.servers.processes import wait_until

OLD, NEW = "E" * 43, "I" * 43
OF_RATING = "M" * 43
ROTATING = {"FILES_KEY": NEW, "OTHER_FILES_KEY": OLD}
PART = part_name(0)


class Installation:
    def __init__(self, servers: Platform, folder: Path) -> None:
        self.files, self.copy = folder / "files", folder / "copy.json"
        own = {"ONEHALL_FILES_URL": self.files.as_uri(), "ONEHALL_FILES_KEY": OLD, "ONEHALL_CASES_KEY": KEY}
        self.environment = servers.environment | own | {"ONEHALL_RATING_KEY": OF_RATING}
        self.cases = Database(self.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=2)
        self.rating = Database(self.environment["ONEHALL_RATING_DATABASE_URL"], pool_size=1)
        self.files.mkdir()
        self.copy.write_text(json.dumps(self.environment))

    def sql(self, statement, database=None, **values):
        with (database or self.cases).transaction() as session:
            return session.execute(text(statement), values).rowcount

    def key(self, *arguments, **settings):
        given = self.environment | {f"ONEHALL_{name}": value for name, value in settings.items()}
        code, output, errors = call_command(given, "key", *arguments)
        return code, output + errors

    def start_cases(self, *keys, lost=()):
        self.start("cases", *keys, lost=lost)

    def start(self, service, *keys, lost=()):
        service_key = ServiceKey(service)
        service_key.start(list(map(key_id, keys)), list(map(key_id, lost)))

    def add_comment(self):
        """Store a plain comment, as release 0.8 does."""
        insert = """
            INSERT INTO said_months VALUES ('2027-01-01', '2027-01-02') ON CONFLICT DO NOTHING;
            INSERT INTO said_groups (month, department, area, about, topic, people, is_listed, sentences, said)
            VALUES ('2027-01-01', 'police', '511602', 'ratings', :topic, 5, true, '{排队太久}', '{}')
        """
        self.sql(insert, self.rating, topic=str(uuid4()))

    def convert_comments(self, key):
        convert_all(EncryptRatings(self.rating, {"ONEHALL_RATING_KEY": key}))

    def drill(self, **keys):
        """Return the facts about texts that a drill would find."""
        lines = queries.read_lines(self._connect, stored_texts.QUERY)
        output = io.StringIO()
        decryption.decrypt_forms(lines, {f"ONEHALL_{name}": key for name, key in keys.items()}, output)
        return {fact.kind: fact.size for fact in map(Fact.parse, output.getvalue().splitlines()) if fact.size}

    def _connect(self, service):
        return psycopg2.connect(self.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"])

    def rating_findings(self, last_backup=None):
        with self.rating.transaction() as session:
            found = diagnostics.check_encryption(lambda: last_backup, session)
        assert all(each.to_line("zh-Hans").next for each in found)
        return {each.code: each.to_line().next for each in found}

    def start_gateway(self, *keys, actor=SYSTEM):
        return Hall(self.cases).call("claim_files_key", list(map(key_id, keys)), True, actor=actor)

    def store(self, *keys):
        return FileStore(self.files.as_uri(), keys=FileKeys(*keys))

    def add_file(self, *keys):
        """Without a key, the file is plain, like one from before files were encrypted."""
        file = str(uuid4())
        self.sql("INSERT INTO pictures VALUES (:id, now(), :part, 1, '')", self.rating, id=file, part=PART)
        self.store(*keys).write(file, PART, PDF, is_public=not keys)
        return file

    def findings(self):
        with self.cases.transaction() as session:
            found = encryption.find(session)
        assert all(each.to_line(language).state == "note" for each in found for language in ("en", "zh-Hans"))
        return [each.code for each in found]


@pytest.fixture
def city(servers, tmp_path, monkeypatch):
    """A new platform whose processes have not started yet."""
    city = Installation(servers, tmp_path)
    monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", city.cases.url)
    monkeypatch.setenv("ONEHALL_RATING_DATABASE_URL", city.rating.url)
    monkeypatch.setattr(key_claims, "LEASE", timedelta(0))
    monkeypatch.setattr(os, "_exit", Mock(side_effect=SystemExit))
    yield city
    for database in (city.cases, city.rating):
        city.sql("TRUNCATE encryption_keys, converted_tables, conversions", database)
    city.sql("DELETE FROM pictures; DELETE FROM said_groups; DELETE FROM said_months", city.rating)
    city.cases.dispose()
    city.rating.dispose()


def test_the_doctor_asks_for_a_copy_of_each_key(city, monkeypatch):
    city.start_cases(KEY)
    city.start_gateway(OLD)
    assert city.findings() == []
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    assert city.findings() == ["keys-unverified"]
    assert city.key("verify", str(city.copy))[0] == 0
    assert city.findings() == []
    city.start_gateway(NEW, OLD)
    assert city.findings() == ["keys-unverified"]


def test_the_doctor_asks_for_a_reseal_until_no_file_is_plain(city, monkeypatch):
    monkeypatch.setattr(files_key, "_FILES", "SELECT 1")
    file = city.add_file()
    city.start_gateway(OLD)
    assert city.findings() == ["files-left"]
    assert city.key("reseal")[0] == 0
    assert (city.store().read(file, PART), city.store(OLD).read(file, PART), city.findings()) == (None, PDF, [])


def test_an_upgrade_rewrites_what_had_plaintext_and_the_doctor_asks_for_a_new_backup(city, monkeypatch):
    def find_file():
        with city.rating.transaction() as session:
            return session.execute(text("SELECT pg_relation_filenode('said_groups')")).scalar_one()

    city.add_comment()
    file = find_file()
    monkeypatch.setenv("ONEHALL_RATING_KEY", OF_RATING)
    city.sql("INSERT INTO conversions (name) VALUES ('encrypt-ratings')", city.rating)
    monkeypatch.setattr("cli.upgrade.runner.CONVERSIONS", [EncryptRatings])
    run_conversions({"rating": city.rating})
    rewrite_marked_tables(city.rating.url)
    assert find_file() != file
    now = datetime.now(UTC)
    assert list(city.rating_findings(last_backup=now - timedelta(minutes=1))) == ["plaintext-in-backups"]
    assert city.rating_findings(last_backup=now) == {}


def test_rotation_backup_and_drill_cover_the_key_of_ratings(city, servers, monkeypatch):
    def list_needed():
        return {key.id for key in key_backup.list_needed(servers) if key.kind == "rating"}

    monkeypatch.setattr("chassis.db.key_rotation.BATCH_SIZE", 2)
    for _ in range(3):
        city.add_comment()
    assert list_needed() == set()
    city.start("rating", KEY)
    city.convert_comments(KEY)
    assert city.drill(RATING_KEY=NEW) == {"unreadable-texts": 3}
    assert city.drill(RATING_KEY=NEW, CASES_KEY=KEY) == {"texts": 3}, "as in a backup from before an upgrade"
    city.start("rating", NEW, KEY)
    assert list_needed() == {key_id(KEY), key_id(NEW)}
    with pytest.raises(SystemExit):
        city.start("rating", NEW)

    output = city.key("reseal", RATING_KEY=NEW, OTHER_RATING_KEY=KEY)[1]
    assert f"ONEHALL_RATING_KEY {key_id(KEY)} is retired" in output
    assert "Keep ONEHALL_OTHER_RATING_KEY in the settings until nothing is left" in output
    city.start("rating", NEW)
    assert (list_needed(), city.drill(RATING_KEY=NEW)) == ({key_id(NEW)}, {"texts": 3})


def test_a_process_that_has_started_before_its_database_works_only_after_the_check(city, monkeypatch):
    monkeypatch.setattr("chassis.keys.service_key._CHECK_WAIT_SECONDS", 0)
    monkeypatch.setattr("chassis.keys.service_key._RETRY_SECONDS", 0.01)
    service_key = ServiceKey("rating")
    with monkeypatch.context() as patch:
        patch.setattr("chassis.keys.store.declare_lost", Mock(side_effect=ServiceUnavailable("database")))
        service_key.start([key_id(OF_RATING)], [])
        with pytest.raises(ServiceUnavailable):
            service_key.require_checked()
    monkeypatch.setattr("chassis.keys.service_key._CHECK_WAIT_SECONDS", 30)
    service_key.require_checked()
    assert key_id(OF_RATING) in key_claims.list_known(city.rating, "rating")


def test_a_lost_key_of_ratings_deletes_nothing(city):
    city.add_comment()
    city.start("rating", OLD)
    city.convert_comments(OLD)
    assert "needs the key" in city.key("reseal")[1]
    city.start("rating", OF_RATING, lost=[OLD])
    assert "keys-lost" in city.rating_findings()
    assert city.key("reseal")[0] == 0
    assert city.drill(RATING_KEY=OLD) == {"texts": 1}


@pytest.mark.parametrize("count", [0, 7, 2 * 10**9])
def test_the_first_claim_does_not_count_all_files_of_a_large_city(city, monkeypatch, count):
    monkeypatch.setattr(files_key, "_FILES", f"SELECT generate_series(1, {count})")
    city.start_gateway(OLD)
    assert city.sql("SELECT FROM encryption_keys WHERE files_left = :count", count=count) == 1


def test_an_incomplete_copy_or_the_original_verifies_nothing(city, servers):
    city.start_gateway(NEW)
    code, output = city.key("verify", str(city.copy))
    assert (code, f"lacks ONEHALL_FILES_KEY {key_id(NEW)}" in output) == (2, True)
    assert "kept elsewhere" in city.key("verify", str(servers.state.secrets))[1]
    assert city.sql("SELECT FROM encryption_keys WHERE verified_at IS NOT NULL") == 0


@pytest.mark.slow
@pytest.mark.parametrize("module", ["services.cases", "services.cases.registries"])
def test_a_process_without_the_key_of_forms_refuses_to_start(city, module):
    city.start_cases(NEW)
    given = os.environ | city.environment | {"ONEHALL_HTTP_PORT": city.environment["ONEHALL_PORT"]}
    done = subprocess.run([sys.executable, "-m", module], env=given, capture_output=True, timeout=90, check=False)
    assert done.returncode == 1
    assert f"ONEHALL_CASES_KEY: stored data needs the key {key_id(NEW)}".encode() in done.stderr
    assert list(key_claims.list_known(city.cases, "cases")) == [key_id(NEW)]


def test_a_key_that_is_declared_lost_deletes_nothing_and_can_come_back(city):
    city.start_gateway(OLD)
    file = city.add_file(OLD)
    assert city.start_gateway(NEW) == [key_id(OLD)]
    assert city.start_gateway(OLD) == []
    city.start_cases(KEY, lost=[OLD])
    assert city.start_gateway(NEW) == []
    assert city.key("reseal", FILES_KEY=NEW)[0] == 0
    assert city.findings() == ["keys-lost"]
    assert city.key("reseal", **ROTATING)[0] == 0
    assert (city.store(NEW).read(file, PART), city.findings()) == (PDF, [])


def test_only_the_platform_claims_keys(city):
    with pytest.raises(NotPermitted):
        city.start_gateway(NEW, actor=Hall(city.cases).citizen)


def test_the_previous_key_of_forms_is_needed_until_the_reseal(city):
    city.start_cases(KEY)
    city.start_cases(NEW, KEY)
    with pytest.raises(SystemExit):
        city.start_cases(NEW)
    assert "is retired" in city.key("reseal", CASES_KEY=NEW, OTHER_CASES_KEY=KEY)[1]
    city.start_cases(NEW)


def test_a_reseal_retires_the_key_of_files_only_if_it_has_converted_all(city, tmp_path):
    city.start_cases(KEY)
    city.start_gateway(OLD)
    files = [city.add_file(OLD), city.add_file(OLD), city.add_file()]
    for wrong in (tmp_path, tmp_path / "not-mounted"):
        assert city.key("reseal", FILES_URL=wrong.as_uri(), **ROTATING)[0] == 2
    assert "set ONEHALL_FILES_KEY" in city.key("reseal", FILES_KEY="")[1]
    assert "needs the key" in city.key("reseal", FILES_KEY=NEW)[1]
    (damaged,) = (city.files / files[0]).iterdir()
    intact = damaged.read_bytes()
    damaged.write_bytes(intact[:-1])
    code, output = city.key("reseal", **ROTATING)
    assert (code, files[0] in output, city.findings()) == (2, True, ["files-left"])
    assert city.start_gateway(NEW) == [key_id(OLD)]

    damaged.write_bytes(intact)
    code, output = city.key("reseal", **ROTATING)
    assert code == 0
    assert output.splitlines()[-1].startswith("Done: ")
    assert (city.start_gateway(NEW), city.findings()) == ([], [])
    assert {city.store(NEW).read(file, PART) for file in files} == {PDF}


def test_a_reseal_does_not_get_ahead_of_the_gateway(city, monkeypatch):
    file = city.add_file()
    assert "the gateway has not started" in city.key("reseal")[1]
    city.start_gateway(OLD)
    monkeypatch.setattr(key_claims, "LEASE", timedelta(minutes=1))
    monkeypatch.setattr(key_claims, "wait_for_processes", lambda _: city.start_gateway(OLD))
    assert "a process still encrypts" in city.key("reseal", **ROTATING)[1]
    assert (city.store().read(file, PART), city.start_gateway(OLD)) == (PDF, [])


def test_a_reseal_pauses_during_a_backup(city):
    city.start_gateway(OLD)
    file = city.add_file()
    with ThreadPoolExecutor(1) as pool, open_lock(city.cases.url) as lock, lock.held(is_shared=True):
        reseal = pool.submit(city.key, "reseal")
        wait_until("it waits", lambda: city.sql("SELECT FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"))
        assert [stored.key_id for stored in city.store().list_objects()] == [None]
    assert (reseal.result()[0], city.store().read(file, PART)) == (0, None)


def test_a_backup_takes_its_lock_in_a_read_only_database(cases_database):
    read_only = make_dsn(cases_database.url, options="-c default_transaction_read_only=on")
    with open_lock(read_only) as lock, lock.held(is_shared=True), cases_database.transaction() as session:
        assert not session.execute(text("SELECT pg_try_advisory_xact_lock(:lock)"), {"lock": LOCK}).scalar_one()
