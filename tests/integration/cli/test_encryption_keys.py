"""When encryption begins, and how `onehall key` and the processes keep a key from being lost."""

from __future__ import annotations

import io
import json
import os
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from unittest.mock import Mock
from uuid import uuid4

import psycopg2
import pytest
from psycopg2.extensions import make_dsn
from sqlalchemy import text

from chassis.crypto.key_ids import key_id
from chassis.db.database import Database
from chassis.keys import conversions
from chassis.keys.service_key import ServiceKey
from chassis.keys.store import Claim
from cli.commands.backups import decryption, queries, stored_texts
from cli.commands.backups.inventory import Fact
from cli.common import key_claims
from cli.common.backup_lock import LOCK, open_lock
from cli.local import key_backup
from cli.local.database import binary
from cli.local.platform import Platform
from gateway.files.encryption import FileKeys
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from onehall.contracts.actors import SYSTEM
from onehall.contracts.errors import NotPermitted
from onehall.contracts.release import VERSION
from services.cases.diagnostics import encryption
from services.cases.documents import files_key
from services.rating import diagnostics
from services.rating.encryption import ciphers_of
from services.rating.texts import conversion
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
        return self.start("cases", *keys, lost=lost).encrypts

    def start(self, service, *keys, lost=()):
        service_key = ServiceKey(service)
        service_key.start(list(map(key_id, keys)), list(map(key_id, lost)))
        return service_key.claim

    def add_comment(self):
        """Store a plain comment, as release 0.8 does."""
        insert = """
            INSERT INTO said_months VALUES ('2027-01-01', '2027-01-02') ON CONFLICT DO NOTHING;
            INSERT INTO said_groups (month, department, area, about, topic, people, is_listed, sentences, said)
            VALUES ('2027-01-01', 'police', '511602', 'ratings', :topic, 5, true, '{排队太久}', '{}')
        """
        self.sql(insert, self.rating, topic=str(uuid4()))

    def convert_comments(self, key):
        conversions.run(self.rating, conversion.TABLES, partial(conversion.encrypt_batch, ciphers=ciphers_of(key)))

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
        store = FileStore(self.files.as_uri(), keys=FileKeys(*keys))
        store.allow_writes(encrypts=bool(keys))
        return store

    def add_file(self, *keys):
        file = str(uuid4())
        self.sql("INSERT INTO pictures VALUES (:id, now(), :part, 1, '')", self.rating, id=file, part=PART)
        self.store(*keys).write(file, PART, PDF)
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
        city.sql("TRUNCATE encryption_keys, converted_tables, first_release, finished_releases", database)
        for table in ("first_release", "finished_releases"):
            city.sql(f"INSERT INTO {table} VALUES (:version)", database, version=VERSION)  # noqa: S608
    city.sql("DELETE FROM pictures; DELETE FROM said_groups; DELETE FROM said_months", city.rating)
    city.cases.dispose()
    city.rating.dispose()


def test_a_new_platform_encrypts_at_once_and_asks_for_a_copy_of_each_key(city, monkeypatch):
    assert city.start_cases(KEY)
    assert not city.start_gateway()["encrypts_files"]
    assert city.findings() == ["files-key-unset"]
    assert city.start_gateway(OLD)["encrypts_files"]
    assert city.findings() == []
    monkeypatch.setenv("ONEHALL_DEMO", "off")
    assert city.findings() == ["keys-unverified"]
    code, output = city.key("verify", str(city.copy))
    assert (code, "encrypted" in output) == (0, False), "encryption has not waited for this"
    assert city.findings() == []
    assert city.start_gateway(NEW, OLD)["encrypts_files"]
    assert city.findings() == ["keys-unverified"]


@pytest.mark.parametrize("order", [1, -1])
def test_an_upgraded_platform_waits_for_the_finish_and_for_the_copy(city, order):
    city.sql("DELETE FROM first_release; UPDATE finished_releases SET version = '0.7.0'")
    file = city.add_file()
    steps = [
        lambda: city.sql("UPDATE finished_releases SET version = '0.8.0'"),
        lambda: city.key("verify", str(city.copy)),
    ]
    for step in steps[::order]:
        assert (city.start_cases(KEY), city.start_gateway(OLD)["encrypts_files"]) == (False, False)
        code, output = city.key("reseal")
        assert code == 0
        assert output.splitlines()[-1].startswith("Done, except for stored files, because `onehall upgrade finish`")
        assert city.store().read(file, PART) == PDF
        step()
    assert (city.start_cases(KEY), city.start_gateway(OLD)["encrypts_files"]) == (True, True)
    assert city.key("reseal")[0] == 0
    assert (city.store().read(file, PART), city.store(OLD).read(file, PART)) == (None, PDF)


def test_a_new_platform_encrypts_free_text_at_once(city):
    assert city.start("cases", KEY).encrypts_texts
    assert city.start("rating") == Claim(), "it also starts without any key"
    assert city.start("rating", OF_RATING).encrypts_texts
    assert city.rating_findings() == {}


