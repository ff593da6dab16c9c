"""Today's platform opens everything that release 0.1 has stored: the cases of `make demo`, and one draft."""

from __future__ import annotations

import hashlib
import re
import subprocess
from contextlib import closing

import psycopg2
import pytest

from chassis.migrate import migrate
from cli.local import database
from onehall.contracts.topology import SERVICES
from tests.released.converted_files import require_files_converted
from tests.released.release_data import (
    require_case_files,
    require_own_services,
    require_same_places,
    upgraded,
)
from tests.support.servers.command_line import run_command

pytestmark = [pytest.mark.slow, pytest.mark.long]

ACCEPTED, APPROVED = ("submitted", "accepted"), ("approved", "closed")
DRAFT = "e049600a-b546-464c-89f5-c2fef9a07787"

HISTORIES = {
    "202612200000000016": (*ACCEPTED, "correction-requested", "corrected", *APPROVED, "rated"),
    "202612200000000032": (*ACCEPTED, *APPROVED),
    "202612200000000040": (*ACCEPTED, "refused", "closed"),
    "202612200000000057": (*ACCEPTED, *APPROVED),
    "202612200000000065": (
        *("submitted", "passed-on", "papers-received", "accepted", *APPROVED),
        *("passed-on", "papers-received", "delivered"),
    ),
}


SINCE_THEN = {
    # drafts are deleted after a month, but the tests need this one
    "cases": "UPDATE drafts SET expires_at = now() + interval '1 month'",
    # nobody had made a choice in that release. So save one for the citizen as that release does
    "notify": (
        "INSERT INTO preferences (subject, locale, channels)"
        " SELECT DISTINCT recipient, 'zh-Hant', ARRAY['mail'] FROM messages WHERE number = '202612200000000057'"
    ),
}
"""SQL statements that change the databases of release 0.1 before they are upgraded."""


@pytest.fixture(scope="module")
def platform():
    with upgraded("0.1", SINCE_THEN) as started:
        yield started


def events(people, number):
    return [entry["event"].removeprefix("case.") for entry in people.history(number)]


def test_every_case_has_its_history(people):
    listed = people.sign_in("citizen").get("/api/v1/cases").raise_for_status().json()["items"]
    assert HISTORIES.keys() <= {case["number"] for case in listed}
    for number, history in HISTORIES.items():
        # downloading a result in this test adds an entry to the history
        assert tuple(events(people, number))[: len(history)] == history


def test_encrypted_data_is_still_readable(people):
    """Today's platform must read what was encrypted with the keys of that release: the form of a draft, the name of a
    file, and a certificate."""
    citizen = people.sign_in("citizen")
    assert citizen.get(f"/api/v1/drafts/{DRAFT}").raise_for_status().json()["form"]["full_name"] == "张晓兰"
    documents = citizen.get("/api/v1/cases/202612200000000040/documents").raise_for_status().json()
    (file,) = (file for asked in documents["asked"] for file in asked["files"])
    assert file["name"] == "cards.png"
    content = citizen.get(f"/api/v1/documents/{file['id']}").raise_for_status().content
    assert hashlib.sha256(content).hexdigest() == file["sha256"]
    certificate = citizen.get("/api/v1/cases/202612200000000016/result").raise_for_status().content
    assert certificate.startswith(b"%PDF")


def test_the_citizens_messages_are_there_once(people):
    """The new broker's queues get the whole history again, but nobody gets a message twice."""
    messages = people.sign_in("citizen").get("/api/v1/inbox?limit=100").raise_for_status().json()["items"]
    notified = [message["event"] for message in messages if message["number"] == "202612200000000057"]
    assert sorted(notified) == ["case.accepted", "case.approved", "case.submitted", "rating.invited"]


def test_preferences_open_unchanged(people):
    citizen, path = people.sign_in("citizen"), "/api/v1/preferences"
    chosen = {"locale": "zh-Hant", "channels": ["mail"]}
    found = citizen.get(path).raise_for_status().json()
    assert found | chosen == found
    assert (found["quiet_hours"], found["digest"]) == (None, None)
    assert citizen.put(path, json=chosen).raise_for_status().json() == found


def test_customized_service_items_survive_the_upgrade(people, platform):
    require_own_services(people, platform)


def test_places_are_the_same_with_and_without_a_file(people, platform, tmp_path):
    require_same_places(people, platform, tmp_path)


def test_access_log_passes_verification(platform):
    assert "are whole" in run_command(platform.environment, "audit", "verify")


def test_new_case_can_be_filed_and_closed(people):
    number = people.file().raise_for_status().json()["number"]
    people.close(number)
    assert events(people, number) == [*ACCEPTED, *APPROVED]


@pytest.mark.parametrize("service", SERVICES)
def test_a_new_database_is_the_same_as_an_upgraded_one(service, platform, monkeypatch):
    setting, port, password = f"ONEHALL_{service.upper()}_DATABASE_URL", platform.ports["database"], "new"
    old = platform.environment[setting]
    database.provide(port, platform.secret["database"], {f"new_{service}": password})
    new = f"postgresql://new_{service}:{password}@127.0.0.1:{port}/new_{service}"
    monkeypatch.setenv(setting, new)
    migrate(service)
    with closing(psycopg2.connect(old)) as connection, connection, connection.cursor() as cursor:
        cursor.execute("SELECT conrelid::regclass, conname FROM pg_constraint WHERE NOT convalidated")
        for table, constraint in cursor.fetchall():
            # the constraint was added without a check of the existing rows. A new database has no such rows
            cursor.execute(f"ALTER TABLE {table} VALIDATE CONSTRAINT {constraint}")
    assert schema(new) == schema(old)


def schema(url):
    """Return the schema of a database, so that two databases can be compared.

    Partitions are left out, because they depend on the month in which the database was made. So are the names of `NOT
    NULL`. PostgreSQL has them since version 18, and makes them from the table's first name.
    """
    dump = [database.binary("pg_dump"), "--schema-only", "--no-owner", "--no-acl", "--exclude-table=outbox_2*", url]
    lines = subprocess.run(dump, capture_output=True, text=True, check=True).stdout.splitlines()
    plain = (re.sub(r"CONSTRAINT \w+ NOT NULL", "NOT NULL", line) for line in lines)
    return [line for line in plain if not line.startswith(("\\restrict", "\\unrestrict"))]


def test_files_are_encrypted_and_ended_cases_have_their_case_files(platform):
    require_files_converted(platform)
    require_case_files(platform)
