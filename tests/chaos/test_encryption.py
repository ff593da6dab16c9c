"""The encryption of plain files and a rotation are killed while people work and backups run. No form, text or file is
lost, neither on the platform nor in any backup."""

from __future__ import annotations

import hashlib
import json
import os
import random
import secrets
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from uuid import uuid4

import psycopg2
import pytest

from cli.local import backup
from cli.local.backup_reader import serve_databases
from cli.local.platform import Platform
from gateway.files.encryption import FileKeys, StoredObject
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_name
from tests.chaos.support.backups import COMMAND_SECONDS, onehall, uploading
from tests.chaos.support.load import under_load
from tests.chaos.support.ports import OWN_PORT
from tests.conftest import STATE
from tests.support.checks.plain_answers import load_all_forms
from tests.support.checks.stored_texts import load_all_texts
from tests.support.factories.demo_users import People
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.long

OLDER_FILES = 1000
KILLS = 2
_FILES = {
    "cases": """
        SELECT id::text, parts, encode(sha256, 'hex') FROM attachments WHERE status = 'clean' AND number IS NOT NULL
        UNION ALL
        SELECT id::text, jsonb_build_array(jsonb_build_array('000000000001-' || left(hex, 16), length)), hex
        FROM result_seals, encode(sha256, 'hex') AS hex WHERE sha256 IS NOT NULL
    """,
    "rating": "SELECT id::text, jsonb_build_array(jsonb_build_array(part, length)), sha256 FROM pictures",
}


@dataclass(frozen=True)
class Record:
    forms: dict[str, Any]
    files: set[str]
    texts: dict[str, object]

    def is_part_of(self, later: Record) -> bool:
        has_texts = all(later.texts.get(key) == value for key, value in self.texts.items())
        return has_texts and self.files <= later.files and self.forms.items() <= later.forms.items()


def connect(platform: Platform, service: str) -> Any:
    return closing(psycopg2.connect(platform.environment[f"ONEHALL_{service.upper()}_DATABASE_URL"]))


def query(platform: Platform, service: str, statement: str, *values: object) -> list[Any]:
    with connect(platform, service) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement, values)
        return cursor.fetchall() if cursor.description else []


def store_of(platform: Platform) -> FileStore:
    keys = filter(None, map(platform.secret.get, ("files-key", "other-files-key")))
    return FileStore(platform.state.files.as_uri(), keys=FileKeys(*keys))


def read_record(platform: Platform) -> Record:
    """Read every form, text and file, and compare the files with their checksums."""
    store = store_of(platform)
    files = [row for service, statement in _FILES.items() for row in query(platform, service, statement)]
    for file, parts, digest in files:
        assert hashlib.sha256(b"".join(store.chunks(file, parts))).hexdigest() == digest
    return Record(
        load_all_forms(platform.environment), {file for file, _, _ in files}, load_all_texts(platform.environment)
    )


def add_older_files(platform: Platform) -> None:
    store, part, content = store_of(platform), part_name(0), os.urandom(40_000)
    files = [str(uuid4()) for _ in range(OLDER_FILES)]
    for file in files:
        store.write_object(StoredObject(file, part, None), content)
    insert = "INSERT INTO pictures SELECT unnest(%s::uuid[]), now(), %s, %s, %s"
    query(platform, "rating", insert, files, part, len(content), hashlib.sha256(content).hexdigest())


@contextmanager
def resealing(platform: Platform) -> Iterator[subprocess.Popen[bytes]]:
    """Yield `key reseal` when it has converted a random number of files, and kill it after the block."""
    store = store_of(platform)

    def count_left() -> int:
        return sum(each.key_id != store.keys.ids[0] for each in store.list_objects())

    target = count_left() - random.randint(5, 30)
    command = [sys.executable, "-m", "cli", "key", "reseal"]
    with subprocess.Popen(command, env=os.environ | platform.environment) as reseal:
        try:
            wait_until("it converts", lambda: count_left() <= target or reseal.poll() is not None)
            assert reseal.poll() is None
            yield reseal
        finally:
            reseal.kill()


def reseal_with_kills(platform: Platform, folder: Path) -> Record:
    """Kill some runs, and make a backup during the last. Return what the backup must have."""
    for _ in range(KILLS):
        with resealing(platform):
            pass
    before = read_record(platform)
    with resealing(platform) as reseal:
        assert backup.back_up(platform, folder, folder.with_name("keys")).lost_files == []
        assert before.is_part_of(read_record(platform))
        assert reseal.wait(COMMAND_SECONDS) == 0
    return before


def test_killed_reseals_lose_nothing_here_or_in_a_backup(tmp_path: Path) -> None:
    with fresh(STATE / "test-encryption", OWN_PORT, poll_scale=0.5) as platform:
        platform.up_servers()
        platform.migrate()
        add_older_files(platform)
        platform.up()
        people, backups = People(platform), {}
        people.file_with_photo()
        number = people.file().raise_for_status().json()["number"]
        people.close(number)
        rating = {"score": 5, "comment": "办得很快"}
        citizen = people.sign_in("citizen")
        wait_until("the case is rated", lambda: citizen.post(f"/api/v1/cases/{number}/rating", json=rating).is_success)
        with under_load(people, 1):
            first = read_record(platform)
            with uploading(people) as photos:
                backups["converting"] = reseal_with_kills(platform, tmp_path / "converting")

        platform.down()
        old = platform.secret
        new = {name: secrets.token_urlsafe(32) for name in ("cases-key", "files-key", "rating-key")}
        platform.state.secrets.write_text(json.dumps(old | new | {f"other-{name}": old[name] for name in new}))
        platform.up()
        people.renew()
        with under_load(people, 1), uploading(people):
            backups["rotating"] = reseal_with_kills(platform, tmp_path / "rotating")
        for photo in photos:
            assert people.sign_in("citizen").get(f"/api/v1/documents/{photo}").raise_for_status().content
        people.leave()
        last = read_record(platform)
        platform.state.secrets.write_text(json.dumps(old | new))
        assert first.is_part_of(last)
        assert last.is_part_of(read_record(platform)), "the previous keys are not needed"
        platform.down()

        for name, record in backups.items():
            assert not (tmp_path / name / "secrets").exists()
            onehall(platform, "restore", str(tmp_path / name), "--keys", str(tmp_path / "keys"))
            with serve_databases(platform.state, platform.secret["database"], platform.ports["database"]):
                assert record.is_part_of(read_record(platform))