@pytest.mark.parametrize("order", [1, -1])
def test_a_platform_that_began_as_0_8_waits_with_free_text(city, order):
    city.sql("UPDATE first_release SET version = '0.8.0'; UPDATE finished_releases SET version = '0.8.0'")
    city.sql("DELETE FROM first_release; DELETE FROM finished_releases", city.rating)
    verified_by_0_8 = "INSERT INTO encryption_keys VALUES ('cases', :id, now(), now(), now())"
    city.sql(verified_by_0_8, id=key_id(KEY))

    def finish():
        for database in (city.cases, city.rating):
            city.sql("INSERT INTO finished_releases VALUES ('0.9.0')", database)

    def verify():
        assert "encryption-waits" in city.findings()
        assert "encryption-waits" in city.rating_findings()
        assert "Free text is encrypted" in city.key("verify", str(city.copy))[1]

    incomplete = city.copy.with_name("copy-of-0.8.json")
    incomplete.write_text(city.copy.read_text().replace(OF_RATING, ""))
    assert "lacks ONEHALL_RATING_KEY" in city.key("verify", str(incomplete))[1]
    for step in [finish, verify][::order]:
        assert (city.start("cases", KEY), city.start("rating", OF_RATING)) == (Claim(encrypts=True), Claim())
        step()
    for service, key in (("cases", KEY), ("rating", OF_RATING)):
        assert city.start(service, key).encrypts_texts
        assert city.start(service, NEW, key).encrypts_texts, "a rotation brings no plaintext back"


def test_the_settings_of_0_8_verify_a_copy_for_forms_but_not_for_free_text(city):
    def verify(**settings):
        code, output = city.key("verify", str(city.copy), **settings)
        assert code == 0
        return output

    released = {"RATING_DATABASE_URL": "", "RATING_KEY": ""}
    for database in (city.cases, city.rating):
        city.sql("DELETE FROM first_release", database)
    city.start("cases", KEY)
    output = verify(**released)
    assert "ONEHALL_RATING_DATABASE_URL is not set" in output
    assert "Free text is encrypted" not in output
    assert (city.start("cases", KEY), city.start("rating", KEY)) == (Claim(encrypts=True), Claim())
    assert "encryption-waits" in city.findings()

    city.sql("DELETE FROM finished_releases", city.rating)
    assert "Free text is encrypted after `onehall upgrade finish`" in verify()
    verify(**released)
    assert city.start("cases", KEY).encrypts_texts, "the complete check still counts"


def test_a_reseal_without_the_database_of_ratings_says_that_they_may_need_the_previous_key(city):
    city.start_cases(KEY)
    city.start_cases(NEW, KEY)
    code, output = city.key("reseal", CASES_KEY=NEW, OTHER_CASES_KEY=KEY, RATING_DATABASE_URL="", RATING_KEY="")
    assert code == 0
    assert "keep ONEHALL_OTHER_CASES_KEY" in output.splitlines()[-1]


def test_the_doctor_names_each_step_until_no_plaintext_is_left(city):
    city.add_comment()
    city.start("rating", OF_RATING)
    assert list(city.rating_findings()) == ["texts-left"]
    city.convert_comments(OF_RATING)
    statements = city.rating_findings()["plaintext-in-dead-rows"].partition(": ")[2]
    subprocess.run([binary("psql"), "-qX", city.rating.url], input=statements.encode(), check=True)
    now = datetime.now(UTC)
    for _ in ("before the job has noticed", "afterwards"):
        assert list(city.rating_findings(last_backup=now - timedelta(minutes=1))) == ["plaintext-in-backups"]
        assert city.rating_findings(last_backup=now) == {}
        city.convert_comments(OF_RATING)


@pytest.mark.parametrize(
    "settings",
    [{"RATING_KEY": NEW, "OTHER_RATING_KEY": KEY}, {"RATING_KEY": "", "CASES_KEY": NEW, "OTHER_CASES_KEY": KEY}],
    ids=["to its own key", "with the key of cases"],
)
def test_rotation_backup_and_drill_cover_the_key_of_ratings(city, servers, monkeypatch, settings):
    def list_needed():
        return {key.id for key in key_backup.list_needed(servers) if key.kind == "rating"}

    monkeypatch.setattr("chassis.db.key_rotation.BATCH_SIZE", 2)
    for _ in range(3):
        city.add_comment()
    assert list_needed() == set()
    city.start("rating", KEY)
    city.convert_comments(KEY)
    assert (city.drill(CASES_KEY=KEY), city.drill(RATING_KEY=NEW)) == ({"texts": 3}, {"unreadable-texts": 3})
    city.start("rating", NEW, KEY)
    assert list_needed() == {key_id(KEY), key_id(NEW)}
    for held in ([], [NEW]):
        with pytest.raises(SystemExit):
            city.start("rating", *held)

    output = city.key("reseal", **settings)[1]
    assert f"ONEHALL_RATING_KEY {key_id(KEY)} is retired" in output
    assert "Keep ONEHALL_OTHER_RATING_KEY in the settings until nothing is left" in output
    assert city.start("rating", NEW).encrypts_texts
    assert (list_needed(), city.drill(RATING_KEY=NEW)) == ({key_id(NEW)}, {"texts": 3})


def test_a_lost_key_of_ratings_deletes_nothing(city):
    city.add_comment()
    city.start("rating", OLD)
    city.convert_comments(OLD)
    assert "needs the key" in city.key("reseal")[1]
    assert city.start("rating", OF_RATING, lost=[OLD]).encrypts_texts
    assert "keys-lost" in city.rating_findings()
    assert city.key("reseal")[0] == 0
    assert city.drill(RATING_KEY=OLD) == {"texts": 1}


def test_verifying_says_what_begins_to_be_encrypted(city):
    city.sql("DELETE FROM first_release")
    city.start_cases(KEY)
    assert "New forms are encrypted from now on" in city.key("verify", str(city.copy))[1], "no gateway has the key"
    city.start_cases(KEY)
    city.start_gateway(NEW)
    city.copy.write_text(f"{city.copy.read_text()} {NEW}")
    assert "New files are encrypted from now on" in city.key("verify", str(city.copy))[1]


@pytest.mark.parametrize("count", [0, 7, 2 * 10**9])
def test_the_first_claim_does_not_count_all_files_of_a_large_city(city, monkeypatch, count):
    monkeypatch.setattr(files_key, "_FILES", f"SELECT generate_series(1, {count})")
    city.start_gateway(OLD)
    assert city.sql("SELECT FROM encryption_keys WHERE files_left = :count", count=count) == 1


def test_an_incomplete_copy_or_the_original_verifies_nothing(city, servers):
    city.sql("DELETE FROM first_release")
    city.start_gateway(NEW)
    code, output = city.key("verify", str(city.copy))
    assert (code, f"lacks ONEHALL_FILES_KEY {key_id(NEW)}" in output) == (2, True)
    assert "kept elsewhere" in city.key("verify", str(servers.state.secrets))[1]
    assert not city.start_cases(KEY)
    assert city.findings() == ["encryption-waits"]


@pytest.mark.slow
@pytest.mark.parametrize("module", ["services.cases", "services.cases.registries"])
def test_a_process_without_the_key_of_forms_refuses_to_start(city, module):
    city.start_cases(NEW)
    given = os.environ | city.environment | {"ONEHALL_HTTP_PORT": city.environment["ONEHALL_PORT"]}
    done = subprocess.run([sys.executable, "-m", module], env=given, capture_output=True, timeout=90, check=False)
    assert done.returncode == 1
    assert f"ONEHALL_CASES_KEY: stored data needs the key {key_id(NEW)}".encode() in done.stderr
    assert city.start_cases(NEW), "the wrong key was not recorded"


def test_a_key_that_is_declared_lost_deletes_nothing_and_can_come_back(city):
    city.start_gateway(OLD)
    file = city.add_file(OLD)
    assert city.start_gateway(NEW)["missing"] == [key_id(OLD)]
    assert city.start_gateway(OLD)["missing"] == []
    city.start_cases(KEY, lost=[OLD])
    assert city.start_gateway(NEW)["encrypts_files"]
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
    assert city.start_cases(NEW)


def test_a_reseal_retires_the_key_of_files_only_if_it_has_converted_all(city, tmp_path):
    city.start_cases(KEY)
    city.start_gateway(OLD)
    files = [city.add_file(OLD), city.add_file(OLD), city.add_file()]
    for wrong in (tmp_path, tmp_path / "not-mounted"):
        assert city.key("reseal", FILES_URL=wrong.as_uri(), **ROTATING)[0] == 2
    for key in ("", NEW):
        assert "needs the key" in city.key("reseal", FILES_KEY=key)[1]
    (damaged,) = (city.files / files[0]).iterdir()
    intact = damaged.read_bytes()
    damaged.write_bytes(intact[:-1])
    code, output = city.key("reseal", **ROTATING)
    assert (code, files[0] in output, city.findings()) == (2, True, ["files-left"])
    assert city.start_gateway(NEW)["missing"] == [key_id(OLD)]

    damaged.write_bytes(intact)
    code, output = city.key("reseal", **ROTATING)
    assert code == 0
    assert output.splitlines()[-1].startswith("Done: ")
    assert (city.start_gateway(NEW)["missing"], city.findings()) == ([], [])
    assert {city.store(NEW).read(file, PART) for file in files} == {PDF}


def test_a_reseal_does_not_get_ahead_of_the_gateway(city, monkeypatch):
    file = city.add_file()
    assert "the gateway has not started" in city.key("reseal")[1]
    city.start_gateway(OLD)
    monkeypatch.setattr(key_claims, "LEASE", timedelta(minutes=1))
    monkeypatch.setattr(key_claims, "wait_for_processes", lambda _: city.start_gateway(OLD))
    assert "a process still encrypts" in city.key("reseal", **ROTATING)[1]
    assert (city.store().read(file, PART), city.start_gateway(OLD)["missing"]) == (PDF, [])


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
